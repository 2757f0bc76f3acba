package io.fencegate.verification.simulator.client;

import io.fencegate.client.session.CallTimes;
import io.fencegate.client.session.Jitter;
import io.fencegate.client.session.PatientClock;
import io.fencegate.client.session.RequestIds;
import io.fencegate.client.session.engine.LeaseEngine;
import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.client.session.lease.SettledTokens;
import io.fencegate.client.session.writer.Marks;
import io.fencegate.client.session.writer.SessionPort;
import io.fencegate.client.session.writer.WindowPool;
import io.fencegate.client.session.writer.WriteWindow;
import io.fencegate.client.session.writer.WriterSession;
import io.fencegate.client.session.writer.WriterSessions;
import io.fencegate.core.grant.Grant;
import io.fencegate.verification.simulator.environment.Actor;
import io.fencegate.verification.simulator.environment.FaultKind;
import io.fencegate.verification.simulator.environment.SeededRandom;
import io.fencegate.verification.simulator.fetch.FetchReply;
import io.fencegate.verification.simulator.gateway.Reply;
import io.fencegate.verification.simulator.sequencer.Egress;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A client process. It runs the shipped {@link LeaseEngine} and {@link WriterSessions} over the simulated network. Half
 * of the clients use them as the polling API does. The others use them as the thread-safe API does, with borrowed
 * write windows and a command window, which is small enough here to fill.
 */
public final class SimulatedClient extends Actor {
    static final int WRITES_MAX = 32;

    private static final long DUTY_CYCLE_NS = 40_000_000L;
    private static final int PAYLOADS_LENGTH_MAX = 4096;
    private static final int COMMAND_WINDOW = 3;
    private static final int HEALING_PERCENT = 80;

    final SettledTokens settledTokens = new SettledTokens();

    private final Map<String, Holding> holdings = new TreeMap<>();
    private final WriterSessions writers = new WriterSessions();
    private final WindowPool windows = new WindowPool(WRITES_MAX, PAYLOADS_LENGTH_MAX);
    private final ClientContext context;
    private final SeededRandom random;
    private final long clientId;
    private final boolean isZombie;
    private final boolean isPolling;
    private final boolean heals;
    private final CallLog calls;
    private final Jitter jitter;
    private final PatientClock writersClock;
    private final LeaseEngine engine;
    private final SequencerPort sequencer;
    private final GatewayPort gateway;
    private final Operator operator;
    private long readUntilNs;
    private long payloadSerial;

    /**
     * Creates a client that holds nothing.
     *
     * @param name the process's name
     * @param context its surroundings
     * @param random the source of its client ID, request IDs and jitter
     * @param isZombie whether it keeps writing after it has learned that its lease is lost
     */
    public SimulatedClient(
            final String name, final ClientContext context, final SeededRandom random, final boolean isZombie) {
        super(name, context.scheduler());
        final CallTimes times = context.times();
        this.context = context;
        this.random = random;
        this.isZombie = isZombie;
        this.clientId = random.bits() | 1;
        this.isPolling = (clientId & 4) != 0;
        this.jitter = random::jitter;
        this.calls = new CallLog(context.history(), context.scheduler(), this);
        this.writersClock = new PatientClock(clockNs());
        this.engine = new LeaseEngine(clientId, times, new RequestIds(random.bits()), jitter, clockNs());
        if (!isPolling) {
            engine.window(COMMAND_WINDOW);
        }
        this.sequencer = new SequencerPort(this, context.nodes(), context.network(), engine.session(), times, jitter);
        if ((clientId & 2) != 0) {
            sequencer.identifyAs(clientId, name);
        }
        if (context.measuresLinks()) {
            sequencer.measureLink();
        }
        this.gateway = new GatewayPort(this, context, clientId, jitter, calls);
        this.operator = new Operator(clientId, calls, engine.requestIds(), context.counters(), this::beginIfUp);
        this.heals = random.of("healing").once(HEALING_PERCENT);
    }

    /** Asks for a lease, unless the client has it or has asked already. */
    public void acquire(final String resource, final long ttlMs, final long waitMs) {
        final Holding holding = holding(resource);
        if (isUp() && holding.isIdle()) {
            holding.acquire(ttlMs, waitMs);
            wake(0);
        }
    }

    /** Starts one short tenure of a lock, unless the client has the lease or has asked already. */
    public void lock(final String resource, final long ttlMs) {
        final Holding holding = holding(resource);
        if (isUp() && holding.isIdle()) {
            holding.lock(ttlMs, new ShortLock(random));
            wake(0);
        }
    }

    /** Gives up waiting for a lease. */
    public void cancel(final String resource) {
        if (isUp()) {
            holding(resource).cancel();
            wake(0);
        }
    }

    /** Releases a lease, if the client has it, now or after a delay. */
    public void release(final String resource, final long delayMs) {
        if (isUp()) {
            holding(resource).release(delayMs);
            wake(0);
        }
    }

    /** Revokes another client's lease, as an operator does. */
    public void revoke(final String resource, final long token) {
        final Holding holding = holding(resource);
        if (isUp() && holding.isIdle()) {
            holding.forgetGrant();
            operator.revoke(holding, token);
        }
    }

    /** Returns the client's operator calls. */
    public Operator operator() {
        return operator;
    }

    /** Writes {@code count} records under the client's grant, as soon as that is possible. */
    public void write(final String resource, final int count) {
        final Holding holding = holding(resource);
        if (isUp() && holding.writer() != null) {
            if (holding.isLost()) {
                count(FaultKind.ZOMBIE_WROTE);
            }
            holding.write(count);
            wake(0);
        }
    }

    /** Carries out a task under the client's grant, if it has one. */
    public void useLog(final String resource, final LogTask task) {
        final Holding holding = holding(resource);
        if (isUp() && holding.writer() != null) {
            holding.log.add(task);
            wake(0);
        }
    }

    /** Follows a resource as a standby, unless the client does so already. */
    public void follow(final String resource) {
        if (isUp()) {
            holding(resource).log.follow();
            wake(0);
        }
    }

    /** Reads a resource from some offset, in place of the previous such read. */
    public void readFromAnyOffset(final String resource) {
        if (isUp()) {
            holding(resource).log.readFromAnyOffset();
            wake(0);
        }
    }

    /** Reads a resource's last record. */
    public void read(final String resource) {
        if (isUp()) {
            readUntilNs = clockNs() + context.times().callTimeoutNs();
            final WriterSession writer = holding(resource).writer();
            final long id = writer == null ? gateway.offerRead(resource) : gateway.offerRead(writer);
            if (id != 0) {
                calls.onReadCalled(id, resource);
            }
            wake(0);
        }
    }

    /** Opens the ticket of another process of the same holder. */
    public void useTicket(final Grant grant) {
        final Holding holding = holding(grant.resource());
        if (isUp() && holding.isIdle()) {
            count(FaultKind.TICKET_SHARED);
            holding.forgetGrant();
            holding.open(grant, true);
            wake(0);
        }
    }

    /** Ends the sessions with the gateway and the sequencer. */
    public void breakConnections() {
        count(FaultKind.CONNECTION_BROKEN);
        gateway.lose("broken=connection");
        sequencer.drop(clockNs());
        wake(0);
    }

    /** Returns the grant under which the client writes to a resource, or null. */
    public Grant grant(final String resource) {
        return holding(resource).grant();
    }

    /** Like {@link #grant}, for another process that is going to write with it. */
    public Grant shareTicket(final String resource) {
        return holding(resource).shareTicket();
    }

    /** Returns whether the library would tell its application now that it holds a resource's lease. */
    public boolean isConfirmed(final String resource) {
        return isUp() && holdings.containsKey(resource) && holding(resource).isConfirmed();
    }

    private Holding holding(final String resource) {
        return holdings.computeIfAbsent(resource, name -> new Holding(name, this, engine, calls));
    }

    @Override
    protected void onStart() {
        // The constructor has done everything.
    }

    @Override
    protected void onKilled() {
        calls.onCrashed();
    }

    @Override
    protected void turn() {
        final long realNs = clockNs();
        for (Object message = take(); message != null; message = take()) {
            if (message instanceof Egress egress) {
                sequencer.onEgress(egress, realNs);
            } else if (message instanceof Reply reply) {
                gateway.onReply(reply);
            } else if (message instanceof FetchReply reply) {
                holding(reply.request().resource()).log.onReply(reply, realNs);
            }
        }
        workLeases(realNs);
        workWriters(writersClock.advance(realNs));
        if (context.hasLogs()) {
            holdings.values().forEach(holding -> holding.log.pollReaders(realNs));
        }
        wake(DUTY_CYCLE_NS);
    }

    private void workLeases(final long realNs) {
        sequencer.poll(realNs);
        engine.work(realNs);
        for (final Holding holding : holdings.values()) {
            holding.pollLease();
            if (holding.revoke != null && holding.revoke.isDone()) {
                final Grant fresh = operator.revoked(holding);
                if (fresh != null) {
                    // The operator's token has no lease. Opening it fences the old holder at once.
                    holding.open(fresh, false);
                }
            }
        }
        engine.send(sequencer);
        if (context.hasCheckIns() && sequencer.isConnected()) {
            presentUnknownGrant();
        }
    }

    /** As {@code SequencerLink} does. */
    private void presentUnknownGrant() {
        final Grant unknown = engine.session().takeUnknownGrant();
        if (unknown != null) {
            sequencer.send(LeaseCommand.present(engine.requestIds().next(), unknown));
        }
    }

    private void workWriters(final long nowNs) {
        final List<Holding> open = holdings.values().stream()
                .filter(holding -> holding.writer() != null)
                .toList();
        gateway.poll(nowNs, clockNs() < readUntilNs || writers.isAnyActive());
        open.forEach(holding -> holding.offerWrites(gateway, random));
        writers.work(nowNs, gateway);
        for (final Holding holding : open) {
            holding.recordOutcomes();
            if (holding.tryUnlock()) {
                wake(0);
                continue;
            }
            if (heals && holding.tryHeal() || context.hasCheckIns() && holding.tryReseal()) {
                wake(0);
            }
        }
    }

    private void beginIfUp(final LeaseCommand command) {
        if (isUp()) {
            engine.start(command, clockNs());
            wake(0);
        }
    }

    /** Returns whether a grant with this mark needs no open, as {@code GatewayLink} does. */
    boolean isValid(final long mark) {
        return gateway.number() != SessionPort.NONE && Marks.isValidAt(mark, gateway.identity());
    }

    void start(final WriterSession writer) {
        writers.add(writer, writersClock.advance(clockNs()));
    }

    WriterSession newWriter(final Grant grant) {
        return isPolling
                ? new WriterSession(
                        grant,
                        new WriteWindow(WRITES_MAX, PAYLOADS_LENGTH_MAX),
                        context.times(),
                        context.writeTimeoutNs(),
                        jitter)
                : new WriterSession(grant, windows, context.times(), context.writeTimeoutNs(), jitter);
    }

    void count(final FaultKind fault) {
        context.counters().count(fault);
    }

    LogUser newLogUser(final String resource) {
        return context.hasLogs() ? new LogUser(context, this, resource, calls, random) : null;
    }

    /** Returns a payload of at least 8 bytes that differs from all others. */
    byte[] nextPayload(final int length) {
        final byte[] payload = new byte[length];
        Arrays.fill(payload, (byte) ++payloadSerial);
        new UnsafeBuffer(payload).putLong(0, clientId ^ payloadSerial);
        return payload;
    }

    long realNs() {
        return clockNs();
    }

    long clientId() {
        return clientId;
    }

    boolean isZombie() {
        return isZombie;
    }

    boolean isPolling() {
        return isPolling;
    }
}
