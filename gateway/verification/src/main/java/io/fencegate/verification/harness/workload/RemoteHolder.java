package io.fencegate.verification.harness.workload;

import io.fencegate.core.grant.Verdict;
import io.fencegate.harness.Replies;
import io.fencegate.harness.RespConnection;
import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.harness.Coverage;
import io.fencegate.verification.harness.client.Clients;
import io.fencegate.verification.history.Event;
import io.fencegate.verification.history.Words;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.agrona.CloseHelper;

/**
 * A remote client that takes one resource over again and again, and moves to the next proxy when it gets no reply. An
 * error that no fault explains ends it with an exception. It runs on a thread of its own, which another one controls.
 */
final class RemoteHolder {
    private static final int TIMEOUT_FIRST_MS = 700;
    private static final int TIMEOUT_MAX_MS = 8 * TIMEOUT_FIRST_MS;
    private static final int TTL_MS = 2_500;
    private static final int TTL_SHORT_MS = 300;
    private static final int WAIT_MS = 2_000;
    private static final long REST_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final int APPENDS_MAX = 40;
    private static final int APPENDS_PER_RENEWAL = 8;
    private static final Set<String> UNANSWERED = Set.of("UNREACHABLE", "IN_DOUBT");

    private final RemoteHistory.Client client;
    private final RemoteHistory history;
    private final Coverage<Case> coverage;
    private final Random random;
    private final int port;
    private final Trims trims;
    private RespConnection connection;
    private int moves;

    /** Doubles with each call that times out. A long page may need more than the first timeout on every attempt. */
    private int timeoutMs = TIMEOUT_FIRST_MS;

    private long offsetUnread;
    private boolean isLastReadRemote = true;
    private int tenures;
    private BooleanSupplier isRunning;
    private volatile boolean isSteady;
    private volatile boolean isAppendingSteadily;

    private RemoteHolder(
            final RemoteHistory.Client client,
            final RemoteHistory history,
            final Coverage<Case> coverage,
            final Random random,
            final int port,
            final Trims trims) {
        this.client = client;
        this.history = history;
        this.coverage = coverage;
        this.random = random;
        this.trims = trims;
        this.port = port;
        trims.onRead(client.actor(), 0);
    }

    /** Creates the two holders of a resource. The port leads each connection to the next proxy. They trim only what both have read. */
    static List<RemoteHolder> pair(
            final String resource,
            final RemoteHistory history,
            final Coverage<Case> coverage,
            final Random random,
            final int port) {
        final Trims trims = new Trims();
        return Stream.of("remote0-", "remote1-")
                .map(name -> new RemoteHistory.Client(name + resource, resource))
                .map(client -> new RemoteHolder(client, history, coverage, new Random(random.nextLong()), port, trims))
                .toList();
    }

    /** Runs it on a thread that ends when the clients are stopped. */
    void start(final Clients clients) {
        clients.start(client.actor(), () -> run(clients));
    }

    /** Sets whether it keeps a lock that it has and appends without a break, so that a fault hits an append. */
    void keepAppending(final boolean isOn) {
        isSteady = isOn;
    }

    boolean isAppendingSteadily() {
        return isAppendingSteadily;
    }

    private void run(final Clients clients) {
        isRunning = clients::isRunning;
        history.onStarted(client);
        while (isRunning.getAsBoolean()) {
            try {
                hold();
            } catch (final IOException unanswered) {
                // The lease, if there is one, is left to expire.
            }
            isAppendingSteadily = false;
        }
        CloseHelper.quietClose(connection);
    }

    private void hold() throws IOException {
        final boolean pauses = tenures % 4 == 1 && !isSteady;
        final long calledNs = System.nanoTime();
        final Replies.Lock lock = Replies.lock(
                call(WAIT_MS, "FG.ACQUIRE", client.resource(), pauses ? TTL_SHORT_MS : TTL_MS, "WAIT", WAIT_MS));
        if (lock == null) {
            return;
        }
        tenures++;
        history.onAcquired(client, calledNs, lock);
        takeOver(lock);
        if (pauses) {
            pause(lock);
        } else {
            trim(lock);
            write(lock);
        }
    }

    private void takeOver(final Replies.Lock lock) throws IOException {
        while (offsetUnread < lock.nextOffset()) {
            final List<Replies.Entry> records = Replies.entries(
                    repeat("FG.READ", client.resource(), offsetUnread, "COUNT", 1 + random.nextInt(200)));
            if (records.isEmpty()) {
                throw Checks.violation("a read from " + offsetUnread + " is empty below " + lock.nextOffset());
            }
            history.onRead(client, records);
            offsetUnread += records.size();
            isLastReadRemote = history.isRemote(records.get(records.size() - 1).token());
        }
        trims.onRead(client.actor(), offsetUnread);
        history.onTakenOver(client, lock.token());
        coverage.add(Case.TAKE_OVER);
        if (!isLastReadRemote) {
            coverage.add(Case.TAKE_OVER_FROM_JAVA);
        }
    }

    /** Checks that the last acknowledged trim has survived, and trims further, often inside a batch. */
    private void trim(final Replies.Lock lock) throws IOException {
        final long trimmed = trims.acknowledged();
        if (trimmed > 0) {
            try {
                repeat("FG.READ", client.resource(), trimmed - 1, "COUNT", 1);
                throw Checks.violation("a read from " + (trimmed - 1) + " succeeded after a trim before " + trimmed);
            } catch (final RespConnection.ErrorReply refused) {
                require(refused, Verdict.TRIMMED.name());
                coverage.add(Case.TRIMMED_READ);
            }
        }
        final long before = Math.min(trims.readByAll(), lock.nextOffset()) - random.nextInt(3);
        if (before > trimmed) {
            try {
                repeat("FG.TRIM", lock.ticket(), before);
                trims.onAcknowledged(before);
                history.onTrimmed(client, lock.token(), before);
                coverage.add(Case.TRIM);
            } catch (final RespConnection.ErrorReply refused) {
                require(refused, Verdict.STALE_TOKEN.name());
            }
        }
    }

    private void write(final Replies.Lock lock) throws IOException {
        long offset = lock.nextOffset();
        final int appends = 1 + random.nextInt(APPENDS_MAX);
        for (int i = 1; isRunning.getAsBoolean() && (i <= appends || isSteady); i++) {
            isAppendingSteadily = isSteady;
            final List<byte[]> batch = nextBatch(random);
            if (!append(lock, offset, batch) || i % APPENDS_PER_RENEWAL == 0 && !renew(lock)) {
                break;
            }
            offset += batch.size();
            LockSupport.parkNanos(REST_NS);
        }
        isAppendingSteadily = false;
        try {
            repeat("FG.RELEASE", lock.ticket());
        } catch (final RespConnection.ErrorReply refused) {
            require(refused, "LEASE_LOST");
        }
    }

    /** Stops renewing until a successor has written. The checkers report it if the append then succeeds. */
    private void pause(final Replies.Lock lock) throws IOException {
        Replies.Entry last;
        do {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(TTL_SHORT_MS / 3));
            last = last();
        } while (last == null || last.token() < lock.token());
        if (renew(lock)) {
            throw Checks.violation("the lease " + lock.token() + " was renewed after " + last.token() + " wrote");
        }
        if (!append(lock, last.offset() + 1, nextBatch(random))) {
            coverage.add(Case.FENCED_AFTER_PAUSE);
        }
    }

    /** Repeats an append until it has a verdict, and returns whether it was accepted. */
    private boolean append(final Replies.Lock lock, final long offset, final List<byte[]> batch) throws IOException {
        final Object[] command = {"FG.APPEND", lock.ticket(), offset, batch};
        final long calledNs = System.nanoTime();
        final int movesBefore = moves;
        final boolean hangsUp = !isSteady && random.nextInt(6) == 0;
        String outcome = Words.IN_DOUBT;
        long replied = Event.NO_OFFSET;
        try {
            final boolean isStored = hangsUp && hangUpAfter(command, lock, offset);
            while (replied == Event.NO_OFFSET) {
                try {
                    replied = (Long) call(0, command);
                } catch (final IOException unanswered) {
                    if (!isRunning.getAsBoolean()) {
                        throw unanswered;
                    }
                }
            }
            outcome = Verdict.ACCEPTED.name();
            coverage.add(Case.APPEND);
            if (isStored || !hangsUp && moves != movesBefore) {
                coverage.add(isStored ? Case.REPEAT_OF_STORED : Case.FAILOVER);
            }
            return true;
        } catch (final RespConnection.ErrorReply refused) {
            require(refused, Verdict.STALE_TOKEN.name());
            // The proxy looks for the original of a repeat, so this refusal speaks for all attempts.
            outcome = refused.verdict();
            return false;
        } finally {
            history.onAppended(client, calledNs, lock, offset, batch, outcome, replied);
        }
    }

    /**
     * Sends an append and moves to the next proxy, as if the reply were lost. Then it either returns false at once, so
     * that the repeat races with the original, or returns whether a read finds the append stored.
     */
    private boolean hangUpAfter(final Object[] command, final Replies.Lock lock, final long offset) throws IOException {
        try {
            connected().send(command);
        } catch (final IOException broken) {
            // Just as unanswered.
        }
        moveOn();
        final Replies.Entry last = random.nextBoolean() ? last() : null;
        return last != null && last.token() == lock.token() && last.offset() >= offset;
    }

    private boolean renew(final Replies.Lock lock) throws IOException {
        try {
            repeat("FG.RENEW", lock.ticket());
            coverage.add(Case.RENEWAL);
            return true;
        } catch (final RespConnection.ErrorReply refused) {
            require(refused, "LEASE_LOST");
            return false;
        }
    }

    private Replies.Entry last() throws IOException {
        final long calledNs = System.nanoTime();
        final Replies.Entry last = Replies.entry(repeat("FG.GET", client.resource()));
        history.onLast(client, calledNs, last);
        return last;
    }

    /** Calls one proxy after the other until there is a reply. It throws an IOException once it is stopped. */
    private Object repeat(final Object... command) throws IOException {
        while (isRunning.getAsBoolean()) {
            try {
                return call(0, command);
            } catch (final IOException unanswered) {
                // The next proxy gets it.
            }
        }
        throw new IOException("stopped");
    }

    /**
     * Calls the current proxy. If the outcome is unknown, it moves to the next one and throws an IOException.
     *
     * @param waitMs how long the command lets the proxy wait, which is added to the timeout
     */
    private Object call(final int waitMs, final Object... command) throws IOException {
        try {
            connected().timeout(waitMs + timeoutMs);
            final Object reply = connection.call(command);
            timeoutMs = TIMEOUT_FIRST_MS;
            return reply;
        } catch (final IOException | RespConnection.ErrorReply failed) {
            timeoutMs = failed instanceof SocketTimeoutException
                    ? Math.min(2 * timeoutMs, TIMEOUT_MAX_MS)
                    : TIMEOUT_FIRST_MS;
            if (failed instanceof RespConnection.ErrorReply reply && !isUnanswered(command, reply)) {
                throw reply;
            }
            moveOn();
            LockSupport.parkNanos(REST_NS);
            throw new IOException(failed);
        }
    }

    /** An acquire also has no result while grants are withheld, or if its lease ends before its fence is raised. */
    private static boolean isUnanswered(final Object[] command, final RespConnection.ErrorReply reply) {
        return UNANSWERED.contains(reply.verdict())
                || command[0].equals("FG.ACQUIRE")
                        && Set.of("STALE_TOKEN", "LEASE_LOST", "GRANTS_WITHHELD")
                                .contains(reply.verdict());
    }

    private RespConnection connected() throws IOException {
        if (connection == null) {
            connection = new RespConnection(port, TIMEOUT_FIRST_MS);
        }
        return connection;
    }

    private void moveOn() {
        CloseHelper.quietClose(connection);
        connection = null;
        moves++;
    }

    private static void require(final RespConnection.ErrorReply refused, final String verdict) {
        if (!refused.verdict().equals(verdict)) {
            throw refused;
        }
    }

    /** Returns one to three records of random bytes, which now and then need several messages to the gateway. */
    static List<byte[]> nextBatch(final Random random) {
        final List<byte[]> batch = new ArrayList<>();
        final int lengthMax = random.nextInt(50) == 0 ? 60_000 : 100;
        for (int left = 1 + random.nextInt(3); left > 0; left--) {
            final byte[] payload = new byte[Long.BYTES + random.nextInt(lengthMax)];
            random.nextBytes(payload);
            batch.add(payload);
        }
        return batch;
    }
}
