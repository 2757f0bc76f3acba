package io.fencegate.storage.line;

import io.fencegate.core.fence.FenceTable;
import io.fencegate.journal.Journal;
import io.fencegate.journal.RecordReader;
import io.fencegate.storage.durability.Durability;
import io.fencegate.storage.flow.DutyCycle;
import io.fencegate.storage.flow.GatewayRules;
import io.fencegate.storage.flow.LawParts;
import io.fencegate.storage.flow.RecoveringRules;
import io.fencegate.storage.flow.ServingRules;
import io.fencegate.storage.session.Outlet;
import io.fencegate.storage.session.SessionEnd;
import io.fencegate.storage.session.SessionLimits;
import java.util.concurrent.atomic.AtomicReference;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.NanoClock;

/**
 * The event loop's agent: admits sessions, and runs the {@link DutyCycle} with the clock's time. It never waits for a
 * client, a disk, the media driver or another thread.
 *
 * <p>One thread. After warm-up it allocates only when a client connects or leaves.
 */
public final class EventLoopAgent implements Agent {
    /** The name of the event loop's thread. */
    public static final String ROLE_NAME = "gate-line";

    /** Bit of {@link #takeTransports()} for clients on shared memory. */
    public static final int IPC = 1;

    /** Bit of {@link #takeTransports()} for clients on the network. */
    public static final int UDP = 2;

    private static final long NANOS_PER_MILLI = 1_000_000L;

    /**
     * About a microsecond: a blocking IPC client's next request comes sooner, and a whole duty cycle would notice it
     * later.
     */
    private static final int LONE_POLLS = 128;

    private final ResponseTarget way = new ResponseTarget();
    private final AtomicReference<Served> served = new AtomicReference<>();
    private final SessionLimits limits;
    private final Handover handover;
    private final ResourceInquiry inquiry;
    private final OlderRecords older;
    private final GatewayCounters counters;
    private final NanoClock clock;
    private final EpochClock epochClock;
    private final RequestDecoder requests;
    private final DutyCycle duty;
    private volatile boolean isDraining;
    private volatile boolean isDrained;
    private volatile boolean isServing;
    private boolean hadWork;
    private long nowNs;
    private long epochOffsetNs;

    /**
     * Creates an event loop that refuses clients with {@code RECOVERING} until {@link #serve} or {@link #lead}.
     *
     * @param handover delivers admitted clients, and takes back those whose sessions have ended
     * @param inquiry the replay agent's lookups in the fence table
     * @param older fetches records of older segments through the replay agent
     * @param clock a monotonic clock
     * @param epochClock the wall clock, used only for the records' timestamps and the heartbeat counter
     */
    public EventLoopAgent(
            final SessionLimits limits,
            final Handover handover,
            final ResourceInquiry inquiry,
            final OlderRecords older,
            final GatewayCounters counters,
            final NanoClock clock,
            final EpochClock epochClock) {
        this.limits = limits;
        this.handover = handover;
        this.inquiry = inquiry;
        this.older = older;
        this.counters = counters;
        this.clock = clock;
        this.epochClock = epochClock;
        final GatewayRules law = new RecoveringRules(new RefusalPublisher(way), counters);
        counters.state(LineState.RECOVERING);
        counters.sessionsMax(limits.sessionsMax());
        nowNs = clock.nanoTime();
        duty = new DutyCycle(law, counters, nowNs);
        requests = new RequestDecoder(duty.requests());
    }

    /**
     * Creates an event loop with the two parts of {@code errands}.
     *
     * @deprecated pass the {@link ResourceInquiry} and the {@link OlderRecords} to the other constructor
     */
    @Deprecated
    public EventLoopAgent(
            final SessionLimits limits,
            final Handover handover,
            final Errands errands,
            final GatewayCounters counters,
            final NanoClock clock,
            final EpochClock epochClock) {
        this(limits, handover, errands.inquiry(), errands.older(), counters, clock, epochClock);
    }

    /** Starts serving with the recovered state, from the next duty cycle. Any thread may call this, once. */
    public void serve(final Served recovered) {
        served.setRelease(recovered);
    }

    /**
     * Creates the sink that publishes a serving event loop's responses.
     *
     * @param facts the fields of a {@code Welcome}
     * @param journal holds the records that reads return
     * @param fences locates each resource's last record in that journal
     */
    public Outlet responses(final GatewayFacts facts, final RecordReader journal, final FenceTable fences) {
        return new ResponsePublisher(way, facts, journal, older, fences);
    }

    /** Serves with these rules as the leader of a replicated gateway, until {@link #standBy()}. Event loop only. */
    public void lead(final GatewayRules rules) {
        switchTo(rules);
        counters.state(LineState.SERVING);
    }

    /** Ends all sessions without their pending responses, and refuses new ones. The event loop's thread. */
    public void standBy() {
        duty.endSessions(SessionEnd.NOT_LEADER);
        switchTo(new RecoveringRules(new RefusalPublisher(way), counters));
        counters.state(LineState.STANDBY);
    }

    /** Stops reading requests, but still sends the pending responses, before the gateway closes. Any thread. */
    public void drain() {
        isDraining = true;
    }

    /** Returns whether all responses have been sent since {@link #drain()}. Any thread. */
    public boolean isDrained() {
        return isDrained;
    }

    /** Returns whether {@link #serve} has taken effect. Any thread. */
    public boolean isServing() {
        return isServing;
    }

    /** Returns the transports that had responses due since the last call, as the bits {@link #IPC} and {@link #UDP}. */
    public int takeTransports() {
        return way.takeTransports();
    }

    /** Returns the time at which the last duty cycle started, by this agent's clock. */
    public long nowNs() {
        return nowNs;
    }

    @Override
    public int doWork() {
        int work;
        do {
            beginTurn();
            work = isDraining ? drainAnswers() : serveClients();
            hadWork = work > 0;
        } while (work == 0 && !isDraining && !duty.mayRest());
        return work;
    }

    @Override
    public String roleName() {
        return ROLE_NAME;
    }

    @Override
    public void onClose() {
        duty.close();
        counters.state(LineState.CLOSED);
    }

    private void switchTo(final GatewayRules rules) {
        duty.law(rules, nowNs + epochOffsetNs);
        requests.handler(rules.requests());
    }

    private void beginTurn() {
        final long beganNs = nowNs;
        nowNs = clock.nanoTime();
        // A cycle with work is followed at once by the next, so one clock reading ends one and starts the other.
        if (hadWork) {
            counters.turn(nowNs - beganNs);
        }
        duty.beginTurn(nowNs, nowNs + epochOffsetNs);
    }

    private int serveClients() {
        final int work = takeServed() + admitClient() + duty.serve() + answerInquiry() + tendSessions();
        return work == 0 && hadWork && way.isIpc() ? duty.awaitLoneClient(LONE_POLLS) : work;
    }

    private int drainAnswers() {
        final int work = duty.releaseAnswers() + tendSessions();
        isDrained = duty.isAnswered();
        return work;
    }

    private int takeServed() {
        if (isServing || served.getAcquire() == null) {
            return 0;
        }
        isServing = true;
        switchTo(servingLaw(served.getAcquire()));
        counters.state(LineState.SERVING);
        return 1;
    }

    private GatewayRules servingLaw(final Served recovered) {
        final Journal journal = recovered.journal();
        final JournalRecorder recorder = new JournalRecorder(journal, recovered.appended());
        final LawParts parts = new LawParts(
                recovered.fences(),
                recovered.sealer(),
                recorder,
                recorder,
                recovered.durability() == Durability.DISK,
                recovered.scope());
        final GatewayFacts facts = new GatewayFacts(
                journal.identity(), journal.generation(), recovered.payloadLengthMax(), limits.answersPendingMax());
        return new ServingRules(parts, limits, responses(facts, journal.reader(), recovered.fences()), counters);
    }

    private int answerInquiry() {
        if (!isServing) {
            return 0;
        }
        final Served recovered = served.getPlain();
        return inquiry.answer(recovered.fences(), recovered.journal().position());
    }

    private int admitClient() {
        final ClientChannel channel = handover.pollAdmitted();
        if (channel == null) {
            return 0;
        }
        duty.admit(new ClientConnection(channel, requests, way, handover, this::nowNs));
        return 1;
    }

    private int tendSessions() {
        if (!duty.isTendingDue()) {
            return 0;
        }
        final long epochMs = epochClock.time();
        epochOffsetNs = epochMs * NANOS_PER_MILLI - nowNs;
        counters.heartbeat(epochMs);
        return duty.tendSessions();
    }
}
