package io.fencegate.storage;

import io.fencegate.core.fence.OffHeapFenceTable;
import io.fencegate.core.fence.TokenCeiling;
import io.fencegate.core.grant.Sealer;
import io.fencegate.journal.Floor;
import io.fencegate.journal.Journal;
import io.fencegate.journal.JournalIdentity;
import io.fencegate.storage.durability.AppendedPosition;
import io.fencegate.storage.durability.Durability;
import io.fencegate.storage.eventloop.EventLoopAgent;
import io.fencegate.storage.eventloop.GatewayCounters;
import io.fencegate.storage.eventloop.Served;
import io.fencegate.storage.recovery.FenceRecovery;
import io.fencegate.storage.recovery.RecoveryReport;
import io.fencegate.storage.recovery.ScopeMismatchException;
import io.fencegate.storage.replay.ReplayBounds;
import java.security.SecureRandom;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;
import org.agrona.concurrent.AgentRunner;

/**
 * A gateway running in this process. It checks fencing tokens and appends accepted writes to its journal. It starts its
 * own threads and needs a running Aeron media driver.
 *
 * <p>With the default durability, an acknowledged write survives a process crash and power loss; see
 * {@link io.fencegate.storage.durability.Durability}.
 *
 * <p>Launch and close it on one thread. Any thread may call the getters.
 */
public final class Gateway implements AutoCloseable {
    private static final long SERVING_WAIT_NS = 1_000_000_000L;
    private static final long SERVING_POLL_NS = 100_000L;

    private static final long DRAIN_TIMEOUT_NS = 5_000_000_000L;
    private static final long DRAIN_POLL_NS = 1_000_000L;

    private final GatewayConfig config;
    private final Floor floor;
    private final GatewayAgents agents;
    private OffHeapFenceTable fences;
    private volatile EventLoop eventLoop;
    private AgentRunner eventLoopRunner;
    private Journal journal;
    private RecoveryReport report;
    private boolean isClosed;

    private Gateway(final GatewayConfig config, final Floor floor, final FailStop failStop) {
        this.config = config;
        this.floor = floor;
        agents = new GatewayAgents(config, failStop, this::onBackgroundResponse, true);
    }

    /**
     * Starts a gateway and blocks until it has recovered its journal and is serving.
     *
     * @param config the gateway's configuration
     * @param floor the token floor, {@link Floor#NOTHING_LOST} for a first start, or {@link Floor#NOT_GIVEN} for a normal restart
     * @param failStop called when an agent fails
     * @return the running gateway; the caller must close it
     * @throws io.fencegate.journal.FloorMissingException if the journal is missing or is a copy, and no floor is
     *     specified
     * @throws io.fencegate.journal.JournalInUseException if another writer has locked the journal
     * @throws io.fencegate.journal.recovery.JournalCorruptException if the journal is damaged
     * @throws io.fencegate.journal.recovery.JournalForeignException if the directory is not a usable journal
     * @throws io.fencegate.storage.recovery.FenceLimitsException if the journal's fences do not fit in the fence table
     * @throws io.fencegate.storage.recovery.SealKeyMissingException if the journal requires a seal key and none is
     *     configured
     * @throws io.aeron.exceptions.AeronException if the media driver is not running or rejects an endpoint
     * @throws java.io.UncheckedIOException if the journal cannot be read or written
     */
    public static Gateway launch(final GatewayConfig config, final Floor floor, final FailStop failStop) {
        final Gateway gateway = new Gateway(config, floor, failStop);
        try {
            gateway.start();
            return gateway;
        } catch (final Throwable cause) {
            CloseHelper.quietClose(gateway);
            throw cause;
        }
    }

    /** {@return the result of recovery at start-up} */
    public RecoveryReport report() {
        return report;
    }

    /**
     * Returns the live counters.
     *
     * @return the counters, readable until the gateway is closed
     */
    public GatewayCounters counters() {
        return agents.counters();
    }

    /** {@return the position of the journal's last record, also after closing} */
    public long position() {
        return journal.position();
    }

    /** {@return the highest token that has been a fence, or 0, also after closing} */
    public long fenceHighest() {
        return fences.fenceHighest();
    }

    /**
     * Syncs all fences and gives up the token ceiling, for a process that is about to halt without closing
     * the gateway. Its next start then refuses no holder, even if shared memory is gone. Any thread may call it.
     *
     * @return false if that did not finish within 5 seconds
     */
    public boolean retireCeiling() {
        return agents.retireCeiling(DRAIN_TIMEOUT_NS);
    }

    /**
     * Stops the gateway. Waits up to 5 seconds for pending responses to be sent, stops the threads, and syncs and
     * closes the journal. Later calls do nothing.
     */
    @Override
    public void close() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        drain();
        CloseHelper.closeAll(eventLoopRunner, eventLoop, agents::stopBackground, journal, agents, fences);
    }

    private void start() {
        // 1. Connect to the media driver and start the admission agent. The endpoints are not open yet.
        agents.connect();

        // 2. Allocate the fence table.
        final FenceLimits limits = config.fences();
        fences = limits.newTable(new SecureRandom().nextLong());

        // 3. Lock and recover the journal. Meanwhile the event loop refuses clients with RECOVERING.
        final Sealer sealer = agents.sealer();
        final FenceRecovery recovery = new FenceRecovery(
                        fences,
                        config.journal().directory().toString(),
                        sealer.hasKey() || config.scope().issuer().isExternal(),
                        this::startEventLoop)
                .mayExceedLimits(limits.isAutomatic());
        // Opening a journal stores its floor, which must not happen to that of another partition.
        PartitionFile.check(config.journal().directory(), config.scope().partition());
        journal = Journal.open(config.journal().withSyncs(config.durability() == Durability.DISK), floor, recovery);
        fences.raiseFloor(journal.recovered().floor());
        // The stored floor will not do, because power loss raises that too.
        config.scope()
                .bindSeals(
                        sealer,
                        Math.max(
                                floor.token(),
                                JournalIdentity.declaredFloor(config.journal().directory())));
        PartitionFile.claim(config.journal().directory(), config.scope().partition(), fences.size() > 0);
        ScopeMismatchException.check(
                config.scope(), fences, config.journal().directory().toString());
        report = reportRecovery();

        // 4. Start the agents for syncs, segments, keys and replays before the event loop needs them.
        final AppendedPosition appended = new AppendedPosition();
        final TokenCeiling ceiling =
                agents.startSingle(journal, appended, ReplayBounds.of(journal, config.durability()));

        // 5. Hand the recovered state to the event loop.
        startEventLoop();
        agents.eventLoop().measure(fences.usage(), config.scope());
        agents.eventLoop()
                .serve(new Served(
                        fences,
                        sealer,
                        journal,
                        config.durability(),
                        appended,
                        limits.payloadLengthMax(),
                        config.scope(),
                        ceiling));
        eventLoop.onBackgroundWork();
        awaitServing();
    }

    /** A duty cycle that started before the handover would still refuse a hello that is sent after the launch. */
    private void awaitServing() {
        final long deadlineNs = System.nanoTime() + SERVING_WAIT_NS;
        while (!agents.eventLoop().isServing() && System.nanoTime() - deadlineNs < 0) {
            LockSupport.parkNanos(SERVING_POLL_NS);
        }
    }

    private RecoveryReport reportRecovery() {
        return new RecoveryReport(
                journal.journalId(),
                journal.generation(),
                fences.size(),
                fences.floor(),
                journal.recovered().checkpoint().position(),
                journal.recovered().records(),
                journal.recoveryNs(),
                journal.recovered().cut());
    }

    private void onBackgroundResponse() {
        final EventLoop started = eventLoop;
        if (started != null) {
            started.onBackgroundResponse();
        }
    }

    private void startEventLoop() {
        if (eventLoopRunner != null) {
            return;
        }
        eventLoop = new EventLoop(agents.eventLoop(), config);
        eventLoopRunner = agents.runEventLoop(eventLoop);
        agents.listen();
    }

    private void drain() {
        if (eventLoopRunner == null) {
            return;
        }
        final EventLoopAgent agent = agents.eventLoop();
        agent.drain();
        eventLoop.onBackgroundWork();
        final long startNs = System.nanoTime();
        while (!agent.isDrained() && !eventLoopRunner.isClosed() && System.nanoTime() - startNs < DRAIN_TIMEOUT_NS) {
            LockSupport.parkNanos(DRAIN_POLL_NS);
        }
    }
}
