package io.fencegate.client.connection.engine;

import io.fencegate.client.error.NotReachableException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Function;

/**
 * The queue of one connection's threads for one name. Guarded by the loop's mutex.
 *
 * <p>All threads share a clientId, and the sequencer returns a holder its own grant. So the slot runs one
 * {@link LockCycle} at a time, to its end: that gives every tenure a new token.
 */
final class LockSlot implements Task {
    private final Deque<Waiter> waiters = new ArrayDeque<>();
    private final ClientLoop loop;
    private final String name;
    private final Function<Waiter, LockCycle> cycles;
    private final Runnable onDone;
    private LockCycle cycle;
    private Tenure tenure;
    private boolean isDone;

    LockSlot(
            final ClientLoop loop, final String name, final Function<Waiter, LockCycle> cycles, final Runnable onDone) {
        this.loop = loop;
        this.name = name;
        this.cycles = cycles;
        this.onDone = onDone;
    }

    void add(final Waiter waiter) {
        if (ownedBy(waiter.thread) != null) {
            tenure.reenter();
            waiter.result.complete(tenure);
            return;
        }
        waiters.add(waiter);
        if (!waiter.mayWait) {
            stopWaiting(waiter);
        }
    }

    void stopWaiting(final Waiter waiter) {
        waiter.mayWait = false;
        if (isOwned()) {
            withdraw(waiter);
            return;
        }
        if (loop.isSequencerUnreachable()) {
            // A place in a queue says nothing about the lock now. A response within the grace period clears this.
            waiter.outage = outage("sequencer");
        }
        if (waiters.peek() != waiter) {
            withdraw(waiter);
        }
    }

    /** Ends a wait for which no server has said whether the lock is free. */
    void giveUp(final Waiter waiter) {
        waiter.outage = outage(cycle == null ? "sequencer" : cycle.awaitedServer());
        withdraw(waiter);
    }

    private NotReachableException outage(final String server) {
        return new NotReachableException(
                "Gave up on a lock that may be free, because the " + server + " did not respond: resource=" + name
                        + ". Check that it is running and reachable.",
                null);
    }

    void withdraw(final Waiter waiter) {
        waiters.remove(waiter);
        waiter.result.complete(null);
    }

    Tenure ownedBy(final Thread thread) {
        return isOwned() && tenure.owner() == thread ? tenure : null;
    }

    /** A lost lock still excludes local threads until its owner unlocks it. */
    private boolean isOwned() {
        return tenure != null && tenure.holdCount() > 0;
    }

    @Override
    public boolean work(final long nowNs) {
        boolean hasProgress = false;
        if (cycle != null) {
            hasProgress = cycle.work(nowNs);
            tenure = cycle.tenure();
        }
        final Waiter next = nextWaiter(nowNs);
        if (cycle != null && !cycle.isDone()) {
            return hasProgress;
        }
        if (loop.isClosed()) {
            // The entry stays in the table, so that the owner can still unlock.
            onClosing();
            isDone = true;
        } else if (!isOwned() && next == null) {
            isDone = true;
            onDone.run();
        } else if (!isOwned()) {
            cycle = cycles.apply(next);
            hasProgress |= cycle.work(nowNs);
        }
        return hasProgress;
    }

    private Waiter nextWaiter(final long nowNs) {
        while (!waiters.isEmpty() && waiters.peek().result.isDone()) {
            waiters.remove();
        }
        final Waiter next = waiters.peek();
        // A tryLock() must not wait forever for an earlier cycle that cannot reach the sequencer.
        if (next != null
                && next.isTry
                && cycle != null
                && !cycle.serves(next)
                && nowNs - next.createdNs > loop.timeoutNs()) {
            next.result.completeExceptionally(loop.timedOut("sequencer", name));
        }
        return next;
    }

    @Override
    public boolean isResting() {
        return cycle != null && cycle.isResting();
    }

    @Override
    public boolean isDone() {
        return isDone;
    }

    @Override
    public void onClosing() {
        waiters.forEach(waiter -> waiter.result.completeExceptionally(loop.closedException()));
        waiters.clear();
        if (tenure != null) {
            tenure.lose(ClientLoop.CLOSED, null);
        }
    }

    @Override
    public void onClientGone(final String reason) {
        if (cycle != null) {
            cycle.onClientGone(reason);
        }
    }
}
