package io.fencegate.replica.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.core.fence.OffHeapFenceTable;
import io.fencegate.core.fence.OpenRequest;
import io.fencegate.core.fence.WriteRequest;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.replica.state.DivergedJournalException;
import io.fencegate.replica.state.LogPoint;
import io.fencegate.replica.state.ReplicaJournal;
import io.fencegate.replica.state.ReplicaState;
import io.fencegate.replica.state.UnfitMemberException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The bytes of log entries and snapshots, and what a member makes of an entry. */
class LogFormatTest implements ReplicaJournal {
    private static final LogPoint START = new LogPoint(0x11, 1, 0x22);

    /** Version 1: a fence of "a" with token 7 at position 2, and a write of "hi" at position 3. */
    private static final String BATCH = "0102474622000000110000000000000001000000000000000100000000000000"
            + "0014dfd04f00000038000200ee1302000200000000000000000000000000000033000000000000000000000000000000"
            + "0700000000000000080000000000000000000000000000000100610000000000"
            + "f17816174a00000034000300ee1302000300000000000000000000000000000033000000000000000000000000000000"
            + "0700000000000000010000000000000009000000020000006869000000000000";

    /** The same records in journal schema version 3; {@link #BATCH} has version 2. */
    private static final String BATCH_SCHEMA_3 = BATCH.replace("ee130200", "ee130300")
            .replace("0014dfd0", "186a9031")
            .replace("f1781617", "aadcad62");

    private static final String SNAPSHOT =
            "01034746" + "22000000" + "1100000000000000" + "0100000000000000" + "0500000000000000";

    private final OffHeapFenceTable fences = new OffHeapFenceTable(4, 64, 1 << 16, 1);
    private final LeaderMemory memory = LeaderMemory.of(fences);
    private final BatchPublisher leader = new BatchPublisher(memory.records(), START, 1, () -> false, () -> 0);
    private final List<String> log = new ArrayList<>();
    private final List<Long> appended = new ArrayList<>();

    @AfterEach
    void freeTables() {
        memory.close();
        fences.close();
    }

    @Test
    void formatsAreStable() {
        proposeFence();
        proposeWrite(1, text("hi"));
        leader.flush(this::append, 0);
        assertEquals(List.of(BATCH_SCHEMA_3), log);

        final DirectBuffer snapshot = new ReplicaSnapshot(START, 5).encode();
        assertEquals(SNAPSHOT, hex(snapshot, 0, snapshot.capacity()));
        assertEquals(new ReplicaSnapshot(START, 5), ReplicaSnapshot.decode(snapshot, 0, snapshot.capacity()));
    }

    @Test
    void theFormatsOfARetiredLogAreStable() {
        final DirectBuffer entry = LogAdapter.retireEntry();
        assertEquals("02024746", hex(entry, 0, entry.capacity()));
        assertTrue(LogAdapter.retires(entry, 0, entry.capacity()));

        final ReplicaSnapshot retired = new ReplicaSnapshot(START, 5).retired();
        final DirectBuffer snapshot = retired.encode();
        assertEquals("03" + SNAPSHOT.substring(2), hex(snapshot, 0, snapshot.capacity()));
        assertEquals(retired, ReplicaSnapshot.decode(snapshot, 0, snapshot.capacity()));
    }

    @Test
    void aBatchIsAppliedOnceWhateverTheJournalAlreadyHas() {
        final ReplicaState first = new ReplicaState(fences, this, START, false);
        assertEquals(1, apply(first, BATCH));
        assertEquals(1, fences.lastSequence(0));

        final ReplicaState restarted = new ReplicaState(fences, this, first.end(), false);
        apply(restarted, BATCH);
        assertEquals(List.of(2L, 3L), appended);
        assertEquals(first.logged(), restarted.logged());
    }

    @Test
    void aJournalWithAnotherHistoryIsNoticed() {
        for (final LogPoint end : List.of(new LogPoint(0x11, 1, 0x23), new LogPoint(0x11, 3, 0x22))) {
            final ReplicaState state = new ReplicaState(fences, this, end, false);
            assertThrows(DivergedJournalException.class, () -> apply(state, BATCH));
        }
        final ReplicaState ahead = new ReplicaState(fences, this, new LogPoint(0x11, 4, 0), false);
        apply(ahead, BATCH);
        final DivergedJournalException tooLong = assertThrows(DivergedJournalException.class, ahead::checkEndsWithLog);
        assertEquals(1, tooLong.rewindPosition());
        final DivergedJournalException gap = assertThrows(DivergedJournalException.class, () -> apply(ahead, BATCH));
        assertTrue(gap.isLogWrong());
        assertEquals(List.of(), appended);
    }

    @Test
    void anotherJournalOrANewerFormatStopsTheMember() {
        final ReplicaState foreign = new ReplicaState(fences, this, new LogPoint(0x12, 1, 0x22), false);
        assertThrows(UnfitMemberException.class, () -> apply(foreign, BATCH));
        final ReplicaState state = new ReplicaState(fences, this, START, false);
        assertThrows(UnfitMemberException.class, () -> apply(state, "02" + BATCH.substring(2)));
    }

    @Test
    void aBarrierIsCompletedOnlyByTheLastOfItsBatches() {
        proposeFence();
        proposeWrite(1, new UnsafeBuffer(new byte[1 << 16]));
        proposeWrite(2, new UnsafeBuffer(new byte[1 << 16]));
        assertEquals(1, leader.requestBarrier());
        assertEquals(0, leader.flush((buffer, offset, length) -> false, 0));
        assertEquals(3, leader.flush(this::append, 0));

        final ReplicaState state = new ReplicaState(fences, this, START, false);
        assertEquals(
                List.of(0L, 0L, 1L),
                log.stream().map(batch -> apply(state, batch)).toList());
        assertEquals(List.of(2L, 3L, 4L), appended);

        assertEquals(2, leader.requestBarrier());
        assertEquals(0, leader.flush(this::append, 0), "an empty batch waits for the previous one");
        assertEquals(1, leader.flush(this::append, 1));
    }

    @Override
    public long generation() {
        return 1;
    }

    @Override
    public long append(final RecordView record) {
        appended.add(record.position());
        return record.position();
    }

    private boolean append(final DirectBuffer buffer, final int offset, final int length) {
        return log.add(hex(buffer, offset, length));
    }

    private void proposeFence() {
        leader.onDutyCycle(0x33);
        leader.appendFenceRaised(0, new OpenRequest().name(text("a"), 0, 1).grant(7, 8, 0));
    }

    private void proposeWrite(final long sequence, final DirectBuffer payload) {
        leader.appendAccepted(new WriteRequest().header(0, 7, sequence, 9).payload(payload, 0, payload.capacity()));
    }

    private static long apply(final ReplicaState state, final String batch) {
        final byte[] bytes = HexFormat.of().parseHex(batch);
        return new LogAdapter().apply(state, new UnsafeBuffer(bytes), 0, bytes.length);
    }

    private static DirectBuffer text(final String text) {
        return new UnsafeBuffer(text.getBytes(StandardCharsets.US_ASCII));
    }

    private static String hex(final DirectBuffer buffer, final int offset, final int length) {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return HexFormat.of().formatHex(bytes);
    }
}
