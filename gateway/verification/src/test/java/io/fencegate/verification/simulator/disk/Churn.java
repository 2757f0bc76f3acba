package io.fencegate.verification.simulator.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.core.fence.FenceTable;
import io.fencegate.core.fence.OpenRequest;
import io.fencegate.core.fence.RecordRef;
import io.fencegate.core.fence.WriteRequest;
import io.fencegate.core.grant.PayloadCrc;
import io.fencegate.core.grant.Verdict;
import io.fencegate.storage.flow.TrimRequest;
import io.fencegate.storage.session.PendingResponse;
import io.fencegate.storage.session.ResponseKind;
import io.fencegate.storage.session.ResponseSink;
import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.SessionEnd;
import io.fencegate.storage.session.SessionLimits;
import io.fencegate.verification.simulator.environment.SeededRandom;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * One simulation run in which many names pass through a tiny fence table. Sessions open, write, mark, delete, read and
 * close at random, with new and with old grants, while the gateway is killed at any step and loses power.
 */
final class Churn {
    private static final int STEPS = 600;
    private static final int SESSIONS = 3;
    private static final long GRACE_NS = TimeUnit.MINUTES.toNanos(2);

    /** How often each notable thing has happened. */
    final Map<String, Integer> seen = new TreeMap<>();

    private final List<Ticket> tickets = new ArrayList<>();
    private final Map<String, Long> tokensTold = new HashMap<>();
    private final Set<List<Long>> acknowledged = new HashSet<>();
    private final Set<String> surelyPresent = new HashSet<>();
    private final Set<String> surelyMarked = new HashSet<>();
    private final Set<String> possiblyMarked = new HashSet<>();
    private final Map<String, Integer> deletionsSent = new HashMap<>();
    private final Map<Session, Client> clients = new HashMap<>();
    private final List<Session> sessions = new ArrayList<>();
    private final Map<Ticket, Long> graceEndsNs = new HashMap<>();
    private final SeededRandom random;
    private final SimulatedDisk disk;
    private final int capacity;
    private final int nameBytes;
    private final boolean isSynced;
    private final int idleMax;
    private ChurnGateway gateway;
    private long nowNs;

    private record Ticket(String name, long token) {}

    /** A request that awaits its response, with what was known when it was sent. */
    private record Pending(Ticket ticket, long tokenTold, boolean isDeletion, boolean wasPresent, int deletions) {}

    /** A successful open. */
    private record Writer(Ticket ticket, int handle, long[] sequence) {}

    private record Client(Deque<Pending> pending, List<Writer> writers) {}

    Churn(final long seed) {
        random = new SeededRandom(seed * 0x9E37_79B9_7F4A_7C15L);
        disk = new SimulatedDisk(seed);
        capacity = (int) random.between(1, 8);
        nameBytes = random.once(40) ? (int) random.between(12, 40) : 1024;
        isSynced = random.once(60);
        idleMax = random.once(50) ? (int) random.between(1, 3) : Integer.MAX_VALUE;
    }

    void run() {
        restart();
        for (int step = 0; step < STEPS; step++) {
            try {
                nowNs += TimeUnit.SECONDS.toNanos(random.below(8));
                gateway.rules.onTurn(nowNs, 0);
                act();
                checkMarks();
            } catch (final ProcessDiedException died) {
                restart();
            }
        }
        restart();
        gateway.close();
    }

    private void restart() {
        while (true) {
            if (gateway != null) {
                gateway.close();
                losePower();
            }
            gateway = new ChurnGateway(disk, capacity, nameBytes, isSynced);
            gateway.fences.idleMax(idleMax);
            gateway.journal.dieAfter(random.once(30) ? random.below(8) : Integer.MAX_VALUE);
            try {
                gateway.start(this::onResponse);
                break;
            } catch (final ProcessDiedException died) {
                see("start interrupted");
            }
        }
        assertEquals(
                gateway.fences.reclaimedToken(), ChurnGateway.audit(disk), "the records alone give the same minimum");
        gateway.journal.dieAfter(random.below(120));
        gateway.rules.onTurn(nowNs, 0);
        graceEndsNs.clear();
        startGracePeriods(FenceTable.NO_SESSION);
        clients.clear();
        sessions.clear();
        while (sessions.size() < SESSIONS) {
            connect();
        }
    }

    private void losePower() {
        if (random.once(70)) {
            disk.losePower(random);
            // A deletion may be lost.
            possiblyMarked.addAll(deletionsSent.keySet());
            if (!isSynced) {
                acknowledged.clear();
                surelyPresent.clear();
                surelyMarked.clear();
            }
        }
    }

    private void connect() {
        final Session session = new Session(SessionLimits.DEFAULT, 0);
        sessions.add(session);
        clients.put(session, new Client(new ArrayDeque<>(), new ArrayList<>()));
        gateway.rules.requests().onHello(session, 1, 1, 1);
    }

    private void act() {
        final Session session = random.pick(sessions);
        final List<Writer> writers = clients.get(session).writers();
        final int action = random.below(100);
        if (action < 25) {
            open(session, tickets.isEmpty() || random.once(70) ? newTicket() : random.pick(tickets));
        } else if (action < 40 && !writers.isEmpty()) {
            write(session, random.pick(writers), random.once(70));
        } else if (action < 55 && !writers.isEmpty()) {
            final Writer writer = writers.remove(random.below(writers.size()));
            gateway.rules
                    .requests()
                    .onClose(session, writer.handle(), writer.ticket().token());
        } else if (action < 62 && !tickets.isEmpty()) {
            final Ticket ticket = random.pick(tickets);
            expect(session, ticket, false);
            gateway.rules.requests().onRead(session, 0, request(ticket));
        } else if (action < 64) {
            startGracePeriods(session.number());
            gateway.rules.onEnd(session, SessionEnd.CLIENT_GONE);
            sessions.remove(session);
            connect();
        } else if (action < 66) {
            gateway.journal.checkpoint(random.between(gateway.journal.syncedPosition(), gateway.journal.position()));
        } else if (action < 69 && !writers.isEmpty()) {
            mark(session, random.pick(writers));
        } else if (action < 80) {
            gateway.journal.synced(gateway.journal.fenceOffset(), random.between(0, 1) * gateway.journal.position());
        } else {
            session.responses()
                    .release(
                            session,
                            gateway.rules.durablePosition(),
                            gateway.rules.fenceOffsetSynced(),
                            gateway.rules.sink());
        }
    }

    private Ticket newTicket() {
        final int number = random.below(20);
        tickets.add(new Ticket("n".repeat(1 + number % 7) + number, tickets.size() + 1));
        return tickets.get(tickets.size() - 1);
    }

    private void open(final Session session, final Ticket ticket) {
        final long before = gateway.fences.reclaimedToken();
        expect(session, ticket, false);
        final boolean isFull = gateway.fences.checkOpen(request(ticket), true, true) == Verdict.TABLE_FULL;
        gateway.rules.requests().onOpen(session, 0, request(ticket));
        graceEndsNs.keySet().removeIf(held -> held.name().equals(ticket.name()));
        graceEndsNs.values().removeIf(endNs -> endNs <= nowNs);
        final boolean isLost = graceEndsNs.keySet().removeIf(held -> find(held.name()) == FenceTable.NO_HANDLE);
        assertFalse(isLost && !isFull, "a table with room reclaimed a fence in its grace period");
        if (gateway.fences.reclaimedToken() > before) {
            see(isFull ? "reclaimed" : "reclaimed with room");
        }
    }

    private void startGracePeriods(final long user) {
        for (int handle = 0; handle < gateway.fences.size(); handle++) {
            if (!gateway.fences.isVacant(handle) && gateway.fences.user(handle) == user) {
                graceEndsNs.put(tickets.get((int) gateway.fences.token(handle) - 1), nowNs + GRACE_NS);
            }
        }
    }

    private void write(final Session session, final Writer writer, final boolean isDeletion) {
        if (isDeletion) {
            surelyPresent.remove(writer.ticket().name());
            surelyMarked.remove(writer.ticket().name());
            deletionsSent.merge(writer.ticket().name(), 1, Integer::sum);
        }
        expect(session, writer.ticket(), isDeletion);
        final long position = gateway.journal.position();
        gateway.rules
                .requests()
                .onWrite(
                        session,
                        new WriteRequest()
                                .header(
                                        writer.handle(),
                                        writer.ticket().token(),
                                        ++writer.sequence()[0],
                                        isDeletion ? PayloadCrc.DELETION : 0)
                                .payload(new UnsafeBuffer(new byte[0]), 0, 0));
        if (isDeletion && lastPosition(writer.handle()) > position) {
            possiblyMarked.remove(writer.ticket().name());
        }
    }

    private void mark(final Session session, final Writer writer) {
        possiblyMarked.add(writer.ticket().name());
        expect(session, writer.ticket(), false);
        gateway.rules
                .requests()
                .onTrim(
                        session,
                        new TrimRequest()
                                .set(0, writer.handle(), writer.ticket().token(), writer.sequence()[0], 0));
    }

    /** A marked name stays in the table, and a deletion frees it. */
    private void checkMarks() {
        for (final String name : surelyMarked) {
            assertNotEquals(FenceTable.NO_HANDLE, find(name), () -> "a marked name was reclaimed: " + name);
        }
        for (final String name : deletionsSent.keySet()) {
            final boolean isHeld = find(name) != FenceTable.NO_HANDLE && gateway.fences.isMarkedEmpty(find(name));
            assertFalse(isHeld && !possiblyMarked.contains(name), () -> "a deleted name is still marked: " + name);
        }
    }

    private long lastPosition(final int handle) {
        final RecordRef last = new RecordRef();
        gateway.fences.lastRecord(handle, last);
        return last.position();
    }

    private int find(final String name) {
        return gateway.fences.find(request(new Ticket(name, 1)));
    }

    private void expect(final Session session, final Ticket ticket, final boolean isDeletion) {
        final String name = ticket.name();
        clients.get(session)
                .pending()
                .add(new Pending(
                        ticket,
                        tokensTold.getOrDefault(name, 0L),
                        isDeletion,
                        surelyPresent.contains(name),
                        deletionsSent.getOrDefault(name, 0)));
    }

    private static OpenRequest request(final Ticket ticket) {
        final byte[] name = ticket.name().getBytes(StandardCharsets.UTF_8);
        return new OpenRequest().name(new UnsafeBuffer(name), 0, name.length).grant(ticket.token(), 1, 0);
    }

    private ResponseSink.Result onResponse(
            final Session session, final PendingResponse answer, final long durablePosition) {
        if (answer.kind() == ResponseKind.WELCOME) {
            return ResponseSink.Result.SENT;
        }
        final Pending request = clients.get(session).pending().remove();
        final Ticket ticket = request.ticket();
        final boolean isUndeleted = request.deletions() == deletionsSent.getOrDefault(ticket.name(), 0);
        see(answer.kind() + " " + answer.verdict());
        if (answer.verdict() == Verdict.OPENED || answer.verdict() == Verdict.ACCEPTED) {
            assertTrue(ticket.token() >= request.tokenTold(), () -> "S3: " + request);
            tokensTold.merge(ticket.name(), ticket.token(), Math::max);
        }
        if (answer.verdict() == Verdict.OPENED) {
            clients.get(session).writers().add(new Writer(ticket, answer.handle(), new long[] {answer.sequenceLast()}));
        } else if (answer.kind() == ResponseKind.TRIMMED) {
            if (answer.verdict() == Verdict.ACCEPTED && isUndeleted) {
                surelyMarked.add(ticket.name());
            }
        } else if (answer.verdict() == Verdict.ACCEPTED) {
            assertTrue(acknowledged.add(List.of(ticket.token(), answer.sequence())), () -> "S4: " + request);
            if (!request.isDeletion() && isUndeleted) {
                surelyPresent.add(ticket.name());
            }
        } else if (answer.kind() == ResponseKind.LAST_RECORD) {
            assertEquals(ticket.name(), tickets.get((int) answer.token() - 1).name(), "a read finds its own resource");
        } else if (answer.kind() == ResponseKind.REQUEST_REFUSED) {
            assertFalse(request.wasPresent() && isUndeleted, () -> "S5: " + request);
        }
        return ResponseSink.Result.SENT;
    }

    private void see(final String event) {
        seen.merge(event, 1, Integer::sum);
    }
}
