package io.fencegate.verification.scenario.simulated;

import io.fencegate.client.session.CallTimes;
import io.fencegate.client.session.lease.AcquireSession;
import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.client.session.lease.LeaseResponse;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.grant.PayloadCrc;
import io.fencegate.core.grant.SealKey;
import io.fencegate.core.lease.command.LeaseLimits;
import io.fencegate.storage.session.SessionLimits;
import io.fencegate.verification.history.EventKind;
import io.fencegate.verification.history.History;
import io.fencegate.verification.scenario.Fixture;
import io.fencegate.verification.scenario.JournalCollector;
import io.fencegate.verification.scenario.JournalRecord;
import io.fencegate.verification.scenario.Response;
import io.fencegate.verification.scenario.script.Action;
import io.fencegate.verification.scenario.script.Call;
import io.fencegate.verification.scenario.script.Scenario;
import io.fencegate.verification.simulator.disk.DiskSettings;
import io.fencegate.verification.simulator.disk.JournalContents;
import io.fencegate.verification.simulator.environment.Actor;
import io.fencegate.verification.simulator.environment.FaultCounters;
import io.fencegate.verification.simulator.environment.Network;
import io.fencegate.verification.simulator.environment.NetworkSettings;
import io.fencegate.verification.simulator.environment.Scheduler;
import io.fencegate.verification.simulator.environment.SeededRandom;
import io.fencegate.verification.simulator.gateway.Connection;
import io.fencegate.verification.simulator.gateway.GatewaySettings;
import io.fencegate.verification.simulator.gateway.Reply;
import io.fencegate.verification.simulator.gateway.Request;
import io.fencegate.verification.simulator.gateway.SimulatedGateway;
import io.fencegate.verification.simulator.sequencer.ClusterSettings;
import io.fencegate.verification.simulator.sequencer.SimulatedCluster;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Runs scenarios in the simulator, with random delays and only the scenario's faults. Virtual time passes while a step
 * waits. One thread.
 */
final class SimulatorFixture implements Fixture {
    private static final SealKey KEY = SealKey.parse("000102030405060708090a0b0c0d0e0f");
    private static final long GUESSED_SEAL = 0x5EA1_5EA1_5EA1_5EA1L;
    private static final int HANDLE_NEVER_GIVEN = Integer.MAX_VALUE;
    private static final long MILLI_NS = 1_000_000L;

    /** Longer than a lease with the default TTL of a scenario, 60 s, whose end a step may wait for. */
    private static final long PATIENCE_NS = 120_000 * MILLI_NS;

    private static final long EVER_NS = 1_000_000_000 * MILLI_NS;
    private static final long CUT_NS = 12_000 * MILLI_NS;
    private static final CallTimes TIMES =
            new CallTimes(4_000 * MILLI_NS, 300 * MILLI_NS, 20 * MILLI_NS, 200 * MILLI_NS);
    private static final NetworkSettings NETWORK =
            new NetworkSettings(false, MILLI_NS / 10, 3 * MILLI_NS, 0, 0, 0, 0, 10);

    /** So many records fit before writes are refused, and twice as many before fences are. */
    private static final long FENCES_OF_FULL_DISK = 2;

    private final Scheduler scheduler = new Scheduler();
    private final SeededRandom random;
    private final History history;
    private final Network network;
    private final SimulatedGateway gateway;
    private final SimulatedCluster cluster;
    private final PayloadCrc crc = new PayloadCrc();
    private final Map<String, Long> clientIds = new HashMap<>();
    private final Map<String, ScriptedClient> clients = new HashMap<>();
    private final Map<String, Integer> handles = new HashMap<>();
    private final Map<Call, Request> heldBack = new HashMap<>();
    /** The simulated disk keeps checksums in the place of payloads. */
    private final Map<Integer, String> payloads = new HashMap<>();

    private int logBeforeLastGrant;
    private long cutUntilNs;
    private long entriesToken;

    SimulatorFixture(final Scenario scenario, final long seed) {
        random = new SeededRandom(seed);
        history = new History(scenario.header());
        final FaultCounters counters = new FaultCounters();
        final SealKey.Source keys = scenario.isSealed() ? SealKey.Source.of(KEY) : SealKey.Source.of();
        network = new Network(scheduler, NETWORK, random.of("network"), counters);
        gateway = new SimulatedGateway(
                scheduler,
                new GatewaySettings(
                        Scenario.RESOURCES_MAX,
                        Scenario.PAYLOAD_LENGTH_MAX,
                        SessionLimits.DEFAULT,
                        new DiskSettings(
                                false,
                                MILLI_NS,
                                20 * MILLI_NS,
                                scenario.hasSpace() ? Long.MAX_VALUE / 4 : FENCES_OF_FULL_DISK),
                        keys,
                        4,
                        50 * MILLI_NS,
                        0),
                random.of("gateway"),
                counters,
                history);
        final ClusterSettings settings =
                new ClusterSettings(3, LeaseLimits.DEFAULT, keys, 20, 300 * MILLI_NS, 10_000 * MILLI_NS, 0);
        cluster = new SimulatedCluster(scheduler, network, settings, random.of("cluster"), counters, history);
        cluster.respondToAll();
        gateway.start();
        if (scenario.hasAction(Action.Kind.ALL_LOST)) {
            awaitFirstTerm();
        }
    }

    @Override
    public Response call(final Call call) {
        final ScriptedClient client = client(call.actor());
        if (!call.kind().isForSequencer()) {
            return send(client, request(client, call), call);
        }
        final int logBefore = cluster.size();
        final Response response = ask(client, call);
        final long token = response.tokenOf("token");
        if (token > entriesToken) {
            entriesToken = token;
            logBeforeLastGrant = logBefore;
        }
        return response;
    }

    @Override
    public void holdBack(final Call call) {
        final ScriptedClient client = client(call.actor());
        heldBack.put(call, request(client, call));
        // The way is there before: what is late is this message alone.
        pass(50 * MILLI_NS);
    }

    @Override
    public Response deliver(final Call call) {
        return send(client(call.actor()), heldBack.remove(call), call);
    }

    @Override
    public void loseAnswer(final Call call) {
        call(call);
    }

    @Override
    public Supplier<Response> sendOpen(final Call call) {
        final ScriptedClient client = client(call.actor());
        final Request open = request(client, call);
        open.connection().requests().send(open);
        // Longer than any way and any turn of the gateway.
        pass(100 * MILLI_NS);
        return () -> hear(client, call);
    }

    @Override
    public void happen(final Action action) {
        switch (action.kind()) {
            case PAUSES -> client(action.actor()).pause(EVER_NS);
            case RESUMES -> client(action.actor()).resume();
            case CRASHES -> {
                client(action.actor()).kill();
                clients.remove(action.actor());
                clientIds.remove(action.actor());
            }
            case GETS_TICKET -> {
                clientIds.put(action.actor(), clientId(action.other()));
                client(action.other()).tickets().values().forEach(client(action.actor())::keep);
            }
            case DISK_STALLS -> gateway.disk().stall(true);
            case DISK_GOES_ON -> gateway.disk().stall(false);
            case FORGES -> forge(action);
            case CUT -> {
                cluster.nodes().forEach(node -> network.cut(client(action.actor()), node, CUT_NS));
                cutUntilNs = scheduler.nowNs() + CUT_NS;
            }
            case JOINED -> {
                if (scheduler.nowNs() >= cutUntilNs) {
                    throw new IllegalStateException("the cut was over before the scenario said so");
                }
                scheduler.runUntil(cutUntilNs);
            }
            case LEASE_ENDS -> endLease(action);
            case GATEWAY_STOPS -> {
                gateway.kill();
                clients.values().forEach(ScriptedClient::onGatewayStopped);
            }
            case GATEWAY_STARTS -> {
                gateway.start();
                // Until it has recovered, it says so.
                pass(1_000 * MILLI_NS);
            }
            case SEQUENCER_STOPS -> {
                for (int i = 0; i < cluster.nodes().size(); i++) {
                    cluster.killNode(i, EVER_NS);
                }
            }
            case SEQUENCER_STARTS -> cluster.nodes().forEach(Actor::start);
            case LEADER_CHANGES -> cluster.changeTerm();
            case GRANT_LOST -> {
                cluster.loseSuffix(cluster.size() - logBeforeLastGrant);
                pass(1_000 * MILLI_NS);
            }
            case ALL_LOST -> {
                cluster.forgetAll();
                awaitFirstTerm();
            }
            default -> throw new IllegalArgumentException("action=" + action);
        }
    }

    @Override
    public long clientId(final String actor) {
        return clientIds.computeIfAbsent(actor, any -> random.bits() | 1);
    }

    @Override
    public History history() {
        return history;
    }

    @Override
    public long nowNs() {
        return scheduler.nowNs();
    }

    @Override
    public List<JournalRecord> journal() {
        final String failure = gateway.failure();
        if (failure != null || !cluster.isAgreed()) {
            throw new IllegalStateException("the world is broken: gateway=" + failure);
        }
        return contents();
    }

    @Override
    public void close() {
        gateway.kill();
        clients.values().forEach(Actor::kill);
    }

    private List<JournalRecord> contents() {
        final JournalCollector text = new JournalCollector(record -> payloads.get(record.payloadCrc()));
        JournalContents.read(gateway.disk(), text);
        return text.records();
    }

    // ---- the sequencer ----------------------------------------------------------------------------------------------

    private Response ask(final ScriptedClient client, final Call call) {
        switch (call.kind()) {
            case ACQUIRE -> {
                final AcquireSession acquire = client.acquire(call);
                await(() -> acquire.isDone() || acquire.acquire().isQueued());
                return acquire.isDone()
                        ? response(client, call, acquire)
                        : Response.of(LeaseVerdict.QUEUED)
                                .field("place", acquire.acquire().answer().place());
            }
            case AWAIT -> {
                final AcquireSession acquire = client.acquire(call.resource());
                await(acquire::isDone);
                return response(client, call, acquire);
            }
            case REVOKE -> {
                final Response described = ask(client, with(call, Call.Kind.DESCRIBE, 0));
                return answered(client, with(call, Call.Kind.REVOKE, described.tokenOf("current")));
            }
            default -> {
                return answered(client, call);
            }
        }
    }

    private Response answered(final ScriptedClient client, final Call call) {
        final LeaseCommand command = client.ask(call);
        await(command::isDone);
        return command.isTimedOut() ? Response.of(Response.UNANSWERED) : response(client, call, command.answer());
    }

    private static Response response(final ScriptedClient client, final Call call, final AcquireSession acquire) {
        return switch (acquire.state()) {
            case GRANTED -> {
                client.keep(acquire.grant());
                yield Response.of(LeaseVerdict.GRANTED)
                        .token("token", acquire.grant().token());
            }
            case REFUSED -> response(client, call, acquire.outcome());
            case CANCELLED -> Response.of(LeaseVerdict.CANCELLED);
            default -> Response.of(Response.UNANSWERED);
        };
    }

    private static Response response(final ScriptedClient client, final Call call, final LeaseResponse answer) {
        if (call.kind() == Call.Kind.DESCRIBE && answer.state() != null) {
            return Response.of("DESCRIBED")
                    .token("current", answer.state().token())
                    .client("holder", answer.state().holder())
                    .field("waiters", answer.state().waiters());
        }
        final Response response = Response.of(answer.verdict());
        return switch (answer.verdict()) {
            case RENEWED -> response.token("token", answer.token());
            case RELEASED -> response;
            case REVOKED -> {
                client.keep(new Grant(call.resource(), answer.token(), client.clientId(), 1, answer.seal()));
                yield response.token("token", answer.token())
                        .token("revoked", answer.state().token())
                        .client("holder", answer.state().holder());
            }
            default ->
                response.token("current", answer.token())
                        .client("holder", answer.holder())
                        .field("end", answer.end());
        };
    }

    private void endLease(final Action action) {
        final ScriptedClient observer = client("observer");
        final Call describe = new Call("observer", Call.Kind.DESCRIBE, action.resource(), 0, 0, 0, 0, "", false);
        await(() -> {
            final LeaseCommand command = observer.ask(describe);
            await(command::isDone);
            return !command.isTimedOut() && command.answer().state().token() != action.token();
        });
    }

    // ---- the gateway ------------------------------------------------------------------------------------------------

    private Request request(final ScriptedClient client, final Call call) {
        final Connection connection = client.connection();
        final Grant ticket = client.ticket(call.resource(), call.token());
        final byte[] payload = call.payload().getBytes(StandardCharsets.UTF_8);
        final int payloadCrc = crc.compute(new UnsafeBuffer(payload), 0, payload.length);
        payloads.put(payloadCrc, call.payload());
        return new Request(
                switch (call.kind()) {
                    case OPEN -> Request.Kind.OPEN;
                    case WRITE -> Request.Kind.WRITE;
                    case READ_BY_HANDLE -> Request.Kind.READ_BY_HANDLE;
                    default -> Request.Kind.READ;
                },
                connection,
                1,
                ticket == null ? client.clientId() : ticket.clientId(),
                call.resource(),
                call.token(),
                ticket == null ? 0 : ticket.seal(),
                handles.getOrDefault(call.resource(), HANDLE_NEVER_GIVEN),
                call.sequence(),
                call.crcSent(payloadCrc),
                payload,
                null);
    }

    private Response send(final ScriptedClient client, final Request request, final Call call) {
        request.connection().requests().send(request);
        return hear(client, call);
    }

    private Response hear(final ScriptedClient client, final Call call) {
        final Reply[] reply = new Reply[1];
        final long giveUpNs = scheduler.nowNs() + TIMES.callTimeoutNs();
        await(() -> {
            reply[0] = client.reply();
            return reply[0] != null || scheduler.nowNs() > giveUpNs;
        });
        if (reply[0] == null) {
            client.onGatewayStopped();
            return Response.of(Response.UNANSWERED);
        }
        return response(call, reply[0]);
    }

    private Response response(final Call call, final Reply reply) {
        final Response response = Response.of(reply.verdict());
        return switch (reply.verdict()) {
            case OPENED -> {
                handles.put(call.resource(), reply.handle());
                yield response.field("sequence", reply.sequenceLast())
                        .token("lastToken", reply.lastToken())
                        .field("lastSequence", reply.sequence())
                        .record(reply.generation(), reply.position())
                        .runningCrc(reply.crc());
            }
            case ACCEPTED, DUPLICATE -> response.record(reply.generation(), reply.position());
            case FOUND ->
                response.token("token", reply.token())
                        .field("sequence", reply.sequence())
                        .field("payload", payloadAt(reply.position()))
                        .record(reply.generation(), reply.position());
            case SEQUENCE_GAP -> response.field("expected", reply.sequenceLast());
            case STALE_TOKEN, NOT_OWNER, NOT_OPEN ->
                response.token("fence", reply.fenceToken()).client("fenceHolder", reply.fenceClientId());
            default -> response;
        };
    }

    private String payloadAt(final long position) {
        return contents().stream()
                .filter(record -> record.position() == position)
                .findFirst()
                .orElseThrow()
                .payload();
    }

    private void forge(final Action action) {
        final long seal = action.other().isEmpty()
                ? GUESSED_SEAL
                : client(action.other()).tickets().values().iterator().next().seal();
        client(action.actor()).keep(new Grant(action.resource(), action.token(), clientId(action.actor()), 1, seal));
    }

    // ---- time -------------------------------------------------------------------------------------------------------

    /** Terms may leave out numbers, the first one too; where a scenario counts on it, everything is lost until it does not. */
    private void awaitFirstTerm() {
        pass(1_000 * MILLI_NS);
        while (termLast() != 0) {
            cluster.forgetAll();
            pass(1_000 * MILLI_NS);
        }
    }

    private long termLast() {
        return history.events().stream()
                .filter(event -> event.kind() == EventKind.TERM_BEGAN)
                .reduce((first, last) -> last)
                .orElseThrow()
                .token();
    }

    private void await(final BooleanSupplier condition) {
        final long deadlineNs = scheduler.nowNs() + PATIENCE_NS;
        while (!condition.getAsBoolean()) {
            if (scheduler.nowNs() > deadlineNs) {
                throw new IllegalStateException("it never comes, in virtual time: nowNs=" + scheduler.nowNs());
            }
            pass(MILLI_NS);
        }
    }

    private void pass(final long durationNs) {
        scheduler.runUntil(scheduler.nowNs() + durationNs);
    }

    private ScriptedClient client(final String name) {
        return clients.computeIfAbsent(name, any -> {
            final ScriptedClient client =
                    new ScriptedClient(name, clientId(name), scheduler, network, cluster.nodes(), gateway, TIMES);
            client.start();
            return client;
        });
    }

    private static Call with(final Call call, final Call.Kind kind, final long token) {
        return new Call(call.actor(), kind, call.resource(), token, call.ttlMs(), call.waitMs(), 0, "", false);
    }
}
