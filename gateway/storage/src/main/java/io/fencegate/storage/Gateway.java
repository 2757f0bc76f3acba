package io.fencegate.storage;

import io.aeron.Aeron;
import io.aeron.RethrowingErrorHandler;
import io.fencegate.codecs.idle.WakeIdleStrategy;
import io.fencegate.codecs.idle.WorkCountIdleStrategy;
import io.fencegate.core.fence.OffHeapFenceTable;
import io.fencegate.core.grant.SealKey;
import io.fencegate.core.grant.Sealer;
import io.fencegate.core.login.Credentials;
import io.fencegate.journal.Floor;
import io.fencegate.journal.Journal;
import io.fencegate.storage.admission.AdmissionAgent;
import io.fencegate.storage.admission.ConductorErrors;
import io.fencegate.storage.admission.Logins;
import io.fencegate.storage.durability.AppendedPosition;
import io.fencegate.storage.durability.CheckpointAgent;
import io.fencegate.storage.durability.Durability;
import io.fencegate.storage.durability.SealingAgent;
import io.fencegate.storage.durability.SegmentAgent;
import io.fencegate.storage.durability.SyncAgent;
import io.fencegate.storage.line.Errands;
import io.fencegate.storage.line.GatewayCounters;
import io.fencegate.storage.line.Handover;
import io.fencegate.storage.line.LineAgent;
import io.fencegate.storage.line.Served;
import io.fencegate.storage.recovery.FenceRecovery;
import io.fencegate.storage.recovery.RecoveryReport;
import io.fencegate.storage.replay.ReplayAgent;
import io.fencegate.storage.replay.ReplaySource;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.agrona.LangUtil;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SleepingIdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.SystemEpochClock;
import org.agrona.concurrent.SystemNanoClock;

/**
 * A gateway running in this process. It checks fencing tokens and appends accepted writes to its journal. It starts its
 * own threads and needs a running Aeron media driver.
 *
 * <p>With the default durability, an acknowledged write survives a process crash but not power loss; see
 * {@link io.fencegate.storage.durability.Durability}.
 *
 * <p>Launch and close it on one thread. Any thread may call the getters.
 */
public final class Gateway implements AutoCloseable {
    private static final long DRAIN_TIMEOUT_NS = 5_000_000_000L;
    private static final long DRAIN_LOOK_NS = 1_000_000L;

    /** While it waits for a word of the media driver's, the gateway hears one of all others in so long. */
    private static final long AWAIT_NS = 1_000L;

    /** How long a checkpoint that is being written may still take when the gateway is closed. */
    private static final int CHECKPOINT_END_MS = 1000;

    private final GatewayConfig config;
    private final Floor floor;
    private final FailStop failStop;
    private final Scheduler scheduler;
    private final List<AutoCloseable> diskRunners = new ArrayList<>();
    private Aeron aeron;
    private volatile GatewayErrors errors;
    private OffHeapFenceTable fences;
    private AdmissionAgent admission;
    private LineAgent line;
    private volatile EventLoop eventLoop;
    private AgentRunner admissionRunner;
    private AgentRunner lineRunner;
    private AgentRunner keyRunner;
    private Journal journal;
    private GatewayCounters counters;
    private RecoveryReport report;
    private boolean isClosed;

    private Gateway(final GatewayConfig config, final Floor floor, final FailStop failStop) {
        this.config = config;
        this.floor = floor;
        this.failStop = failStop;
        scheduler = new Scheduler(config.threading(), this::onFailure);
    }

    /**
     * Starts a gateway with {@link Floor#NONE}, creating the journal if necessary. This does not guard against a lost
     * or restored journal. For that, pass {@link Floor#UNTOLD} to {@link #launch(GatewayConfig, Floor, FailStop)},
     * which also lists the exceptions.
     *
     * @param config the gateway's configuration
     * @param failStop called when an agent fails
     * @return the running gateway; the caller must close it
     */
    public static Gateway launch(final GatewayConfig config, final FailStop failStop) {
        return launch(config, Floor.NONE, failStop);
    }

    /**
     * Starts a gateway and blocks until it has recovered its journal and is serving.
     *
     * @param config the gateway's configuration
     * @param floor the token floor, {@link Floor#NONE} for a first start, or {@link Floor#UNTOLD} for a normal restart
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
     * Internal: returns the live counters.
     *
     * @return the counters, readable until the gateway is closed
     */
    public GatewayCounters counters() {
        return counters;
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
        CloseHelper.closeAll(
                keyRunner,
                lineRunner,
                eventLoop,
                () -> CloseHelper.closeAll(diskRunners),
                journal,
                admissionRunner,
                fences,
                aeron,
                errors);
    }

    private void start() {
        // 0. What others than clients must not know.
        final List<SealKey> keys = config.keys().read();
        final Sealer sealer = Sealer.of(keys);

        // 1. The media driver, and the counters in its file.
        aeron = GatewayAeron.connect(new Aeron.Context()
                .aeronDirectoryName(config.aeronDirectory())
                .useConductorAgentInvoker(true)
                .preTouchMappedMemory(config.endpoints().areLogsTouched())
                .awaitingIdleStrategy(new SleepingIdleStrategy(AWAIT_NS))
                .subscriberErrorHandler(RethrowingErrorHandler.INSTANCE)
                .errorHandler(new ConductorErrors()));
        counters = new GatewayCounters(aeron);

        // 2. The agent that keeps in touch with the media driver; nobody listens yet.
        final NanoClock clock = SystemNanoClock.INSTANCE;
        final Handover handover = new Handover(AdmissionAgent.channelsMax(config.sessions()));
        final Handover replays = new Handover(ReplayAgent.CHANNELS_MAX);
        final Logins logins = new Logins(config.credentials(), counters);
        admission = new AdmissionAgent(aeron, config.endpoints(), config.sessions(), handover, replays, logins, clock);
        admissionRunner = scheduler.run(
                admission,
                wakingDriver(
                        config.threading().isWoken()
                                ? WakeIdleStrategy.timerOnly()
                                : config.threading().admission().get()));

        // 3. The fence table: its memory is taken now.
        final FenceLimits limits = config.fences();
        fences = new OffHeapFenceTable(
                limits.resourcesMax(), limits.nameBytesMax(), limits.payloadLengthMax(), new SecureRandom().nextLong());

        // 4. The journal, from then on ours alone. While there is something to recover clients are told RECOVERING.
        final Errands errands = new Errands();
        line = new LineAgent(config.sessions(), handover, errands, counters, clock, SystemEpochClock.INSTANCE);
        final FenceRecovery recovery =
                new FenceRecovery(fences, config.journal().directory().toString(), sealer.hasKey(), this::startLine);
        journal = Journal.open(config.journal().withSyncs(config.durability() == Durability.DISK), floor, recovery);
        errors = GatewayErrors.create(Path.of(config.aeronDirectory()));
        fences.raiseFloor(journal.recovered().floor());
        report = reportRecovery();

        // 5. Syncs before anything waits for one, and space for what the line appends before it needs it.
        final AppendedPosition appended = new AppendedPosition();
        startOnDisk(appended, clock);

        // 6. Keys and credentials may be replaced while it serves, where there are any.
        startKeys(keys, sealer, clock);

        // 7. What may wait for a file: replays, and records that the line does not have at hand.
        startReplays(replays, errands, clock);

        // 8. The line serves.
        startLine();
        line.serve(new Served(fences, sealer, journal, config.durability(), appended, limits.payloadLengthMax()));
        eventLoop.onBackgroundWork();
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

    private void startKeys(final List<SealKey> keys, final Sealer sealer, final NanoClock clock) {
        final Credentials credentials = config.credentials();
        if (sealer.hasKey() || !credentials.book().isEmpty()) {
            keyRunner = scheduler.run(
                    new KeyAgent(config.keys(), keys, sealer, credentials, counters::countKeyFailure, errors, clock),
                    new SleepingMillisIdleStrategy(KeyAgent.IDLE_MS));
        }
    }

    private void startOnDisk(final AppendedPosition appended, final NanoClock clock) {
        startSync(SyncAgent.ofFences(journal.fenceLog()));
        if (config.durability() == Durability.DISK) {
            startSync(SyncAgent.ofRecords(journal, appended, counters::countSync));
        }
        final SegmentAgent segments = new SegmentAgent(journal, counters, clock);
        runOnDisk(segments, segments::hasWork, new SleepingMillisIdleStrategy(SegmentAgent.IDLE_MS));
        runOnDisk(new SealingAgent(journal), journal::isSealDue, new SleepingMillisIdleStrategy(SealingAgent.IDLE_MS));
        final AgentRunner checkpoints = scheduler.run(
                new CheckpointAgent(journal, config.journal(), counters::countMissedCheckpoint, errors, clock),
                new SleepingMillisIdleStrategy(CheckpointAgent.IDLE_MS));
        // One of millions of resources takes long: an interrupt, which closes its files, ends it.
        diskRunners.add(() -> checkpoints.close(CHECKPOINT_END_MS, interrupted -> {}));
    }

    private void startSync(final SyncAgent sync) {
        runOnDisk(sync, sync::hasWork, config.threading().sync().get());
    }

    private void startReplays(final Handover replays, final Errands errands, final NanoClock clock) {
        final ReplaySource source =
                new ReplaySource(journal, config.journal().directory(), config.durability(), errors, clock.nanoTime());
        final ReplayAgent agent = new ReplayAgent(source, replays, errands, counters, clock);
        runOnDisk(
                agent,
                agent::hasWork,
                wakingDriver(config.threading().admission().get()));
    }

    /** For an agent that sends responses beside the event loop. */
    private IdleStrategy wakingDriver(final IdleStrategy idle) {
        return new WorkCountIdleStrategy(workCount -> {
            final EventLoop started = eventLoop;
            if (workCount > 0 && started != null) {
                started.onBackgroundResponse();
            }
            idle.idle(workCount);
        });
    }

    private void startLine() {
        if (lineRunner != null) {
            return;
        }
        eventLoop = new EventLoop(line, config);
        lineRunner = scheduler.runLine(eventLoop, eventLoop.idleStrategy(), eventLoop::onBackgroundWork);
        try {
            admission.listen().get();
        } catch (final ExecutionException refused) {
            LangUtil.rethrowUnchecked(refused.getCause());
        } catch (final InterruptedException cause) {
            throw new IllegalStateException(
                    "interrupted while waiting for the gateway to listen: endpoints=" + config.endpoints(), cause);
        }
    }

    private void drain() {
        if (lineRunner == null) {
            return;
        }
        line.drain();
        eventLoop.onBackgroundWork();
        final long beganNs = System.nanoTime();
        while (!line.isDrained() && !lineRunner.isClosed() && System.nanoTime() - beganNs < DRAIN_TIMEOUT_NS) {
            LockSupport.parkNanos(DRAIN_LOOK_NS);
        }
    }

    private void runOnDisk(final Agent agent, final BooleanSupplier hasWork, final IdleStrategy idle) {
        diskRunners.add(scheduler.runOnDemand(agent, hasWork, idle));
    }

    private void onFailure(final String agent, final Throwable cause) {
        final GatewayErrors told = errors;
        try {
            if (told != null) {
                told.onFatal(cause);
            }
        } finally {
            // Whatever it is: without memory nothing can be written down.
            failStop.onFailure(agent, cause);
        }
    }
}
