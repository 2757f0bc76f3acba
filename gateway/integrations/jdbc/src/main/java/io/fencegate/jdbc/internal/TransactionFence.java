package io.fencegate.jdbc.internal;

import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.NotReachableException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientException;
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
 *
 * <p>The resource's lock belongs to the session. If the work ends the transaction and goes on, a successor therefore
 * still begins only after the work or its session has ended. The lease is retained for as long.
 *
 * <p>Holders may have different tables, as two logins with their own schemas do, and may be unable to read each other's.
 * A third named lock, the commit lock, is the same for all tables. A holder has it from a last confirmation of its lease
 * until its commit, and a successor begins only once that lock is free. So an earlier holder has either committed by then,
 * or fails the confirmation. It is held so briefly because another deployment may use the same name on this server.
 */
public final class TransactionFence {
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long PAUSE_MAX_MS = 20;

    /** The open transactions by thread and lock. A second one would wait for the first for ever. */
    private static final Map<Entrant, TransactionFence> OPEN = new ConcurrentHashMap<>();

    private final FenceTable table;
    private final Claim claim;
    private final String name;
    private final long token;
    private final Entrant entrant;
    private State state = State.NEW;
    private long nonce;
    private boolean hasWorkFailed;

    private enum State {
        NEW,
        /** The token has passed the check, and is to be stored whatever happens next. */
        ACCEPTED,
        WORKING,
        PREPARED,
        EXITED
    }

    private record Entrant(Thread thread, String database, String name, long token) {}

    /** {@link #exit} closes the claim. */
    public TransactionFence(final FenceTable table, final Claim claim) {
        this.table = table;
        this.claim = claim;
        name = claim.name();
        token = claim.token();
        entrant = new Entrant(Thread.currentThread(), table.url, name, token);
    }

    /**
     * Locks the fence in the connection's transaction. Call {@link #exit} after that has ended, also after a failure.
     *
     * @return whether it has raised the fence
     */
    public boolean enter() throws SQLException {
        if (OPEN.putIfAbsent(entrant, this) != null) {
            throw nestedTransaction();
        }
        table.require(null);
        final long tokenStored = table.locator.withRights(() -> {
            lockNames();
            await(() -> table.isCommitLockFree(commitKey()) || isOwnCommit(), this::refuseWhileCommitting);
            return table.lockRow(name);
        });
        claim.refuseIfStale(tokenStored);
        if (tokenStored == 0) {
            checkFirstUse();
        }
        state = State.ACCEPTED;
        return table.locator.withRights(() -> {
            table.checkLastWorkFinished(name);
            table.keepLock(keyOf(name));
            updateRow();
            return tokenStored < token;
        });
    }

    /**
     * Like {@link #enter}, in a transaction that may have read already. Its snapshot may lack the commit of an earlier
     * holder with another table, which no nonce shows. Only the server can then keep it from overwriting that commit.
     */
    public void join() throws SQLException {
        final boolean mayOverwrite = table.mayOverwriteUnseenRows();
        if (enter() && mayOverwrite) {
            table.protectUnseenRows();
        }
    }

    /**
     * A table without a token may be new, and other holders may have used the one that it shadows. The tokens there may
     * be another deployment's, so the sequencer decides whether this holder is stale. A transaction that is open there
     * has to end first, and one that begins later finds the new table before its commit.
     */
    private void checkFirstUse() throws SQLException {
        final TableLocator.Location shadowed = table.locator.findShadowed();
        try {
            claim.confirm();
        } catch (final NotReachableException | IllegalStateException unreachableOrClosed) {
            if (shadowed != null) {
                throw unreachableOrClosed;
            }
        }
        if (shadowed != null && !isAlreadyFencedIn(shadowed)) {
            table.withTemporaryLocks(() -> table.locator.at(shadowed, () -> {
                lock(tokenKey(), this::refuseIfNested);
                lock(keyOf(name), this::refuseWhileOpenInShadowed);
                table.checkSnapshot(name);
                return null;
            }));
        }
    }

    /** This thread may have reached that table through another URL, and must not wait for itself. */
    private boolean isAlreadyFencedIn(final TableLocator.Location location) {
        return siblings().stream().anyMatch(other -> other.table.hasLocksIn(location.lockSpace()));
    }

    /** This thread may have the commit lock on another connection, as in a JTA transaction, and must not wait for it. */
    private boolean isOwnCommit() throws SQLException {
        for (final TransactionFence other : siblings()) {
            if (other.state == State.PREPARED && table.hasCommitLock(commitKey(), other.table.locator.sessionId())) {
                return true;
            }
        }
        return false;
    }

    /** Returns this thread's other open fences of the same hold. */
    private List<TransactionFence> siblings() {
        return OPEN.values().stream()
                .filter(other -> other != this && other.entrant.thread() == entrant.thread())
                .filter(other -> other.name.equals(name) && other.token == token)
                .toList();
    }

    /** Follows a rollback to a savepoint from before {@link #enter}. If a newer holder has begun, the commit fails. */
    void reenter() throws SQLException {
        if (state != State.WORKING) {
            return;
        }
        state = State.ACCEPTED;
        table.locator.refreshScope();
        table.locator.withRights(() -> {
            // Waiting for this lock could deadlock, because the session may still have that of the resource.
            table.tryLock(tokenKey());
            if (!table.tryLock(keyOf(name))) {
                lockNames();
            }
            return updateRowUnlessStale();
        });
    }

    /** Returns whether further work under a hold of the same lock can use this fence. Throws if that hold has ended. */
    public boolean covers(final Claim other) {
        other.refuseIfStale(0);
        return state == State.WORKING && other.token() == token;
    }

    /**
     * Allows the commit. Throws if the transaction has failed or was rolled back, which the work may have missed, or if
     * a successor may have begun in another table.
     */
    public void prepareCommit() throws SQLException {
        prepare(() -> {
            await(() -> table.tryCommitLock(commitKey()) || isOwnCommit(), this::refuseWhileCommitting);
            if (table.mayHaveOtherTables()) {
                claim.confirm();
            }
        });
    }

    /** Allows the commit of a transaction that has only stored the token, which is safe without a lease. */
    void prepareCommitOfToken() throws SQLException {
        prepare(() -> {});
    }

    private void prepare(final Sql.Action lastCheck) throws SQLException {
        if (state == State.PREPARED || state == State.EXITED) {
            return;
        }
        if (state == State.WORKING) {
            table.checkNoEndRefused();
            table.locator.refreshScope();
            table.locator.checkSameTable();
            lastCheck.run();
        }
        if (state != State.WORKING || !table.locator.withRights(() -> table.allowCommit(name, nonce))) {
            throw new SQLException("The fenced transaction ended before its work did: resource=" + name);
        }
        state = State.PREPARED;
    }

    /** Keeps {@link #exit} from committing work that began after its transaction's commit, and has thrown. */
    public void onWorkFailed() {
        hasWorkFailed = true;
    }

    /**
     * Leaves the fence to the transaction's own locks if its commit is allowed, because the connection may return to
     * its pool before {@link #exit}. A failure closes the session, or the commit could silently roll back.
     */
    public void beforeCompletion() {
        table.allowEnd();
        try {
            if (state == State.PREPARED) {
                table.stopKeepingLock();
            }
        } catch (final SQLException failure) {
            abort();
        }
    }

    /** Lets another fence of the same lock take over in this transaction. */
    public void giveWay() throws SQLException {
        prepareCommit();
        OPEN.remove(entrant, this);
    }

    /**
     * Ends whatever is open on the connection, and then frees the named locks and the lease. If that fails, it closes
     * the session, so that the pool's next user gets neither a lock nor statements to commit. A second call does nothing.
     *
     * @throws IllegalStateException if work that began in a callback of the commit may be lost
     */
    public void exit(final boolean hasCommitted) {
        if (state == State.EXITED) {
            return;
        }
        final boolean isLateWork = hasCommitted && state == State.WORKING && !hasWorkFailed;
        try {
            table.allowEnd();
            if (!hasCommitted || state != State.PREPARED) {
                settle(isLateWork);
            }
            table.unlockAll();
        } catch (final SQLException | FencegateException | IllegalStateException failure) {
            abort();
            if (isLateWork) {
                throw new IllegalStateException(
                        "Fenced work that began after its transaction's commit may be lost: resource=" + name
                                + ". Run it with REQUIRES_NEW.",
                        failure);
            }
        } finally {
            state = State.EXITED;
            OPEN.remove(entrant, this);
            claim.close();
        }
    }

    /** {@code isLateWork} means that the work began in a callback of the commit, too late for {@link #prepareCommit}. */
    private void settle(final boolean isLateWork) throws SQLException {
        final Connection connection = table.connection;
        // The work or a JPA provider may have switched it on, and SQL can open a transaction all the same.
        final boolean wasAutoCommit = connection.getAutoCommit();
        connection.setAutoCommit(false);
        if (isLateWork) {
            prepareCommit();
        } else {
            connection.rollback();
            if (state != State.NEW) {
                table.locator.refreshScope();
                table.locator.withRights(this::restoreRow);
            }
        }
        connection.commit();
        connection.setAutoCommit(wasAutoCommit);
    }

    /**
     * Stores the token again, which is safe without a lease. The new nonce stands for what the work has committed.
     *
     * @return false if another transaction has made that unnecessary
     */
    private boolean restoreRow() throws SQLException {
        if (!table.tryLock(keyOf(name))) {
            if (table.token(name) >= token) {
                return false;
            }
            lockNames();
        }
        return updateRowUnlessStale() && table.allowCommit(name, nonce);
    }

    private boolean updateRowUnlessStale() throws SQLException {
        final boolean isCurrent = table.lockRow(name) <= token;
        if (isCurrent) {
            updateRow();
        }
        return isCurrent;
    }

    private void updateRow() throws SQLException {
        nonce = 2 * ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE / 2);
        table.update(name, token, nonce);
        state = State.WORKING;
    }

    /** The failed call that follows makes a pool discard the connection. */
    private void abort() {
        try {
            table.connection.abort(Runnable::run);
            table.isInTransaction();
        } catch (final SQLException ended) {
            // The session's locks have ended with it.
        }
    }

    private void lockNames() throws SQLException {
        lock(tokenKey(), this::refuseIfNested);
        lock(keyOf(name), this::terminateOwner);
    }

    /** What to do about a named lock that another session has had for too long. */
    @FunctionalInterface
    private interface Overdue {
        void onLock(long key) throws SQLException;
    }

    private void refuseIfNested(final long key) {
        if (isAlreadyFencedIn(table.locator.location())) {
            throw nestedTransaction();
        }
    }

    /** It is not terminated, because it may be another deployment's. */
    private void refuseWhileOpenInShadowed(final long key) throws SQLException {
        throw new SQLTransientException("A transaction under this name is open in another table of fences: resource="
                + name + " table=" + table.locator.location().name() + ". Retry when it has ended.");
    }

    /** It is not terminated, because it may be another deployment's. */
    private void refuseWhileCommitting() throws SQLException {
        throw new SQLTransientException("A transaction under this name is paused in its commit, with another table of"
                + " fences: resource=" + name + ". Retry when it has ended.");
    }

    private void lock(final long key, final Overdue overdue) throws SQLException {
        await(() -> table.tryLock(key), () -> {
            refuseIfOwnerIsPrepared(key);
            overdue.onLock(key);
        });
    }

    private void await(final Sql.Call<Boolean> attempt, final Sql.Action overdue) throws SQLException {
        long patientUntilNs = System.nanoTime() + PATIENCE_NS;
        for (long pauseMs = 1; !attempt.call(); pauseMs = Math.min(2 * pauseMs, PAUSE_MAX_MS)) {
            claim.refuseIfStale(0);
            if (System.nanoTime() - patientUntilNs >= 0) {
                overdue.run();
                patientUntilNs = System.nanoTime() + PATIENCE_NS;
            }
            pause(pauseMs);
        }
    }

    /** Only its coordinator may end it, which may never happen. */
    private void refuseIfOwnerIsPrepared(final long key) throws SQLException {
        if (table.isOwnerPrepared(key)) {
            throw new SQLException("A prepared transaction holds the fence: resource=" + name
                    + ". Find it in pg_prepared_xacts, and retry when its transaction manager has resolved it.");
        }
    }

    /** The owner may be a successor whose token is not committed yet. A pause can outdate the first check. */
    private void terminateOwner(final long key) throws SQLException {
        claim.confirm();
        table.terminateOwner(key);
        claim.confirm();
    }

    private IllegalStateException nestedTransaction() {
        return new IllegalStateException(
                "This thread is already in another transaction under the lock: resource=" + name);
    }

    private void pause(final long milliseconds) throws SQLException {
        try {
            Thread.sleep(milliseconds);
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new SQLException("Interrupted while waiting for another transaction: resource=" + name, interrupted);
        }
    }

    private long tokenKey() {
        return keyOf(name + "\n" + token);
    }

    private long commitKey() {
        return keyOf(name + "\ncommit");
    }

    /** Holders of different releases must agree on it. */
    private static long keyOf(final String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).getMostSignificantBits();
    }
}
