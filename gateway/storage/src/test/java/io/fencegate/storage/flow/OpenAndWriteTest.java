package io.fencegate.storage.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.packed.AppendRecords;
import io.fencegate.core.fence.GatewayScope;
import io.fencegate.core.fence.OffHeapFenceTable;
import io.fencegate.core.fence.OpenRequest;
import io.fencegate.core.grant.PayloadCrc;
import io.fencegate.core.grant.Sealer;
import io.fencegate.core.grant.Token;
import io.fencegate.core.grant.Verdict;
import io.fencegate.storage.session.PendingResponse;
import io.fencegate.storage.session.ResponseSink;
import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.SessionLimits;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The rules of an open that brings its first batch, without Aeron, a journal or a clock. */
class OpenAndWriteTest {
    private static final long T1 = Token.of(1, 1);
    private static final long T2 = Token.of(1, 2);
    private static final long ANY = WireLimits.NO_OFFSET;

    private final MemoryRecorder recorder = new MemoryRecorder(new ArrayList<>());
    private final OffHeapFenceTable fences = new OffHeapFenceTable(16, 1024, 8, 1);
    private final ListCounters counters = new ListCounters();
    private final List<String> responses = new ArrayList<>();
    private ServingRules rules = rules(true);

    @AfterEach
    void freeTable() {
        fences.close();
    }

    @Test
    void theResponseWaitsForTheFenceAndTheRecords() {
        final Session session = send(T1, 0, "a", "b");
        assertEquals(0, session.responses().release(session, recorder.position() - 1, Long.MAX_VALUE, rules.sink()));
        assertEquals(0, session.responses().release(session, Long.MAX_VALUE, 0, rules.sink()));
        assertEquals("OPENED_AND_WRITTEN sequenceLast=2 base=0", responseOf(session));
        assertEquals(session.number(), fences.owner(0));
        assertEquals(List.of(Verdict.OPENED, Verdict.ACCEPTED), counters.verdicts);
    }

    @Test
    void aStoredBatchIsAcknowledgedAlthoughAHigherTokenHasOvertakenIt() {
        final Session first = send(T1, ANY, "a");
        assertEquals("OPENED_AND_WRITTEN sequenceLast=1 base=1", responseOf(send(T2, 1, "b")));
        assertEquals("OPENED_AND_WRITTEN sequenceLast=1 base=0", responseOf(first));
    }

    @Test
    void aStaleTokenWritesNothing() {
        send(T2, ANY, "a");
        assertEquals("OPEN_REFUSED sequenceLast=0 base=0", responseOf(send(T1, ANY, "b")));
        assertEquals(1, fences.offsetNext(0));
    }

    @Test
    void onlyTheOpenThatRaisesTheFenceWrites() {
        assertPlainOpen(send(T1, 5, "mismatch"));
        assertPlainOpen(send(T1, ANY, "late"));
    }

    @Test
    void aBatchWithOneBadRecordIsDroppedWhole() {
        assertPlainOpen(send(T1, ANY, "a", "far too long"));
    }

    @ParameterizedTest
    @EnumSource(names = {"SOON", "NONE"})
    void aBatchWithoutRoomIsDropped(final Recorder.Room room) {
        recorder.roomForBatch = room;
        assertPlainOpen(send(T1, ANY, "a"));
    }

    @Test
    void noRecordIsVisibleBeforeItsFenceIsDurable() {
        rules = rules(false);
        assertPlainOpen(send(T1, ANY, "a"));
    }

    private void assertPlainOpen(final Session session) {
        assertNotEquals(session.number(), fences.owner(0), "the session owns nothing before the response");
        assertEquals("OPENED sequenceLast=0 base=0", responseOf(session));
        assertEquals(session.number(), fences.owner(0));
    }

    private ServingRules rules(final boolean isSynced) {
        final RulesContext context =
                new RulesContext(fences, Sealer.none(), recorder, recorder, isSynced, GatewayScope.DEFAULT);
        return new ServingRules(context, SessionLimits.DEFAULT, this::onResponse, counters);
    }

    private ResponseSink.Result onResponse(
            final Session session, final PendingResponse response, final long durablePosition) {
        responses.add(response.kind() + " sequenceLast=" + response.sequenceLast() + " base=" + response.offset());
        return ResponseSink.Result.SENT;
    }

    private Session send(final long token, final long offsetExpected, final String... payloads) {
        final Session session = new Session(SessionLimits.DEFAULT, 0);
        rules.requests().onHello(session, 1, 9, WireLimits.PROTOCOL_VERSION);
        responseOf(session);
        final UnsafeBuffer records = new UnsafeBuffer(new byte[128]);
        int length = 0;
        for (final String payload : payloads) {
            final int crc = new PayloadCrc().compute(text(payload), 0, payload.length());
            length = AppendRecords.put(records, length, crc, text(payload), 0, payload.length());
        }
        final AppendRequest batch = new AppendRequest();
        assertTrue(batch.tryWrapFirst(token, offsetExpected, records, 0, length));
        rules.requests()
                .onOpenAndWrite(
                        session, 2, new OpenRequest().name(text("r"), 0, 1).grant(token, 9, 0), batch);
        return session;
    }

    private String responseOf(final Session session) {
        assertEquals(1, session.responses().release(session, Long.MAX_VALUE, Long.MAX_VALUE, rules.sink()));
        return responses.remove(0);
    }

    private static UnsafeBuffer text(final String text) {
        return new UnsafeBuffer(text.getBytes(StandardCharsets.US_ASCII));
    }
}
