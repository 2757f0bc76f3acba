package io.fencegate.verification.simulator.gateway;

import io.fencegate.storage.flow.DutyCycle;
import io.fencegate.storage.flow.EventLoopCounters;
import io.fencegate.storage.flow.GatewayRules;
import io.fencegate.storage.flow.RecoveringRules;
import io.fencegate.storage.flow.RequestHandler;
import io.fencegate.storage.session.PendingResponse;
import io.fencegate.storage.session.ResponseKind;
import io.fencegate.storage.session.ResponseSink;
import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.SessionEnd;
import io.fencegate.verification.simulator.environment.SeededRandom;
import io.fencegate.verification.simulator.fetch.FetchRequest;
import io.fencegate.verification.simulator.fetch.FetchServer;
import io.fencegate.verification.simulator.fetch.FetchSource;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The client side of a simulated gateway process: its connections and the shipped event loop. One thread. */
public final class FrontEnd {
    private static final int OVERHEARD_MAX = 64;

    private final Map<Connection, SimulatedSession> sessions = new LinkedHashMap<>();
    private final Set<Connection> ended = new HashSet<>();
    private final ArrayDeque<Request> overheard = new ArrayDeque<>();
    private final EventLoopCounters verdicts = new UncountedVerdicts();
    private final GatewaySettings settings;
    private final SeededRandom random;
    private final Host host;
    private final FetchServer fetches;
    private DutyCycle duty;
    private SimulatedSession selected;
    private Request served;

    /** The process that has this front end. */
    public interface Host {
        /** {@return the ID of its journal} */
        long journalId();

        /** {@return the generation of its journal} */
        long generation();

        /** Called when an OPENED has been sent. @param answer borrowed */
        void onOpened(PendingResponse answer);
    }

    /**
     * Creates a front end that is not started.
     *
     * @param settings of the gateway
     * @param random decides which responses meet back pressure
     * @param host the process
     */
    public FrontEnd(final GatewaySettings settings, final SeededRandom random, final Host host) {
        this.settings = settings;
        this.random = random;
        this.host = host;
        fetches = new FetchServer(random);
    }

    /** Starts an event loop that refuses sessions. @param nowNs the process's clock */
    public void start(final long nowNs) {
        duty = new DutyCycle(new RecoveringRules(this::send, verdicts), verdicts, nowNs);
    }

    /** Begins to serve. @param rules that decide requests @param journal for fetches @param nowNs the process's clock */
    public void serve(final GatewayRules rules, final FetchSource journal, final long nowNs) {
        fetches.serve(journal);
        duty.setRules(rules, nowNs);
    }

    /** Ends all sessions without their pending responses, and refuses new ones. @param nowNs the process's clock */
    public void standBy(final long nowNs) {
        fetches.stop();
        duty.endSessions(SessionEnd.NOT_LEADER);
        duty.setRules(new RecoveringRules(this::send, verdicts), nowNs);
    }

    /** Drops all connections, because the process has died. */
    public void onKilled() {
        fetches.stop();
        sessions.values().forEach(session -> session.connection().refuse());
        ended.addAll(sessions.keySet());
        sessions.clear();
        selected = null;
    }

    /** Queues a request for the event loop. @param request that has arrived @param nowNs the process's clock */
    public void onRequest(final Request request, final long nowNs) {
        final Connection connection = request.connection();
        if (ended.contains(connection)) {
            return;
        }
        if (overheard.size() == OVERHEARD_MAX) {
            overheard.poll();
        }
        overheard.add(request);
        SimulatedSession session = sessions.get(connection);
        if (session == null) {
            session = new SimulatedSession(this, connection, new Session(settings.sessions(), nowNs));
            sessions.put(connection, session);
            duty.admit(session);
        }
        session.add(request);
    }

    /** Queues a fetch. @param request that has arrived @param nowNs the process's clock */
    public void onFetch(final FetchRequest request, final long nowNs) {
        fetches.onRequest(request, nowNs);
    }

    /** Runs one duty cycle. @param nowNs the process's clock */
    public void doWork(final long nowNs) {
        duty.startCycle(nowNs, nowNs);
        duty.serve();
        fetches.doWork(nowNs);
        if (duty.isSessionCheckDue()) {
            duty.checkSessions();
        }
    }

    /** {@return whether requests are waiting to be read} */
    public boolean hasRequests() {
        for (final SimulatedSession session : sessions.values()) {
            if (session.hasRequests() && session.session().isRead()) {
                return true;
            }
        }
        return false;
    }

    /** {@return the latest requests, which an eavesdropper may have seen} */
    public List<Request> overheard() {
        return List.copyOf(overheard);
    }

    /** {@return the sink that sends responses to the clients} */
    public ResponseSink responses() {
        return this::send;
    }

    /** {@return counters that discard their counts} */
    public EventLoopCounters verdicts() {
        return verdicts;
    }

    Request served() {
        return served;
    }

    int requestsPerTurn() {
        return settings.requestsPerTurn();
    }

    RequestHandler requests() {
        return duty.requests();
    }

    void serves(final Request request) {
        served = request;
    }

    void select(final SimulatedSession session) {
        selected = session;
    }

    void onEnded(final SimulatedSession session) {
        sessions.remove(session.connection());
        ended.add(session.connection());
        session.connection().refuse();
    }

    private ResponseSink.Result send(final Session session, final PendingResponse answer, final long durablePosition) {
        if (random.once(settings.blockedPercent())) {
            return ResponseSink.Result.BLOCKED;
        }
        final Connection connection = selected.connection();
        final Reply reply = answer.kind() == ResponseKind.WELCOME
                ? Reply.welcome(connection, answer, session, host.journalId(), host.generation())
                : Reply.of(connection, answer, session);
        connection.replies().send(reply);
        if (answer.kind() == ResponseKind.OPENED || answer.kind() == ResponseKind.OPENED_AND_WRITTEN) {
            host.onOpened(answer);
        }
        return ResponseSink.Result.SENT;
    }
}
