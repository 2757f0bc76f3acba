package io.fencegate.storage.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.core.grant.Verdict;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which acceptances share one response. */
class ResponseRunTest {
    private ResponseQueue queue = new ResponseQueue(4);
    private final List<String> sent = new ArrayList<>();

    @Test
    void aSessionThatHasNotAskedGetsNoRun() {
        accept(1, 2);
        assertEquals(2, release(Long.MAX_VALUE, 0));
        assertEquals(List.of("1+1", "2+1"), sent);
    }

    @Test
    void aRunEndsBeforeARecordThatIsNotDurable() {
        queue.useRuns();
        accept(1, 3);
        assertEquals(0, release(0, 0));
        accept(4, 4);
        assertEquals(3, release(13, 0));
        accept(5, 7);
        assertEquals(4, release(17, 0));
        assertEquals(List.of("1+3", "4+4"), sent, "the second run joins two slots");
        assertEquals(0, queue.size());
    }

    @Test
    void aRunEndsBeforeAResponseThatIsHeld() {
        queue.useRuns();
        accept(1, 2);
        assertEquals(0, release(0, 0));
        accept(3, 3);
        queue.newest(0).holdUntil(0, 8);
        assertEquals(2, release(Long.MAX_VALUE, 7));
        assertEquals(List.of("1+2"), sent);
    }

    @Test
    void acceptancesThatShareASlotWaitForTheLastRecord() {
        queue.useRuns();
        add(Verdict.DUPLICATE, 7, 9, 1, 1, 11);
        accept(2, 3);
        queue.newest(0).holdUntil(0, 7);
        queue.newest(1).holdUntil(0, 7);
        accept(4, 4);
        assertEquals(2, queue.slotsUsed());
        assertEquals(0, release(Long.MAX_VALUE, 6));
        assertEquals(1, release(13, 7));
        assertEquals(3, release(14, 7));
        assertEquals(List.of("1+1", "2+3"), sent);
    }

    @Test
    void aPipelineHasMoreResponsesThanSlots() {
        queue = new ResponseQueue(1_000, 2, false);
        queue.useRuns();
        accept(1, 500);
        release(0, 0);
        accept(501, 999);
        assertFalse(queue.isFull());
        accept(1_000, 1_000);
        assertTrue(queue.isFull());
        assertEquals(1_000, release(Long.MAX_VALUE, 0));
        assertEquals(List.of("1+1000"), sent);
    }

    @Test
    void aSessionWithoutAFreeSlotIsHeldBackAndNotRefused() {
        queue = new ResponseQueue(1_000, 2, false);
        accept(1, 3);
        assertFalse(queue.hasRoom());
        assertFalse(queue.isFull());
        release(11, 0);
        assertTrue(queue.hasRoom());
    }

    @Test
    void aBlockedRunIsOfferedAgain() {
        queue.useRuns();
        accept(1, 2);
        assertEquals(
                0, queue.release(null, Long.MAX_VALUE, 0, (session, response, durable) -> ResponseSink.Result.BLOCKED));
        accept(3, 3);
        assertEquals(3, release(Long.MAX_VALUE, 0));
        assertEquals(List.of("1+3"), sent);
    }

    @ParameterizedTest
    @CsvSource({
        "ACCEPTED,  7, 9, 2, 1, 12, 1",
        "DUPLICATE, 7, 9, 2, 1, 12, 2",
        "ACCEPTED,  8, 9, 2, 1, 12, 2",
        "ACCEPTED,  7, 8, 2, 1, 12, 2",
        "ACCEPTED,  7, 9, 3, 1, 12, 2",
        "ACCEPTED,  7, 9, 2, 2, 12, 2",
        "ACCEPTED,  7, 9, 2, 1, 13, 2"
    })
    void onlyTheNextWriteAtTheNextPositionJoins(
            final Verdict verdict,
            final int handle,
            final long token,
            final long sequence,
            final long generation,
            final long position,
            final int messages) {
        queue.useRuns();
        accept(1, 1);
        add(verdict, handle, token, sequence, generation, position);
        assertEquals(2, release(Long.MAX_VALUE, 0));
        assertEquals(messages, sent.size());
    }

    @Test
    void aDuplicateStartsNoRun() {
        queue.useRuns();
        add(Verdict.DUPLICATE, 7, 9, 1, 1, 11);
        accept(2, 3);
        release(Long.MAX_VALUE, 0);
        assertEquals(List.of("1+1", "2+2"), sent);
    }

    private void accept(final long first, final long last) {
        for (long sequence = first; sequence <= last; sequence++) {
            add(Verdict.ACCEPTED, 7, 9, sequence, 1, 10 + sequence);
        }
    }

    private void add(
            final Verdict verdict,
            final int handle,
            final long token,
            final long sequence,
            final long generation,
            final long position) {
        final PendingResponse response = queue.reserve();
        response.writeAccepted(verdict, handle, token, sequence, position);
        response.record().set(generation, position, 1);
        queue.add();
    }

    private int release(final long durablePosition, final long fenceOffsetSynced) {
        return queue.release(null, durablePosition, fenceOffsetSynced, (session, response, durable) -> {
            sent.add(response.sequence() + "+" + queue.runLength());
            return ResponseSink.Result.SENT;
        });
    }
}
