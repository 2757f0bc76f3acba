package io.fencegate.storage.eventloop;

import io.fencegate.core.fence.FenceTable;
import io.fencegate.core.fence.FenceUsage;
import io.fencegate.core.fence.GatewayScope;
import io.fencegate.core.grant.Issuer;
import io.fencegate.journal.Journal;
import io.fencegate.journal.RecordReader;
import io.fencegate.storage.durability.Durability;
import io.fencegate.storage.flow.DutyCycle;
import io.fencegate.storage.flow.GatewayRules;
import io.fencegate.storage.flow.RecoveringRules;
import io.fencegate.storage.flow.RulesContext;
import io.fencegate.storage.flow.ServingRules;
import io.fencegate.storage.session.ResponseSink;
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

    private final ResponseTarget target = new ResponseTarget();
    private final AtomicReference<Served> recoveredState = new AtomicReference<>();
    private final SessionLimits limits;
    private final Handover handover;
    private final PositionInquiry inquiry;
    private final OlderRecords olderRecords;
    private final GatewayCounters counters;
    private final NanoClock clock;
    private final EpochClock epochClock;
    private final RequestDecoder decoder;
    private final DutyCycle dutyCycle;
    private final RelayedSessions relayed;
    private volatile boolean isDraining;
    private volatile boolean isDrained;
    private volatile boolean isKeyRetired;
    private volatile boolean isServing;
    private volatile FenceUsage usage;
    private boolean isReclaiming;
    private boolean welcomesClients;
    private boolean hadWork;
    private long nowNs;
    private long epochOffsetNs;

    /**
     * Creates an event loop that refuses clients with {@code RECOVERING} until {@link #serve} or {@link #lead}.
     *
     * @param handover delivers admitted clients, and takes back those whose sessions have ended
     * @param inquiry the replay agent's requests for the journal's position
     * @param olderRecords fetches records of older segments through the replay agent
     * @param clock a monotonic clock
     * @param epochClock the wall clock, used only for the records' timestamps and the heartbeat counter
     */
    public EventLoopAgent(
            final SessionLimits limits,
            final Handover handover,
            final PositionInquiry inquiry,
            final OlderRecords olderRecords,
            final GatewayCounters counters,
            final NanoClock clock,
            final EpochClock epochClock) {
        this.limits = limits;
        this.handover = handover;
        this.inquiry = inquiry;
        this.olderRecords = olderRecords;
        this.counters = counters;
        this.clock = clock;
        this.epochClock = epochClock;
        final GatewayRules rules = new RecoveringRules(new RefusalPublisher(target), counters);
        counters.state(EventLoopState.RECOVERING);
        counters.sessionsMax(limits.sessionsMax());
        nowNs = clock.nanoTime();
        dutyCycle = new DutyCycle(rules, counters, nowNs);
        decoder = new RequestDecoder(dutyCycle.requests(), dutyCycle.bulkWrites());
        relayed = new RelayedSessions(dutyCycle, decoder, target);
    }

    /** Publishes a table's use in the counters from now on. Any thread may call this, once it no longer changes the table. */
    public void measure(final FenceUsage tableUsage, final GatewayScope scope) {
        isReclaiming = scope.issuer().kind() != Issuer.Kind.COUNTER;
        counters.fences(tableUsage, isReclaiming);
        usage = tableUsage;
    }

    /** Starts serving with the recovered state, from the next duty cycle. Any thread may call this, once. */
    public void serve(final Served recovered) {
        recoveredState.setRelease(recovered);
    }

    /**
     * Creates the sink that publishes a serving event loop's responses.
     *
     * @param info the fields of a {@code Welcome}
     * @param journal holds the records that reads return
     * @param fences locates each resource's last record in that journal
     */
    public ResponseSink responses(final GatewayFacts info, final RecordReader journal, final FenceTable fences) {
        return new ResponsePublisher(target, info, journal, olderRecords, fences);
    }

    /** Serves with these rules as the leader of a replicated gateway, until {@link #standBy()}. Event loop only. */
    public void lead(final GatewayRules rules) {
        switchTo(rules);
        counters.state(EventLoopState.SERVING);
    }

    /** Ends all sessions without their pending responses, and refuses new ones. The event loop's thread. */
    public void standBy() {
        relayed.resumeAll();
        dutyCycle.endSessions(SessionEnd.NOT_LEADER);
        switchTo(new RecoveringRules(new RefusalPublisher(target), counters));
        counters.state(EventLoopState.STANDBY);
    }

    /** Ends all sessions soon, so that every writer must show its seal again. Any thread. */
    public void onKeyRetired() {
        isKeyRetired = true;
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
        return target.takeTransports();
    }

    /** Returns the time at which the last duty cycle started, by this agent's clock. */
    public long nowNs() {
        return nowNs;
    }

    /** Returns the number of opens that have been accepted since the start. */
    public long opens() {
        return counters.opens();
    }

    @Override
    public int doWork() {
        int work;
        do {
            startCycle();
            work = isDraining ? drainResponses() : serveClients();
            hadWork = work > 0;
        } while (work == 0 && !isDraining && !dutyCycle.maySleep());
        return work;
    }

    @Override
    public String roleName() {
        return ROLE_NAME;
    }

    @Override
    public void onClose() {
        relayed.resumeAll();
        dutyCycle.close();
        relayed.trunks().close();
        counters.state(EventLoopState.CLOSED);
    }

    private void switchTo(final GatewayRules rules) {
        dutyCycle.setRules(rules, nowNs + epochOffsetNs);
        decoder.handler(rules.requests());
        welcomesClients = !(rules instanceof RecoveringRules);
    }

    private void startCycle() {
        final long startNs = nowNs;
        nowNs = clock.nanoTime();
        // A cycle with work is followed at once by the next, so one clock reading ends one and starts the other.
        if (hadWork) {
            counters.onCycle(nowNs - startNs);
        }
        dutyCycle.startCycle(nowNs, nowNs + epochOffsetNs);
    }

    private int serveClients() {
        final int work = startServing()
                + admitClient()
                + relayed.doWork(nowNs, welcomesClients)
                + dutyCycle.serve()
                + completeInquiry()
                + checkSessions();
        return work == 0 && hadWork && target.isIpc() ? dutyCycle.awaitLoneClient(LONE_POLLS) : work;
    }

    private int drainResponses() {
        final int work = dutyCycle.releaseResponses() + checkSessions();
        isDrained = dutyCycle.isDrained();
        return work;
    }

    private int startServing() {
        if (isServing || recoveredState.getAcquire() == null) {
            return 0;
        }
        isServing = true;
        switchTo(servingRules(recoveredState.getAcquire()));
        counters.state(EventLoopState.SERVING);
        return 1;
    }

    private GatewayRules servingRules(final Served recovered) {
        final Journal journal = recovered.journal();
        final JournalRecorder recorder = new JournalRecorder(journal, recovered.appended(), recovered.ceiling());
        final RulesContext context = new RulesContext(
                recovered.fences(),
                recovered.sealer(),
                recorder,
                recorder,
                recovered.durability() == Durability.DISK,
                recovered.scope());
        final GatewayFacts info = new GatewayFacts(
                journal.identity(), journal.generation(), recovered.payloadLengthMax(), limits.responsesPendingMax());
        return new ServingRules(context, limits, responses(info, journal.reader(), recovered.fences()), counters);
    }

    private int completeInquiry() {
        if (!isServing) {
            return 0;
        }
        final Served recovered = recoveredState.getPlain();
        return inquiry.complete(recovered.journal().position());
    }

    private int admitClient() {
        final ClientChannel channel = handover.pollAdmitted();
        if (channel == null) {
            return 0;
        }
        if (channel.trunk() == null) {
            dutyCycle.admit(new ClientConnection(channel, decoder, target, handover, this::nowNs));
        } else {
            relayed.add(channel, handover, nowNs);
        }
        return 1;
    }

    private int checkSessions() {
        if (!dutyCycle.isSessionCheckDue()) {
            return 0;
        }
        final long epochMs = epochClock.time();
        epochOffsetNs = epochMs * NANOS_PER_MILLI - nowNs;
        counters.heartbeat(epochMs);
        counters.relayedSessions(relayed.trunks().streams(), relayed.trunks().streamsMax());
        if (usage != null) {
            counters.fences(usage, isReclaiming);
        }
        if (isKeyRetired) {
            isKeyRetired = false;
            relayed.resumeAll();
            dutyCycle.endSessions(SessionEnd.KEY_RETIRED);
        }
        return dutyCycle.checkSessions();
    }
}
