package io.fencegate.verification.simulator.client;

import io.fencegate.client.error.RefusedException;
import io.fencegate.client.gateway.SealRetry;
import io.fencegate.client.session.engine.LeaseEngine;
import io.fencegate.client.session.engine.LeaseMachine;
import io.fencegate.client.session.lease.CommandKind;
import io.fencegate.client.session.lease.Fence;
import io.fencegate.client.session.lease.KeeperNews;
import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.client.session.lease.SettledTokens;
import io.fencegate.client.session.writer.Marks;
import io.fencegate.client.session.writer.SessionPort;
import io.fencegate.client.session.writer.StopReason;
import io.fencegate.client.session.writer.WriterLife;
import io.fencegate.client.session.writer.WriterSession;
import io.fencegate.client.session.writer.WriterState;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.PayloadCrc;
import io.fencegate.verification.history.EventKind;
import io.fencegate.verification.history.Words;
import io.fencegate.verification.simulator.environment.FaultKind;
import io.fencegate.verification.simulator.environment.SeededRandom;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * What a simulated client does with one resource. It gives the orders to a {@link LeaseMachine} and a
 * {@link WriterSession}, as an application does through either API, and records calls and results in the history.
 */
final class Holding implements LeaseMachine.Listener {
    private static final int UNWRITTEN_MAX = 2 * SimulatedClient.WRITES_MAX;
    private static final int REOPEN_PERCENT = 5;
    private static final long NEVER = Long.MAX_VALUE;

    final String resource;

    /** Null in a run without logs. */
    final LogUser log;

    LeaseCommand revoke;
    long revokeOp;

    private final PayloadCrc payloadCrc = new PayloadCrc();
    private final SimulatedClient client;
    private final CallLog calls;
    private final LeaseMachine lease;
    private final SettledTokens.Check settledCheck;

    /** The operation whose result is awaited, or {@code IDLE}. */
    private LeaseMachine.State operation = LeaseMachine.State.IDLE;

    /** The number of the acquire or release in progress, also within a heal. */
    private long op;

    private LeaseCommand healStep;
    private Grant grant;
    private WriterSession writer;

    /** Null unless the lease is that of a lock. */
    private ShortLock lock;

    private boolean isOpenDeferred;
    private SealRetry sealRetry;
    private long resealNs = NEVER;
    private boolean hasTriedHeal;
    private boolean isLost;
    private int unwritten;

    Holding(final String resource, final SimulatedClient client, final LeaseEngine engine, final CallLog calls) {
        this.resource = resource;
        this.client = client;
        this.calls = calls;
        this.log = client.newLogUser(resource);
        this.lease = new LeaseMachine(engine, resource, this);
        this.settledCheck = client.settledTokens.newCheck();
    }

    /** Whether the client may ask for the lease. */
    boolean isIdle() {
        return operation == LeaseMachine.State.IDLE && revoke == null && (grant == null || isLost);
    }

    Grant grant() {
        return grant;
    }

    WriterSession writer() {
        return writer;
    }

    boolean isLost() {
        return isLost;
    }

    boolean isConfirmed() {
        return lease.state() == LeaseMachine.State.KEEPING && lease.isConfirmed(client.realNs());
    }

    void acquire(final long ttlMs, final long waitMs) {
        sealRetry = new SealRetry();
        settledCheck.onAcquire();
        startAcquire(ttlMs, waitMs);
    }

    void lock(final long ttlMs, final ShortLock user) {
        acquire(ttlMs, ttlMs);
        lock = user;
    }

    Grant shareTicket() {
        if (lock != null) {
            lock.isShared = true;
        }
        return grant;
    }

    /** Ends the tenure of a lock if its user is done. As in the library, the writer is closed before the release. */
    boolean tryUnlock() {
        if (lock == null || operation != LeaseMachine.State.IDLE || !lock.isOver(writer, unwritten)) {
            return false;
        }
        if (writer.window().inFlight() > 0) {
            client.count(FaultKind.UNLOCKED_IN_DOUBT);
        }
        final Grant held = grant;
        final long mark = lock.isShared ? Marks.NONE : writer.settledMark();
        if (mark != Marks.NONE) {
            client.settledTokens.add(held.token());
        }
        releaseForGood(held, mark);
        return true;
    }

    private void releaseForGood(final Grant held, final long mark) {
        onReleaseCalled(held);
        forgetGrant();
        operation = LeaseMachine.State.RELEASING;
        lease.release(held, 0, mark, client.realNs());
    }

    private void startAcquire(final long ttlMs, final long waitMs) {
        forgetGrant();
        op = calls.onAcquireCalled(resource, client.clientId());
        operation = LeaseMachine.State.ACQUIRING;
        lease.acquire(ttlMs, waitMs, client.realNs());
    }

    void cancel() {
        lease.cancel();
    }

    void release(final long delayMs) {
        if (grant != null && operation == LeaseMachine.State.IDLE) {
            onReleaseCalled(grant);
            operation = LeaseMachine.State.RELEASING;
            lease.release(grant, delayMs, client.realNs());
        }
    }

    private void onReleaseCalled(final Grant held) {
        op = calls.nextOp();
        calls.onCalled(EventKind.RELEASE_CALLED, op, held);
    }

    void write(final int count) {
        unwritten = Math.min(UNWRITTEN_MAX, unwritten + count);
    }

    /** Opens a grant. Without a lease, the client counts it as lost from the start. */
    void open(final Grant granted, final boolean mayHaveLease) {
        grant = granted;
        isLost = !mayHaveLease;
        hasTriedHeal = false;
        writer = client.newWriter(granted);
        if (lock != null) {
            lock.onGranted(client.realNs());
        }
        isOpenDeferred = lock != null && client.isValid(lease.markOf(granted));
        if (isOpenDeferred) {
            writer.allowWriteWithOpen(lease.markOf(granted));
            client.count(FaultKind.OPEN_SKIPPED);
            calls.onOpenSkipped(granted);
            return;
        }
        client.start(writer);
        if (log != null) {
            log.onWriterOpened();
        }
    }

    void forgetGrant() {
        if (writer != null) {
            writer.close();
            calls.onClosed(writer);
        }
        if (log != null) {
            log.onWriterClosed();
        }
        writer = null;
        lock = null;
        grant = null;
        resealNs = NEVER;
        unwritten = 0;
        isLost = false;
    }

    @Override
    public void onProgress() {
        if (lease.state() == LeaseMachine.State.KEEPING) {
            writer.onRenewed(lease.grant());
        } else if (operation == LeaseMachine.State.HEALING) {
            recordHealStep();
        }
    }

    @Override
    public void onKeeperEvent(final KeeperNews event) {
        if (event == KeeperNews.LOST) {
            calls.onLost(client.clientId(), lease.loss());
            isLost = true;
            unwritten = client.isZombie() ? unwritten : 0;
        }
    }

    /** Acts on the result of the lease operation, once it has one. */
    void pollLease() {
        if (operation == LeaseMachine.State.IDLE || lease.isBusy()) {
            return;
        }
        final LeaseMachine.State ended = operation;
        operation = LeaseMachine.State.IDLE;
        switch (ended) {
            case ACQUIRING -> calls.onAcquireEnded(op, client.clientId(), lease);
            case HEALING -> onHealEnded();
            default -> {
                onReleaseEnded(lease.command());
                isLost = true;
            }
        }
        if (lease.state() != LeaseMachine.State.GRANTED) {
            return;
        }
        if (settledCheck.accepts(lease.grant().token())) {
            keepAndOpen();
        } else {
            releaseForGood(lease.grant(), Marks.NONE);
        }
    }

    /** Keeps the lease as the polling API does, or as the thread-safe one does. */
    private void keepAndOpen() {
        final Grant granted = lease.grant();
        if (client.isPolling()) {
            lease.keepShared(granted, lease.remainingMs(), lease.firstSentNs(), client.realNs());
        } else {
            lease.keep(client.realNs());
        }
        open(granted, true);
    }

    private void onReleaseEnded(final LeaseCommand release) {
        calls.onEnded(EventKind.RELEASE_ENDED, op, resource, resultOf(release), 0);
    }

    private static String resultOf(final LeaseCommand command) {
        return command.isTimedOut()
                ? Words.UNANSWERED
                : String.valueOf(command.answer().verdict());
    }

    /** Starts a heal, once per writer, if the gateway refuses a lease that is still kept. Returns whether it did. */
    boolean tryHeal() {
        final WriterLife life = writer.life();
        final boolean isFenced = life.stopReason() == StopReason.FENCED || life.stopReason() == StopReason.SUPERSEDED;
        if (!isFenced || life.fenceToken() == 0 || lease.state() != LeaseMachine.State.KEEPING || hasTriedHeal) {
            return false;
        }
        hasTriedHeal = true;
        healStep = null;
        operation = LeaseMachine.State.HEALING;
        lease.heal(grant, new Fence(life.fenceToken(), life.fenceClientId(), life.proof()), client.realNs());
        return true;
    }

    /** Acquires a kept lease again, for a new seal, if {@link SealRetry} allows that. Returns whether it did. */
    boolean tryReseal() {
        final WriterLife life = writer.life();
        if (lease.state() != LeaseMachine.State.KEEPING || life.opened() != null) {
            return false;
        }
        final long nowNs = client.realNs();
        if (resealNs == NEVER
                && life.stopReason() == StopReason.REFUSED
                && sealRetry.shouldRetry(new RefusedException(life.verdict(), resource, grant.token(), ""), nowNs)) {
            resealNs = nowNs + SealRetry.PAUSE_NS;
        }
        if (nowNs < resealNs) {
            return false;
        }
        client.count(FaultKind.SEAL_RETRIED);
        startAcquire(grant.ttlMs(), 0);
        return true;
    }

    /** The release and the acquire within a heal are calls of their own in the history. */
    private void recordHealStep() {
        final LeaseCommand step = lease.command();
        if (healStep != null && (step != healStep || !lease.isBusy())) {
            if (healStep.kind() == CommandKind.RELEASE) {
                onReleaseEnded(healStep);
            } else if (healStep.kind() == CommandKind.ACQUIRE) {
                final long token = lease.state() == LeaseMachine.State.GRANTED
                        ? lease.grant().token()
                        : 0;
                calls.onEnded(EventKind.ACQUIRE_ENDED, op, resource, resultOf(healStep), token);
            }
        }
        if (step != healStep && step.kind() == CommandKind.RELEASE) {
            onReleaseCalled(grant);
        } else if (step != healStep && step.kind() == CommandKind.ACQUIRE) {
            op = calls.onAcquireCalled(resource, client.clientId());
        }
        healStep = step;
    }

    private void onHealEnded() {
        if (lease.state() == LeaseMachine.State.GRANTED) {
            client.count(FaultKind.LEASE_HEALED);
            forgetGrant();
            return;
        }
        if (lease.state() == LeaseMachine.State.LOST) {
            calls.onLost(client.clientId(), lease.loss());
        }
        isLost = true;
    }

    /** Offers the writes that the user has asked for, and now and then reopens a writer that has stopped. */
    void offerWrites(final SessionPort gateway, final SeededRandom random) {
        if (writer.life().state() == WriterState.STOPPED) {
            unwritten = 0;
            if (operation != LeaseMachine.State.HEALING
                    && writer.life().stopReason().mayReopen()
                    && random.once(REOPEN_PERCENT)) {
                writer.reopen();
            }
        }
        if (lock != null && lock.takeWrites(client.realNs())) {
            write(lock.writes);
        }
        if (isOpenDeferred && unwritten > 0) {
            isOpenDeferred = false;
            client.start(writer);
        }
        if (log != null && !isOpenDeferred) {
            log.offer(writer, gateway);
        }
        final boolean mayWrite = writer.life().state() != WriterState.OPENING || writer.grantMark() != Marks.NONE;
        while (mayWrite && unwritten > 0 && (log == null || !log.isTakingOver())) {
            final int length = 8 + random.below(40);
            final UnsafeBuffer payload = new UnsafeBuffer(client.nextPayload(length));
            final long sequence = writer.offer(gateway, payload, 0, length);
            if (sequence <= 0) {
                return;
            }
            unwritten--;
            calls.onWriteCalled(writer, sequence, payloadCrc.compute(payload, 0, length));
        }
    }

    void recordOutcomes() {
        while (writer.window().hasAnswer()) {
            calls.onWriteEnded(writer, writer.window());
            if (log != null) {
                log.onOutcome(writer.window());
            }
            writer.window().remove();
        }
        writer.recycleWindow();
    }
}
