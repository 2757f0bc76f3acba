package io.fencegate.client.connection;

import io.fencegate.client.connection.engine.lock.LockTable;
import io.fencegate.client.connection.engine.read.Queries;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.PermitsMismatchException;
import io.fencegate.client.semaphore.Deadline;
import io.fencegate.client.semaphore.FreeSlots;
import io.fencegate.client.semaphore.FreeSlotsQuery;
import io.fencegate.client.semaphore.SemaphoreNames;
import io.fencegate.client.semaphore.SlotEvents;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Acquires one of a semaphore's slots, which are ordinary locks. Waiters line up at one more lock, the queue. Its holder
 * watches the slots, and takes the first that is free. The queue only makes it fair, so losing that lock is harmless.
 *
 * <p>Thread-safe.
 */
final class SlotSemaphore {
    /** Limits for how long a dead first waiter delays the others. */
    private static final Duration AUXILIARY_TTL_MAX = Duration.ofSeconds(10);

    /** Between attempts while no event can be expected: in an outage, or while a slot without a lease is unavailable. */
    private static final Duration RETRY = Duration.ofMillis(200);

    private static final Duration WATCH_CHECK = Duration.ofSeconds(1);
    private static final int FIRST_ATTEMPTS = 4;

    private final LockTable table;
    private final Locks locks;
    private final Queries queries;
    private final SemaphoreNames names;
    private final Duration ttl;
    private final PermitCount count;
    private volatile boolean isChecked;

    /** Acquires the ordinary locks of which a semaphore consists. */
    interface Locks {
        /** Returns the lock once its fence is raised, or null if it was taken for the whole wait. */
        HeldLock tryAcquire(String name, Duration ttl, Duration wait) throws InterruptedException;
    }

    /** {@code ttl} is that of a slot's lease. */
    SlotSemaphore(
            final LockTable table,
            final Queries queries,
            final Locks locks,
            final SemaphoreNames names,
            final Duration ttl) {
        this.table = table;
        this.queries = queries;
        this.locks = locks;
        this.names = names;
        this.ttl = ttl;
        count = new PermitCount(locks, queries, names, ttl);
    }

    PermitCount count() {
        return count;
    }

    /** Returns a slot, or null if there was none in time. It waits through an outage, unless that lasts to the end. */
    Permit acquire(final Deadline deadline) throws InterruptedException {
        while (true) {
            try {
                return attempt(deadline);
            } catch (final NotReachableException outage) {
                pauseOrThrow(outage, deadline);
            }
        }
    }

    static Duration auxiliaryTtl(final Duration ttl) {
        return ttl.compareTo(AUXILIARY_TTL_MAX) < 0 ? ttl : AUXILIARY_TTL_MAX;
    }

    private Permit attempt(final Deadline deadline) throws InterruptedException {
        if (!isChecked) {
            check(deadline);
        }
        final Permit spare = take(list(deadline), FreeSlots::hasSpare, deadline);
        if (spare != null) {
            return checked(spare, deadline);
        }
        if (deadline.hasPassed()) {
            // The slots may only seem taken, because this caller's number is outdated.
            check(deadline);
            return null;
        }
        final HeldLock queue = locks.tryAcquire(names.queue(), auxiliaryTtl(ttl), deadline.remaining());
        if (queue == null) {
            return null;
        }
        Runnable queueRelease = queue::release;
        try {
            final Permit first = awaitFirstFree(deadline);
            queueRelease = queries.start(queue::release);
            return first == null ? null : checked(first, deadline);
        } catch (final NotReachableException outage) {
            // Nobody waits for a release in an outage.
            queueRelease = () -> queries.start(queue::release);
            throw outage;
        } finally {
            queueRelease.run();
        }
    }

    /** Runs while the caller holds the queue. */
    private Permit awaitFirstFree(final Deadline deadline) throws InterruptedException {
        final Semaphore signal = new Semaphore(0);
        final SlotEvents events = new SlotEvents(names, signal::release);
        final Runnable endOfWatch = queries.watch(names.prefix(), events);
        try {
            boolean isRetryDue = false;
            do {
                final boolean isSignalled = signal.tryAcquire(
                        deadline.remainingNsUpTo(isRetryDue ? RETRY : WATCH_CHECK), TimeUnit.NANOSECONDS);
                signal.drainPermits();
                final SlotEvents.Signals signals = events.take();
                // A silent watch may be an outage, so only a list shows that the slots have stayed taken.
                final boolean isSilenceInDoubt = deadline.hasPassed() || !isSignalled && !events.isWatching();
                final boolean isListDue = isRetryDue || signals.isListDue() || isSilenceInDoubt;
                try {
                    final FreeSlots free = isListDue ? list(deadline) : new FreeSlots(signals.freed(), 0);
                    // A caller with an outdated number must not keep the others from the slots that were added.
                    if (free.slots().isEmpty() && (isListDue || signals.hasChanged())) {
                        check(deadline);
                    }
                    final Permit slot = take(free, any -> true, deadline);
                    if (slot != null) {
                        return slot;
                    }
                    // A slot without a lease may be one that this connection has lost, and still takes for its own.
                    free.slots().forEach(number -> table.confirm(names.slot(number), queries::isLive));
                    isRetryDue = !free.slots().isEmpty();
                } catch (final NotReachableException outage) {
                    pauseOrThrow(outage, deadline);
                    isRetryDue = true;
                }
            } while (!deadline.hasPassed());
            return null;
        } finally {
            endOfWatch.run();
        }
    }

    /** Tries listed slots. Others may be trying the same ones, so it goes on for as long as the list changes. */
    private Permit take(final FreeSlots listed, final Predicate<FreeSlots> mayTake, final Deadline deadline)
            throws InterruptedException {
        FreeSlots free = listed;
        int attempts = FIRST_ATTEMPTS;
        while (!free.slots().isEmpty() && mayTake.test(free)) {
            final List<Integer> order = new ArrayList<>(free.slots());
            Collections.shuffle(order.subList(1, order.size()));
            final Permit slot = tryEach(order.subList(0, Math.min(attempts, order.size())), deadline);
            if (slot != null) {
                return slot;
            }
            final FreeSlots next = list(deadline);
            if (next.slots().equals(free.slots())) {
                break;
            }
            free = next;
            attempts = Math.min(2 * attempts, SemaphoreNames.PERMITS_MAX);
        }
        return null;
    }

    /** Slots may be in different partitions, so an outage counts only if no other slot is granted. */
    private Permit tryEach(final List<Integer> numbers, final Deadline deadline) throws InterruptedException {
        NotReachableException outage = null;
        int outages = 0;
        for (int i = 0; i < numbers.size() && outages < FIRST_ATTEMPTS; i++) {
            try {
                final HeldLock lock = locks.tryAcquire(names.slot(numbers.get(i)), ttl, Duration.ZERO);
                if (lock != null) {
                    return new Permit(numbers.get(i), lock);
                }
            } catch (final NotReachableException unreachable) {
                if (deadline.waitNs() > 0 && deadline.hasPassed()) {
                    throw unreachable;
                }
                outage = unreachable;
                outages++;
            }
        }
        if (outage != null) {
            throw outage;
        }
        return null;
    }

    /** Returns the slot if the number of permits is still the caller's, and otherwise releases it. */
    private Permit checked(final Permit slot, final Deadline deadline) throws InterruptedException {
        try {
            check(deadline);
            return slot;
        } catch (final NotReachableException outage) {
            queries.start(slot.lock()::release);
            throw outage;
        } catch (final InterruptedException | RuntimeException | Error failure) {
            slot.lock().release();
            throw failure;
        }
    }

    private void check(final Deadline deadline) throws InterruptedException {
        try {
            count.check(deadline);
            isChecked = true;
        } catch (final PermitsMismatchException mismatch) {
            isChecked = false;
            throw mismatch;
        }
    }

    private FreeSlots list(final Deadline deadline) {
        return queries.call(new FreeSlotsQuery(names), deadline);
    }

    private void pauseOrThrow(final NotReachableException outage, final Deadline deadline) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        TimeUnit.NANOSECONDS.sleep(deadline.remainingNsUpTo(RETRY));
        if (deadline.hasPassed()) {
            throw outage;
        }
    }
}
