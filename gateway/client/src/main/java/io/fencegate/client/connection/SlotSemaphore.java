package io.fencegate.client.connection;

import io.fencegate.client.connection.engine.future.Futures;
import io.fencegate.client.connection.engine.lock.LockRequest;
import io.fencegate.client.connection.engine.lock.LockTable;
import io.fencegate.client.connection.engine.read.Queries;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.query.WaitersQuery;
import io.fencegate.client.semaphore.Deadline;
import io.fencegate.client.semaphore.FreeSlots;
import io.fencegate.client.semaphore.FreeSlotsQuery;
import io.fencegate.client.semaphore.SemaphoreNames;
import io.fencegate.client.semaphore.SlotEvents;
import io.fencegate.client.session.lease.WaiterPage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;

/**
 * Acquires one of a semaphore's slots, which are ordinary locks. Waiters line up at one more lock, the queue. Its holder
 * watches the slots, and takes the first that is free. The queue only makes it fair, so losing that lock is harmless.
 *
 * <p>Passing the queue on takes several round trips. So that slots do not stay idle meanwhile, the other waiters look at them
 * now and then, and take one if enough are free for those ahead too.
 *
 * <p>Thread-safe.
 */
final class SlotSemaphore {
    /** Limits for how long a dead first waiter delays the others. */
    private static final Duration QUEUE_TTL_MAX = Duration.ofSeconds(10);

    /** Between attempts while no event can be expected: in an outage, or while a slot without a lease is unavailable. */
    private static final Duration RETRY = Duration.ofMillis(200);

    private static final Duration WATCH_CHECK = Duration.ofSeconds(1);
    private static final int FIRST_ATTEMPTS = 4;

    private static final long LOOK_MIN_MS = 100;
    private static final long LOOK_MAX_MS = 10_000;
    private static final int LOOK_MS_PER_WAITER = 2;

    private final LockTable table;
    private final Locks locks;
    private final Queries queries;
    private final SemaphoreNames names;
    private final Duration ttl;
    private final PermitCount count;

    /** Acquires the ordinary locks of which a semaphore consists. */
    interface Locks {
        /** Returns the lock once its fence is raised, or null if it was taken for the whole wait. */
        HeldLock tryAcquire(LockRequest request, Duration wait) throws InterruptedException;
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
            try (PermitCount.Claim claim = count.new Claim()) {
                final Permit slot = takeAny(claim, deadline);
                if (slot == null) {
                    return null;
                }
                final Permit permit = admit(slot, claim, deadline);
                if (permit != null) {
                    return permit;
                }
                count.check(deadline);
            } catch (final NotReachableException outage) {
                pauseOrThrow(outage, deadline);
            }
        }
    }

    /** Returns a slot for which the number of permits has yet to be checked, or null. */
    private Permit takeAny(final PermitCount.Claim claim, final Deadline deadline) throws InterruptedException {
        if (!count.isChecked()) {
            count.check(deadline);
        }
        final SemaphoreNames listed = count.current();
        final Permit spare = take(list(deadline), FreeSlots::hasSpare, deadline);
        if (spare != null) {
            return spare;
        }
        if (deadline.hasPassed()) {
            // The slots may only seem taken, because this caller's number is outdated.
            count.check(deadline);
            return listed.equals(count.current()) ? null : takeAny(claim, deadline);
        }
        final long queuedNs = System.nanoTime();
        final LockRequest request =
                LockRequest.auxiliary(names.queue(), ttl.compareTo(QUEUE_TTL_MAX) < 0 ? ttl : QUEUE_TTL_MAX);
        final CompletableFuture<Optional<HeldLock>> turn =
                new FencedMutex(table, queries, request).tryAcquireAsync(deadline.remaining());
        try {
            Permit slot = lookUntil(turn, queuedNs, claim, deadline);
            if (slot == null && Futures.join(turn).isPresent()) {
                do {
                    slot = awaitFirstFree(deadline);
                } while (slot == null && !deadline.hasPassed());
            }
            return slot;
        } finally {
            turn.cancel(false);
            turn.thenAccept(queue -> queue.ifPresent(HeldLock::closeInBackground));
        }
    }

    /** Runs while the caller awaits the queue. Returns null once that wait has ended. */
    private Permit lookUntil(
            final CompletableFuture<?> turn,
            final long queuedNs,
            final PermitCount.Claim claim,
            final Deadline deadline)
            throws InterruptedException {
        long pauseMs = LOOK_MIN_MS;
        while (!await(turn, pauseMs)) {
            int ahead = table.waitersBefore(names.queue(), queuedNs, (int) LOOK_MAX_MS / LOOK_MS_PER_WAITER);
            try {
                if (ahead < count.current().permits() && !deadline.hasPassed()) {
                    final FreeSlots free = list(deadline);
                    final int size = free.slots().size();
                    if (size <= 1) {
                        // The first waiter keeps up, unless this caller's number is outdated.
                        count.check(deadline);
                        pauseMs = Math.min(2 * pauseMs, LOOK_MAX_MS);
                        continue;
                    }
                    ahead = Math.max(ahead, clientsAhead(free, queuedNs, deadline));
                    if (ahead < size) {
                        // The first waiter tries the lowest slot.
                        final Permit slot = tryEach(
                                order(free, 1 + FIRST_ATTEMPTS).stream().skip(1).toList(), deadline);
                        if (slot != null) {
                            return slot;
                        }
                    } else if (ahead < names.permits()) {
                        claim.takeEarly(deadline);
                    }
                }
                pauseMs = Math.clamp((long) ahead * LOOK_MS_PER_WAITER, LOOK_MIN_MS, LOOK_MAX_MS);
            } catch (final NotReachableException outage) {
                // The wait for the queue reports an outage that lasts.
                pauseMs = Math.min(2 * pauseMs, LOOK_MAX_MS);
            }
        }
        return null;
    }

    /** Counts the queue's holder and the clients that have waited longer, or all if those outnumber the free slots. */
    private int clientsAhead(final FreeSlots free, final long queuedNs, final Deadline deadline) {
        if (free.queued() <= 1) {
            return free.queued();
        }
        final WaiterPage page =
                queries.call(new WaitersQuery(names.queue(), 0, free.slots().size()), deadline);
        final long waitedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - queuedNs);
        final long older = page.waiters().stream()
                .filter(waiter -> waiter.waitedMs() > waitedMs)
                .count();
        return older < page.waiters().size() ? 1 + (int) older : free.queued();
    }

    private static boolean await(final CompletableFuture<?> turn, final long waitMs) throws InterruptedException {
        try {
            turn.get(waitMs, TimeUnit.MILLISECONDS);
            return true;
        } catch (final ExecutionException | TimeoutException noGrant) {
            return turn.isDone();
        }
    }

    /** Runs while the caller holds the queue. It also returns null if the number of permits changes. */
    private Permit awaitFirstFree(final Deadline deadline) throws InterruptedException {
        final Semaphore signal = new Semaphore(0);
        final SemaphoreNames watched = count.current();
        final SlotEvents events = new SlotEvents(watched, signal::release);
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
                    // Slots may have been added.
                    if (free.slots().isEmpty() && (isListDue || signals.hasChanged())) {
                        count.check(deadline);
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
            } while (!deadline.hasPassed() && watched.equals(count.current()));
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
            final Permit slot = tryEach(order(free, attempts), deadline);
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

    /** Returns the lowest slot, and then others at random, so that concurrent callers spread out. */
    private static List<Integer> order(final FreeSlots free, final int limit) {
        final List<Integer> order = new ArrayList<>(free.slots());
        Collections.shuffle(order.subList(1, order.size()));
        return order.subList(0, Math.min(limit, order.size()));
    }

    /** Slots may be in different partitions, so an outage counts only if no other slot is granted. */
    private Permit tryEach(final List<Integer> numbers, final Deadline deadline) throws InterruptedException {
        NotReachableException outage = null;
        int outages = 0;
        for (int i = 0; i < numbers.size() && outages < FIRST_ATTEMPTS; i++) {
            try {
                final HeldLock lock =
                        locks.tryAcquire(LockRequest.slot(names.slot(numbers.get(i)), ttl), Duration.ZERO);
                if (lock != null) {
                    return new Permit(numbers.get(i), List.of(lock));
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

    /** Returns the permit if the number of permits allows it, and otherwise releases the slot. */
    private Permit admit(final Permit slot, final PermitCount.Claim claim, final Deadline deadline)
            throws InterruptedException {
        try {
            final Permit permit = count.admit(slot, claim, deadline);
            if (permit == null) {
                slot.lock().release();
            }
            return permit;
        } catch (final NotReachableException outage) {
            // Nobody waits for a release in an outage.
            queries.start(slot.lock()::release);
            throw outage;
        } catch (final InterruptedException | RuntimeException | Error failure) {
            slot.lock().release();
            throw failure;
        }
    }

    private FreeSlots list(final Deadline deadline) {
        return queries.call(new FreeSlotsQuery(count.current()), deadline);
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
