package io.fencegate.verification.scenario.direct;

import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.SealKey;
import io.fencegate.core.grant.Sealer;
import io.fencegate.verification.history.Event;
import io.fencegate.verification.history.EventKind;
import io.fencegate.verification.history.History;
import io.fencegate.verification.scenario.Fixture;
import io.fencegate.verification.scenario.JournalRecord;
import io.fencegate.verification.scenario.Response;
import io.fencegate.verification.scenario.script.Action;
import io.fencegate.verification.scenario.script.Call;
import io.fencegate.verification.scenario.script.Scenario;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.concurrent.UnsafeBuffer;

/** Runs scenarios directly on the lease table and the fence table, with a manual clock and no network. */
public final class DirectFixture implements Fixture {
    private static final SealKey KEY = SealKey.parse("000102030405060708090a0b0c0d0e0f");
    private static final long GUESSED_SEAL = 0x5EA1_5EA1_5EA1_5EA1L;

    private record Ticket(String resource, long token) {}

    private record Seal(long clientId, long seal) {}

    private final Sealer sealer;
    private final History history;
    private final DirectSequencer sequencer = new DirectSequencer();
    private final DirectGateway gateway;
    private final Map<String, Long> clientIds = new HashMap<>();
    private final Map<String, Map<Ticket, Seal>> tickets = new HashMap<>();
    private final Map<String, Long> sessions = new HashMap<>();
    private final Map<Call, Supplier<Response>> heldBack = new HashMap<>();
    private final Set<String> cutOff = new HashSet<>();
    private long clientIdLast = 0xA0;
    private long sessionLast;
    private long lives = 1;

    /** A fixture in which nothing has happened yet. @param scenario that will be played */
    public DirectFixture(final Scenario scenario) {
        history = new History(scenario.header());
        sealer = scenario.isSealed() ? Sealer.of(KEY) : Sealer.none();
        gateway = new DirectGateway(sealer, scenario.hasSpace());
    }

    @Override
    public Response call(final Call call) {
        return prepare(call).get();
    }

    @Override
    public void holdBack(final Call call) {
        heldBack.put(call, prepare(call));
    }

    @Override
    public Response deliver(final Call call) {
        return heldBack.remove(call).get();
    }

    @Override
    public void loseAnswer(final Call call) {
        prepare(call).get();
    }

    @Override
    public Supplier<Response> sendOpen(final Call call) {
        return gateway.open(grant(call), sessionOf(call));
    }

    private long sessionOf(final Call call) {
        return sessions.computeIfAbsent(call.actor(), any -> ++sessionLast);
    }

    /** Who says it, and in which session, is settled when it is sent. */
    private Supplier<Response> prepare(final Call call) {
        final Response unanswered = Response.of(Response.UNANSWERED);
        if (call.kind().isForSequencer()) {
            return () -> sequencer.isUp() && !cutOff.contains(call.actor()) ? ask(call) : unanswered;
        }
        final long session = sessionOf(call);
        return switch (call.kind()) {
            case OPEN ->
                () -> gateway.isUp() ? gateway.open(grant(call), session).get() : unanswered;
            case WRITE -> () -> gateway.isUp() ? gateway.write(call, session) : unanswered;
            default -> () -> gateway.isUp() ? gateway.read(call.resource()) : unanswered;
        };
    }

    private Response ask(final Call call) {
        final long clientId = clientId(call.actor());
        final Response response = sequencer.call(clientId, call);
        final long token = response.tokenOf("token");
        if (token != 0) {
            keep(call.actor(), call.resource(), token, seal(call.resource(), token, clientId));
        }
        return response;
    }

    @Override
    public void happen(final Action action) {
        switch (action.kind()) {
            case PAUSES, RESUMES -> {
                // A paused actor does nothing, which nobody notices here.
            }
            case CRASHES -> {
                clientIds.remove(action.actor());
                sessions.remove(action.actor());
                tickets.remove(action.actor());
            }
            case GETS_TICKET -> {
                clientIds.put(action.actor(), clientId(action.other()));
                tickets.put(action.actor(), new HashMap<>(ticketsOf(action.other())));
            }
            case DISK_STALLS, DISK_GOES_ON -> {
                // There is no disk: an open is answered when the scenario hears it.
            }
            case FORGES -> forge(action);
            case CUT -> cutOff.add(action.actor());
            case JOINED -> cutOff.remove(action.actor());
            case LEASE_ENDS -> sequencer.endLease(action.resource(), action.token());
            case GATEWAY_STOPS -> gateway.stop();
            case FENCES_FILL_DISK -> gateway.fillUp();
            case GATEWAY_STARTS -> {
                gateway.start();
                sessions.clear();
            }
            case SEQUENCER_STOPS -> sequencer.stop();
            case SEQUENCER_STARTS -> sequencer.start();
            case LEADER_CHANGES -> sequencer.changeLeader();
            case GRANT_LOST -> {
                sequencer.forgetLastGrant();
                history.add(Event.at(nowNs(), "sequencer", EventKind.SUFFIX_LOST));
            }
            case ALL_LOST -> {
                sequencer.loseEverything();
                history.add(Event.at(nowNs(), "sequencer", EventKind.LIFE_BEGAN).position(++lives));
            }
            default -> throw new IllegalArgumentException("action=" + action);
        }
    }

    private void forge(final Action action) {
        final long seal = action.other().isEmpty()
                ? GUESSED_SEAL
                : ticketsOf(action.other()).values().iterator().next().seal();
        keep(action.actor(), action.resource(), action.token(), seal);
    }

    @Override
    public long clientId(final String actor) {
        return clientIds.computeIfAbsent(actor, any -> ++clientIdLast);
    }

    @Override
    public History history() {
        return history;
    }

    @Override
    public long nowNs() {
        return TimeUnit.MILLISECONDS.toNanos(sequencer.nowMs());
    }

    @Override
    public List<JournalRecord> journal() {
        return gateway.journal();
    }

    @Override
    public void close() {
        gateway.close();
    }

    private Grant grant(final Call call) {
        final Seal seal = ticketsOf(call.actor()).get(new Ticket(call.resource(), call.token()));
        if (seal == null) {
            throw new IllegalStateException("no such ticket: call=" + call);
        }
        return new Grant(call.resource(), call.token(), seal.clientId(), 1, seal.seal());
    }

    private void keep(final String actor, final String resource, final long token, final long seal) {
        ticketsOf(actor).put(new Ticket(resource, token), new Seal(clientId(actor), seal));
    }

    private Map<Ticket, Seal> ticketsOf(final String actor) {
        return tickets.computeIfAbsent(actor, any -> new HashMap<>());
    }

    private long seal(final String resource, final long token, final long clientId) {
        final byte[] name = resource.getBytes(StandardCharsets.UTF_8);
        return sealer.seal(token, clientId, new UnsafeBuffer(name), 0, name.length);
    }
}
