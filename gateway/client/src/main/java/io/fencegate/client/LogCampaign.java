package io.fencegate.client;

import io.fencegate.client.connection.engine.loop.LossReason;
import io.fencegate.client.error.FencedException;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.InDoubtException;
import io.fencegate.client.error.LeaseLostException;
import io.fencegate.client.error.LockLostException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.error.WaitCancelledException;
import io.fencegate.client.error.WaitTimedOutException;
import io.fencegate.client.gateway.GatewayLink;
import io.fencegate.client.gateway.SealRetry;
import io.fencegate.client.lease.Lease;
import io.fencegate.client.lease.LeaseKeeper;
import io.fencegate.client.lease.PendingHeal;
import io.fencegate.client.lease.PendingLease;
import io.fencegate.client.lease.PendingRelease;
import io.fencegate.client.link.ClientLogger;
import io.fencegate.client.link.OutOfMemory;
import io.fencegate.client.log.LogListener;
import io.fencegate.client.session.writer.WriteWindow;
import io.fencegate.client.session.writer.WriterState;
import io.fencegate.client.takeover.LogReplica;
import io.fencegate.client.takeover.LogTenure;
import io.fencegate.codecs.text.NameText;
import java.time.Duration;
import org.agrona.LangUtil;

/**
 * Makes a {@link PolledLog} the holder whenever it can get the lock. Nothing blocks, and neither waiting nor leading
 * allocates.
 *
 * <pre>
 *   CATCHING_UP --&gt; ACQUIRING --&gt; OPENING --&gt; TAKING_OVER --&gt; LEADING
 *        ^                         |   ^           |              |
 *        |                         HEALING         |              |
 *        +-------- RELEASING &lt;---------------------+--------------+
 * </pre>
 *
 * <p>Used on the client's thread.
 */
final class LogCampaign {
    /** The longest that the sequencer accepts. */
    private static final Duration WAIT = Duration.ofHours(24);

    private enum Stage {
        /** The lock waits for the release before it, and after a failure for a pause. */
        RELEASING,
        CATCHING_UP,
        ACQUIRING,
        OPENING,
        HEALING,
        TAKING_OVER,
        LEADING
    }

    private final FencegateClient client;
    private final GatewayLink gateway;
    private final String resource;
    private final PolledLog log;
    private final LogReplica replica;

    /** Null while there is no campaign. */
    private LogListener listener;

    private Duration ttl;
    private Stage stage = Stage.RELEASING;

    /** The next writer's, allocated before it is needed. */
    private WriteWindow window;

    private PendingLease acquire;
    private PendingHeal heal;
    private PendingRelease release;
    private LeaseKeeper keeper;
    private FencedWriter writer;
    private LogTenure tenure;
    private SealRetry sealRetry;
    private int healCount;
    private long resumeNs = System.nanoTime();
    private long catchUpLimitNs;
    private long deadlineNs;
    private boolean isCaughtUp;

    LogCampaign(final FencegateClient client, final String resource, final PolledLog log, final LogReplica replica) {
        this.client = client;
        this.resource = resource;
        this.log = log;
        this.replica = replica;
        gateway = client.gatewayLink(resource);
    }

    void start(final Duration leaseTtl, final LogListener events) {
        // Both would get the client's one lease, and each would release it under the other.
        if (!client.campaigns().add(resource)) {
            throw new IllegalStateException("Another log of this client campaigns for the resource: resource="
                    + resource + ". Call its stepDown() first, or use another client.");
        }
        ttl = leaseTtl;
        listener = events;
        resetLimits();
    }

    private void resetLimits() {
        catchUpLimitNs = LogTenure.CATCH_UP_LIMIT_NS;
        sealRetry = new SealRetry();
        healCount = 0;
    }

    boolean isActive() {
        return listener != null;
    }

    /** Returns whether it has nothing to do but wait for the lock. */
    boolean isQueued() {
        return stage == Stage.ACQUIRING && acquire.place() > 0;
    }

    /** Advances the campaign and its tenure, and returns the work count. */
    int poll() {
        if (stage == Stage.LEADING) {
            return lead();
        }
        final Stage before = stage;
        final int workCount;
        try {
            workCount = approach();
        } catch (final RuntimeException | Error failure) {
            retryOrStop(failure);
            return 1;
        }
        if (stage == Stage.LEADING) {
            listener.onTakeOver(writer.grant().token());
        }
        return workCount + (stage == before ? 0 : 1);
    }

    private int approach() {
        // A take-over should not have to connect and log in.
        gateway.requestSession(true);
        final int before = replica.workCount();
        switch (stage) {
            case RELEASING -> {
                if (keeper != null || acquire != null) {
                    giveUpLock();
                }
                if ((release == null || release.isDone()) && System.nanoTime() - resumeNs >= 0) {
                    stage = Stage.CATCHING_UP;
                }
            }
            case CATCHING_UP -> queueOnceCaughtUp();
            case ACQUIRING -> {
                if (acquire.isDone()) {
                    final PendingLease granted = acquire;
                    acquire = null;
                    open(granted.lease());
                }
            }
            case HEALING -> {
                if (heal.isDone()) {
                    open(heal.lease());
                }
            }
            case OPENING -> awaitOpen();
            default -> {
                return takeOver();
            }
        }
        return replica.workCount() - before;
    }

    /** A standby that is behind must not keep the lock from others. */
    private void queueOnceCaughtUp() {
        try {
            if (!replica.pollCatchUp()) {
                return;
            }
        } catch (final NotReachableException outpaced) {
            // Only a live holder outpaces a standby, and the snapshots end with its tenure.
        }
        prepareWindow();
        acquire = client.offerAcquire(resource, ttl, WAIT);
        stage = Stage.ACQUIRING;
    }

    /** Batches have their own memory, so the window needs none for payloads. */
    private void prepareWindow() {
        if (window == null) {
            window = new WriteWindow(client.config().writer().writesMax(), 1);
        }
    }

    private void open(final Lease lease) {
        keeper = client.leaseCalls().keep(lease, null);
        deadlineNs = System.nanoTime() + catchUpLimitNs + client.directDelay().delayNs();
        isCaughtUp = false;
        prepareWindow();
        final WriteWindow unused = window;
        window = null;
        writer = client.openForLog(lease.grant(), unused);
        stage = Stage.OPENING;
    }

    private void awaitOpen() {
        if (writer.stopReason() != null) {
            healOrThrow(writer.stopCause());
        } else if (writer.state() == WriterState.OPEN) {
            tenure = log.startTakeOver(writer, () -> isCaughtUp = true);
            stage = Stage.TAKING_OVER;
            takeOver();
        } else {
            checkLeaseAndDeadline();
        }
    }

    /** After a restore, the fence may be above the token of a valid lease. */
    private void healOrThrow(final FencegateException refusal) {
        if (!(refusal instanceof FencedException fenced)
                || fenced.fenceToken() == 0
                || ++healCount > HealingOpen.HEALS_MAX) {
            throw refusal;
        }
        closeWriter();
        heal = client.healer().offerHeal(keeper.lease().grant(), fenced);
        keeper.close();
        stage = Stage.HEALING;
    }

    private int takeOver() {
        checkLeaseAndDeadline();
        final int workCount = tenure.poll();
        if (stage != Stage.TAKING_OVER) {
            // The state has stepped down.
            return workCount;
        }
        if (tenure.isLeading()) {
            resetLimits();
            stage = Stage.LEADING;
        } else if (tenure.isEnded()) {
            throw endCause();
        }
        return workCount;
    }

    private void checkLeaseAndDeadline() {
        if (!keeper.isConfirmed()) {
            throw lockLost();
        }
        if (!isCaughtUp && System.nanoTime() - deadlineNs > 0) {
            catchUpLimitNs *= 2;
            throw NotReachableException.ofGateway("timedOut=takeOver resource=" + resource, null);
        }
    }

    private LockLostException lockLost() {
        final LossReason reason = keeper.loss() == null ? LossReason.UNCONFIRMED : LossReason.ENDED;
        return new LockLostException(resource, keeper.lease().token(), reason.clause(), null);
    }

    /** A blocking call of the log may have ended the tenure. */
    private RuntimeException endCause() {
        return tenure.endCause() instanceof RuntimeException cause
                ? cause
                : new IllegalStateException("The tenure has ended: resource=" + resource, tenure.endCause());
    }

    private void retryOrStop(final Throwable failure) {
        if (replica.failure() == null && (failure instanceof OutOfMemoryError || OutOfMemory.isCauseOf(failure))) {
            resumeNs = System.nanoTime() + SealRetry.PAUSE_NS;
            giveUpLock();
            LangUtil.rethrowUnchecked(failure);
        }
        final boolean isRetried =
                replica.failure() == null && failure instanceof FencegateException cause && mayPass(cause);
        if (!isRetried) {
            stop();
            LangUtil.rethrowUnchecked(failure);
        }
        giveUpLock();
        if (!(failure instanceof WaitTimedOutException)) {
            resumeNs = System.nanoTime() + SealRetry.PAUSE_NS;
            ClientLogger.warn("A take-over has failed, and is tried again: resource=" + NameText.printable(resource)
                    + " cause=" + failure);
        }
    }

    private boolean mayPass(final FencegateException failure) {
        return failure instanceof NotReachableException
                || failure instanceof WaitTimedOutException
                || failure instanceof WaitCancelledException
                || failure instanceof LeaseLostException
                || failure instanceof LockLostException
                || failure instanceof InDoubtException
                || failure instanceof FencedException
                || sealRetry.shouldRetry(failure, System.nanoTime());
    }

    private int lead() {
        final int workCount;
        try {
            workCount = tenure.isEnded() ? 0 : tenure.poll();
        } catch (final RuntimeException failure) {
            if (tenure != null && tenure.isEnded()) {
                return stepDown(failure);
            }
            if (failure instanceof RefusedException refused && listener != null) {
                listener.onRefused(refused);
                return 1;
            }
            throw failure;
        }
        return stage == Stage.LEADING ? workCount + checkTenure() : workCount;
    }

    private int checkTenure() {
        if (tenure.isEnded()) {
            // The cause may need memory.
            keeper.close();
            return stepDown(endCause());
        }
        // The outcomes of its writes come first.
        if (writer.stopReason() != null && writer.pending() == 0) {
            return stepDown(writer.stopCause());
        }
        return keeper.isConfirmed() ? 0 : stepDown(lockLost());
    }

    private int stepDown(final RuntimeException cause) {
        if (replica.failure() != null) {
            throw replica.failure();
        }
        try {
            giveUpLock();
        } finally {
            listener.onStandby(cause);
        }
        return 1;
    }

    /** Ends the campaign, and starts to release what it has. */
    void stop() {
        if (listener != null) {
            listener = null;
            client.campaigns().remove(resource);
            gateway.requestSession(false);
            giveUpLock();
        }
    }

    /** Renewals stop first, because the other steps may run out of memory. The next poll then repeats those. */
    private void giveUpLock() {
        stage = Stage.RELEASING;
        tenure = null;
        heal = null;
        if (keeper != null) {
            keeper.close();
        }
        replica.endCatchUp();
        log.endTenure();
        closeWriter();
        if (keeper != null && keeper.loss() == null && client.isOpen()) {
            release = keeper.release();
        }
        keeper = null;
        if (acquire != null && client.isOpen()) {
            client.leaseCalls().abandon(acquire);
        }
        acquire = null;
    }

    private void closeWriter() {
        if (writer != null) {
            writer.close();
            writer = null;
        }
    }
}
