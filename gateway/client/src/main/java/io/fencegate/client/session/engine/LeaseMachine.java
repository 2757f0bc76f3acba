package io.fencegate.client.session.engine;

import io.fencegate.client.session.RequestIds;
import io.fencegate.client.session.WakeupScheduler;
import io.fencegate.client.session.heal.HealSession;
import io.fencegate.client.session.lease.AcquireSession;
import io.fencegate.client.session.lease.CommandKind;
import io.fencegate.client.session.lease.Fence;
import io.fencegate.client.session.lease.KeeperNews;
import io.fencegate.client.session.lease.KeeperSession;
import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.client.session.lease.LeaseLoss;
import io.fencegate.client.session.lease.LeaseResponse;
import io.fencegate.client.session.writer.Marks;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.LeaseVerdict;

/**
 * The lease state machine: it acquires, keeps, heals and releases the lease of one resource, one operation at a time.
 *
 * <pre>
 *   acquire() --&gt; ACQUIRING --+--&gt; GRANTED --keep()--&gt; KEEPING --&gt; LOST
 *   heal()    --&gt; HEALING   --+--&gt; REFUSED, LOST, CANCELLED or TIMED_OUT
 *   release() --&gt; RELEASING -----&gt; RELEASED, REFUSED or TIMED_OUT
 * </pre>
 *
 * <p>Starting an operation stops the previous one. An operation never fails for lack of room: the machine waits until
 * its {@link LeaseEngine} admits it. Times are those of the monotonic clock. Not thread-safe.
 */
public final class LeaseMachine extends WakeupScheduler.Entry implements LeaseCommand.Owner {
    /** The operation in progress, or the result of the last one. */
    public enum State {
        IDLE,
        ACQUIRING,
        HEALING,
        KEEPING,
        RELEASING,
        GRANTED,
        RELEASED,
        REFUSED,
        LOST,
        CANCELLED,
        TIMED_OUT
    }

    /** Receives a machine's progress inside the call that causes it. It may stop the machine. */
    public interface Listener {
        /** Called when the state, the queue position, the command or the confirmed grant may have changed. */
        void onProgress();

        /** Called for each event of a kept lease, after {@link #onProgress()} for a new grant. */
        default void onKeeperEvent(final KeeperNews event) {}
    }

    private final LeaseEngine engine;
    private final String resource;
    private Listener listener;
    private State state = State.IDLE;
    private AcquireSession acquire;
    private HealSession heal;
    private KeeperSession keeper;
    private LeaseCommand release;
    private Grant grant;
    private long clientId;
    private long ttlMs;
    private long waitMs;
    private long repeatedRequestId;
    private String label;
    private long releaseDelayMs;
    private long confirmationsReported;
    private long releaseMark;

    /** The token of the last grant that came from a sequencer with marks, or 0. */
    private long tokenWithMarks;

    private long grantMark;

    /** The token of a lease whose release the acquire may overtake, or 0. */
    private long releasingToken;

    private boolean isCancelled;
    private boolean isAbandoned;
    private boolean isShared;

    /** Null unless the machine waits for room. It belongs to the engine. */
    LeaseEngine.Priority waitingAt;

    public LeaseMachine(final LeaseEngine engine, final String resource, final Listener listener) {
        this.engine = engine;
        this.resource = resource;
        this.listener = listener;
    }

    /** Starts to acquire the lease. A wait of 0 does not queue. */
    public void acquire(final long leaseTtlMs, final long queueWaitMs, final long realNs) {
        acquireAs(engine.clientId(), leaseTtlMs, queueWaitMs, realNs);
    }

    /**
     * Like {@link #acquire}, while another machine's release of the resource is in flight, so that the two can share a
     * commit. An acquire that overtakes the release gets the lease that is about to end. The result is then
     * {@link State#CANCELLED}, and the next acquire has to wait for the release.
     */
    public void acquireDuringRelease(
            final Grant releasing, final long leaseTtlMs, final long queueWaitMs, final long realNs) {
        acquire(leaseTtlMs, queueWaitMs, realNs);
        releasingToken = releasing.token();
    }

    /** Like {@link #acquire}, for another holder than the engine's client. */
    public void acquireAs(final long holderId, final long leaseTtlMs, final long queueWaitMs, final long realNs) {
        repeatAcquire(holderId, 0, leaseTtlMs, queueWaitMs, realNs);
    }

    /** Like {@link #acquireAs}, for a request that any process may have sent before. It keeps its ID; 0 means a new one. */
    public void repeatAcquire(
            final long holderId,
            final long requestId,
            final long leaseTtlMs,
            final long queueWaitMs,
            final long realNs) {
        start(State.ACQUIRING, null, realNs);
        clientId = holderId;
        ttlMs = leaseTtlMs;
        waitMs = queueWaitMs;
        repeatedRequestId = requestId;
        work();
    }

    /** Sets a valid label for this machine's later acquires, or null for the client's own. */
    public void label(final String value) {
        label = value;
    }

    /** Requests cancellation of the acquire in progress. A grant can win the race. */
    public void cancel() {
        if (state != State.ACQUIRING || acquire != null && acquire.isCancelRequested()) {
            return;
        }
        isCancelled = true;
        if (acquire != null) {
            acquire.giveUp();
        }
        wake();
    }

    /** Cancels the acquire, and lets it finish even while the engine closes. */
    public void abandon() {
        isAbandoned = true;
        cancel();
    }

    /** Renews the lease that was just {@link State#GRANTED}. No other machine of this client may use that lease. */
    public void keep(final long realNs) {
        keep(grant.ttlMs(), realNs);
    }

    /** Like {@link #keep(long)}, with another TTL than the grant's. A shorter one does not shorten the lease. */
    public void keep(final long renewalTtlMs, final long realNs) {
        startKeeping(withTtl(grant, renewalTtlMs), remainingMs(), firstSentNs(), realNs);
        keeper.deferFirstRenewal();
    }

    /** Keeps a lease that is confirmed for {@code remainingMs} from now with a new TTL, and renews it at once. */
    public void extend(final long renewalTtlMs, final long remainingMs, final long realNs) {
        startKeeping(withTtl(grant, renewalTtlMs), remainingMs, realNs, realNs);
    }

    private static Grant withTtl(final Grant held, final long ttlMs) {
        return held.ttlMs() == ttlMs
                ? held
                : new Grant(held.resource(), held.token(), held.clientId(), ttlMs, held.seal());
    }

    /**
     * Renews a lease that other handles of this client may release or shorten. The first renewal is due at once. The
     * arguments are those of a {@link KeeperSession}.
     */
    public void keepShared(final Grant held, final long remainingMs, final long firstSentNs, final long realNs) {
        startKeeping(held, remainingMs, firstSentNs, realNs);
        isShared = true;
        engine.observers().add(this, engine.session().commands());
    }

    private void startKeeping(final Grant held, final long remainingMs, final long firstSentNs, final long realNs) {
        start(State.KEEPING, held, realNs);
        keeper = new KeeperSession(held, remainingMs, firstSentNs, engine.realNs(), engine.jitter());
        confirmationsReported = 0;
        wake();
    }

    /** Starts to replace a held lease whose token is not above a gateway's fence. */
    public void heal(final Grant refused, final Fence fence, final long realNs) {
        healAs(refused.clientId(), refused, fence, realNs);
    }

    /** Like {@link #heal}, but acquires the new lease for another holder than the refused grant's. */
    public void healAs(final long holderId, final Grant refused, final Fence fence, final long realNs) {
        start(State.HEALING, refused, realNs);
        heal = new HealSession(refused, holderId, fence, engine.requestIds());
        wake();
    }

    /** Starts to release a lease. */
    public void release(final Grant held, final long realNs) {
        release(held, 0, realNs);
    }

    /** Starts to release a lease after a delay, which the sequencer keeps. Below feature level 5 that is refused. */
    public void release(final Grant held, final long delayMs, final long realNs) {
        release(held, delayMs, Marks.NONE, realNs);
    }

    /**
     * Like {@link #release(Grant, long, long)}, with the mark of a settled tenure: its writer is closed, and nothing else
     * has had its seal. The mark is left out if there is a delay, or the sequencer might refuse it.
     */
    public void release(final Grant held, final long delayMs, final long mark, final long realNs) {
        start(State.RELEASING, held, realNs);
        releaseDelayMs = delayMs;
        releaseMark = delayMs == 0 && hasMarks(held) ? mark : Marks.NONE;
        work();
    }

    /** Returns whether this machine has acquired a grant from a sequencer that accepts a settled release of it. */
    public boolean hasMarks(final Grant held) {
        return held.token() == tokenWithMarks;
    }

    /** Returns the mark of a grant that this machine has acquired, or {@link Marks#NONE}. */
    public long markOf(final Grant held) {
        return hasMarks(held) ? grantMark : Marks.NONE;
    }

    /** Stops the operation in progress and drops its command. The sequencer may still apply that command. */
    public void stop() {
        if (isBusy()) {
            engine.session().forget(command());
            end(State.IDLE);
        }
    }

    /** Times out an operation that waits for room. A kept lease ends only by its own clock or the sequencer's response. */
    void giveUp() {
        if (isBusy() && state != State.KEEPING) {
            engine.session().forget(command());
            end(State.TIMED_OUT);
            listener.onProgress();
        }
    }

    /** Stops all calls to the listener. The commands in flight are left to the closing of the client. */
    public void detach() {
        listener = () -> {};
    }

    private void start(final State operation, final Grant held, final long realNs) {
        stop();
        engine.advanceClock(realNs);
        state = operation;
        grant = held;
        acquire = null;
        heal = null;
        keeper = null;
        release = null;
        releasingToken = 0;
        isCancelled = false;
    }

    private int end(final State result) {
        state = result;
        engine.stopWaiting(this);
        engine.scheduler().cancelTimer(this);
        if (isShared) {
            isShared = false;
            engine.observers().remove(this);
        }
        return 1;
    }

    /** Applies the responses so far and starts the command that is due. Returns the work count. */
    public int work() {
        if (!isBusy() || engine.isClosing() && state != State.RELEASING && !isAbandoned) {
            return 0;
        }
        if (state == State.KEEPING) {
            return workKeeper();
        }
        final int workCount = switch (state) {
            case ACQUIRING -> acquire == null ? startAcquire() : workAcquire();
            case HEALING -> workHeal();
            default -> workRelease();
        };
        listener.onProgress();
        return workCount;
    }

    private int startAcquire() {
        if (isCancelled) {
            return end(State.CANCELLED);
        }
        if (!engine.tryAdmit(this, LeaseEngine.Priority.ACQUIRE)) {
            return 0;
        }
        final RequestIds requestIds = engine.requestIds();
        final long requestId = repeatedRequestId == 0 ? requestIds.next() : repeatedRequestId;
        final LeaseCommand command = LeaseCommand.acquire(clientId, requestId, resource, ttlMs, waitMs)
                .labelled(label);
        acquire = new AcquireSession(command, requestIds, engine.times().callTimeoutNs());
        if (repeatedRequestId != 0) {
            acquire.markRepeated();
        }
        startCommand(command);
        return 1;
    }

    private int workAcquire() {
        if (!mayContinueAcquire()) {
            return 0;
        }
        int workCount = 0;
        AcquireSession.State before;
        LeaseCommand next;
        do {
            before = acquire.state();
            next = acquire.next(engine.nowNs());
            startCommand(next);
            workCount += acquire.state() == before ? 0 : 1;
        } while ((acquire.state() != before || next != null) && !acquire.isDone());
        if (acquire.isDone()) {
            engine.session().forget(acquire.acquire());
            final boolean isGranted = acquire.state() == AcquireSession.State.GRANTED
                    && acquire.acquire().answer().token() != releasingToken;
            grant = isGranted ? acquire.grant() : null;
            tokenWithMarks = isGranted && acquire.acquire().answer().hasMarks() ? grant.token() : 0;
            grantMark = acquire.acquire().answer().mark();
            end(
                    switch (acquire.state()) {
                        case GRANTED -> isGranted ? State.GRANTED : State.CANCELLED;
                        case REFUSED -> State.REFUSED;
                        case CANCELLED -> State.CANCELLED;
                        default -> State.TIMED_OUT;
                    });
        }
        return workCount;
    }

    /** A follow-up command takes its predecessor's room in the window, but a queued acquire has none to pass on. */
    private boolean mayContinueAcquire() {
        final LeaseCommand command = acquire.acquire();
        final boolean leavesQueue = acquire.state() == AcquireSession.State.ACQUIRING
                && command.answer().wasQueued()
                && (command.isDone() || acquire.isCancelRequested());
        return !leavesQueue && !engine.session().isFull()
                || engine.tryAdmit(
                        this, command.isDone() ? LeaseEngine.Priority.RENEWAL : LeaseEngine.Priority.CLEAN_UP);
    }

    private int workHeal() {
        final boolean needsRoom = heal.command() == null || engine.session().isFull();
        if (needsRoom && !engine.tryAdmit(this, LeaseEngine.Priority.CLEAN_UP)) {
            return 0;
        }
        final LeaseCommand next = heal.next();
        startCommand(next);
        return switch (heal.state()) {
            case HEALED -> {
                grant = heal.grant();
                yield end(State.GRANTED);
            }
            case LOST -> end(State.LOST);
            case REFUSED -> end(State.REFUSED);
            case TIMED_OUT -> end(State.TIMED_OUT);
            default -> next == null ? 0 : 1;
        };
    }

    private int workRelease() {
        if (release == null) {
            if (!engine.tryAdmit(this, LeaseEngine.Priority.CLEAN_UP)) {
                return 0;
            }
            release = LeaseCommand.release(engine.requestIds().next(), grant, releaseDelayMs)
                    .settled(releaseMark);
            startCommand(release);
            return 1;
        }
        if (!release.isDone()) {
            return 0;
        }
        if (release.isTimedOut()) {
            return end(State.TIMED_OUT);
        }
        return end(release.answer().verdict() == LeaseVerdict.RELEASED ? State.RELEASED : State.REFUSED);
    }

    private int workKeeper() {
        final long realNs = engine.realNs();
        int workCount = 0;
        if (keeper.isRenewalDue(realNs) && engine.tryAdmit(this, LeaseEngine.Priority.RENEWAL)) {
            final LeaseCommand renew = keeper.next(realNs, engine.requestIds());
            renew.owner(this);
            final long attemptNs = Math.min(keeper.attemptNs(), engine.times().attemptTimeoutNs());
            engine.session().begin(renew, attemptNs, LeaseCommand.NO_DEADLINE);
            workCount++;
        }
        if (keeper.confirmations() != confirmationsReported) {
            confirmationsReported = keeper.confirmations();
            grant = keeper.grant();
            listener.onProgress();
        }
        while (state == State.KEEPING) {
            final KeeperNews event = keeper.news(realNs);
            if (event == KeeperNews.NONE) {
                engine.scheduler().wakeBy(this, realNs + keeper.quietNs(realNs));
                break;
            }
            if (event == KeeperNews.LOST) {
                engine.session().forget(keeper.renewal());
                end(State.LOST);
            }
            listener.onKeeperEvent(event);
            workCount++;
        }
        return workCount;
    }

    private void startCommand(final LeaseCommand command) {
        if (command != null) {
            command.owner(this);
            engine.session().begin(command, engine.times().attemptTimeoutNs(), engine.deadlineOf(command));
        }
    }

    @Override
    public void wake() {
        engine.scheduler().wake(this);
    }

    void observe(final LeaseCommand command) {
        if (command != keeper.renewal()) {
            keeper.observe(command, engine.realNs());
            wake();
        }
    }

    public String resource() {
        return resource;
    }

    public State state() {
        return state;
    }

    /** Whether an operation is in progress. */
    public boolean isBusy() {
        return state == State.ACQUIRING || state == State.HEALING || state == State.KEEPING || state == State.RELEASING;
    }

    /** Whether the engine's window is full, so that the next command has not been started. */
    public boolean isBackPressured() {
        return waitingAt != null;
    }

    /** Whether the lease is being kept and its last confirmation has not run out. */
    public boolean isConfirmed(final long realNs) {
        return state == State.KEEPING && keeper.isConfirmed(realNs);
    }

    /** Returns a lower bound for the time left on a kept lease, as of the current duty cycle. */
    public long confirmedNs() {
        return keeper.leftNs(engine.realNs());
    }

    /** Returns the time at which the last confirmation of a kept lease runs out. */
    public long confirmedUntilNs() {
        return engine.realNs() + confirmedNs();
    }

    /** Returns the last reported queue position, from 1, or 0 if the machine is not queued. */
    public int queuePosition() {
        return state == State.ACQUIRING && acquire != null
                ? acquire.acquire().answer().place()
                : 0;
    }

    /** Returns whether the acquire is in the sequencer's queue, as far as the client knows. */
    public boolean isQueued() {
        return queuePosition() > 0 && !acquire.acquire().isDone();
    }

    /** Returns the grant as last confirmed. It is null while acquiring and after a failed acquire. */
    public Grant grant() {
        return grant;
    }

    /** Returns the time that was left on a granted or kept lease when the sequencer last confirmed it. */
    public long remainingMs() {
        return keeper != null ? keeper.remainingMs() : response().remainingMs();
    }

    /** Returns when the command that last confirmed a granted or kept lease was first sent. */
    public long firstSentNs() {
        if (keeper != null) {
            return keeper.firstSentNs();
        }
        return acquire != null ? acquire.firstSentNs() : command().pace().firstSentNs();
    }

    /** Returns the acquire, the release, the current step of a heal or the renewal in flight; null if there is none. */
    public LeaseCommand command() {
        if (acquire != null) {
            return acquire.acquire();
        }
        if (heal != null) {
            return heal.command();
        }
        return keeper != null ? keeper.renewal() : release;
    }

    /** Returns the kind of command that timed out, which may not have been started. */
    public CommandKind timedOutKind() {
        if (command() != null) {
            return command().kind();
        }
        if (heal != null) {
            return CommandKind.DESCRIBE;
        }
        return grant == null ? CommandKind.ACQUIRE : CommandKind.RELEASE;
    }

    /** Returns the response that decided an acquire, a heal or a release. */
    public LeaseResponse response() {
        return acquire != null ? acquire.outcome() : command().answer();
    }

    /** Returns how a kept or healed lease was lost, or null. */
    public LeaseLoss loss() {
        if (keeper != null) {
            return keeper.loss();
        }
        return heal == null ? null : heal.loss();
    }
}
