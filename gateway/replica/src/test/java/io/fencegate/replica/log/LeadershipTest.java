package io.fencegate.replica.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.cluster.rules.Rounds;
import io.fencegate.codecs.WireLimits;
import io.fencegate.core.fence.GatewayScope;
import io.fencegate.core.fence.OpenRequest;
import io.fencegate.core.fence.WriteRequest;
import io.fencegate.core.grant.Sealer;
import io.fencegate.core.grant.Token;
import io.fencegate.core.grant.Verdict;
import io.fencegate.storage.flow.EventLoopCounters;
import io.fencegate.storage.flow.GatewayRules;
import io.fencegate.storage.flow.RequestHandler;
import io.fencegate.storage.session.PendingResponse;
import io.fencegate.storage.session.ResponseSink;
import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.SessionLimits;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What each response of a leader waits for. The resources "a" and "b" start with one record each. */
class LeadershipTest {
    private static final long TOKEN = Token.of(1, 1);
    private static final int HANDLE_OF_B = 1;

    private final MemoryMember member = new MemoryMember();
    private final LeaderMemory memory = LeaderMemory.of(member.fences);
    private final LogAdapter adapter = new LogAdapter();
    private final Rounds rounds = new Rounds(0, 3);
    private final List<DirectBuffer> uncommitted = new ArrayList<>();
    private final List<Verdict> sent = new ArrayList<>();
    private final Session writer = new Session(SessionLimits.DEFAULT, 0);
    private final Session reader = new Session(SessionLimits.DEFAULT, 0);
    private Leadership leadership;
    private long logPosition;

    @BeforeEach
    void lead() {
        leadership = new Leadership(
                member.state,
                memory,
                new Leadership.Settings(Sealer.none(), SessionLimits.DEFAULT, GatewayScope.DEFAULT),
                this::onResponse,
                new NoCounters(),
                () -> false,
                () -> 0);
        answer();
        assertEquals(1, uncommitted.size(), "the first barrier is an entry");
        commit();
        for (final Session session : List.of(writer, reader)) {
            request(session, requests -> requests.onHello(session, 1, 1, WireLimits.PROTOCOL_VERSION));
            answer();
        }
        for (final String resource : List.of("a", "b")) {
            request(
                    writer,
                    requests -> requests.onOpen(writer, 1, named(resource).grant(TOKEN, 1, 0)));
            commit();
            write(member.fences.find(named(resource)), 1);
            commit();
        }
        assertEquals(2, rounds.started(), "only the hellos have needed rounds");
        sent.clear();
    }

    @AfterEach
    void freeTables() {
        memory.close();
        member.close();
    }

    @Test
    void requestsThatChangeNothingWaitForARoundAndAppendNothing() {
        read("a");
        assertEquals(List.of(), sent);
        answer();
        read("unknown");
        answer();
        write(HANDLE_OF_B, 1);
        answer();

        assertEquals(List.of(Verdict.FOUND, Verdict.UNKNOWN_RESOURCE, Verdict.DUPLICATE), sent);
        assertEquals(List.of(), uncommitted);
    }

    @Test
    void aRoundServesOnlyTheReadsThatArrivedBeforeIt() {
        read("a");
        read("a");
        read("b");

        answer();
        assertEquals(1, sent.size());
        answer();
        assertEquals(3, sent.size());
    }

    @Test
    void aReadWaitsOnlyForTheRecordThatItReturns() {
        write(HANDLE_OF_B, 2);
        read("a");
        answer();
        assertEquals(List.of(Verdict.FOUND), sent);

        read("b");
        answer();
        assertEquals(List.of(Verdict.FOUND), sent);
        commit();
        assertEquals(List.of(Verdict.FOUND, Verdict.ACCEPTED, Verdict.FOUND), sent);
    }

    @Test
    void aRefusalWaitsForTheRecordsBeforeIt() {
        request(writer, requests -> requests.onOpen(writer, 1, named("c").grant(TOKEN, 1, 0)));
        read("c");
        answer();
        assertEquals(List.of(), sent);

        commit();
        assertEquals(List.of(Verdict.OPENED, Verdict.NO_RECORD), sent);
    }

    @Test
    void anEntryReplacesARoundOnceAFollowerLacksRounds() {
        read("a");
        rounds.onQuorum(false, 0, 0);
        dutyCycle();
        assertEquals(1, uncommitted.size());
        commit();
        read("b");
        commit();

        assertEquals(List.of(Verdict.FOUND, Verdict.FOUND), sent);
    }

    private void read(final String resource) {
        request(reader, requests -> requests.onRead(reader, 1, named(resource)));
    }

    private void write(final int handle, final long sequence) {
        final WriteRequest write =
                new WriteRequest().header(handle, TOKEN, sequence, 0).payload(new UnsafeBuffer(new byte[0]), 0, 0);
        request(writer, requests -> requests.onWrite(writer, write));
    }

    private void request(final Session session, final Consumer<RequestHandler> request) {
        request.accept(leadership.rules().requests());
        leadership.rules().onRequests(session, 1);
        dutyCycle();
    }

    /** A majority answers the last round. */
    private void answer() {
        rounds.onQuorum(true, rounds.started(), 0);
        dutyCycle();
    }

    private void commit() {
        for (final DirectBuffer entry : uncommitted) {
            leadership.onApplied(++logPosition, adapter.apply(member.state, entry, 0, entry.capacity()));
        }
        uncommitted.clear();
        leadership.onConfirmed(logPosition);
        dutyCycle();
    }

    private void dutyCycle() {
        leadership.onAnswered(rounds);
        final GatewayRules rules = leadership.rules();
        for (final Session session : List.of(writer, reader)) {
            session.responses().release(session, rules.durablePosition(), rules.fenceOffsetSynced(), rules.sink());
        }
        leadership.flush(this::append, rounds);
    }

    private boolean append(final DirectBuffer buffer, final int offset, final int length) {
        final byte[] entry = new byte[length];
        buffer.getBytes(offset, entry);
        return uncommitted.add(new UnsafeBuffer(entry));
    }

    private ResponseSink.Result onResponse(final Session session, final PendingResponse response, final long durable) {
        sent.add(response.verdict());
        return ResponseSink.Result.SENT;
    }

    private static OpenRequest named(final String resource) {
        return new OpenRequest()
                .name(new UnsafeBuffer(resource.getBytes(StandardCharsets.US_ASCII)), 0, resource.length());
    }

    private static final class NoCounters implements EventLoopCounters {
        @Override
        public void count(final Verdict verdict) {}

        @Override
        public void accepted(final int payloadLength) {}

        @Override
        public void sessions(final int count) {}

        @Override
        public void countBackPressure() {}

        @Override
        public void countBlocked() {}
    }
}
