package io.fencegate.cluster.aeron.idle;

import io.aeron.archive.Archive;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.fencegate.cluster.config.IdlePolicy;
import io.fencegate.cluster.config.NodeConfig;
import io.fencegate.cluster.quorum.Confirmations;
import io.fencegate.cluster.rules.Rounds;
import io.fencegate.codecs.GatewayStreams;
import io.fencegate.transport.driver.DriverPoller;
import io.fencegate.transport.driver.server.EpochStreams;
import io.fencegate.transport.idle.WakeIdleStrategy;
import io.fencegate.transport.idle.WakeSignal;
import io.fencegate.transport.idle.WorkCountIdleStrategy;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.IdleStrategy;

/**
 * Implements {@link IdlePolicy#WAKE}: each thread of a node sleeps until the previous stage has work for it.
 * <pre>
 *   consensus   woken by the datagram; receives it and appends it to the log
 *   archive     records the entry
 *   consensus   commits it
 *   service     applies it and sends the response
 * </pre>
 *
 * <p>The driver's own thread works during elections and snapshots, when the consensus module blocks on the driver. The
 * archive always runs on its own thread, so that a slow disk delays no heartbeat. Steps that wake nobody occur only
 * then, and while the driver {@linkplain DriverPoller#isBusy is busy}, so only then are the sleeps short.
 */
final class WakingIdleStrategies extends ConsensusPollingStrategies {
    private static final int LOG_STREAM_ID = ConsensusModule.Configuration.logStreamId();
    private static final int INGRESS_STREAM_ID = AeronCluster.Configuration.ingressStreamId();
    private static final int ARCHIVE_STREAM_ID = AeronArchive.Configuration.controlStreamId();

    /** As Aeron chooses it for the consensus module. */
    private static final int ARCHIVE_RESPONSE_STREAM_ID = AeronArchive.Configuration.controlResponseStreamId() + 100;

    private static final long ARCHIVE_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1);

    /** The consensus module handles new sessions at this interval. */
    private static final long SLOW_TICK_MS = 10;

    /** A leader checks the service's timers more often for so long after a commit, and a follower its timeout after this silence. */
    private static final long ALERT_NS = TimeUnit.MILLISECONDS.toNanos(300);

    /** A leader's longest sleep is this part of the leader timeout. */
    private static final int SLEEPS_PER_TIMEOUT = 10;

    /** A consensus module that keeps finding work sends and receives after so many duty cycles. */
    private static final int CYCLES_MAX = 2;

    private final boolean hasPeers;
    private final long restMs;

    /** Set before the consensus and service threads start. */
    private WakeSignal serviceSignal;

    private boolean doesServiceRunDriver;
    private BooleanSupplier doesServiceAwaitRound;
    private volatile DriverPoller poller;
    private volatile boolean isCalm;
    private volatile boolean isLeader;
    private volatile boolean hasIngress;

    // Used by the consensus thread only.
    private long commitPosition;
    private long committedNs = System.nanoTime();
    private long heardNs = committedNs;
    private int busyCycles;
    private boolean hasWorked;
    private boolean wasRung;
    private boolean isReceiving;
    private boolean hasArchiveWork;

    WakingIdleStrategies(final NodeConfig config, final UnaryOperator<IdleStrategy> decorator) {
        super(config, decorator, WakeIdleStrategy.SLEEP_MAX_MS);
        hasPeers = config.members().size() > 1;
        restMs = Math.max(
                1,
                Math.min(
                        config.timings().heartbeatIntervalMs(),
                        config.timings().heartbeatTimeoutMs() / SLEEPS_PER_TIMEOUT));
    }

    @Override
    public Archive.Context archive(final Archive.Context context) {
        final WakeIdleStrategy idle = new WakeIdleStrategy(archiveSignal, 0);
        final IdleStrategy strategy = new WorkCountIdleStrategy(workCount -> {
            if (workCount > 0) {
                wakeDriver();
            }
            withTimeouts(idle).idle(workCount);
        });
        return driverWait.installIn(context).idleStrategySupplier(() -> decorator.apply(strategy));
    }

    @Override
    public ConsensusModule.Context consensus(final ConsensusModule.Context context) {
        final WakeIdleStrategy unsteady = new WakeIdleStrategy(consensusSignal, 0);
        final ElectionSleep election = new ElectionSleep();
        final IdleStrategy strategy = new WorkCountIdleStrategy(workCount -> {
            if (isSteady(context) && !isClosing()) {
                election.onEnded();
                afterDutyCycle(context, workCount);
            } else {
                consensusSignal.watchSockets(false);
                wakeOthers();
                final long sleepMs = election.sleepMs(isCanvassing(context), System.nanoTime());
                unsteady.sleepAtLeast(sleepMs).sleepAtMost(sleepMs).idle(workCount);
            }
        });
        final ErrorHandler errors = context.errorHandler();
        // The module reports the start of an election as an error, and then blocks on the others without idling.
        context.errorHandler(error -> {
            wakeOthers();
            errors.onError(error);
        });
        return driverWait
                .installIn(context)
                .archiveContext(archiveClientOfConsensus())
                .idleStrategySupplier(() -> decorator.apply(strategy));
    }

    private boolean isCanvassing(final ConsensusModule.Context context) {
        return !isClosing()
                && !context.aeron().isClosed()
                && context.electionStateCounter().get() == ElectionState.CANVASS.code();
    }

    /** A leader blocks on its archive to start a follower's catch-up, and the archive in turn needs the driver. */
    private AeronArchive.Context archiveClientOfConsensus() {
        return new AeronArchive.Context()
                .controlRequestChannel(AeronArchive.Configuration.localControlChannel())
                .controlResponseChannel(AeronArchive.Configuration.localControlChannel())
                .controlRequestStreamId(AeronArchive.Configuration.localControlStreamId())
                .controlResponseStreamId(ARCHIVE_RESPONSE_STREAM_ID)
                .idleStrategy(new WorkCountIdleStrategy(workCount -> {
                    wakeOthers();
                    if (workCount == 0) {
                        LockSupport.parkNanos(ARCHIVE_PAUSE_NS);
                    }
                }));
    }

    @Override
    public ClusteredServiceContainer.Context service(final ClusteredServiceContainer.Context context) {
        final WakeIdleStrategy idle = new WakeIdleStrategy(serviceSignal, 0);
        final IdleStrategy strategy = new WorkCountIdleStrategy(workCount -> {
            if (workCount > 0) {
                afterServiceWork();
            }
            withTimeouts(idle);
            if (doesServiceAwaitRound.getAsBoolean()) {
                idle.sleepAtMost(Rounds.PATIENCE_MS);
            }
            idle.idle(workCount);
        });
        return withAeronClient(context).idleStrategySupplier(() -> decorator.apply(strategy));
    }

    @Override
    public void adaptTo(
            final Supplier<WakeSignal> signal, final BooleanSupplier runsDriver, final BooleanSupplier awaitsRound) {
        doesServiceAwaitRound = awaitsRound;
        serviceSignal = signal.get();
        doesServiceRunDriver = runsDriver.getAsBoolean();
    }

    @Override
    public void onClosing() {
        super.onClosing();
        consensusSignal.wake();
    }

    private IdleStrategy withTimeouts(final WakeIdleStrategy idle) {
        return isCalm && !isClosing()
                ? idle.sleepAtLeast(2 * WakeIdleStrategy.SLEEP_MAX_MS).sleepAtMost(STANDBY_MS)
                : idle.sleepAtLeast(1).sleepAtMost(WakeIdleStrategy.SLEEP_MAX_MS);
    }

    /** What the service has applied opens the log's window, which matters only in a bulk transfer. */
    private void afterServiceWork() {
        if (!isCalm || doesServiceRunDriver && isLeader) {
            flush();
        }
    }

    @Override
    public void flush() {
        if (!isCalm || !poller.tryFlush()) {
            wakeDriver();
        }
    }

    /** The doorbell stays armed during the duty cycles, so none has to be repeated before a sleep. */
    private void afterDutyCycle(final ConsensusModule.Context context, final int workCount) {
        if (poller == null) {
            poller = driver.attach(consensusSignal, this::onTraffic).orElseThrow();
        }
        hasWorked |= workCount > 0;
        // A leader counts what its own archive has recorded only in the duty cycle after the one that reads it.
        if ((workCount > 0 || wasRung && isLeader) && ++busyCycles < CYCLES_MAX) {
            return;
        }
        isLeader = context.clusterNodeRoleCounter().get() == Cluster.Role.LEADER.code();
        final int driverWork = hasWorked || wasRung || poller.isDue() ? poller.send() : 0;
        wakeNextStages(context, driverWork);
        busyCycles = 0;
        hasWorked = false;

        consensusSignal.watchSockets(true);
        final boolean isReadable =
                consensusSignal.awaitSockets(workCount > 0 || driverWork > 0 && !isCalm ? 0 : sleepMs());
        wasRung = consensusSignal.rearm();
        if (isReadable) {
            receive();
        }
    }

    private void wakeNextStages(final ConsensusModule.Context context, final int driverWork) {
        isCalm = !poller.isBusy();
        final boolean mayHaveRoom = driverWork > 0 && !isCalm;
        // Without peers, the log is not sent.
        if (mayHaveRoom || hasWorked && !hasPeers) {
            archiveSignal.wake();
        }
        final long committed = context.commitPositionCounter().get();
        if (committed != commitPosition) {
            commitPosition = committed;
            committedNs = System.nanoTime();
            serviceSignal.wake();
        } else if (mayHaveRoom) {
            serviceSignal.wake();
        }
    }

    private long sleepMs() {
        final long nowNs = System.nanoTime();
        // A follower outsleeps the leader's heartbeat interval, so that one wake-up serves the heartbeats of both.
        long sleepMs = isLeader ? restMs : restMs + restMs / 2;
        if (hasIngress) {
            hasIngress = false;
            sleepMs = SLOW_TICK_MS;
        } else if (isLeader ? nowNs - committedNs < ALERT_NS : nowNs - heardNs > ALERT_NS) {
            sleepMs = Math.min(restMs, WakeIdleStrategy.SLEEP_MAX_MS);
        }
        return Math.min(sleepMs, poller.sleepMaxMs());
    }

    /** A follower's archive records the log straight from the network. All that has arrived shares a sync. */
    private void receive() {
        isReceiving = true;
        poller.receive();
        isReceiving = false;
        if (hasArchiveWork) {
            hasArchiveWork = false;
            archiveSignal.wake();
        }
    }

    /** Any thread that runs the driver. */
    private void onTraffic(final int streamId) {
        if (streamId == LOG_STREAM_ID || streamId == ARCHIVE_STREAM_ID) {
            if (driver.isPollersThread() && isReceiving) {
                hasArchiveWork = true;
            } else {
                archiveSignal.wake();
            }
        } else if (streamId == GatewayStreams.REQUESTS_ID) {
            serviceSignal.wake();
        } else if (streamId == INGRESS_STREAM_ID) {
            hasIngress = true;
        } else if (EpochStreams.matches(streamId, Confirmations.STREAM_ID) && driver.isPollersThread() && isReceiving) {
            // A follower gets these only from a leader, and not from a candidate.
            heardNs = System.nanoTime();
            // The consensus module does not count the answer to a round as work, but it must be sent at once.
            hasWorked |= !isLeader;
        }
    }

    private void wakeOthers() {
        isCalm = false;
        driver.handBack();
        archiveSignal.wake();
        serviceSignal.wake();
    }
}
