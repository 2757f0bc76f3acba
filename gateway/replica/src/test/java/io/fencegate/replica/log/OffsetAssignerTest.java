package io.fencegate.replica.log;

import static io.fencegate.replica.log.MemoryMember.flush;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.core.fence.OffHeapFenceTable;
import io.fencegate.core.fence.OpenRequest;
import io.fencegate.core.fence.RecordRef;
import io.fencegate.core.fence.WriteRequest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two members that have counted a journal from before offsets differently end up with their leader's counts. */
class OffsetAssignerTest {
    private static final int RESOURCES = 2000;
    private static final int LAST = RESOURCES - 1;
    private static final long TOKEN = 7;

    private final MemoryMember first = new MemoryMember();
    private final MemoryMember second = new MemoryMember();
    private final LeaderMemory memory = LeaderMemory.of(first.fences);
    private final OffHeapFenceTable proposed = memory.fences();
    private BatchPublisher batches;
    private OffsetAssigner assigner;

    /** Handle 0 has no record. The first member has lost the beginning of the others. */
    @BeforeEach
    void recover() {
        first.fences.isNumbered(false);
        second.fences.isNumbered(false);
        elect(first);
        for (int handle = 0; handle < RESOURCES; handle++) {
            final UnsafeBuffer name = new UnsafeBuffer(("r" + handle).getBytes(StandardCharsets.US_ASCII));
            final OpenRequest open = new OpenRequest().name(name, 0, name.capacity());
            batches.appendFenceRaised(proposed.raise(open.grant(TOKEN, 8, 0)), open);
        }
        IntStream.range(1, RESOURCES).forEach(handle -> write(handle, false));
        commit();
        for (int handle = 1; handle < RESOURCES; handle++) {
            first.fences.assignOffsets(handle, 4, 5);
            second.fences.assignOffsets(handle, 0, 9);
        }
    }

    @AfterEach
    void freeTables() {
        memory.close();
        first.close();
        second.close();
    }

    @Test
    void requestsAreServedMeanwhileAndOffsetsAreShownOnlyOnceAcknowledged() {
        elect(first);
        assertTrue(assigner.propose() < RESOURCES);
        write(0, false);
        write(1, false);
        write(2, true);
        write(LAST - 1, false);
        write(LAST, true);
        write(LAST, false);
        assertEquals(0, proposed.provisionalOffsetTrimmed(LAST));
        proposeUntilPaused();
        assertTrue(batches.hasFullBatch());
        commit();
        assertFalse(second.fences.isNumbered());
        finish();

        assertEquals(
                List.of(1L, 6L, 0L, 5L, 6L, 1L),
                IntStream.of(0, 1, 2, 3, LAST - 1, LAST)
                        .mapToObj(second.fences::offsetNext)
                        .toList());
        assigner.onAcknowledged(batches.position() - 1);
        assertFalse(proposed.isNumbered());
        assertEquals(0, assigner.propose());
        assigner.onAcknowledged(batches.position());
        assertTrue(proposed.isNumbered());
    }

    @Test
    void aNewLeaderStartsAgainAndKeepsWhatItHasAdopted() {
        elect(first);
        assigner.propose();
        commit();
        assertEquals(4, second.fences.provisionalOffsetTrimmed(1));
        elect(second);
        finish();

        assertEquals(5, first.fences.offsetNext(1));
        assertEquals(9, first.fences.offsetNext(LAST));
        elect(first);
        assertEquals(0, assigner.propose());
    }

    private void finish() {
        while (proposeUntilPaused() > 0) {
            commit();
        }
        assertTrue(first.fences.isNumbered() && second.fences.isNumbered());
        for (int handle = 0; handle < RESOURCES; handle++) {
            assertEquals(proposed.offsetNext(handle), first.fences.offsetNext(handle));
            assertEquals(proposed.offsetNext(handle), second.fences.offsetNext(handle));
        }
    }

    private int proposeUntilPaused() {
        final int work = assigner.propose();
        return work == 0 ? 0 : work + proposeUntilPaused();
    }

    private void elect(final MemoryMember member) {
        proposed.copyFrom(member.fences);
        batches = new BatchPublisher(memory.records(), member.state.end(), 1, () -> false, () -> 0);
        assigner = new OffsetAssigner(proposed, batches);
    }

    private void write(final int handle, final boolean isDeletion) {
        final long sequence = proposed.sequenceLast(handle) + 1;
        final int crc = isDeletion ? -1 : 0;
        final long position = batches.appendAccepted(
                new WriteRequest().header(handle, TOKEN, sequence, crc).payload(memory.records(), 0, 0));
        proposed.accepted(
                handle,
                TOKEN,
                sequence,
                crc,
                new RecordRef().set(1, position, isDeletion ? RecordRef.DELETION_LOCATOR : 0));
    }

    private void commit() {
        final List<DirectBuffer> entries = flush(batches);
        first.apply(entries);
        second.apply(entries);
    }
}
