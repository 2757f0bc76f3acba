package io.fencegate.jdbc.internal;

import io.fencegate.client.connection.HeldLock;
import io.fencegate.client.error.LockLostException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * Fences one transaction. Safety rests on the resource's row, which stays locked from the check of the token to the
 * commit. Each transaction also writes a nonce there, so that a snapshot from before its commit is detected.
 *
 * <p>Two named locks keep a paused holder from blocking its successor. A transaction first takes that of its token, and
 * then that of the resource. Whoever has the second one therefore has another token, and the current holder may terminate it.
 */
public final class TransactionFence {
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long PAUSE_MAX_MS = 20;

    /** The open transactions by thread and lock. A second one would wait for the first for ever. */
    private static final Map<Entrant, TransactionFence> OPEN = new ConcurrentHashMap<>();

    private final long nonce = ThreadLocalRandom.current().nextLong() | 1;
    private final List<Long> keysLocked = new ArrayList<>();
    private final FenceTable table;
    private final HeldLock held;
    private final String name;
    private final long token;
    private final Entrant entrant;
    private boolean hasEntered;

    private record Entrant(Thread thread, String database, String name, long token) {}

    public TransactionFence(final FenceTable table, final HeldLock held) throws SQLException {
        this.table = table;
        this.held = held;
        name = held.name();
        token = held.token();
        entrant = new Entrant(
                Thread.currentThread(), table.connection.getMetaData().getURL(), name, token);
    }

    /** Throws if the lock is known to be lost, or its token is below the stored one. */
    public static void refuseIfStale(final HeldLock held, final long tokenStored) {
        if (tokenStored > held.token()) {
            throw new LockLostException(
                    held.name(), held.token(), "the database has the higher token " + tokenStored, null);
        }
        if (!held.isHeld()) {
            throw new LockLostException(held.name(), held.token(), "its lease has ended", null);
        }
    }

    /**
     * Locks the fence in the connection's transaction. Call {@link #exit()} after that has ended, also after a failure.
     *
     * @return whether it has raised the fence
     */
    public boolean enter() throws SQLException {
        if (OPEN.putIfAbsent(entrant, this) != null) {
            throw new IllegalStateException(
                    "This thread is already in another transaction under the lock: resource=" + name);
        }
        try {
            lock(keyOf(name + "\n" + token), false);
            lock(keyOf(name), true);
            final long tokenStored = table.lockRow(name);
            refuseIfStale(held, tokenStored);
            table.update(name, token, nonce);
            hasEntered = true;
            return tokenStored < token;
        } catch (final SQLException failure) {
            throw table.explained(failure, null);
        }
    }

    /** Allows the commit. Throws if the transaction has failed or was rolled back, which the work may have missed. */
    public void prepareCommit() throws SQLException {
        if (table.allowCommit(name) != nonce) {
            throw new SQLException("The fenced transaction ended before its work did: resource=" + name);
        }
    }

    /**
     * Commits the fence by itself, if a rollback has undone its raising. If that fails, the holder's next
     * transaction raises it.
     */
    public void raiseAfterRollback() {
        if (!hasEntered) {
            return;
        }
        allowReentry();
        try {
            try {
                if (table.token(name) < token) {
                    enter();
                    prepareCommit();
                    table.connection.commit();
                }
            } finally {
                table.connection.rollback();
            }
        } catch (final SQLException | LockLostException ignored) {
            // The caller is already handling the failure of its transaction.
        }
    }

    /** Lets this thread enter the fence again, on the same connection. */
    public void allowReentry() {
        OPEN.remove(entrant, this);
    }

    /** Frees the named locks. A session that cannot do so has ended, and so have its locks. */
    public void exit() {
        allowReentry();
        try {
            while (!keysLocked.isEmpty()) {
                table.unlock(keysLocked.remove(keysLocked.size() - 1));
            }
        } catch (final SQLException ended) {
            keysLocked.clear();
        }
    }

    private void lock(final long key, final boolean mayTerminate) throws SQLException {
        long patientUntilNs = System.nanoTime() + PATIENCE_NS;
        for (long pauseMs = 1; !table.tryLock(key); pauseMs = Math.min(2 * pauseMs, PAUSE_MAX_MS)) {
            refuseIfStale(held, 0);
            if (mayTerminate && System.nanoTime() - patientUntilNs >= 0) {
                // The owner may be a successor whose token is not committed yet. A pause can outdate the first check.
                confirmLease();
                table.terminateOwner(key);
                confirmLease();
                patientUntilNs = System.nanoTime() + PATIENCE_NS;
            }
            pause(pauseMs);
        }
        keysLocked.add(key);
    }

    private void confirmLease() {
        if (!held.isConfirmed()) {
            throw new LockLostException(name, token, "its lease has ended", null);
        }
    }

    private void pause(final long milliseconds) throws SQLException {
        try {
            Thread.sleep(milliseconds);
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new SQLException("Interrupted while waiting for another transaction: resource=" + name, interrupted);
        }
    }

    /** Holders of different releases must agree on it. */
    private static long keyOf(final String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).getMostSignificantBits();
    }
}
