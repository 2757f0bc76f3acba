package io.fencegate.verification.combined.client;

import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.shedlock.FencegateLockProvider;
import io.fencegate.verification.checker.model.PartitionModel;
import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.harness.Coverage;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;

/**
 * Several instances of an application compete for an empty ShedLock job, and now and then one shuts down during or after
 * its run. Runs must not overlap or be closer than the minimum hold time, and no attempt may give up before its timeout.
 * One thread at a time may call it.
 */
final class TickLoad {
    private static final int INSTANCES = 3;
    private static final int RUNS_PER_SHUTDOWN = 10;
    private static final Duration AT_LEAST = Duration.ofMillis(200);

    /** Longer than any wait of the test, which therefore fails if a finished run stays locked. */
    private static final Duration AT_MOST = Duration.ofHours(1);

    private final List<FencegateConnection> instances = new ArrayList<>();
    private final Coverage<Count> counts;
    private final String name;
    private final Random random;
    private String url;
    private long lastToken;
    private long lastRequestedNs;

    TickLoad(final PartitionModel model, final Coverage<Count> counts, final Random random) {
        this.counts = counts;
        this.random = random;
        name = model.names("tick-").findFirst().orElseThrow();
    }

    /** Replaces the instances by new ones. The minimum of the last run must outlast that. */
    void open(final String next) {
        close();
        url = next;
        while (instances.size() < INSTANCES) {
            instances.add(FencegateConnection.connectInBackground(url));
        }
    }

    void onRestored() {
        open(url);
    }

    void close() {
        instances.forEach(FencegateConnection::close);
        instances.clear();
    }

    /** Lets any instance try to run the job. It throws what the library throws. */
    void tryTick() throws InterruptedException {
        final int instance = random.nextInt(INSTANCES);
        final long requestedNs = System.nanoTime();
        final Optional<SimpleLock> lock = tryLock(instance);
        if (lock.isEmpty()) {
            return;
        }
        final boolean shutsDown = counts.count(Count.TICKS) % RUNS_PER_SHUTDOWN == RUNS_PER_SHUTDOWN - 1;
        final boolean shutsDownFirst = shutsDown && random.nextBoolean();
        try {
            onRun(requestedNs);
            if (shutsDownFirst) {
                replace(instance);
                checkExcluded(random.nextInt(INSTANCES));
            }
        } finally {
            lock.get().unlock();
        }
        if (shutsDown && !shutsDownFirst) {
            replace(instance);
        }
    }

    private Optional<SimpleLock> tryLock(final int instance) {
        final long fromNs = System.nanoTime();
        try {
            return new FencegateLockProvider(instances.get(instance))
                    .lock(new LockConfiguration(Instant.now(), name, AT_MOST, AT_LEAST));
        } catch (final NotReachableException gaveUp) {
            final Duration waited = Duration.ofNanos(System.nanoTime() - fromNs);
            // With so short a minimum, the sequencer cannot always rule out that a late grant repeats the tick.
            final boolean mayBeLate = gaveUp.getMessage().contains("delayMs=");
            final boolean isInGrantDelay = gaveUp.getMessage().contains("withholds grants");
            if (waited.compareTo(WriteLoad.TIMEOUT) < 0 && !mayBeLate && !isInGrantDelay) {
                throw Checks.violation("a tick was dropped after " + waited.toMillis() + " ms: " + gaveUp);
            }
            throw gaveUp;
        }
    }

    /** Both grants lie between the earlier request and now, so no delay can cause a false alarm. */
    private void onRun(final long requestedNs) {
        final long token = FencegateLockProvider.token();
        final long distanceMaxNs = System.nanoTime() - lastRequestedNs;
        if (counts.count(Count.TICKS) > 0 && distanceMaxNs < AT_LEAST.toNanos()) {
            throw Checks.violation("two grants were closer than the minimum hold time: resource=" + name + " tokens="
                    + lastToken + "," + token + " distanceMaxMs=" + TimeUnit.NANOSECONDS.toMillis(distanceMaxNs)
                    + " minimumMs=" + AT_LEAST.toMillis());
        }
        lastToken = token;
        lastRequestedNs = requestedNs;
        counts.add(Count.TICKS);
    }

    private void replace(final int instance) {
        instances.set(instance, FencegateConnection.connectInBackground(url)).close();
        counts.add(Count.JOB_SHUTDOWNS);
    }

    /** The job runs beyond its minimum, so that nothing but the run itself keeps the lock taken. */
    private void checkExcluded(final int instance) throws InterruptedException {
        Thread.sleep(2 * AT_LEAST.toMillis());
        if (tryLock(instance).isPresent()) {
            throw Checks.violation("a job has started during a run whose connection was closed: resource=" + name);
        }
    }
}
