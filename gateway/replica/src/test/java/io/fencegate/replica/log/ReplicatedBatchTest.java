package io.fencegate.replica.log;

import static io.fencegate.replica.log.MemoryMember.flush;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.packed.AppendRecords;
import io.fencegate.core.fence.OpenRequest;
import io.fencegate.replica.state.DivergedJournalException;
import io.fencegate.storage.flow.Recorder;
import io.fencegate.storage.session.BatchHeader;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.agrona.DirectBuffer;
import org.agrona.collections.MutableLong;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A batch that spans log entries is applied whole or not at all, and a leader proposes only what has room. */
class ReplicatedBatchTest {
    private static final int LENGTH = 40_000;
    private static final List<String> WHOLE =
            List.of("batch 3 " + 3 * LENGTH, "WRITE_ACCEPTED 3", "WRITE_ACCEPTED 4", "WRITE_ACCEPTED 5");

    private final MemoryMember member = new MemoryMember();
    private final LeaderMemory memory = LeaderMemory.of(member.fences);
    private BatchPublisher leader;
    private boolean isLowOnSpace;
    private long spareLength;

    @BeforeEach
    void raiseFence() {
        elect();
        leader.appendFenceRaised(
                0,
                new OpenRequest().name(new UnsafeBuffer(new byte[] {'a'}), 0, 1).grant(7, 8, 0));
        member.apply(flush(leader));
        member.journal.clear();
    }

    @AfterEach
    void freeTables() {
        memory.close();
        member.close();
    }

    @Test
    void nothingIsAppliedBeforeTheLastEntry() {
        final List<DirectBuffer> entries = proposeBatch(1);
        member.apply(entries.subList(0, 2));
        assertEquals(List.of(), member.journal);
        assertEquals(0, member.fences.offsetNext(0));
        assertEquals(2, member.state.logged().position());
        member.apply(entries.subList(2, 3));
        assertEquals(WHOLE, member.journal);
        assertEquals(3, member.fences.offsetNext(0));
    }

    @Test
    void theNextLeaderDropsAPart() {
        member.apply(proposeBatch(1).subList(0, 2));
        member.state.checkEndsWithLog();
        elect();
        member.apply(proposeBatch(2));
        assertEquals(WHOLE, member.journal);
        assertEquals(2, member.fences.lastPayloadCrc(0));
    }

    @Test
    void theRestOfAnotherLeadersBatchIsNoticed() {
        final List<DirectBuffer> first = proposeBatch(1);
        elect();
        final List<DirectBuffer> second = proposeBatch(2);
        member.apply(first.subList(0, 1));
        assertTrue(assertThrows(DivergedJournalException.class, () -> member.apply(second.subList(1, 3)))
                .isLogWrong());
        assertEquals(List.of(), member.journal);
    }

    @Test
    void aSnapshotInsideABatchCarriesItsFirstRecordsWhetherOrNotTheJournalHasIt() {
        final List<DirectBuffer> entries = proposeBatch(1);
        member.apply(entries.subList(0, 2));
        final DirectBuffer snapshot = ReplicaSnapshot.of(member.state, 5).encode();
        assertEquals(0x4647_0302, snapshot.getInt(0));
        assertEquals(snapshot.capacity() - 36, snapshot.getInt(32));
        assertFalse(ReplicaSnapshot.isComplete(snapshot, 0, 32));
        assertFalse(ReplicaSnapshot.isComplete(snapshot, 0, snapshot.capacity() - 1));
        assertTrue(ReplicaSnapshot.isComplete(snapshot, 0, snapshot.capacity()));

        for (int run = 0; run < 2; run++) {
            member.restart(snapshot);
            member.apply(entries.subList(2, 3));
            member.state.checkEndsWithLog();
            assertEquals(WHOLE, member.journal);
        }
        assertEquals(32, ReplicaSnapshot.of(member.state, 5).encode().capacity());
    }

    @Test
    void theLargestBatchWaitsForTheLogAndIsRefusedOnlyForLackOfDiskSpace() {
        assertEquals(Recorder.Room.AVAILABLE, roomForLargest());
        while (roomForLargest() == Recorder.Room.AVAILABLE) {
            leader.appendTrimmed(0, 7, 0);
        }
        assertEquals(Recorder.Room.SOON, roomForLargest());
        flush(leader);
        assertEquals(Recorder.Room.AVAILABLE, roomForLargest());
        isLowOnSpace = true;
        assertEquals(Recorder.Room.NONE, roomForLargest());
    }

    @Test
    void trimsAndFencesUseABoundedPartOfTheDiskReserve() {
        final OpenRequest open = new OpenRequest().name(new UnsafeBuffer(new byte[] {'a'}), 0, 1);
        final int lengthMax = 2 * BatchPublisher.RESERVE_LENGTH;
        final Runnable trim = () -> leader.appendTrimmed(0, 7, 0);
        assertTrue(proposeWhile(leader::hasRoomForTrim, trim, lengthMax) >= lengthMax, "there is space");

        isLowOnSpace = true;
        spareLength = 1;
        assertTrue(proposeWhile(leader::hasRoomForTrim, trim, lengthMax) >= lengthMax, "the members can spare more");

        spareLength = 0;
        final long trims = proposeWhile(leader::hasRoomForTrim, trim, lengthMax);
        assertEquals(BatchPublisher.TRIM_RESERVE_LENGTH, trims);
        final long fences = proposeWhile(leader::hasRoomForFence, () -> leader.appendFenceRaised(0, open), lengthMax);
        assertEquals(BatchPublisher.RESERVE_LENGTH, trims + fences, BatchPublisher.RESERVE_LENGTH / 10.0);

        isLowOnSpace = false;
        leader.onDutyCycle(0);
        assertTrue(leader.hasRoomForTrim() && leader.hasRoomForFence());
    }

    /** Returns the bytes of records that were sent to the log, with their padding. */
    private long proposeWhile(final BooleanSupplier hasRoom, final Runnable propose, final int lengthMax) {
        final MutableLong sent = new MutableLong();
        while (sent.get() < lengthMax && hasRoom.getAsBoolean()) {
            propose.run();
            leader.flush((buffer, offset, length) -> sent.addAndGet(length - BatchDescriptor.HEADER_LENGTH) > 0, 0);
            leader.onDutyCycle(0);
        }
        return sent.get();
    }

    private Recorder.Room roomForLargest() {
        return leader.roomForBatch(WireLimits.BATCH_COUNT_MAX, WireLimits.BATCH_LENGTH_MAX);
    }

    private void elect() {
        leader = new BatchPublisher(memory.records(), member.state.end(), 1, () -> isLowOnSpace, () -> spareLength);
    }

    /** Returns the three entries of a batch whose records have this payload checksum. */
    private List<DirectBuffer> proposeBatch(final int payloadCrc) {
        final UnsafeBuffer packed = new UnsafeBuffer(new byte[3 * (AppendRecords.HEAD_LENGTH + LENGTH)]);
        int end = 0;
        while (end < packed.capacity()) {
            end = AppendRecords.put(packed, end, payloadCrc, new UnsafeBuffer(new byte[LENGTH]), 0, LENGTH);
        }
        final AppendRecords records = new AppendRecords();
        records.wrap(packed, 0, end);
        leader.appendBatch(new BatchHeader().target(0, 7, 1, -1).content(3, 3 * LENGTH, 0), records);
        final List<DirectBuffer> entries = flush(leader);
        assertEquals(3, entries.size());
        return entries;
    }
}
