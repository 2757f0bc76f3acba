package io.fencegate.client.connection.engine.acquire;

import io.fencegate.client.FencePin;
import io.fencegate.client.connection.engine.future.Futures;
import io.fencegate.client.connection.engine.lock.LockSlot;
import io.fencegate.client.connection.engine.lock.Waiter;
import io.fencegate.client.connection.engine.loop.ClientLoop;
import io.fencegate.client.error.DeniedException;
import io.fencegate.client.error.FencedException;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.LeaseLostException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.lease.Lease;
import io.fencegate.client.lease.LeaseWatch;
import io.fencegate.client.lease.WatchListener;
import io.fencegate.client.link.Server;
import io.fencegate.client.session.engine.LeaseMachine;
import io.fencegate.client.session.engine.TickCheck;
import io.fencegate.client.session.lease.KeeperNews;
import io.fencegate.client.session.lease.LeaseEvent;
import io.fencegate.core.grant.LeaseEventKind;
import io.fencegate.core.grant.LeaseVerdict;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;

/**
 * A {@link LeaseTenure} of a command, which can delegate the lease to another process by passing on its ticket. That
 * process may outlive a loss, so only {@link #releaseAfter} or an unlock releases the lease. Closing the connection
 * leaves it to expire.
 *
 * <p>Public methods are thread-safe.
 */
public final class CommandTenure extends LeaseTenure {
    private final CommandListener listener;

    /** The lease as last confirmed. */
    private volatile Lease confirmed;

    private volatile long confirmedUntilNs;

    /** Null unless {@link #supervise()} has been called on a connection with a gateway. */
    private FencePin pin;

    /** Null unless {@link #supervise()} has been called. */
    private LeaseWatch watch;

    /** Whether the watch has shown that the lease may have ended. Only a renewal proves that. */
    private boolean mayHaveEnded;

    /** Null unless {@link #isTickFree} is in progress. */
    private TickCheck tick;

    private CompletableFuture<TickCheck.Result> tickResult;

    CommandTenure(final ClientLoop loop, final LockSlot slot, final Waiter waiter, final CommandListener listener) {
        super(loop, slot, waiter);
        this.listener = listener;
    }

    /**
     * Ends this client's writes, and leaves the fence raised. An open writer would take the resource back from the
     * ticket's user after a reconnect.
     */
    public void delegate() {
        loop.update(this::abandonWrites);
    }

    /** From now on keeps the fence from being reclaimed, and finds a revocation at once if the login may watch. */
    public void supervise() {
        loop.update(() -> {
            if (isHeld()) {
                pin = loop.hasGateway() ? new FencePin(loop.client(), grant()) : null;
                watch = loop.client().watch(slot.name(), new Events());
                wake();
            }
        });
    }

    /** Returns the lease as last confirmed, with the newest seal. */
    public Lease confirmed() {
        return confirmed;
    }

    /** Returns the {@link System#nanoTime} until which the lease is known to last, unless it is revoked. */
    public long confirmedUntilNs() {
        return confirmedUntilNs;
    }

    /** Returns the gateway's refusal of the first grant if this lease is its replacement, or else null. */
    public FencedException healedRefusal() {
        return loop.locked(this::healCause);
    }

    /**
     * Returns whether a scheduled job may run, as {@link TickCheck} decides.
     *
     * @param calledNs when the job was started, which is before the connection was made
     * @throws NotReachableException if another host may have run the tick
     */
    public boolean isTickFree(final Duration minimum, final long calledNs) {
        final TickCheck check = new TickCheck(grant(), minimum.toNanos(), calledNs, System.nanoTime());
        final CompletableFuture<TickCheck.Result> decided = new CompletableFuture<>();
        loop.update(() -> {
            tick = check;
            tickResult = decided;
            pollTick(System.nanoTime());
        });
        Futures.await(decided, loop.timeoutNs() + loop.graceNs());
        final TickCheck.Result result = decided.getNow(TickCheck.Result.UNKNOWN);
        if (result == TickCheck.Result.UNKNOWN) {
            throw new NotReachableException(check.unknownMessage(), null);
        }
        return result == TickCheck.Result.RUN;
    }

    /**
     * Has the sequencer end the lease after a delay, and waits for its response.
     *
     * @throws LeaseLostException if the lease had already ended
     * @throws FencegateException if the release was refused or not confirmed
     */
    public void releaseAfter(final Duration delay) {
        loop.update(() -> leaseRelease().extendMinimum(System.nanoTime() + delay.toNanos()));
        startRelease(latestHold());
        awaitRelease(0);
        final FencegateException failure = loop.locked(this::releaseFailure);
        if (failure != null) {
            throw failure;
        }
    }

    private FencegateException releaseFailure() {
        final FencegateException first = leaseRelease().firstFailure();
        if (leaseRelease().hasEnded()) {
            return first instanceof LeaseLostException ? first : null;
        }
        return first != null ? first : loop.timedOut(Server.SEQUENCER, slot.name());
    }

    @Override
    public void onProgress() {
        super.onProgress();
        if (lease().queuePosition() > 0) {
            listener.onQueued(slot.name(), lease().queuePosition());
        } else if (lease().state() == LeaseMachine.State.GRANTED) {
            listener.onGranted(slot.name());
        } else if (lease().state() == LeaseMachine.State.REFUSED && failure() instanceof DeniedException denial) {
            listener.onDenied(denial);
        }
    }

    @Override
    public void onKeeperEvent(final KeeperNews event) {
        super.onKeeperEvent(event);
        if (event == KeeperNews.RENEWED) {
            noteConfirmation();
        } else if (event == KeeperNews.DANGER && watch != null) {
            listener.onDanger(slot.name(), lease().confirmedNs());
        }
    }

    /** The caller may read the lease as soon as it has the lock, so it is noted first. */
    @Override
    protected boolean tryDeliver() {
        noteConfirmation();
        return super.tryDeliver();
    }

    private void noteConfirmation() {
        confirmed = new Lease(lease().grant(), lease().remainingMs(), lease().firstSentNs());
        confirmedUntilNs = lease().confirmedUntilNs();
    }

    /** A command has only one link, so it can name the address, or a refusal of its session. */
    @Override
    FencegateException openTimeout() {
        return isOpen()
                ? super.openTimeout()
                : loop.client().gatewayLink(slot.name()).unreachable("unanswered=Open resource=" + slot.name());
    }

    @Override
    protected boolean pollHeld(final long nowNs) {
        if (pin != null) {
            pin.poll();
        }
        if (mayHaveEnded && !isLost()) {
            mayHaveEnded = false;
            lease().extend(grant().ttlMs(), TimeUnit.NANOSECONDS.toMillis(confirmedUntilNs - nowNs), nowNs);
        }
        if (tick != null) {
            pollTick(nowNs);
        }
        return super.pollHeld(nowNs);
    }

    private void pollTick(final long nowNs) {
        final TickCheck.Result result = tick.poll(loop.sequencer().engine(), this::wake, nowNs);
        if (result != TickCheck.Result.PENDING || isLost()) {
            tickResult.complete(result == TickCheck.Result.PENDING ? TickCheck.Result.UNKNOWN : result);
            tick = null;
        }
    }

    @Override
    boolean isSealShared() {
        return true;
    }

    @Override
    boolean isReleaseHeldBack(final long nowNs) {
        return holdCount() > 0 && !waiter.request.isAuxiliary();
    }

    @Override
    protected void stopRenewing() {
        super.stopRenewing();
        CloseHelper.close(watch);
        watch = null;
        pin = null;
    }

    /** Turns the watch's events into renewals. Without a watch, the next regular renewal finds the end. */
    private final class Events implements WatchListener {
        @Override
        public void onWatching(final long revision) {
            renewNow();
        }

        @Override
        public void onEvent(final LeaseEvent event) {
            if (event.kind() != LeaseEventKind.RENEWED && event.resource().equals(slot.name())) {
                renewNow();
            }
        }

        @Override
        public void onGap() {
            // A new subscription follows.
        }

        @Override
        public void onRefused(final LeaseVerdict verdict) {
            // Holding a lease does not need the right to watch.
        }

        private void renewNow() {
            mayHaveEnded = true;
            wake();
        }
    }
}
