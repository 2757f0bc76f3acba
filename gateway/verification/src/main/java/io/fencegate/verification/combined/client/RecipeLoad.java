package io.fencegate.verification.combined.client;

import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLock;
import io.fencegate.client.connection.HeldLockSet;
import io.fencegate.client.connection.Permit;
import io.fencegate.verification.checker.model.PartitionModel;
import io.fencegate.verification.checker.model.StoredRecord;
import io.fencegate.verification.checker.model.Write;
import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.harness.Coverage;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

/**
 * One more worker than there are permits competes for the partition's semaphore. With a permit, a worker writes to its
 * slot, and then holds a set of names that the next worker lists in the opposite order. Each worker has its own thread
 * and connection.
 */
final class RecipeLoad {
    static final int WORKERS = PartitionModel.PERMITS + 1;

    /** Below the grant delay of a rebuilt sequencer. */
    private static final Duration TTL = Duration.ofSeconds(5);

    /** Longer than any outage, so only starvation or a deadlock uses it up. */
    private static final Duration WAIT = Duration.ofMinutes(2);

    private static final long HOLD_MS = 100;

    private final List<FencegateConnection> connections = new CopyOnWriteArrayList<>();
    private final Set<Permit> permits = ConcurrentHashMap.newKeySet();
    private final AtomicLong payloads = new AtomicLong();
    private final PartitionModel model;
    private final Coverage<Count> counts;
    private final List<List<String>> orders;
    private String url;

    RecipeLoad(final PartitionModel model, final Coverage<Count> counts) {
        this.model = model;
        this.counts = counts;
        final List<String> pair = model.names("pair-").limit(2).toList();
        orders = List.of(pair, List.of(pair.get(1), pair.get(0)));
    }

    /** Replaces the connections. The workers must be paused. */
    void open(final String next) {
        close();
        url = next;
        while (connections.size() < WORKERS) {
            connections.add(FencegateConnection.connectInBackground(url));
        }
    }

    void onRestored() {
        open(url);
    }

    void close() {
        connections.forEach(FencegateConnection::close);
        connections.clear();
    }

    /** Runs on the worker's thread. It throws what the library throws. */
    void work(final int worker) throws InterruptedException {
        final FencegateConnection connection = connections.get(worker);
        final Permit permit = connection
                .semaphore(model.semaphore(), PartitionModel.PERMITS, TTL)
                .tryAcquire(WAIT)
                .orElseThrow(() -> Checks.violation("a waiter has starved: semaphore=" + model.semaphore()));
        try (permit) {
            permits.add(permit);
            checkValid(List.copyOf(permits));
            write(permit);
            holdSet(connection, orders.get(worker % orders.size()));
        } finally {
            permits.remove(permit);
        }
    }

    /** All were granted before the first confirmation, so those that are confirmed were valid at the same time. */
    private static void checkValid(final List<Permit> granted) {
        if (areDistinctSlots(granted)) {
            return;
        }
        final List<Permit> valid =
                granted.stream().filter(permit -> permit.lock().isConfirmed()).toList();
        if (!areDistinctSlots(valid)) {
            throw Checks.violation("too many permits are valid: " + valid);
        }
    }

    private static boolean areDistinctSlots(final List<Permit> permits) {
        final long slots = permits.stream()
                .mapToInt(Permit::slot)
                .filter(slot -> slot < PartitionModel.PERMITS)
                .distinct()
                .count();
        return slots == permits.size();
    }

    private void write(final Permit permit) {
        final HeldLock held = permit.lock();
        final byte[] payload = ("permit-" + payloads.incrementAndGet()).getBytes(StandardCharsets.US_ASCII);
        final Write write = model.slots().get(permit.slot()).add(held.token(), StoredRecord.contentOf(payload));
        write.send(() -> held.write(payload));
        counts.add(Count.PERMITS);
    }

    private void holdSet(final FencegateConnection connection, final List<String> names) throws InterruptedException {
        try (HeldLockSet set = connection
                .lockAll(names, TTL)
                .tryAcquire(WAIT)
                .orElseThrow(() -> Checks.violation("sets have deadlocked: names=" + names))) {
            Thread.sleep(HOLD_MS);
            counts.add(Count.LOCK_SETS, set.isHeld() ? 1 : 0);
        }
    }
}
