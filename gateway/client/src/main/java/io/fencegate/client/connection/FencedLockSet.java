package io.fencegate.client.connection;

import io.fencegate.client.connection.engine.lock.LockTable;
import io.fencegate.client.connection.engine.lock.Tenure;
import io.fencegate.client.semaphore.Deadline;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Several locks that are acquired together, all or none. Every client takes them in the same order, that of their names'
 * UTF-8 bytes, so sets cannot deadlock each other. Writes to different names are not atomic.
 *
 * <p>A set adds a hold to each {@link FencedLock} that the thread already has. Every other name is a {@link FencedMutex},
 * whose exceptions an acquire throws, so a set can be handed to another thread. Thread-safe.
 */
public final class FencedLockSet {
    private static final int NAMES_MAX = 1000;

    private final LockTable locks;
    private final List<FencedLock> members;
    private final Duration outOfOrderWait;

    FencedLockSet(
            final LockTable locks,
            final Collection<String> names,
            final Function<String, FencedLock> lockOf,
            final Duration outOfOrderWait) {
        this.locks = locks;
        this.outOfOrderWait = outOfOrderWait;
        final Set<String> distinct = Set.copyOf(names);
        if (distinct.isEmpty() || distinct.size() > NAMES_MAX) {
            throw new IllegalArgumentException("A set has 1 to " + NAMES_MAX + " names: names=" + distinct.size());
        }
        members = distinct.stream()
                .map(lockOf)
                .sorted(Comparator.comparing(
                        lock -> lock.name().getBytes(StandardCharsets.UTF_8), Arrays::compareUnsigned))
                .toList();
    }

    /**
     * Waits for all locks, also through a sequencer outage.
     *
     * @return a handle that releases them when it is closed
     * @throws IllegalStateException if the call may be waiting for its own thread: for 5 s for a name in an earlier set
     *     that no other thread has used, or for the connection's timeout for a name before a lock that the thread holds
     * @throws InterruptedException if the thread is interrupted; no lease is left behind
     */
    public HeldLockSet acquire() throws InterruptedException {
        return acquire(Deadline.never()).orElseThrow();
    }

    /**
     * Waits for all locks for a limited time, as {@link FencedLock#tryAcquire} does for one.
     *
     * @param wait the longest wait for all of them together; zero acquires only free locks
     * @return a handle that releases them when it is closed; or empty if one stayed taken, and then none is held
     * @throws InterruptedException if the thread is interrupted; no lease is left behind
     */
    public Optional<HeldLockSet> tryAcquire(final Duration wait) throws InterruptedException {
        return acquire(Deadline.after(wait));
    }

    /** {@return the names, in the order in which they are acquired} */
    public List<String> names() {
        return members.stream().map(FencedLock::name).toList();
    }

    private Optional<HeldLockSet> acquire(final Deadline deadline) throws InterruptedException {
        try {
            return acquireInOrder(deadline);
        } catch (final Error error) {
            locks.loseAllIfOutOfMemory(error);
            throw error;
        }
    }

    /** A lock can be lost during the wait for a later one. Taking it again out of order could deadlock, so all start over. */
    private Optional<HeldLockSet> acquireInOrder(final Deadline deadline) throws InterruptedException {
        while (true) {
            final List<HeldLock> held = new ArrayList<>();
            try {
                final int lastOwn = lastOwn();
                for (final FencedLock lock : members) {
                    final Optional<HeldLock> next =
                            acquireOne(lock, held.size() < lastOwn ? members.get(lastOwn) : null, deadline);
                    if (next.isEmpty()) {
                        return Optional.empty();
                    }
                    held.add(next.get());
                }
                // Starting over would hide the loss of an enclosing hold.
                held.stream()
                        .map(HeldLock::tenure)
                        .filter(tenure -> tenure.holdCount() > 1)
                        .forEach(Tenure::checkNotLost);
                if (held.stream().allMatch(HeldLock::isHeld)) {
                    final HeldLockSet set = new HeldLockSet(List.copyOf(held));
                    held.clear();
                    return Optional.of(set);
                }
            } finally {
                HeldLock.releaseAll(held);
            }
            if (deadline.hasPassed()) {
                return Optional.empty();
            }
        }
    }

    /** Returns the index of the last name that this thread holds, or -1. */
    private int lastOwn() {
        int index = members.size() - 1;
        while (index >= 0 && members.get(index).holdCount() == 0) {
            index--;
        }
        return index;
    }

    /** {@code laterOwn} is a later lock of the set that this thread already holds, or null. */
    private Optional<HeldLock> acquireOne(final FencedLock lock, final FencedLock laterOwn, final Deadline deadline)
            throws InterruptedException {
        if (lock.holdCount() > 0) {
            return lock.tryAcquire(deadline.remaining());
        }
        final FencedMutex mutex = lock.asMember();
        if (deadline.waitNs() < Long.MAX_VALUE) {
            return mutex.tryAcquire(deadline.remaining());
        }
        if (laterOwn == null) {
            return Optional.of(mutex.acquire());
        }
        return Optional.of(mutex.tryAcquire(outOfOrderWait)
                .orElseThrow(() -> new IllegalStateException("The lock " + lock.name()
                        + " has stayed taken, and its holder may be waiting for " + laterOwn.name()
                        + ", which this thread already holds. Take both with one lockAll, or use tryAcquire.")));
    }
}
