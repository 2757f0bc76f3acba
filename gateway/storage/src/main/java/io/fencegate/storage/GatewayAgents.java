package io.fencegate.storage;

import io.aeron.Aeron;
import io.aeron.RethrowingErrorHandler;
import io.fencegate.core.fence.TokenCeiling;
import io.fencegate.core.grant.SealKey;
import io.fencegate.core.grant.Sealer;
import io.fencegate.core.login.Credentials;
import io.fencegate.journal.Journal;
import io.fencegate.journal.JournalConfig;
import io.fencegate.journal.fencelog.CeilingFile;
import io.fencegate.storage.admission.AdmissionAgent;
import io.fencegate.storage.admission.ConductorErrors;
import io.fencegate.storage.admission.LoginContext;
import io.fencegate.storage.durability.AppendedPosition;
import io.fencegate.storage.durability.CeilingAgent;
import io.fencegate.storage.durability.ChainAgent;
import io.fencegate.storage.durability.CheckpointAgent;
import io.fencegate.storage.durability.Durability;
import io.fencegate.storage.durability.SealingAgent;
import io.fencegate.storage.durability.SegmentAgent;
import io.fencegate.storage.durability.SyncAgent;
import io.fencegate.storage.eventloop.EventLoopAgent;
import io.fencegate.storage.eventloop.GatewayCounters;
import io.fencegate.storage.eventloop.Handover;
import io.fencegate.storage.eventloop.OlderRecords;
import io.fencegate.storage.eventloop.PositionInquiry;
import io.fencegate.storage.replay.ReaderWakeUps;
import io.fencegate.storage.replay.ReplayAgent;
import io.fencegate.storage.replay.ReplayBounds;
import io.fencegate.storage.replay.ReplaySource;
import io.fencegate.transport.idle.ParkSignal;
import io.fencegate.transport.idle.SpinPhase;
import io.fencegate.transport.idle.WakeIdleStrategy;
import io.fencegate.transport.idle.WorkCountIdleStrategy;
import io.fencegate.transport.wakeup.LocalDriver;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.agrona.LangUtil;
import org.agrona.collections.MutableLong;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SleepingIdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.SystemEpochClock;
import org.agrona.concurrent.SystemNanoClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The agents around an event loop, for a single gateway and for a member of a replicated one. They admit
 * clients, maintain the journal, reload keys and serve replays. The owner runs the event loop and opens the journal.
 *
 * <p>Started and closed by one thread at a time.
 */
public final class GatewayAgents implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(Gateway.class);

    /** The pause between polls while waiting for the media driver's response. */
    private static final long AWAIT_NS = 1_000L;

    /** How long the replay agent keeps its core after it has sent records, because more are likely to follow. */
    private static final long READER_SPIN_NS = 250_000L;

    /** Writes do not use up the megabytes of prepared pages during a pause of this length. */
    private static final long SEGMENT_PAUSE_MAX_NS = TimeUnit.MILLISECONDS.toNanos(10);

    /** The longest sleep of an agent that has no urgent timers. */
    private static final long REST_NS = TimeUnit.MILLISECONDS.toNanos(500);

    /** How long closing the gateway waits for a checkpoint in progress. */
    private static final int CHECKPOINT_CLOSE_TIMEOUT_MS = 1000;

    private final NanoClock clock = SystemNanoClock.INSTANCE;
    private final List<AutoCloseable> backgroundRunners = new ArrayList<>();
    private final PositionInquiry inquiry = new PositionInquiry();
    private final OlderRecords olderRecords = new OlderRecords();
    private final ParkSignal admissionSignal = new ParkSignal();
    private final GatewayConfig config;
    private final Handover replays;
    private final FailStop failStop;
    private final Runnable onBackgroundResponse;
    private final boolean mayRunDriver;
    private final Scheduler scheduler;
    private final List<SealKey> keys;
    private final Sealer sealer;
    private Aeron aeron;
    private GatewayCounters counters;
    private AdmissionAgent admission;
    private AgentRunner admissionRunner;
    private EventLoopAgent eventLoopAgent;
    private volatile GatewayErrors errors;
    private volatile CeilingAgent ceilingAgent;

    /**
     * Reads the seal keys, and starts nothing.
     *
     * @param config the gateway's configuration
     * @param failStop called when an agent fails
     * @param onBackgroundResponse called when a background agent may have given the media driver something to send
     */
    public GatewayAgents(final GatewayConfig config, final FailStop failStop, final Runnable onBackgroundResponse) {
        this(config, failStop, onBackgroundResponse, false);
    }

    /** With {@code mayRunDriver}, the replay agent runs a media driver in this process to send its responses. */
    GatewayAgents(
            final GatewayConfig config,
            final FailStop failStop,
            final Runnable onBackgroundResponse,
            final boolean mayRunDriver) {
        this.mayRunDriver = mayRunDriver;
        this.config = config;
        replays = new Handover(ReplayAgent.channelsMax(config.sessions()));
        this.failStop = failStop;
        this.onBackgroundResponse = onBackgroundResponse;
        scheduler = new Scheduler(config.threading(), this::onFailure);
        keys = config.keys().read();
        sealer = Sealer.of(keys);
    }

    /** Connects to the media driver and creates the event loop's agent. Clients cannot connect yet. */
    public void connect() {
        aeron = GatewayAeron.connect(new Aeron.Context()
                .aeronDirectoryName(config.aeronDirectory())
                .useConductorAgentInvoker(true)
                .preTouchMappedMemory(config.endpoints().areLogsTouched())
                .awaitingIdleStrategy(new SleepingIdleStrategy(AWAIT_NS))
                .subscriberErrorHandler(RethrowingErrorHandler.INSTANCE)
                .errorHandler(new ConductorErrors()));
        counters = new GatewayCounters(aeron);
        final Handover handover = new Handover(AdmissionAgent.channelsMax(config.sessions()));
        final LoginContext logins = new LoginContext(config.credentials(), counters);
        admission = new AdmissionAgent(aeron, config.endpoints(), config.sessions(), handover, replays, logins, clock);
        final IdleStrategy idle = mayAdmissionSleep()
                ? sleepUntilCommand()
                : config.threading().admission().get();
        admissionRunner = scheduler.run(admission, wakingDriver(idle));
        eventLoopAgent = new EventLoopAgent(
                config.sessions(), handover, inquiry, olderRecords, counters, clock, SystemEpochClock.INSTANCE);
    }

    /** Beside a spinning event loop, a thousand polls a second would each interrupt a thread on the other cores. */
    private boolean mayAdmissionSleep() {
        return config.threading().isWoken()
                || config.threading().mode() == SchedulerMode.SHARED
                        && LocalDriver.find(config.aeronDirectory()).isPresent();
    }

    /** Only a media driver in this process can wake the admission agent. */
    private IdleStrategy sleepUntilCommand() {
        final WakeIdleStrategy sleep = new WakeIdleStrategy(admissionSignal, 0);
        LocalDriver.find(config.aeronDirectory()).ifPresent(driver -> {
            driver.commands().add(admissionSignal);
            sleep.allowRest();
        });
        return sleep;
    }

    /** Opens the endpoints, and returns once clients can connect. */
    public void listen() {
        try {
            admission.listen().get();
        } catch (final ExecutionException refused) {
            LangUtil.rethrowUnchecked(refused.getCause());
        } catch (final InterruptedException cause) {
            throw new IllegalStateException(
                    "interrupted while waiting for the gateway to listen: endpoints=" + config.endpoints(), cause);
        }
    }

    /**
     * Starts the agents that need the journal, for a member of a replicated gateway.
     *
     * @param journal the journal, open for appends
     * @param appended the position to sync, at {@link Durability#DISK}
     * @param bounds how much of the journal may be replayed
     */
    public void startBackground(final Journal journal, final AppendedPosition appended, final ReplayBounds bounds) {
        startSync(SyncAgent.ofFences(journal.fenceLog()));
        startOthers(journal, appended, bounds);
    }

    /** Starts a single gateway's agents. Returns the token ceiling for its event loop. */
    TokenCeiling startSingle(final Journal journal, final AppendedPosition appended, final ReplayBounds bounds) {
        final CeilingFile file = mayUseCeiling() ? tryCreateCeiling(journal) : null;
        if (file == null) {
            startSync(SyncAgent.ofFences(journal.fenceLog()));
            startOthers(journal, appended, bounds);
            return TokenCeiling.none();
        }
        final int headroom = config.journal().ceilingHeadroom();
        final CeilingAgent agent = new CeilingAgent(journal.fenceLog(), file, headroom, clock);
        runOnDemand(agent, agent::hasWork, config.threading().sync().get());
        ceilingAgent = agent;
        startOthers(journal, appended, bounds);
        return agent.ceiling();
    }

    /** Returns whether no token ceiling is on disk any more. */
    boolean retireCeiling(final long timeoutNs) {
        final CeilingAgent agent = ceilingAgent;
        try {
            return agent == null || agent.end(timeoutNs);
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** A refused token must be healable, and a write that survives power loss needs its holder to survive too. */
    private boolean mayUseCeiling() {
        return config.journal().ceilingHeadroom() > 0
                && config.durability() == Durability.PROCESS
                && sealer.hasKey()
                && !config.scope().issuer().isExternal();
    }

    private CeilingFile tryCreateCeiling(final Journal journal) {
        try {
            return journal.createCeiling(
                    Path.of(config.aeronDirectory()).toAbsolutePath().getParent());
        } catch (final IOException unusable) {
            LOGGER.info("no token ceiling, so every open waits for a sync: {}", unusable.getMessage());
            return null;
        }
    }

    private void startOthers(final Journal journal, final AppendedPosition appended, final ReplayBounds bounds) {
        errors = GatewayErrors.create(Path.of(config.aeronDirectory()));
        startJournalAgents(journal, appended);
        startKeys();

        startReplays(journal, bounds);
    }

    /**
     * Runs another agent, which sleeps between its duty cycles, until {@link #stopBackground()}.
     *
     * @param agent the agent, which gets its own thread
     * @param sleepMs the pause between duty cycles
     */
    public void runPeriodically(final Agent agent, final long sleepMs) {
        backgroundRunners.add(scheduler.run(agent, new SleepingMillisIdleStrategy(sleepMs)));
    }

    /**
     * Like {@link #runPeriodically(Agent, long)}, but only twice a second unless the agent is needed.
     *
     * @param agent the agent, which gets its own thread
     * @param sleepMs the pause between duty cycles while it is needed
     * @param isNeeded called by the agent's thread and the event loop; must not block or allocate
     */
    public void runPeriodically(final Agent agent, final long sleepMs, final BooleanSupplier isNeeded) {
        runResting(agent, isNeeded, new SleepingMillisIdleStrategy(sleepMs));
    }

    /**
     * Prepares for an event loop that runs on the caller's own thread.
     *
     * @param wakeEventLoop called after an agent has done work that the event loop may wait for
     * @return an agent that wakes the background agents that have work; call it in each duty cycle
     */
    public Agent waker(final Runnable wakeEventLoop) {
        return scheduler.waker(wakeEventLoop);
    }

    /** {@return the event loop's agent, once connected} */
    public EventLoopAgent eventLoop() {
        return eventLoopAgent;
    }

    /** {@return the counters, once connected} */
    public GatewayCounters counters() {
        return counters;
    }

    /** {@return the replay agent's requests for the position, which the event loop's thread must complete} */
    public PositionInquiry inquiry() {
        return inquiry;
    }

    /** {@return the event loop's sealer, whose keys are reloaded} */
    public Sealer sealer() {
        return sealer;
    }

    /** Stops the agents that use the journal. */
    public void stopBackground() {
        CloseHelper.closeAll(backgroundRunners);
        backgroundRunners.clear();
    }

    /** Stops all agents and disconnects from the media driver. Call it after the event loop has stopped. */
    @Override
    public void close() {
        LocalDriver.find(config.aeronDirectory())
                .ifPresent(driver -> driver.commands().remove(admissionSignal));
        CloseHelper.closeAll(this::stopBackground, admissionRunner, aeron, errors);
    }

    AgentRunner runEventLoop(final EventLoop eventLoop) {
        return scheduler.runEventLoop(eventLoop, eventLoop.idleStrategy(), eventLoop::onBackgroundWork);
    }

    private void startReplays(final Journal journal, final ReplayBounds bounds) {
        final JournalConfig files = config.journal();
        final ReplaySource source = new ReplaySource(
                        journal, files.directory(), files.freeFloorBytes(), bounds, errors, clock.nanoTime())
                .restrictTo(config.scope().partition());
        final ReaderWakeUps readers = new ReaderWakeUps(config.aeronDirectory(), onBackgroundResponse, mayRunDriver);
        final ReplayAgent agent = new ReplayAgent(source, replays, inquiry, olderRecords, counters, readers, clock);
        final SpinPhase spin = new SpinPhase(READER_SPIN_NS);
        final IdleStrategy idle = config.threading().admission().get();
        final FollowerWakeUp wakeUp = new FollowerWakeUp(journal.followed()::position, bounds);
        scheduler.addWakeUp(wakeUp::check);
        runOnDemand(agent, agent::hasWork, new WorkCountIdleStrategy(workCount -> {
            wakeUp.register();
            if (workCount > 0 || !spin.tryWait(agent.sinceRecordsSentNs())) {
                idle.idle(workCount);
            }
        }));
    }

    private void startKeys() {
        final Credentials credentials = config.credentials();
        if (sealer.hasKey() || !credentials.book().isEmpty()) {
            final KeyAgent.Listener listener =
                    new KeyAgent.Listener(counters::countKeyFailure, eventLoopAgent::onKeyRetired);
            runResting(
                    new KeyAgent(config.keys(), keys, sealer, credentials, listener, errors, clock),
                    () -> false,
                    new SleepingMillisIdleStrategy(KeyAgent.IDLE_MS));
        }
    }

    private void startJournalAgents(final Journal journal, final AppendedPosition appended) {
        if (config.durability() == Durability.DISK) {
            startSync(SyncAgent.ofRecords(journal, appended, counters::countSync));
        }
        final SegmentAgent segments = new SegmentAgent(journal, counters, clock);
        // Without the backoff, a few writes a second would make this agent wake up every millisecond.
        final long pauseMinNs = TimeUnit.MILLISECONDS.toNanos(SegmentAgent.IDLE_MS);
        runOnDemand(segments, segments::hasWork, new BackoffIdleStrategy(0, 0, pauseMinNs, SEGMENT_PAUSE_MAX_NS));
        final CheckpointAgent checkpointing = new CheckpointAgent(journal, config.journal(), counters, errors, clock);
        final ChainAgent chaining =
                new ChainAgent(journal, config.journal().directory(), checkpointing, errors, SystemEpochClock.INSTANCE);
        final SealingAgent sealing = new SealingAgent(journal, chaining::positionToSync);
        runResting(sealing, sealing::hasWork, new SleepingMillisIdleStrategy(SealingAgent.IDLE_MS));
        final AgentRunner checkpoints = scheduler.run(chaining, loggingRefusals(sleepLongerIfUnchanged(journal)));
        // A checkpoint of millions of resources takes long. An interrupt closes its files and aborts it.
        backgroundRunners.add(() -> checkpoints.close(CHECKPOINT_CLOSE_TIMEOUT_MS, interrupted -> {}));
        backgroundRunners.add(() -> counters.logRefusal(true));
    }

    private static IdleStrategy sleepLongerIfUnchanged(final Journal journal) {
        final IdleStrategy active = new SleepingMillisIdleStrategy(CheckpointAgent.IDLE_MS);
        final IdleStrategy resting = new SleepingMillisIdleStrategy(WakeIdleStrategy.REST_MAX_MS);
        final MutableLong seen = new MutableLong();
        return new WorkCountIdleStrategy(workCount -> {
            final long position = journal.position();
            (position == seen.get() ? resting : active).idle(workCount);
            seen.set(position);
        });
    }

    private IdleStrategy loggingRefusals(final IdleStrategy idle) {
        return new WorkCountIdleStrategy(workCount -> {
            counters.logRefusal(false);
            idle.idle(workCount);
        });
    }

    private void startSync(final SyncAgent sync) {
        runResting(sync, sync::hasWork, config.threading().sync().get());
    }

    private void runOnDemand(final Agent agent, final BooleanSupplier hasWork, final IdleStrategy idle) {
        backgroundRunners.add(scheduler.runOnDemand(agent, hasWork, idle));
    }

    private void runResting(final Agent agent, final BooleanSupplier hasWork, final IdleStrategy idle) {
        final long sleepMaxNs = Math.max(REST_NS, config.threading().sleepMaxNs());
        backgroundRunners.add(scheduler.runOnDemand(agent, hasWork, idle, sleepMaxNs));
    }

    private IdleStrategy wakingDriver(final IdleStrategy idle) {
        return new WorkCountIdleStrategy(workCount -> {
            if (workCount > 0) {
                onBackgroundResponse.run();
            }
            idle.idle(workCount);
        });
    }

    private void onFailure(final String agent, final Throwable cause) {
        final GatewayErrors log = errors;
        try {
            if (log != null) {
                log.onFatal(cause);
            }
        } finally {
            // Also if logging the error failed, as it does when memory is exhausted.
            failStop.onFailure(agent, cause);
        }
    }
}
