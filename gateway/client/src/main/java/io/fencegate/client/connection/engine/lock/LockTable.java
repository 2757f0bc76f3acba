package io.fencegate.client.connection.engine.lock;

import io.fencegate.client.connection.engine.callback.ClientLog;
import io.fencegate.client.connection.engine.future.AcquireFuture;
import io.fencegate.client.connection.engine.future.Futures;
import io.fencegate.client.connection.engine.jvm.Heap;
import io.fencegate.client.connection.engine.loop.Activity;
import io.fencegate.client.connection.engine.loop.ClientLoop;
import io.fencegate.client.connection.engine.loop.LoopLocks;
import io.fencegate.client.connection.engine.loop.LossReason;
import io.fencegate.client.connection.engine.loop.Task;
import io.fencegate.client.connection.engine.loop.Timers;
import io.fencegate.client.link.OutOfMemory;
import io.fencegate.client.session.WakeupScheduler;
import io.fencegate.client.session.lease.SettledTokens;
import io.fencegate.core.grant.Grant;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The locks of one connection. A name has a {@link LockSlot} only while it is held, awaited or being released. A duty
 * cycle runs the slots that have something to do, and sweeps a fixed number of the others. Thread-safe.
 */
public final class LockTable implements Task, LoopLocks {
    /** The limit on names that are held or awaited. A gateway has as many fences by default. */
    static final int LOCKS_MAX = 65_536;

    private static final long SWEEP_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final int SWEEP_LIMIT = 256;

    /** A loop that sleeps on a socket sweeps this long after the last acquire, and then less and less often. */
    private static final long SWEEP_SLEEP_MIN_NS = TimeUnit.SECONDS.toNanos(1);

    // These are linked in advance, because they also run when the heap is full.
    private static final Function<Waiter, Tenure> CANCEL_MINIMUM = LockTable::cancelMinimum;
    private static final BiFunction<LockTable, String, Tenure> OWN_TENURE = LockTable::ownTenure;
    private static final BiConsumer<AcquireFuture<?>, Error> FAIL = AcquireFuture::completeExceptionally;

    final BackgroundRelease backgroundRelease;
    final SettledTokens settledTokens = new SettledTokens();

    private final Map<String, LockSlot> slots = new HashMap<>();
    private final WakeupScheduler<LockSlot> scheduler = new WakeupScheduler<>();
    private final Queue<LockSlot> sweepOrder = new ArrayDeque<>();
    private final DisplacedTenures displaced = new DisplacedTenures();

    /** The number of slots with each {@link LockSlot#countedAs}. */
    private final int[] slotCounts = new int[Activity.values().length];

    private final Timers timers;
    private final ClientLoop loop;
    private final Source source;
    private List<LockSlot> outliving = List.of();
    private long sweptNs = System.nanoTime();
    private long acquiredNs = sweptNs;
    private long ttlShortestNs = Long.MAX_VALUE;
    private int unfinishedCount;

    /** Where the locks come from. */
    public interface Source {
        /** Returns a tenure that acquires the slot's lock for a waiter. Called with the loop's mutex. */
        Tenure newTenure(ClientLoop loop, LockSlot slot, Waiter waiter);
    }

    public LockTable(final ClientLoop loop, final Source source) {
        this.loop = loop;
        this.source = source;
        this.timers = new Timers(loop);
        this.backgroundRelease = new BackgroundRelease(loop);
        loop.setLocks(this);
        loop.add(timers);
        loop.add(this);
    }

    public Tenure acquireUninterruptibly(final LockRequest request) {
        return outcomeOf(enqueue(request, Long.MAX_VALUE));
    }

    /** Returns null if the lock is taken. */
    public Tenure tryAcquire(final LockRequest request) {
        return outcomeOf(enqueue(request, 0));
    }

    /** Returns null if the time runs out. */
    public Tenure acquire(final LockRequest request, final long waitNs) throws InterruptedException {
        if (Thread.interrupted()) {
            report(new Waiter(request, false, null), false, false);
            throw new InterruptedException();
        }
        final Waiter waiter = enqueue(request, waitNs);
        try {
            if (!await(waiter, Math.max(waitNs, 0) - (System.nanoTime() - waiter.createdNs))) {
                updateIfWaiting(waiter, LockSlot::stopWaiting);
                awaitGrace(waiter);
            }
        } catch (final InterruptedException | Error failure) {
            abandon(waiter);
            report(waiter, false, failure instanceof Error);
            throw failure;
        }
        return outcomeOf(waiter);
    }

    private void awaitGrace(final Waiter waiter) throws InterruptedException {
        final long startNs = System.nanoTime();
        long leftNs = graceNs(waiter);
        while (!await(waiter, leftNs)) {
            leftNs = loop.locked(() -> checkGrace(waiter, startNs));
        }
    }

    /** Returns the time until the next check, or ends the wait if the servers were silent for the grace period. */
    private long checkGrace(final Waiter waiter, final long startNs) {
        final long silentNs = System.nanoTime() - waiter.slot.progressNs(waiter, loop.silentSinceNs(startNs));
        final long leftNs = graceNs(waiter) + loop.exchangeDelayNs() - silentNs;
        if (leftNs <= 0) {
            updateIfWaiting(waiter, LockSlot::giveUp);
        }
        return Math.min(leftNs, loop.graceNs());
    }

    /** A scheduled job has one attempt per tick, so that attempt gets the connection's whole timeout. */
    private long graceNs(final Waiter waiter) {
        return waiter.isTry && waiter.request.isScheduled()
                ? Math.max(loop.graceNs(), loop.configuredTimeoutNs())
                : loop.graceNs();
    }

    /** Withdraws without allocating, or releases what was granted meanwhile. */
    private void abandon(final Waiter waiter) {
        if (!waiter.complete(null)) {
            final Tenure unused = loop.locked(waiter, CANCEL_MINIMUM);
            if (unused != null) {
                unused.release();
            }
        } else if (waiter.slot != null) {
            loop.update(waiter.slot);
        }
    }

    /**
     * Cancels the minimum hold time of a grant that the application will never use, and returns its tenure or null. A
     * reentrant acquire leaves the minimum of the first one, and a lock that was closed has been used.
     */
    private static Tenure cancelMinimum(final Waiter waiter) {
        final Tenure tenure = waiter.isCompletedExceptionally() ? null : waiter.getNow(null);
        if (tenure != null && tenure.waiter == waiter && tenure.holdCount() > 0) {
            tenure.cancelMinimum();
        }
        return tenure;
    }

    /**
     * Like {@link #acquire}, but returns at once. {@code value} makes the future's value from the tenure or null, and
     * {@code discard} releases a value that the application will never see.
     */
    public <T> CompletableFuture<T> acquireAsync(
            final LockRequest request,
            final long waitNs,
            final Function<Tenure, T> value,
            final Consumer<Object> discard) {
        final Waiter waiter = new Waiter(request, waitNs > 0, null);
        final AcquireFuture<T> future = new AcquireFuture<>(
                () -> updateIfWaiting(waiter, LockSlot::withdraw), () -> loop.locked(waiter, CANCEL_MINIMUM), discard);
        final Runnable delivery = () -> deliver(waiter, future, value);
        try {
            loop.update(() -> {
                addToSlot(waiter);
                limitWait(waiter, waitNs);
                waiter.whenComplete((tenure, failure) -> {
                    timers.cancel(waiter.timer);
                    // Work under a lock gets its own thread. Thousands of failures at once must not.
                    if (tenure == null || !loop.callbacks().tryExecute(delivery)) {
                        loop.callbacks().executeInOrder(delivery);
                    }
                });
            });
        } catch (final IllegalStateException closedOrFull) {
            // The waiter is in no slot, so the future must find nothing to withdraw.
            waiter.completeExceptionally(closedOrFull);
            report(waiter, false, true);
            future.completeExceptionally(closedOrFull);
        }
        return future;
    }

    /** Ends a wait as {@link #acquire} does. */
    private void limitWait(final Waiter waiter, final long waitNs) {
        waiter.timer = timers.schedule(waitNs, () -> {
            updateIfWaiting(waiter, LockSlot::stopWaiting);
            limitGrace(waiter, System.nanoTime());
        });
    }

    private void limitGrace(final Waiter waiter, final long startNs) {
        final long leftNs = checkGrace(waiter, startNs);
        if (!waiter.isDone()) {
            waiter.timer = timers.schedule(leftNs, () -> limitGrace(waiter, startNs));
        }
    }

    private <T> void deliver(final Waiter waiter, final AcquireFuture<T> future, final Function<Tenure, T> value) {
        try {
            final Tenure tenure = outcomeOf(waiter);
            if (!future.deliver(value.apply(tenure)) && tenure != null) {
                loop.update(() -> cancelMinimum(waiter).drop(tenure.latestHold()));
            }
        } catch (final Error error) {
            onDeliveryError(waiter, future, error);
        } catch (final RuntimeException failure) {
            future.completeExceptionally(failure);
        }
    }

    private void onDeliveryError(final Waiter waiter, final AcquireFuture<?> future, final Error error) {
        if (future.isDone() && !future.isCompletedExceptionally()) {
            // The application may have the handle, so it must learn of the loss.
            loseAllIfOutOfMemory(error);
            return;
        }
        try {
            abandon(waiter);
        } finally {
            Heap.retry(future, error, FAIL);
        }
    }

    /**
     * Loses every lock if a full heap has caused an error. It is for a call that takes several locks, and that may have
     * been unable to release them.
     */
    public void loseAllIfOutOfMemory(final Error error) {
        if (OutOfMemory.isCauseOf(error)) {
            loop.markDamaged();
        }
    }

    private Tenure outcomeOf(final Waiter waiter) {
        final Tenure tenure;
        try {
            tenure = Futures.join(waiter);
        } catch (final Error error) {
            abandon(waiter);
            report(waiter, false, true);
            throw error;
        } catch (final RuntimeException failure) {
            report(waiter, false, true);
            throw failure;
        }
        report(waiter, tenure != null, waiter.outage != null);
        if (tenure == null && waiter.outage != null) {
            loop.log().warn(ClientLog.Topic.GIVE_UP, waiter.outage.getMessage());
            throw waiter.outage;
        }
        return tenure;
    }

    private void report(final Waiter waiter, final boolean isAcquired, final boolean hasFailed) {
        if (waiter.request.isAcquireObserved()) {
            report(waiter.request.name(), isAcquired, hasFailed, waiter.createdNs);
        }
    }

    /** Reports the end of an acquire to the observers. */
    public void report(final String name, final boolean isAcquired, final boolean hasFailed, final long calledNs) {
        loop.observers().onAcquire(name, isAcquired, hasFailed, calledNs);
    }

    /** Counts this connection's requests for a name that have waited since before a time, up to a limit. */
    public int waitersBefore(final String name, final long timeNs, final int limit) {
        return loop.locked(() -> slots.containsKey(name) ? slots.get(name).waitersBefore(timeNs, limit) : 0);
    }

    /** Returns the calling thread's tenure, even if it is lost, or null. */
    public Tenure ofCurrentThread(final String name) {
        return loop.locked(this, name, OWN_TENURE);
    }

    private Tenure ownTenure(final String name) {
        final LockSlot slot = slots.get(name);
        return slot == null ? null : slot.ownedBy(Thread.currentThread());
    }

    /** Returns the current tenure of a name, or null. Needs the mutex. */
    private Tenure tenureOf(final String name) {
        final LockSlot slot = slots.get(name);
        return slot == null ? null : slot.tenure();
    }

    @Override
    public void onTokenSeen(final String resource, final long token, final long requestedNs) {
        final Tenure tenure = tenureOf(resource);
        if (tenure != null) {
            tenure.onTokenSeen(token, requestedNs);
        }
    }

    /** Loses the held lock of a name, if there is one and its lease fails a test, which may block. */
    public void confirm(final String name, final Predicate<Grant> isLive) {
        final Tenure tenure = loop.locked(() -> tenureOf(name));
        if (tenure != null && loop.locked(tenure::isHeld) && !isLive.test(tenure.grant())) {
            loop.update(() -> {
                if (tenure.isHeld()) {
                    tenure.lose(LossReason.ENDED, null);
                }
            });
        }
    }

    /** After a close, throws an unseen failure of a write under a lock that this thread has not unlocked. */
    public void throwUnseenFailure() {
        loop.locked(() -> slots.values().stream()
                        .map(LockSlot::tenure)
                        .filter(Objects::nonNull)
                        .toList())
                .forEach(Tenure::throwUnseenFailureOfOwn);
    }

    /** Returns the calling thread's lost tenure that no longer excludes anybody and is not unlocked yet, or null. */
    public Tenure displacedOfCurrentThread(final String name) {
        return loop.locked(() -> displaced.ofCurrentThread(name));
    }

    /** Throws unless the locks are leases from the sequencer. */
    public void checkSequencer(final String feature) {
        if (!loop.hasSequencer()) {
            throw new UnsupportedOperationException(
                    feature + " needs the sequencer, and this connection uses a LockService.");
        }
    }

    /** Returns the number of locks that are held and not known to be lost. */
    public int heldCount() {
        return loop.locked(() -> (int)
                slots.values().stream().filter(LockSlot::isHeldByApplication).count());
    }

    /** Returns the number of names that use memory. */
    public int size() {
        return loop.locked(slots::size);
    }

    /** Acquires a lock, writes once, and starts the release. */
    public <T> T writeOnce(final LockRequest request, final Function<LockWriter, T> write) throws InterruptedException {
        return new SingleWrite<>(loop, this, write).run(request);
    }

    private Waiter enqueue(final LockRequest request, final long waitNs) {
        final Waiter waiter = new Waiter(request, waitNs > 0, Thread.currentThread());
        waiter.isUnlimited = waitNs == Long.MAX_VALUE;
        waiter.isInSeries = backgroundRelease.isInSeries(waiter.createdNs);
        try {
            loop.locked(this, waiter, LockTable::addToSlot);
            loop.callers().cycleUntil(waiter, Waiter::isDoneOrQueued, waitNs > 0 ? waitNs : Long.MAX_VALUE);
            if (!waiter.isDone()) {
                waiter.isAsleep = true;
                loop.idle().onCallerAsleep();
            }
        } catch (final RuntimeException | Error failure) {
            abandon(waiter);
            report(waiter, false, true);
            throw failure;
        }
        return waiter;
    }

    private LockSlot addToSlot(final Waiter waiter) {
        loop.checkOpen();
        final String name = waiter.request.name();
        LockSlot slot = slots.get(name);
        if (slot == null) {
            if (slots.size() >= LOCKS_MAX) {
                throw new IllegalStateException("This connection holds or awaits too many locks to acquire " + name
                        + ": limit=" + LOCKS_MAX + ". Release some, or open another connection.");
            }
            slot = new LockSlot(loop, name, this);
            sweepOrder.add(slot);
            unfinishedCount++;
            slots.put(name, slot);
        }
        acquiredNs = waiter.createdNs;
        ttlShortestNs = Math.min(ttlShortestNs, TimeUnit.NANOSECONDS.convert(waiter.request.ttl()));
        slot.add(waiter);
        return slot;
    }

    @Override
    public boolean work(final long nowNs) {
        boolean hasProgress = false;
        for (int count = scheduler.wakeDue(nowNs); count > 0; count--) {
            hasProgress |= work(scheduler.takeReady(), nowNs);
        }
        if (nowNs - sweptNs >= SWEEP_INTERVAL_NS) {
            sweptNs = nowNs;
            hasProgress |= sweep(nowNs);
        }
        return hasProgress;
    }

    /** No event reports that a holder's thread has ended, its handle was collected or its external lock is gone. */
    private boolean sweep(final long nowNs) {
        boolean hasProgress = false;
        int visited = 0;
        for (int count = sweepOrder.size(); count > 0 && visited < SWEEP_LIMIT; count--) {
            final LockSlot slot = sweepOrder.remove();
            if (!slot.isDone()) {
                sweepOrder.add(slot);
                hasProgress |= work(slot, nowNs);
                visited++;
            }
        }
        return hasProgress;
    }

    private boolean work(final LockSlot slot, final long nowNs) {
        if (slot.isDone()) {
            return false;
        }
        boolean hasProgress = slot.work(nowNs);
        final Activity activity = slot.activity();
        if (activity != slot.countedAs) {
            // A lease from the queue is renewed first, and the loop must not sleep through that response.
            hasProgress |= slot.countedAs == Activity.AWAITING_GRANT;
            count(slot.countedAs, -1);
            count(activity, 1);
            slot.countedAs = activity;
        }
        if (hasProgress && activity != Activity.RESTING && slot.isUnattended()) {
            loop.callers().onWorkForOthers();
        }
        if (slot.isDone()) {
            unfinishedCount--;
            scheduler.cancelTimer(slot);
        }
        return hasProgress;
    }

    @Override
    public long quietNs(final long nowNs) {
        if (sweepOrder.isEmpty()) {
            return scheduler.quietNs(nowNs);
        }
        final long roundNs = Math.max(SWEEP_SLEEP_MIN_NS, nowNs - acquiredNs);
        final long sweepNs = roundNs / (1 + sweepOrder.size() / SWEEP_LIMIT);
        return Math.min(scheduler.quietNs(nowNs), Math.max(SWEEP_INTERVAL_NS, sweepNs));
    }

    @Override
    public boolean hasReady() {
        return scheduler.hasReady();
    }

    @Override
    public long ttlShortestNs() {
        return ttlShortestNs;
    }

    @Override
    public Activity activity() {
        if (countOf(Activity.BUSY) + countOf(Activity.AWAITING_GRANT) == 0) {
            return Activity.RESTING;
        }
        return countOf(Activity.BUSY) > 0 || scheduler.hasReady() ? Activity.BUSY : Activity.AWAITING_GRANT;
    }

    private int countOf(final Activity activity) {
        return slotCounts[activity.ordinal()];
    }

    /** Resting slots are not counted, because they come and go without a duty cycle. */
    private void count(final Activity activity, final int change) {
        slotCounts[activity.ordinal()] += activity == Activity.RESTING ? 0 : change;
    }

    @Override
    public boolean isDone() {
        return loop.isClosed() && unfinishedCount == 0;
    }

    @Override
    public int unfinished() {
        return unfinishedCount;
    }

    @Override
    public int outliving() {
        return (int) outliving.stream().filter(LockSlot::outlivesClose).count();
    }

    @Override
    public void onClosing() {
        final List<LockSlot> unfinished = unfinishedSlots();
        unfinished.forEach(LockSlot::onClosing);
        outliving = unfinished.stream().filter(LockSlot::outlivesClose).toList();
    }

    @Override
    public boolean giveUpWrites() {
        boolean wasWriting = false;
        for (final LockSlot slot : unfinishedSlots()) {
            wasWriting |= slot.tenure() != null
                    && !slot.outlivesClose()
                    && slot.tenure().giveUpWrites();
        }
        return wasWriting;
    }

    /** Also rebuilds the schedule, which a full heap may have left half updated. */
    @Override
    public void onClientGone(final LossReason reason) {
        final List<LockSlot> unfinished = unfinishedSlots();
        scheduler.restart(unfinished);
        sweepOrder.clear();
        sweepOrder.addAll(unfinished);
        unfinishedCount = unfinished.size();
        Arrays.fill(slotCounts, 0);
        unfinished.forEach(slot -> count(slot.countedAs, 1));
        loop.idle().setGrantSignal(null);
        unfinished.forEach(slot -> slot.onClientGone(reason));
    }

    @Override
    public boolean hasWrittenSince(final long sinceNs) {
        return slots.values().stream()
                .map(LockSlot::tenure)
                .anyMatch(tenure -> tenure != null && !tenure.outlivesClose() && tenure.progressNs(sinceNs) != sinceNs);
    }

    private List<LockSlot> unfinishedSlots() {
        return slots.values().stream().filter(slot -> !slot.isDone()).toList();
    }

    void remove(final LockSlot slot) {
        slots.remove(slot.name(), slot);
    }

    Tenure newTenure(final LockSlot slot, final Waiter waiter) {
        return source.newTenure(loop, slot, waiter);
    }

    /** Whether a lock can be unavailable although nobody holds it, as far as the connection knows. */
    boolean mayWithholdGrants() {
        return loop.hasSequencer() && (!loop.hasClient() || loop.sequencer().mayWithholdGrants());
    }

    WakeupScheduler<LockSlot> scheduler() {
        return scheduler;
    }

    DisplacedTenures displaced() {
        return displaced;
    }

    private void updateIfWaiting(final Waiter waiter, final BiConsumer<LockSlot, Waiter> change) {
        loop.update(() -> {
            if (!waiter.isDone()) {
                change.accept(waiter.slot, waiter);
            }
        });
    }

    private static boolean await(final Waiter waiter, final long waitNs) throws InterruptedException {
        try {
            waiter.get(waitNs, TimeUnit.NANOSECONDS);
            return true;
        } catch (final ExecutionException | TimeoutException noTenure) {
            return waiter.isDone();
        }
    }
}
