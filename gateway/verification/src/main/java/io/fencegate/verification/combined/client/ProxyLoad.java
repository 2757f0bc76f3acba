package io.fencegate.verification.combined.client;

import io.fencegate.harness.Replies;
import io.fencegate.harness.RespConnection;
import io.fencegate.verification.checker.model.LogModel;
import io.fencegate.verification.checker.model.StoredRecord;
import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.harness.Coverage;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/** Holds a kept resource through the proxy, and records that in the model. One thread at a time may take a turn. */
final class ProxyLoad {
    /** Longer than the proxy's own timeout and the wait together. */
    private static final int TIMEOUT_MS = 60_000;

    private static final int TTL_MS = 3_000;
    private static final int READ_COUNT = 50;
    private static final Set<String> REFUSED = Set.of("STORAGE_FULL", "STALE_TOKEN", "LEASE_LOST", "GRANTS_WITHHELD");
    private static final Set<String> UNANSWERED = Set.of("UNREACHABLE", "IN_DOUBT");

    private final LogModel model;
    private final Coverage<Count> counts;
    private final int port;
    private final Random random;
    private volatile boolean mayReportRestore;
    private String id;
    private long serial;
    private boolean isIdReusable;

    ProxyLoad(final LogModel model, final Coverage<Count> counts, final int port, final Random random) {
        this.model = model;
        this.counts = counts;
        this.port = port;
        this.random = random;
    }

    /** Allows the proxy to report a restore once. */
    void onRestored() {
        mayReportRestore = true;
    }

    /** Locks, trims, appends two batches, reads and unlocks. Returns false if an injected fault explains a failure. */
    boolean tryTurn(final List<byte[]> first, final List<byte[]> second) {
        try (RespConnection proxy = new RespConnection(port, TIMEOUT_MS)) {
            final Replies.Lock lock = random.nextBoolean() ? acquire(proxy) : acquireWithId(proxy);
            if (lock == null) {
                return false;
            }
            model.onOpened("a holder at the proxy", lock.nextOffset());
            try {
                write(proxy, lock, first, second);
                read(proxy, lock.nextOffset());
            } catch (final RespConnection.ErrorReply failed) {
                requireExpected(failed);
                proxy.call("FG.RELEASE", lock.ticket());
                return false;
            }
            renewAndRelease(proxy, lock);
            isIdReusable = true;
            return true;
        } catch (final RespConnection.ErrorReply failed) {
            requireExpected(failed);
            return false;
        } catch (final IOException restarting) {
            return false;
        }
    }

    private void renewAndRelease(final RespConnection proxy, final Replies.Lock lock) throws IOException {
        if (random.nextBoolean()) {
            proxy.call("FG.RELEASE", ((List<?>) proxy.call("FG.RENEW", lock.ticket())).get(1));
        } else {
            final List<?> renewed = (List<?>) proxy.call("FG.RENEW", lock.ticket(), "TTL", TTL_MS);
            proxy.call("FG.RELEASE", renewed.get(1), "AFTER", 1);
        }
    }

    private Replies.Lock acquire(final RespConnection proxy) throws IOException {
        id = isIdReusable ? id : null;
        return Replies.lock(proxy.call("FG.ACQUIRE", model.name(), TTL_MS, "WAIT", TTL_MS));
    }

    /** Queues on one connection, and resends on another as after a lost reply. */
    private Replies.Lock acquireWithId(final RespConnection proxy) throws IOException {
        id = isIdReusable && id != null ? id : UUID.randomUUID().toString();
        isIdReusable = false;
        final Object[] words = {"FG.ACQUIRE", model.name(), TTL_MS, "WAIT", TTL_MS, "ID", id, "SERIAL", ++serial};
        if (serial % 2 == 0) {
            // This read waits for the turn's own append, so it must delay no later command.
            proxy.multiplex();
            proxy.send("FG.READ", model.name(), "next", "BLOCK", TTL_MS);
            counts.add(Count.MULTIPLEXED, 1);
        }
        final Object first;
        try (RespConnection lost = new RespConnection(port, TIMEOUT_MS)) {
            first = lost.call(
                    Stream.concat(Stream.of(words), Stream.of("BLOCK", 0)).toArray());
        }
        final Replies.Lock lock = Replies.lock(proxy.call(words));
        if (first instanceof List<?>
                && lock != null
                && lock.token() < Replies.lock(first).token()) {
            throw Checks.violation("a repeated acquire of " + model.name() + " has a lower token than the first");
        }
        return lock;
    }

    private void write(
            final RespConnection proxy, final Replies.Lock lock, final List<byte[]> first, final List<byte[]> second)
            throws IOException {
        // The first trim marks the resource as kept.
        final long before = Math.min(lock.nextOffset(), model.offsetTrimmed() + random.nextInt(2));
        model.addTrim(before);
        proxy.call("FG.TRIM", lock.ticket(), before);
        model.onTrimmed();
        append(proxy, lock, lock.nextOffset(), first);
        final Object repeated = proxy.call("FG.APPEND", lock.ticket(), lock.nextOffset(), first);
        model.onAcknowledged((Long) repeated + first.size() - 1);
        append(proxy, lock, "*", second);
    }

    private void append(
            final RespConnection proxy, final Replies.Lock lock, final Object offset, final List<byte[]> batch)
            throws IOException {
        model.addBatch(lock.token(), batch);
        try {
            model.onAcknowledged((Long) proxy.call("FG.APPEND", lock.ticket(), offset, batch) + batch.size() - 1);
            counts.add(Count.PROXIED, batch.size());
        } catch (final RespConnection.ErrorReply failed) {
            if (REFUSED.contains(failed.verdict())) {
                model.onRefused();
            }
            throw failed;
        }
    }

    /** Reads the oldest records, which may have outlived their segments, and those of this turn. */
    private void read(final RespConnection proxy, final long offsetOwn) throws IOException {
        final List<Replies.Entry> oldest =
                Replies.entries(proxy.call("FG.READ", model.name(), "first", "COUNT", READ_COUNT));
        check(oldest, model.offsetTrimmed(), Math.min(model.offsetTrimmed() + READ_COUNT, model.offsetCertain()));
        check(
                Replies.entries(proxy.call("FG.READ", model.name(), offsetOwn, "COUNT", READ_COUNT)),
                offsetOwn,
                model.offsetCertain());
        final List<?> page = (List<?>) proxy.call("FG.READ", model.name(), "BOOKMARK", offsetOwn, "COUNT", READ_COUNT);
        check(Replies.entries(page.get(2)), offsetOwn, model.offsetCertain());
        check(
                List.of(Replies.entry(proxy.call("FG.GET", model.name()))),
                model.offsetCertain() - 1,
                model.offsetCertain());
    }

    /** Checks that the records are consecutive from an offset, reach another, and are those of the model. */
    private void check(final List<Replies.Entry> records, final long from, final long to) {
        final String source = "a read of " + model.name() + " through the proxy";
        long next = from;
        for (final Replies.Entry record : records) {
            if (record.offset() != next++) {
                throw Checks.violation(source + " returns offset " + record.offset() + " instead of " + (next - 1));
            }
            model.checkRecord(
                    source,
                    record.offset(),
                    new StoredRecord(record.token(), 0, StoredRecord.contentOf(record.payload())));
        }
        if (next < to) {
            throw Checks.violation(source + " ends at offset " + next + " instead of " + to);
        }
    }

    private void requireExpected(final RespConnection.ErrorReply failed) {
        if (mayReportRestore && failed.verdict().equals("GATEWAY_WENT_BACK")) {
            mayReportRestore = false;
        } else if (!REFUSED.contains(failed.verdict()) && !UNANSWERED.contains(failed.verdict())) {
            throw Checks.violation("the proxy replied: " + failed.getMessage());
        }
    }
}
