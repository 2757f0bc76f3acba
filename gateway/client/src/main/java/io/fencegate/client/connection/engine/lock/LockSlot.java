package io.fencegate.client.connection.engine.lock;

import io.fencegate.client.connection.engine.loop.Activity;
import io.fencegate.client.connection.engine.loop.ClientLoop;
import io.fencegate.client.connection.engine.loop.LossReason;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.link.Server;
import io.fencegate.client.session.WakeupScheduler;
import io.fencegate.client.session.lease.SettledTokens;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The queue of one connection's threads for one name. Guarded by the loop's mutex.
 *
 * <p>All threads share a clientId, and the sequencer returns a holder its own grant. So the slot runs one
 * {@link Tenure} at a time, to its end: that gives every tenure a new token. Only a release in the background
 * overlaps the next acquire, which then refuses the old token.
 *
 * <p>Its table runs it only after {@link #run()} or at a time passed to {@link #hasPassed}.
 */
public final class LockSlot extends WakeupScheduler.Entry implements Runnable {
    /** How long a thread waits for its own set, which it may have handed to a thread that has not started yet. */
    private static final long OWN_SET_WAIT_NS = TimeUnit.SECONDS.toNanos(5);

    private enum State {
        OPEN,

        /** The connection is closed. A holder that outlives that is supervised from {@link #closingNs} on. */
        CLOSING,

        /** No waiter and no lease is left. */
        DONE
    }

    private final ClientLoop loop;
    private final String name;
    private final LockTable table;
    private final SettledTokens.Check settledCheck;
    private Waiter first;

    /** The waiters after the first, or null if there never were any. */
    private Set<Waiter> others;

    /** Those of them whose wait is over, until a grant delay is ruled out. Null if there never were any. */
    private Set<Waiter> undecided;

    /** The waiter without a time limit whose own thread has acquired the lock in a set, or null. */
    private Waiter nested;

    private Tenure tenure;

    /** The previous tenure while its release overlaps the current one, or else null. */
    private Tenure predecessor;

    private long closingNs;
    private State state = State.OPEN;

    /** Whether the tenure is lost and no longer excludes anybody, although it is not unlocked. */
    private boolean isDisplaced;

    /** What {@link #activity()} returned last. It belongs to the table. */
    Activity countedAs = Activity.RESTING;

    LockSlot(final ClientLoop loop, final String name, final LockTable table) {
        this.loop = loop;
        this.name = name;
        this.table = table;
        settledCheck = table.settledTokens.newCheck();
    }

    public String name() {
        return name;
    }

    /** Schedules this slot for the next duty cycle. */
    @Override
    public void run() {
        table.scheduler().wake(this);
    }

    /** Returns whether a deadline has passed. If not, this slot runs again when it has. */
    public boolean hasPassed(final long deadlineNs, final long nowNs) {
        if (nowNs - deadlineNs >= 0) {
            return true;
        }
        table.scheduler().wakeBy(this, deadlineNs);
        return false;
    }

    /** Returns whether a waiter may not wait, and the timeout has passed since its call. See {@link #hasPassed}. */
    public boolean isTryOverdue(final Waiter waiter, final long nowNs) {
        return waiter.isTry && hasPassed(waiter.createdNs + loop.timeoutNs(), nowNs);
    }

    void add(final Waiter waiter) {
        if (waiter.isUnlimited && waiter.owner() == null && ownedBy(waiter.caller) != null && !tenure.isLossSeen()) {
            throw new IllegalStateException("This thread holds the lock " + name
                    + ", so the call would wait for itself. Use the HeldLock, or unlock it first.");
        }
        waiter.slot = this;
        run();
        if (waiter.owner() != null && ownedBy(waiter.owner()) != null) {
            if (!tenure.isLossSeen()) {
                tenure.reenter();
                waiter.complete(tenure);
                return;
            }
            displace();
        }
        if (tenure != null && tenure.tryResume(waiter, Thread.currentThread())) {
            return;
        }
        if (waiter.isUnlimited && isOwned() && tenure.isInSetOf(waiter.caller)) {
            nested = waiter;
        }
        if (isTaken() || firstWaiter() != null) {
            waiter.isQueued = true;
        }
        if (firstWaiter() == null) {
            first = waiter;
        } else {
            others = others == null ? new LinkedHashSet<>() : others;
            others.add(waiter);
        }
        if (!waiter.mayWait) {
            stopWaiting(waiter);
        }
    }

    void stopWaiting(final Waiter waiter) {
        waiter.mayWait = false;
        run();
        if (isTaken()) {
            withdraw(waiter);
            return;
        }
        if (loop.isSequencerUnreachable()) {
            // A queue position says nothing about the lock now. A response within the grace period clears this.
            waiter.outage = outage(Server.SEQUENCER);
        }
        if (firstWaiter() == waiter) {
            return;
        }
        if (waiter.outage == null && table.mayWithholdGrants()) {
            undecided = undecided == null ? new LinkedHashSet<>() : undecided;
            undecided.add(waiter);
        } else {
            withdraw(waiter);
        }
    }

    /** Whether a wait is over, and its result depends on whether the sequencer is in a grant delay. */
    public boolean hasUndecidedTry() {
        final boolean hasTry = firstWaiter() != null && !first.mayWait || undecided != null && !undecided.isEmpty();
        return hasTry && table.mayWithholdGrants();
    }

    /** Ends the waits that are over with an error, because the sequencer has neither granted the lock nor named a holder. */
    public void failTries(final FencegateException cause) {
        if (firstWaiter() != null && !first.mayWait) {
            failTry(first, cause);
        }
        if (undecided != null) {
            undecided.forEach(waiter -> failTry(waiter, cause));
            undecided.clear();
        }
    }

    private void failTry(final Waiter waiter, final FencegateException cause) {
        if (!waiter.isDone()) {
            waiter.outage = new NotReachableException("Gave up on a lock that may be free:", cause);
            withdraw(waiter);
        }
    }

    /** Without a grant delay, a waiter behind another one finds the lock taken. The first is left to its tenure. */
    private void decideTries(final long nowNs) {
        final boolean isGranting = isTaken() || !table.mayWithholdGrants();
        for (final Waiter waiter : undecided) {
            if (waiter.isDone() || waiter == firstWaiter()) {
                continue;
            }
            if (isGranting) {
                withdraw(waiter);
            } else if (isTryOverdue(waiter, nowNs)) {
                giveUp(waiter);
            }
        }
        undecided.removeIf(waiter -> waiter.isDone() || waiter == firstWaiter());
    }

    /** Returns when a waiter last came closer to its result, but no time before {@code sinceNs}. */
    long progressNs(final Waiter waiter, final long sinceNs) {
        if (tenure == null || tenure.waiter != waiter) {
            return sinceNs;
        }
        return tenure.isLoggingIn() ? System.nanoTime() : tenure.progressNs(sinceNs);
    }

    /** Ends a wait for which no server has reported whether the lock is free. */
    void giveUp(final Waiter waiter) {
        waiter.outage = outage(tenure == null ? Server.SEQUENCER : tenure.awaitedServer());
        withdraw(waiter);
    }

    private NotReachableException outage(final Server server) {
        if (loop.isLoginRefused(server)) {
            return loop.refusedLogin(server, name);
        }
        return new NotReachableException(
                "Gave up on a lock that may be free, because the " + server + " did not respond: resource=" + name
                        + ". Check that it is running and reachable.",
                loop.connectFailure());
    }

    void withdraw(final Waiter waiter) {
        if (others != null) {
            others.remove(waiter);
        }
        run();
        waiter.complete(null);
    }

    /** Returns the current tenure, or null. */
    Tenure tenure() {
        return tenure;
    }

    BackgroundRelease backgroundRelease() {
        return table.backgroundRelease;
    }

    public SettledTokens settledTokens() {
        return table.settledTokens;
    }

    public SettledTokens.Check settledCheck() {
        return settledCheck;
    }

    public Tenure predecessor() {
        return predecessor;
    }

    boolean isHeldByApplication() {
        return (isOwned() && !tenure.isLost() || isOnlyRetained()) && !tenure.waiter.request.isAuxiliary();
    }

    /** Counts the waiters from before a time, up to a limit. */
    int waitersBefore(final long timeNs, final int limit) {
        return (int) Stream.concat(Stream.ofNullable(firstWaiter()), others == null ? Stream.empty() : others.stream())
                .limit(limit)
                .takeWhile(waiter -> waiter.createdNs - timeNs < 0)
                .count();
    }

    Tenure ownedBy(final Thread thread) {
        return isOwned() && tenure.owner() == thread ? tenure : null;
    }

    /** A lost lock still excludes local threads until it is unlocked or displaced. */
    private boolean isOwned() {
        return tenure != null && tenure.holdCount() > 0 && !isDisplaced;
    }

    private boolean isOnlyRetained() {
        return tenure != null && tenure.isOnlyRetained();
    }

    /** Until its release, the sequencer would grant this client its own lease again. */
    private boolean isTaken() {
        return isOwned() || isOnlyRetained() || tenure != null && tenure.isWithinMinimum();
    }

    /** Frees the name from a lost tenure whose holder may never unlock it. */
    private void displace() {
        table.displaced().add(tenure);
        isDisplaced = true;
    }

    /** Advances the tenure, and starts the next one when it is done. Returns whether there was progress. */
    boolean work(final long nowNs) {
        boolean hasProgress = workPredecessor(nowNs);
        hasProgress |= tenure != null && tenure.work(nowNs);
        if (undecided != null) {
            decideTries(nowNs);
        }
        if (nested != null) {
            limitNested(nowNs);
        }
        if (isOwned() || isOnlyRetained()) {
            superviseHolder(nowNs);
        }
        if (isOnlyRetained() && hasWaiter()) {
            resumeWaitingRetainer();
        }
        final Waiter next = nextWaiter(nowNs);
        if (mayOverlap(next)) {
            // In this order a full heap leaves the slot as it was.
            final Tenure successor = table.newTenure(this, next);
            predecessor = tenure;
            tenure = successor;
            tenure.work(nowNs);
            return true;
        }
        if (predecessor != null || tenure != null && !tenure.isDone()) {
            return hasProgress;
        }
        if (isDisplaced) {
            tenure.dropWrites();
        }
        if (loop.isClosed()) {
            // The entry stays in the table, so that the owner can still unlock.
            onClosing();
            state = State.DONE;
        } else if (!isOwned() && next == null) {
            table.remove(this);
            state = State.DONE;
        } else if (!isOwned()) {
            tenure = table.newTenure(this, next);
            isDisplaced = false;
            hasProgress |= tenure.work(nowNs);
            run();
        }
        return hasProgress;
    }

    private void limitNested(final long nowNs) {
        if (nested.isDone() || !isOwned() || !tenure.isInSetOf(nested.caller)) {
            nested = null;
        } else if (hasPassed(nested.createdNs + OWN_SET_WAIT_NS, nowNs)) {
            nested.completeExceptionally(new IllegalStateException("This thread has acquired the lock " + name
                    + " in a set that no other thread has used, so the call would wait for itself."
                    + " Pass on the HeldLockSet, or use tryAcquire."));
            nested = null;
        }
    }

    private boolean mayOverlap(final Waiter next) {
        return next != null && tenure != null && predecessor == null && !loop.isClosed() && tenure.mayOverlap(next);
    }

    private boolean workPredecessor(final long nowNs) {
        if (predecessor == null) {
            return false;
        }
        final boolean hasProgress = predecessor.work(nowNs);
        if (predecessor.isDone()) {
            predecessor = null;
        }
        return hasProgress;
    }

    /** A thread that retains the lease may have queued before another thread gave up the last hold. */
    private void resumeWaitingRetainer() {
        if (!tenure.tryResume(first, first.caller) && others != null) {
            others.forEach(other -> tenure.tryResume(other, other.caller));
        }
    }

    private void superviseHolder(final long nowNs) {
        if (state == State.CLOSING && !outlivesClose()) {
            tenure.lose(LossReason.CLOSED, null);
        } else if (state == State.CLOSING
                && !tenure.waiter.request.isJob()
                && hasPassed(closingNs + tenure.waiter.request.ttl().toNanos(), nowNs)) {
            tenure.lose(LossReason.LEADER_OVERDUE, null);
        }
        tenure.endIfAbandoned();
        if (tenure.isUnlockOverdue(nowNs)) {
            displace();
        }
    }

    boolean hasWaiter() {
        return firstWaiter() != null;
    }

    private Waiter firstWaiter() {
        while (first != null && first.isDone()) {
            first = others == null || others.isEmpty()
                    ? null
                    : others.iterator().next();
            if (first != null) {
                others.remove(first);
            }
        }
        return first;
    }

    private Waiter nextWaiter(final long nowNs) {
        final Waiter next = firstWaiter();
        // A tryLock() must not wait forever for an earlier tenure that cannot reach the sequencer.
        final boolean isBlockedTry =
                next != null && next.isTry && tenure != null && (tenure.waiter != next || tenure.isReleasing());
        if (isBlockedTry && hasPassed(next.createdNs + loop.timeoutNs(), nowNs)) {
            next.completeExceptionally(loop.timedOut(Server.SEQUENCER, name));
            run();
        }
        return next;
    }

    /** Whether no caller drives the tenure with duty cycles of its own. */
    boolean isUnattended() {
        return tenure == null || tenure.waiter.caller == null || tenure.waiter.isAsleep;
    }

    Activity activity() {
        if (isDone()) {
            return Activity.RESTING;
        }
        return tenure == null ? Activity.BUSY : tenure.activity();
    }

    boolean isDone() {
        return state == State.DONE;
    }

    /** Fails the waiters, and ends the tenure unless it outlives the close. */
    void onClosing() {
        for (Waiter waiter = firstWaiter(); waiter != null; waiter = firstWaiter()) {
            waiter.completeExceptionally(loop.closedException());
        }
        if (tenure != null && !outlivesClose()) {
            tenure.lose(LossReason.CLOSED, null);
        }
        state = State.CLOSING;
        closingNs = System.nanoTime();
        run();
    }

    boolean outlivesClose() {
        return tenure != null && tenure.outlivesClose();
    }

    void onClientGone(final LossReason reason) {
        if (predecessor != null) {
            predecessor.onClientGone(reason);
        }
        if (tenure != null) {
            tenure.onClientGone(reason);
        }
    }
}
