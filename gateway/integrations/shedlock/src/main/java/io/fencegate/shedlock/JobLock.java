package io.fencegate.shedlock;

import io.fencegate.client.connection.HeldLock;
import io.fencegate.client.error.LockLostException;
import java.time.Duration;
import java.time.Instant;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;

/**
 * ShedLock's handle for one lease. A successful extension replaces the handle. Unlike with {@code AbstractSimpleLock},
 * a failed one leaves it valid, because ShedLock's executor still unlocks it.
 *
 * <p>Thread-safe.
 */
final class JobLock implements SimpleLock {
    private static final Duration TTL_MIN = Duration.ofMillis(50);
    private static final Duration TTL_MAX = Duration.ofHours(24);

    /** The runs that a thread has started, innermost first. The thread that unlocks one removes it. */
    private static final ThreadLocal<Deque<Run>> RUNS = ThreadLocal.withInitial(ConcurrentLinkedDeque::new);

    private final Run run;
    private final Deque<Run> runs;
    private boolean isValid = true;

    private record Run(String name, HeldLock held) {}

    private JobLock(final Run run, final Deque<Run> runs) {
        this.run = run;
        this.runs = runs;
    }

    /** Makes a lock that was just acquired the current thread's innermost one. */
    static SimpleLock register(final String name, final HeldLock held) {
        final JobLock lock = new JobLock(new Run(name, held), RUNS.get());
        lock.runs.push(lock.run);
        return lock;
    }

    /** Returns the current thread's innermost lock with a name, or with any name if that is null. */
    static HeldLock ofCurrentThread(final String name) {
        for (final Run candidate : RUNS.get()) {
            if (name == null || name.equals(candidate.name())) {
                return candidate.held();
            }
        }
        throw new IllegalStateException("Thread " + Thread.currentThread().getName() + " holds no ShedLock lock"
                + (name == null ? "" : " named " + name)
                + " from a FencegateLockProvider. Call this inside the job, on the thread that runs it.");
    }

    /** Rounds up to the sequencer's limit. Rounding down would let a second run start early, so that is an error. */
    static Duration ttl(final String name, final Duration atMost) {
        if (atMost.compareTo(TTL_MAX) > 0) {
            throw new IllegalArgumentException("lockAtMostFor of the lock " + name + " is " + atMost
                    + ", but a lease lasts at most 24 h. Use a shorter time, and extend the lock while the job runs.");
        }
        return atMost.compareTo(TTL_MIN) < 0
                ? TTL_MIN
                : Duration.ofMillis(atMost.plusNanos(999_999).toMillis());
    }

    @Override
    public synchronized void unlock() {
        checkValid();
        isValid = false;
        runs.remove(run);
        run.held().close();
    }

    @Override
    public synchronized Optional<SimpleLock> extend(final Duration atMost, final Duration atLeast) {
        checkValid();
        final LockConfiguration validated = new LockConfiguration(Instant.now(), run.name(), atMost, atLeast);
        try {
            run.held().extend(ttl(run.name(), validated.getLockAtMostFor()));
            run.held().holdAtLeast(validated.getLockAtLeastFor());
        } catch (final LockLostException lost) {
            return Optional.empty();
        }
        isValid = false;
        return Optional.of(new JobLock(run, runs));
    }

    private void checkValid() {
        if (!isValid) {
            throw new IllegalStateException("The lock " + run.name()
                    + " has already been unlocked or extended. After an extension, use the lock that it returned.");
        }
    }
}
