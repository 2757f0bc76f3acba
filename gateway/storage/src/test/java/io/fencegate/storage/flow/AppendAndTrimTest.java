package io.fencegate.storage.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.codecs.JournalLimits;
import io.fencegate.codecs.RecordFlags;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.packed.AppendRecords;
import io.fencegate.core.fence.GatewayScope;
import io.fencegate.core.fence.OffHeapFenceTable;
import io.fencegate.core.fence.OpenRequest;
import io.fencegate.core.fence.WriteRequest;
import io.fencegate.core.grant.PayloadCrc;
import io.fencegate.core.grant.Sealer;
import io.fencegate.core.grant.Token;
import io.fencegate.core.grant.Verdict;
import io.fencegate.storage.session.BatchHeader;
import io.fencegate.storage.session.PendingResponse;
import io.fencegate.storage.session.ResponseSink;
import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.SessionEnd;
import io.fencegate.storage.session.SessionLimits;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The rules of batches and trims, without Aeron, a journal or a clock. */
class AppendAndTrimTest {
    private static final long T1 = Token.of(1, 1);
    private static final long T2 = Token.of(1, 2);
    private static final long ANY = WireLimits.NO_OFFSET;
    private static final int PAYLOAD_LENGTH_MAX = 8;

    private final List<String> effects = new ArrayList<>();
    private final MemoryRecorder recorder = new MemoryRecorder(effects);
    private final OffHeapFenceTable fences = new OffHeapFenceTable(64, 4096, PAYLOAD_LENGTH_MAX, 1);
    private final ListCounters counters = new ListCounters();
    private final ServingRules rules = new ServingRules(
            new RulesContext(fences, Sealer.none(), recorder, recorder, true, GatewayScope.DEFAULT),
            SessionLimits.DEFAULT,
            this::onResponse,
            counters);
    private Session alice;
    private PendingResponse last;

    @BeforeEach
    void open() {
        alice = opened("orders", T1);
    }

    @AfterEach
    void freeTable() {
        fences.close();
    }

    @Test
    void aBatchIsJournaledAtItsLastPartAndAcknowledgedOnceWhenDurable() {
        final BatchHeader batch = batch(0, 1, 0, 3, 4);
        send(alice, batch, 0, "a", "");
        assertEffects();
        send(alice, batch, 2, "bcd");
        assertEquals(0, alice.responses().release(alice, recorder.position() - 1, Long.MAX_VALUE, rules.sink()));
        assertEffects("journal batch 1 [a, , bcd]", "ACCEPTED 3");

        assertEquals(recorder.position(), last.record().position());
        assertEquals(3, fences.offsetNext(0));
        assertEquals(
                PayloadCrc.fold(PayloadCrc.fold(PayloadCrc.fold(0, crc("a")), 0), crc("bcd")), fences.runningCrc(0));
        assertEquals(List.of(Verdict.ACCEPTED), counters.verdicts);
        assertEquals(4, counters.payloadBytes);
    }

    @Test
    void aRepeatIsADuplicateAlthoughItsConditionNoLongerHolds() {
        append(1, 0, "a", "b");
        assertEffects("journal batch 1 [a, b]", "ACCEPTED 2");
        send(alice, batch(0, 1, 0, 2, 2), 0, "a");
        send(alice, batch(0, 1, 0, 2, 2), 1, "b");
        assertEffects("DUPLICATE 2");
        assertEquals(recorder.position(), last.record().position());

        append(3, 0, "c");
        assertEffects("OFFSET_MISMATCH 3");
        assertEquals(2, last.sequenceExpected());
        append(4, 0, "c");
        assertEffects("SEQUENCE_GAP 4");
        assertEquals(3, last.sequenceExpected());
        append(3, 2, "c");
        append(1, 0, "a", "b");
        assertEffects("journal batch 3 [c]", "ACCEPTED 3", "DUPLICATE 2");
    }

    @Test
    void aBatchThatOverlapsOtherRecordsIsNeverAcknowledged() {
        append(1, ANY, "a", "b");
        assertEffects("journal batch 1 [a, b]", "ACCEPTED 2");
        append(2, ANY, "b", "b");
        assertEffects(refusal(Verdict.PAYLOAD_MISMATCH, T1), "PAYLOAD_MISMATCH 2");
        append(1, ANY, "a", "x");
        assertEffects(refusal(Verdict.PAYLOAD_MISMATCH, T1), "PAYLOAD_MISMATCH 1");
    }

    @Test
    void aFenceRaisedBetweenThePartsRefusesTheWholeBatch() {
        send(alice, batch(0, 1, ANY, 2, 2), 0, "a");
        opened("orders", T2);
        send(alice, batch(0, 1, ANY, 2, 2), 1, "b");
        assertEffects(refusal(Verdict.STALE_TOKEN, T2), "STALE_TOKEN 1");
        assertEquals(T2, last.fenceToken());
        assertEquals(0, fences.offsetNext(0));
    }

    @Test
    void onAFullDiskTheChunksOfOneResourceLeaveHalfOfTheReserveToOthers() {
        final Session bob = opened("ledger", T1);
        recorder.hasRoom = false;
        recorder.roomForBatch = Recorder.Room.NONE;
        recorder.snapshotReserveLength = 16 * JournalLimits.APPENDED_FIXED_LENGTH;
        append(1, ANY, "a");
        assertEffects("STORAGE_FULL 1");

        assertEquals(8, chunksAccepted(alice, 0));
        trim(alice, 8, 8);
        assertEquals(0, chunksAccepted(alice, 0), "a trim has freed nothing yet");
        assertEquals(4, chunksAccepted(bob, 1));

        recorder.hasRoom = true;
        rules.onTurn(0, 0);
        assertEquals(2, chunksAccepted(alice, 0), "the disk had space in between");
    }

    private long chunksAccepted(final Session session, final int handle) {
        final long before = fences.offsetNext(handle);
        do {
            send(
                    session,
                    batch(handle, fences.sequenceLast(handle) + 1, ANY, 1, 0).content(1, 0, RecordFlags.CHUNK),
                    0,
                    "");
            release(session);
        } while (last.verdict() == Verdict.ACCEPTED);
        assertEquals(Verdict.STORAGE_FULL, last.verdict());
        return fences.offsetNext(handle) - before;
    }

    @Test
    void aDeletionNeedsOnlyTheRoomOfATrim() {
        final WriteRequest deletion =
                new WriteRequest().header(0, T1, 1, PayloadCrc.DELETION).payload(text(""), 0, 0);
        recorder.hasRoom = false;
        recorder.hasRoomForFence = false;
        rules.requests().onWrite(alice, deletion);
        assertEffects("STORAGE_FULL 1");

        recorder.hasRoomForFence = true;
        rules.requests().onWrite(alice, deletion);
        assertEffects("journal write 1", "ACCEPTED 1");
    }

    @Test
    void oneBadRecordRefusesAll() {
        send(alice, batch(0, 1, ANY, 2, 10), 0, "123456789");
        send(alice, batch(0, 1, ANY, 2, 10), 1, "b");
        assertEffects("TOO_LARGE 1");
        // The second is the checksum of a deletion.
        for (final int crc : new int[] {1, -1}) {
            final AppendRequest part = part(batch(0, 1, ANY, 2, 1), 0, "", "a");
            ((UnsafeBuffer) part.records().buffer()).putInt(0, crc);
            assertTrue(rules.requests().onAppend(alice, part));
            assertEffects("CORRUPT_PAYLOAD 1");
        }
        append(1, ANY, "a");
        assertEffects("journal batch 1 [a]", "ACCEPTED 1");
    }

    @Test
    void valuesOutOfRangeAreMalformed() {
        append(1, -2, "a");
        append(0, ANY, "a", "b");
        send(alice, batch(0, 1, ANY, 1, 1).content(1, 1, RecordFlags.CHUNK_LAST), 0, "a");
        append(Long.MAX_VALUE, ANY, "a", "b");
        assertEffects("MALFORMED 1", "MALFORMED 0", "MALFORMED 1", "MALFORMED " + Long.MAX_VALUE);
    }

    @Test
    void aPartThatDoesNotContinueItsBatchEndsIt() {
        final BatchHeader batch = batch(0, 1, ANY, 3, 3);
        final List<AppendRequest> wrongParts = List.of(
                part(batch, 2, "c"),
                part(batch(0, 2, ANY, 3, 3), 1, "b"),
                part(batch(1, 1, ANY, 3, 3), 1, "b"),
                part(batch(0, 1, ANY, 3, 3).target(0, T2, 1, ANY), 1, "b"),
                part(batch(0, 1, 0, 3, 3), 1, "b"),
                part(batch(0, 1, ANY, 4, 3), 1, "b"),
                part(batch(0, 1, ANY, 3, 4), 1, "b"),
                part(batch(0, 1, ANY, 3, 3).content(3, 3, RecordFlags.CHUNK), 1, "b"),
                part(batch, 1, "bcd"),
                part(batch, 1, "b", ""),
                part(batch(0, 1, ANY, 3, Integer.MIN_VALUE), 0, "b"));
        for (final AppendRequest wrong : wrongParts) {
            send(alice, batch, 0, "a");
            assertTrue(rules.requests().onAppend(alice, wrong));
            send(alice, batch, 1, "b", "c");
            assertEffects("MALFORMED 0", "MALFORMED 0");
        }
        send(alice, batch, 0, "x");
        append(1, ANY, "a");
        assertEffects("journal batch 1 [a]", "ACCEPTED 1");
    }

    @Test
    void theLastPartWaitsForSpaceThatIsComingAndIsRefusedOtherwise() {
        final BatchHeader batch = batch(0, 1, ANY, 2, 2);
        recorder.roomForBatch = Recorder.Room.SOON;
        send(alice, batch, 0, "a");
        rules.onTurn(7, 0);
        assertFalse(rules.requests().onAppend(alice, part(batch, 1, "b")));
        assertEquals(0, alice.silentNs(7));
        assertEffects();
        recorder.roomForBatch = Recorder.Room.AVAILABLE;
        send(alice, batch, 1, "b");
        assertEffects("journal batch 1 [a, b]", "ACCEPTED 2");

        recorder.roomForBatch = Recorder.Room.NONE;
        append(3, ANY, "c", "d");
        assertEffects("STORAGE_FULL 3");
        assertEquals(2, fences.offsetNext(0));
    }

    @Test
    void aPausedClientLosesItsBufferOnlyWhenAnotherNeedsIt() {
        final List<Session> paused = fillPool();
        final BatchHeader batch = batch(0, 1, ANY, 2, 2);
        rules.onTurn(StagingBuffer.PAUSE_MAX_NS, 0);
        assertFalse(rules.requests().onAppend(alice, part(batch, 0, "a")));
        rules.onTurn(StagingBuffer.PAUSE_MAX_NS + 1, 0);
        send(alice, batch, 0, "a");
        send(paused.get(0), batch(1, 1, ANY, 3, 3), 1, "y", "z");
        send(alice, batch, 1, "b");
        assertEffects("journal batch 1 [a, b]", "ACCEPTED 2");
        release(paused.get(0));
        assertEffects("OVERLOADED 1");

        send(paused.get(1), batch(2, 1, ANY, 3, 3), 1, "y", "z");
        assertEffects("journal batch 1 [x, y, z]");
    }

    @Test
    void aClientThatTricklesItsPartsLosesItsBufferTooAndOneThatEndsFreesIt() {
        final List<Session> slow = fillPool();
        rules.onTurn(StagingBuffer.PAUSE_MAX_NS, 0);
        IntStream.range(0, slow.size()).forEach(i -> send(slow.get(i), batch(i + 1, 1, ANY, 3, 3), 1, "y"));
        final AppendRequest first = part(batch(0, 1, ANY, 2, 2), 0, "a");
        assertFalse(rules.requests().onAppend(alice, first));
        rules.onEnd(slow.get(3), SessionEnd.CLIENT_GONE);
        assertTrue(rules.requests().onAppend(alice, first));

        final Session bob = opened("stock", T1);
        final AppendRequest ofBob = part(batch(fences.size() - 1, 1, ANY, 2, 2), 0, "a");
        assertFalse(rules.requests().onAppend(bob, ofBob));
        rules.onTurn(2 * StagingBuffer.PAUSE_MAX_NS, 0);
        assertTrue(rules.requests().onAppend(bob, ofBob));
    }

    @Test
    void slowSendersThatMakeProgressKeepTheirBuffers() {
        final List<Session> slow = fillPool();
        final String[] records = Collections.nCopies(200, "12345678").toArray(String[]::new);
        final int count = 5 * records.length;
        for (int index = 0; index < count; index += records.length) {
            // After a pause, each sends 12.5 KiB a second.
            rules.onTurn(index == 0 ? 0 : TimeUnit.MILLISECONDS.toNanos(4_750 + 250L * index / records.length), 0);
            assertFalse(index > 0 && rules.requests().onAppend(alice, part(batch(0, 1, ANY, 2, 2), 0, "a")));
            for (int i = 0; i < slow.size(); i++) {
                send(slow.get(i), batch(i + 1, 1, ANY, count, 8 * count), index, records);
            }
        }
        assertEquals(Collections.nCopies(slow.size(), Verdict.ACCEPTED), counters.verdicts);
    }

    @Test
    void aFreeBufferGoesToTheLongestWaiterThatStillWantsIt() {
        final Session busy = fillPool().get(0);
        final Session bob = opened("stock", T1);
        final BatchHeader batch = batch(0, 1, ANY, 2, 2);
        assertFalse(rules.requests().onAppend(alice, part(batch, 0, "a")));
        assertFalse(rules.requests().onAppend(bob, part(batch(fences.size() - 1, 1, ANY, 2, 2), 0, "a")));

        send(busy, batch(1, 1, ANY, 3, 3), 1, "y", "z");
        final AppendRequest next = part(batch(1, 4, ANY, 2, 2), 0, "x");
        assertFalse(rules.requests().onAppend(busy, next));
        send(alice, batch, 0, "a");
        send(alice, batch, 1, "b");
        assertFalse(rules.requests().onAppend(busy, next));
        rules.onTurn(StagingPool.ABSENCE_MAX_NS + 1, 0);
        assertTrue(rules.requests().onAppend(busy, next));
    }

    @Test
    void onlyAnAcceptableBatchOfSeveralPartsNeedsABuffer() {
        fillPool();
        final BatchHeader tooMany = batch(0, 1, ANY, WireLimits.BATCH_COUNT_MAX + 1, 0);
        IntStream.range(0, tooMany.count()).forEach(index -> send(alice, tooMany, index, ""));
        assertEffects("TOO_LARGE 1");
        send(alice, batch(0, 1, ANY, 2, WireLimits.BATCH_LENGTH_MAX + 1), 0, "a");
        send(alice, batch(1, 1, ANY, 2, 2), 0, "a");
        send(alice, batch(0, 1, 5, 2, 2), 0, "a");
        append(1, ANY, "a", "b");
        assertEffects("journal batch 1 [a, b]", "ACCEPTED 2");
    }

    @Test
    void aTrimNeedsTheHoldersLastSequenceAndNeverPassesTheNextOffset() {
        append(1, ANY, "a", "b");
        assertEffects("journal batch 1 [a, b]", "ACCEPTED 2");
        trim(alice, 1, 1);
        trim(alice, 3, 1);
        trim(alice, 2, -1);
        trim(alice, -1, 0);
        trim(alice, 2, 3);
        assertEffects("SEQUENCE_GAP 0", "SEQUENCE_GAP 0", "MALFORMED 0", "MALFORMED 0", "OFFSET_MISMATCH 0");
        assertEquals(2, last.offset());

        recorder.hasRoom = false;
        trim(alice, 2, 2);
        assertEquals(0, alice.responses().release(alice, recorder.position() - 1, Long.MAX_VALUE, rules.sink()));
        assertEffects("journal trim 2", "ACCEPTED 0");
        assertEquals(2, last.offset());
        recorder.hasRoomForFence = false;
        trim(alice, 2, 2);
        assertEffects("STORAGE_FULL 0");
    }

    @Test
    void aTrimIsFencedLikeAWrite() {
        final Session bob = opened("stock", T1);
        trim(bob, 0, 0);
        release(bob);
        assertEffects(refusal(Verdict.NOT_OWNER, T1), "NOT_OWNER 0");
        opened("orders", T2);
        trim(alice, 0, 0);
        assertEffects(refusal(Verdict.STALE_TOKEN, T2), "STALE_TOKEN 0");
        assertEquals(T2, last.fenceToken());
    }

    @Test
    void provisionalOffsetsAreNeitherUsedNorShown() {
        append(1, ANY, "a");
        fences.isNumbered(false);
        append(2, ANY, "b");
        trim(alice, 1, 0);
        rules.requests().onReadByHandle(alice, 1, 0);
        assertEffects("journal batch 1 [a]", "ACCEPTED 1", "UNSUPPORTED 2", "UNSUPPORTED 0", "FOUND 1");
        assertFalse(last.hasOffset());
        opened("orders", T2);
        assertFalse(last.hasOffset());
    }

    /** Returns sessions that have each sent the first of three parts, to the handles from 1 on. */
    private List<Session> fillPool() {
        final List<Session> sessions = new ArrayList<>();
        for (int handle = 1; handle <= StagingPool.BUFFERS; handle++) {
            final Session session = opened("r" + handle, T1);
            send(session, batch(handle, 1, ANY, 3, 3), 0, "x");
            sessions.add(session);
        }
        return sessions;
    }

    private Session opened(final String resource, final long token) {
        final Session session = new Session(SessionLimits.DEFAULT, 0);
        rules.requests().onHello(session, 1, 9, WireLimits.PROTOCOL_VERSION);
        rules.requests()
                .onOpen(
                        session,
                        2,
                        new OpenRequest()
                                .name(text(resource), 0, resource.length())
                                .grant(token, 9, 0));
        release(session);
        assertEquals(Verdict.OPENED, last.verdict());
        effects.clear();
        counters.verdicts.clear();
        return session;
    }

    private void append(final long sequence, final long offsetExpected, final String... payloads) {
        final int length = String.join("", payloads).length();
        send(alice, batch(0, sequence, offsetExpected, payloads.length, length), 0, payloads);
    }

    private void trim(final Session session, final long sequence, final long offsetBefore) {
        rules.requests().onTrim(session, new TrimRequest().set(1, 0, T1, sequence, offsetBefore));
    }

    private void send(final Session session, final BatchHeader batch, final int index, final String... payloads) {
        assertTrue(rules.requests().onAppend(session, part(batch, index, payloads)));
    }

    private static BatchHeader batch(
            final int handle, final long sequence, final long offsetExpected, final int count, final int length) {
        return new BatchHeader().target(handle, T1, sequence, offsetExpected).content(count, length, RecordFlags.NONE);
    }

    private static AppendRequest part(final BatchHeader batch, final int index, final String... payloads) {
        final UnsafeBuffer records = new UnsafeBuffer(new byte[4096]);
        int length = 0;
        for (final String payload : payloads) {
            length = AppendRecords.put(records, length, crc(payload), text(payload), 0, payload.length());
        }
        final AppendRequest part = new AppendRequest();
        part.header()
                .target(batch.handle(), batch.token(), batch.sequence(), batch.offsetExpected())
                .content(batch.count(), batch.payloadLength(), batch.flags());
        assertTrue(part.tryWrap(index, records, 0, length));
        return part;
    }

    private static String refusal(final Verdict verdict, final long fence) {
        return "journal refusal " + verdict + " " + T1 + " of 9 fence " + fence + " omitted 0 name ";
    }

    private static UnsafeBuffer text(final String text) {
        return new UnsafeBuffer(text.getBytes(StandardCharsets.US_ASCII));
    }

    private static int crc(final String payload) {
        return new PayloadCrc().compute(text(payload), 0, payload.length());
    }

    private void release(final Session session) {
        session.responses().release(session, Long.MAX_VALUE, Long.MAX_VALUE, rules.sink());
    }

    /** Sends Alice's responses, and compares all that has happened since the last call. */
    private void assertEffects(final String... expected) {
        release(alice);
        assertEquals(List.of(expected), effects);
        effects.clear();
    }

    private ResponseSink.Result onResponse(
            final Session session, final PendingResponse response, final long durablePosition) {
        effects.add(response.verdict() + " " + response.sequence());
        last = response;
        return ResponseSink.Result.SENT;
    }
}
