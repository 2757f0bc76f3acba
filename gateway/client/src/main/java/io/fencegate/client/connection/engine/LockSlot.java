package io.fencegate.client.connection.engine;

import io.fencegate.client.error.NotReachableException;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The queue of one connection's threads for one name. Guarded by the loop's mutex.
 *
 * <p>All threads share a clientId, and the sequencer returns a holder its own grant. So the slot runs one
 * {@link LockCycle} at a time, to its end: that gives every tenure a new token.
 */
final class LockSlot implements Task {
    private final Set<Waiter> waiters = new LinkedHashSet<>();
    private final ClientLoop loop;
    private final String name;
    private final LockTable table;
    private Waiter first;
    private LockCycle cycle;
    private Tenure tenure;
    private long ttlNs;
    private long closingNs;
    private boolean isClosing;
    private boolean isDisplaced;
    private boolean isDone;

    LockSlot(final ClientLoop loop, final String name, final LockTable table) {
        this.loop = loop;
        this.name = name;
        this.table = table;
    }

    void add(final Waiter waiter) {
        if (waiter.thread != null && ownedBy(waiter.thread) != null) {
            if (!tenure.isLossSeen()) {
                tenure.reenter();
                waiter.result.complete(tenure);
                return;
            }
            displace();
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
        if (firstWaiter() != waiter) {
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

    /** A lost lock still excludes local threads until it is unlocked or displaced. */
    private boolean isOwned() {
        return tenure != null && tenure.holdCount() > 0 && !isDisplaced;
    }

    /** Frees the name from a lost tenure whose holder may never unlock it. */
    private void displace() {
        table.onDisplaced(tenure);
        isDisplaced = true;
    }

    @Override
    public boolean work(final long nowNs) {
        boolean hasProgress = false;
        if (cycle != null) {
            hasProgress = cycle.work(nowNs);
            tenure = cycle.tenure();
        }
        if (isOwned()) {
            superviseHolder(nowNs);
        }
        final Waiter next = nextWaiter(nowNs);
        if (cycle != null && !cycle.isDone()) {
            return hasProgress;
        }
        if (isDisplaced) {
            tenure.dropWrites();
        }
        if (loop.isClosed()) {
            // The entry stays in the table, so that the owner can still unlock.
            onClosing();
            isDone = true;
        } else if (!isOwned() && next == null) {
            table.remove(name, this);
            isDone = true;
        } else if (!isOwned()) {
            cycle = table.newCycle(next);
            ttlNs = next.ttl.toNanos();
            tenure = null;
            isDisplaced = false;
            hasProgress |= cycle.work(nowNs);
            tenure = cycle.tenure();
        }
        return hasProgress;
    }

    private void superviseHolder(final long nowNs) {
        if (isClosing && !outlivesClose()) {
            tenure.lose(ClientLoop.CLOSED, null);
        } else if (isClosing && nowNs - closingNs > ttlNs) {
            tenure.lose("its leader was still running one TTL after the connection was closed", null);
        }
        tenure.endIfAbandoned();
        if (tenure.isUnlockOverdue(nowNs)) {
            displace();
        }
    }

    private Waiter firstWaiter() {
        while (first == null ? !waiters.isEmpty() : first.result.isDone()) {
            waiters.remove(first);
            first = waiters.isEmpty() ? null : waiters.iterator().next();
        }
        return first;
    }

    private Waiter nextWaiter(final long nowNs) {
        final Waiter next = firstWaiter();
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
        if (tenure != null && !outlivesClose()) {
            tenure.lose(ClientLoop.CLOSED, null);
        }
        isClosing = true;
        closingNs = System.nanoTime();
    }

    @Override
    public boolean outlivesClose() {
        return tenure != null && tenure.outlivesClose();
    }

    @Override
    public void onClientGone(final String reason) {
        if (cycle != null) {
            cycle.onClientGone(reason);
        }
    }
}
