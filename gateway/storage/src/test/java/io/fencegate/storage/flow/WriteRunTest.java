package io.fencegate.storage.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.WireTemplates;
import io.fencegate.codecs.packed.AppendRecords;
import io.fencegate.core.fence.GatewayScope;
import io.fencegate.core.fence.OffHeapFenceTable;
import io.fencegate.core.fence.OpenRequest;
import io.fencegate.core.grant.PayloadCrc;
import io.fencegate.core.grant.Sealer;
import io.fencegate.core.grant.Token;
import io.fencegate.storage.session.PendingResponse;
import io.fencegate.storage.session.ResponseSink;
import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.SessionLimits;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The rules of a run of writes, without Aeron, a journal or a clock. */
class WriteRunTest {
    private static final long TOKEN = Token.of(1, 1);
    private static final SessionLimits LIMITS = SessionLimits.DEFAULT.withResponsesPendingMax(4);

    private final MemoryRecorder recorder = new MemoryRecorder(new ArrayList<>());
    private final OffHeapFenceTable fences = new OffHeapFenceTable(16, 1024, 8, 1);
    private final List<String> responses = new ArrayList<>();
    private final ServingRules rules = new ServingRules(
            new RulesContext(fences, Sealer.none(), recorder, recorder, false, GatewayScope.DEFAULT),
            LIMITS,
            this::onResponse,
            new ListCounters());
    private final Session session = new Session(LIMITS, 0);

    @BeforeEach
    void open() {
        rules.requests().onHello(session, 1, 9, WireLimits.PROTOCOL_VERSION);
        rules.requests()
                .onOpen(session, 2, new OpenRequest().name(text("r"), 0, 1).grant(TOKEN, 9, 0));
        takeResponses();
    }

    @AfterEach
    void freeTable() {
        fences.close();
    }

    @Test
    void eachWriteHasItsOwnVerdict() {
        assertTrue(send(1, "a", "far too long", "c"));
        assertEquals(List.of("1 ACCEPTED", "2 TOO_LARGE", "3 SEQUENCE_GAP"), takeResponses());
    }

    @Test
    void aRunContinuesWhereTheResponseQueueWasFull() {
        assertFalse(send(1, "a", "b", "c", "d", "e", "f"));
        assertEquals(List.of("1 ACCEPTED", "2 ACCEPTED", "3 ACCEPTED", "4 ACCEPTED", "5 OVERLOADED"), takeResponses());
        assertTrue(send(1, "a", "b", "c", "d", "e", "f"));
        assertEquals(List.of("6 SEQUENCE_GAP"), takeResponses());
        assertTrue(send(5, "e", "f"));
        assertEquals(List.of("5 ACCEPTED", "6 ACCEPTED"), takeResponses());
    }

    @Test
    void aRunWaitsForRoomInTheJournal() {
        recorder.recordsMax = 0;
        assertFalse(send(1, "a", "b"));
        assertEquals(List.of(), takeResponses());
        assertFalse(RequestFilter.NO_WRITE.accepts(WireTemplates.WRITE_RUN));
    }

    @Test
    void aRunBeforeTheHelloIsRefusedOnce() {
        final Session stranger = new Session(LIMITS, 0);
        assertTrue(rules.requests().onWriteRun(stranger, run(1, "a", "b")));
        stranger.responses().release(stranger, Long.MAX_VALUE, Long.MAX_VALUE, rules.sink());
        assertEquals(List.of("0 MALFORMED"), responses);
    }

    private boolean send(final long sequence, final String... payloads) {
        return rules.requests().onWriteRun(session, run(sequence, payloads));
    }

    private static WriteRunRequest run(final long sequence, final String... payloads) {
        final UnsafeBuffer records = new UnsafeBuffer(new byte[128]);
        int length = 0;
        for (final String payload : payloads) {
            final int crc = new PayloadCrc().compute(text(payload), 0, payload.length());
            length = AppendRecords.put(records, length, crc, text(payload), 0, payload.length());
        }
        final WriteRunRequest run = new WriteRunRequest().header(0, TOKEN, sequence);
        assertTrue(run.tryWrap(records, 0, length));
        return run;
    }

    private ResponseSink.Result onResponse(
            final Session receiver, final PendingResponse response, final long durablePosition) {
        responses.add(response.sequence() + " " + response.verdict());
        return ResponseSink.Result.SENT;
    }

    private List<String> takeResponses() {
        session.responses().release(session, Long.MAX_VALUE, Long.MAX_VALUE, rules.sink());
        final List<String> taken = List.copyOf(responses);
        responses.clear();
        return taken;
    }

    private static UnsafeBuffer text(final String text) {
        return new UnsafeBuffer(text.getBytes(StandardCharsets.US_ASCII));
    }
}
