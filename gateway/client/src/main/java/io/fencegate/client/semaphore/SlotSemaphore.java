package io.fencegate.client.semaphore;

import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.PermitsMismatchException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;

/**
 * Acquires one of a semaphore's slots, which are ordinary locks. Waiters line up at one more lock, the queue. Its holder
 * watches the slots, and takes the first that is free. The queue only makes it fair, so losing that lock is harmless.
 *
 * <p>Thread-safe if its locks are.
 *
 * @param <L> a held lock
 */
public final class SlotSemaphore<L> {
    /** Limits for how long a dead first waiter delays the others. */
    private static final Duration AUXILIARY_TTL_MAX = Duration.ofSeconds(10);

    /** Between attempts while no event can be expected: in an outage, or while a slot without a lease is unavailable. */
    private static final Duration RETRY = Duration.ofMillis(200);

    private static final Duration WATCH_CHECK = Duration.ofSeconds(1);
    private static final int FIRST_ATTEMPTS = 4;

    private final Locks<L> locks;
    private final SemaphoreNames names;
    private final Duration ttl;
    private final PermitCount<L> count;
    private volatile boolean isChecked;

    /**
     * A permit.
     *
     * @param <L> a held lock
     * @param number from 0
     * @param lock the slot's lock
     */
    public record Slot<L>(int number, L lock) {}

    /** {@code ttl} is that of a slot's lease. */
    public SlotSemaphore(final Locks<L> locks, final SemaphoreNames names, final Duration ttl) {
        this.locks = locks;
        this.names = names;
        this.ttl = ttl;
        count = new PermitCount<>(locks, names, ttl);
    }

    public PermitCount<L> count() {
        return count;
    }

    /** Returns a slot, or null if there was none in time. It waits through an outage, unless that lasts to the end. */
    public Slot<L> acquire(final Deadline deadline) throws InterruptedException {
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

    private Slot<L> attempt(final Deadline deadline) throws InterruptedException {
        if (!isChecked) {
            check(deadline);
        }
        final Slot<L> spare = take(list(deadline), FreeSlots::hasSpare, deadline);
        if (spare != null) {
            return checked(spare, deadline);
        }
        if (deadline.hasPassed()) {
            // The slots may only seem taken, because this caller's number is outdated.
            check(deadline);
            return null;
        }
        final L queue = locks.tryAcquire(names.queue(), auxiliaryTtl(ttl), deadline.remaining());
        if (queue == null) {
            return null;
        }
        Runnable queueRelease = () -> locks.release(queue);
        try {
            final Slot<L> first = awaitFirstFree(deadline);
            queueRelease = locks.startRelease(queue);
            return first == null ? null : checked(first, deadline);
        } catch (final NotReachableException outage) {
            queueRelease = () -> locks.abandon(queue);
            throw outage;
        } finally {
            queueRelease.run();
        }
    }

    /** Runs while the caller holds the queue. */
    private Slot<L> awaitFirstFree(final Deadline deadline) throws InterruptedException {
        final Semaphore signal = new Semaphore(0);
        final SlotEvents events = new SlotEvents(names, signal::release);
        final Runnable endOfWatch = locks.watch(names.prefix(), events);
        try {
            boolean isRetryDue = false;
            do {
                final boolean isSignalled =
                        locks.await(signal, deadline.remainingUpTo(isRetryDue ? RETRY : WATCH_CHECK));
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
                    final Slot<L> slot = take(free, any -> true, deadline);
                    if (slot != null) {
                        return slot;
                    }
                    free.slots().forEach(number -> locks.confirm(names.slot(number)));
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
    private Slot<L> take(final FreeSlots listed, final Predicate<FreeSlots> mayTake, final Deadline deadline)
            throws InterruptedException {
        FreeSlots free = listed;
        int attempts = FIRST_ATTEMPTS;
        while (!free.slots().isEmpty() && mayTake.test(free)) {
            final List<Integer> order = new ArrayList<>(free.slots());
            Collections.shuffle(order.subList(1, order.size()));
            final Slot<L> slot = tryEach(order.subList(0, Math.min(attempts, order.size())), deadline);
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
    private Slot<L> tryEach(final List<Integer> numbers, final Deadline deadline) throws InterruptedException {
        NotReachableException outage = null;
        int outages = 0;
        for (int i = 0; i < numbers.size() && outages < FIRST_ATTEMPTS; i++) {
            try {
                final L lock = locks.tryAcquire(names.slot(numbers.get(i)), ttl, Duration.ZERO);
                if (lock != null) {
                    return new Slot<>(numbers.get(i), lock);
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
    private Slot<L> checked(final Slot<L> slot, final Deadline deadline) throws InterruptedException {
        try {
            check(deadline);
            return slot;
        } catch (final NotReachableException outage) {
            locks.abandon(slot.lock());
            throw outage;
        } catch (final InterruptedException | RuntimeException | Error failure) {
            locks.release(slot.lock());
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
        return locks.call(new FreeSlotsQuery(names), deadline);
    }

    private void pauseOrThrow(final NotReachableException outage, final Deadline deadline) throws InterruptedException {
        locks.await(new Semaphore(0), deadline.remainingUpTo(RETRY));
        if (deadline.hasPassed()) {
            throw outage;
        }
    }
}
