package io.fencegate.client.session.reader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.session.reader.FetchCursor.Snapshots;
import io.fencegate.codecs.FetchModes;
import io.fencegate.codecs.RecordFlags;
import io.fencegate.core.grant.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The cursor against a resource that is a list. */
class FetchCursorTest {
    private final ModelResource resource = new ModelResource();

    @Test
    void aReadEndsWhereTheResourceDidAtItsFirstFetch() {
        resource.append("a");
        resource.append("b");
        resource.countMax = 1;
        final FetchCursor cursor = new FetchCursor(LogPosition.at(0), false, Snapshots.SKIP);
        assertEquals(FetchModes.LINEARIZABLE, cursor.flags() & FetchModes.LINEARIZABLE);
        assertEquals(List.of("0=a"), fetch(cursor));
        assertFalse(cursor.isEnded());

        resource.append("late");
        resource.countMax = 5;
        assertEquals(List.of("1=b"), fetch(cursor));
        assertTrue(cursor.isEnded());
        assertNull(cursor.failure());
    }

    @Test
    void aFollowerFixesItsStartBeforeItWaits() {
        resource.append("old");
        final FetchCursor cursor = follow(FetchModes.OFFSET_NEXT);
        assertEquals(0, cursor.waitMs());
        assertEquals(List.of(), fetch(cursor));
        assertEquals(FetchCursor.WAIT_MS, cursor.waitMs());
        resource.append("new");
        assertEquals(List.of("1=new"), fetch(cursor));
    }

    @Test
    void theNextFetchLeavesBeforeAResponseIsVerified() {
        resource.append("a");
        resource.append("b", "c");
        resource.countMax = 1;
        final FetchCursor cursor = follow(0);
        assertEquals(List.of("0=a"), fetch(cursor));

        final FetchResponse second = resource.respond(cursor, Verdict.FOUND);
        assertTrue(cursor.tryReadAhead(second));
        assertTrue(cursor.wantsFetch());
        assertEquals(2, cursor.recordOffset());
        assertEquals(resource.records.get(1).position(), cursor.positionLast());
        cursor.onSent();
        cursor.onResponse(second);
        assertFalse(cursor.wantsFetch(), "one is in flight");

        final FetchResponse last = resource.respond(cursor, Verdict.FOUND);
        assertFalse(cursor.tryReadAhead(last), "a follower at the end delivers first");
        cursor.onResponse(last);
        assertEquals(List.of("1=b", "2=c"), drain(cursor));
    }

    /** Without the incarnation, a gateway cannot verify a cursor whose last record has been trimmed. */
    @Test
    void aFollowerOfANewResourceLearnsItsIncarnationBeforeItReadsAhead() {
        final FetchCursor cursor = follow(0);
        assertEquals(List.of(), fetch(cursor));
        resource.append("a");
        resource.append("b");
        resource.countMax = 1;
        final FetchResponse first = resource.respond(cursor, Verdict.FOUND);
        assertFalse(cursor.tryReadAhead(first));
        cursor.onResponse(first);
        assertEquals(first.incarnation(), cursor.incarnation());
    }

    @Test
    void readingAheadSkipsNothingIfTheConnectionIsLostBeforeTheResponseIsQueued() {
        resource.append("a");
        resource.append("b");
        resource.append("c");
        resource.countMax = 1;
        final FetchCursor cursor = follow(0);
        assertEquals(List.of("0=a"), fetch(cursor));
        assertTrue(cursor.tryReadAhead(resource.respond(cursor, Verdict.FOUND)));
        cursor.onSent();
        cursor.onConnectionLost();
        assertEquals(List.of(), fetch(cursor), "the last record is compared first");
        assertEquals(List.of("1=b"), fetch(cursor));
    }

    @Test
    void theQueueDoesNotGrowLateWhenTwoResponsesFirstArriveTogether() {
        for (int i = 0; i < 5; i++) {
            resource.append("r");
        }
        resource.countMax = 1;
        final FetchCursor cursor = follow(0);
        fetch(cursor);
        readAhead(cursor);
        assertEquals(List.of("1=r"), drain(cursor));
        final int capacity = cursor.records().buffer().capacity();

        readAhead(cursor);
        cursor.onResponse(resource.respond(cursor, Verdict.FOUND));
        assertEquals(List.of("2=r", "3=r"), drain(cursor));
        assertEquals(capacity, cursor.records().buffer().capacity());
    }

    @Test
    void aBatchIsDeliveredOnlyWhole() {
        resource.append("a", "b", "c");
        resource.countMax = 2;
        final FetchCursor cursor = follow(0);
        assertEquals(List.of(), fetch(cursor));
        assertEquals(List.of("0=a", "1=b", "2=c"), fetch(cursor));
        assertEquals(List.of("1=b", "2=c"), fetch(follow(1)));
    }

    @Test
    void anIncompleteBatchThatTheGatewayLosesIsNoLoss() {
        resource.append("a");
        resource.append("b", "c");
        resource.countMax = 2;
        final FetchCursor cursor = follow(0);
        assertEquals(List.of("0=a"), fetch(cursor));

        cursor.onConnectionLost();
        resource.generation++;
        resource.records.subList(1, 3).clear();
        resource.append("other");
        assertEquals(List.of("1=other"), fetch(cursor));
    }

    @Test
    void everyRecordArrivesOnceWhateverIsLost() {
        final Random random = new Random(1);
        final List<String> expected = new ArrayList<>();
        final List<String> delivered = new ArrayList<>();
        final FetchCursor cursor = follow(0);
        for (int step = 0; step < 2_000 || delivered.size() < expected.size() && step < 10_000; step++) {
            if (step < 2_000 && random.nextBoolean()) {
                final String[] batch = IntStream.range(0, 1 + random.nextInt(4))
                        .mapToObj(i -> "x".repeat(random.nextInt(3_000)))
                        .toArray(String[]::new);
                List.of(batch).forEach(text -> expected.add(expected.size() + "=" + text));
                resource.append(batch);
            }
            resource.countMax = 1 + random.nextInt(5);
            switch (random.nextInt(8)) {
                case 0 -> cursor.onConnectionLost();
                case 1 -> assertFalse(resource.serve(cursor, Verdict.RECOVERING));
                case 2 -> delivered.addAll(drain(cursor));
                default -> resource.serve(cursor);
            }
        }
        assertEquals(expected, delivered);
    }

    @Test
    void aSlowConsumerStopsTheFetches() {
        IntStream.range(0, 100).forEach(i -> resource.append("x".repeat(10_000)));
        final FetchCursor cursor = follow(0);
        resource.serve(cursor);
        assertTrue(cursor.wantsFetch(), "the second response is fetched while the first is processed");
        resource.serve(cursor);
        assertFalse(cursor.wantsFetch());
        assertEquals(12, drain(cursor).size());
        assertTrue(cursor.wantsFetch());
    }

    @Test
    void aDamagedRecordFailsTheReadAndItsBatch() {
        resource.append("a");
        resource.append("b", "c");
        resource.records.get(2).payload()[0]++;
        final FetchCursor cursor = follow(0);
        assertEquals(List.of("0=a"), fetch(cursor));
        assertEquals(Verdict.CORRUPT_PAYLOAD, cursor.failure());
        assertEquals("checksum", cursor.failedCheck());
    }

    @Test
    void aGapARepeatOrATornBatchFailsTheRead() {
        resource.append("a", "b", "c");
        resource.append("d");
        resource.offsetError = 1;
        assertEquals("offset", failedCheck());
        resource.offsetError = 0;
        resource.records.add(resource.records.get(3));
        assertEquals("order", failedCheck());
        resource.records.remove(4);
        resource.records.remove(2);
        assertEquals("order", failedCheck());
    }

    @Test
    void aTrimmedOrFutureOffsetIsRefused() {
        resource.append("a", "b");
        resource.offsetFirst = 1;
        final FetchCursor trimmed = follow(0);
        assertEquals(List.of(), fetch(trimmed));
        assertEquals(Verdict.TRIMMED, trimmed.failure());
        assertEquals(1, trimmed.offsetFirst());

        final FetchCursor future = follow(3);
        fetch(future);
        assertEquals(Verdict.OFFSET_MISMATCH, future.failure());
    }

    @Test
    void anotherIncarnationOrAShorterHistoryFailsTheRead() {
        resource.append("a");
        resource.append("b");
        final FetchCursor shortened = follow(0);
        final FetchCursor deleted = follow(0);
        fetch(shortened);
        fetch(deleted);

        resource.records.remove(1);
        shortened.onConnectionLost();
        fetch(shortened);
        assertEquals(Verdict.HISTORY_CHANGED, shortened.failure());

        resource.records.clear();
        resource.append("x", "y", "z");
        assertEquals(List.of(), fetch(deleted));
        assertEquals(Verdict.HISTORY_CHANGED, deleted.failure());
    }

    @Test
    void anotherJournalFailsTheRead() {
        final FetchCursor cursor = follow(0);
        fetch(cursor);
        resource.journalId++;
        resource.append("foreign");
        assertEquals(List.of(), fetch(cursor));
        assertNotNull(cursor.gatewayFound());
    }

    @Test
    void aRecordWithTheSameGenerationAndPositionMayStillBeAnother() {
        resource.append("lost");
        final FetchCursor cursor = follow(0);
        fetch(cursor);
        final ModelResource rolledBack = new ModelResource();
        rolledBack.append("other");
        rolledBack.append("next");
        cursor.onConnectionLost();
        rolledBack.serve(cursor);
        assertEquals(List.of(), drain(cursor));
        assertEquals(Verdict.HISTORY_CHANGED, cursor.failure());
    }

    @Test
    void aConfirmedCursorNamesTheGatewaysGeneration() {
        resource.append("a");
        final FetchCursor cursor = follow(0);
        fetch(cursor);
        cursor.onConnectionLost();
        resource.generation = 5;
        fetch(cursor);
        assertEquals(5, cursor.generationLast(), "retention may remove generation 1");
    }

    @Test
    void trimmedChunksArePassedOnlyTogetherWithTheNextRecord() {
        resource.append("a");
        final FetchCursor cursor = follow(0);
        fetch(cursor);
        resource.appendChunk(RecordFlags.CHUNK_FIRST, "unfinished");
        resource.offsetFirst = 2;
        resource.offsetError = 1;
        fetch(cursor);
        assertEquals(2, cursor.recordOffset());
        assertEquals(1, cursor.markDelivered().offset);

        cursor.onConnectionLost();
        resource.generation++;
        resource.offsetFirst = 0;
        resource.offsetError = 0;
        resource.records.remove(1);
        resource.append("in the chunk's place");
        assertEquals(List.of("1=in the chunk's place"), fetch(cursor));
    }

    @Test
    void aReadEndsIfPowerLossTakesRecordsThatItHasNotReached() {
        resource.append("a");
        resource.append("lost");
        resource.countMax = 1;
        final FetchCursor cursor = new FetchCursor(LogPosition.at(0), false, Snapshots.SKIP);
        fetch(cursor);
        cursor.onConnectionLost();
        resource.records.remove(1);
        fetch(cursor);
        assertTrue(cursor.isEnded());
        assertNull(cursor.failure());
    }

    /** Stored bookmarks hold it. */
    @Test
    void theFingerprintNeverChanges() {
        resource.append("a");
        final FetchCursor cursor = follow(0);
        fetch(cursor);
        assertEquals(-5290280657638309765L, cursor.records().positionAfter().fingerprint());
    }

    @Test
    void onlyAnOvertakenReaderLoadsASnapshot() {
        resource.append("a");
        final FetchCursor current = new FetchCursor(LogPosition.at(0), true, Snapshots.LOAD);
        fetch(current);
        resource.appendChunk(RecordFlags.CHUNK_FIRST, "s1");
        resource.appendChunk(RecordFlags.CHUNK_LAST, "s2");
        resource.append("b");
        resource.offsetFirst = 1;
        assertEquals(List.of("1=", "2=", "3=b"), fetch(current));
        assertEquals(List.of("3=b"), fetch(follow(1)));

        final FetchCursor overtaken = new FetchCursor(LogPosition.at(0), false, Snapshots.LOAD);
        assertEquals(List.of(), fetch(overtaken));
        assertEquals(List.of("1=load s1", "2=load s2", "3=b"), fetch(overtaken));
        assertTrue(overtaken.isEnded());
        assertNull(overtaken.failure());
    }

    @Test
    void onlyAWholeSnapshotReplacesMissingRecords() {
        resource.append("a");
        resource.append("b");
        resource.appendChunk(RecordFlags.CHUNK_FIRST, "unfinished");
        resource.appendChunk(RecordFlags.CHUNK_FIRST, "s1");
        resource.appendChunk(0, "s2");
        for (resource.offsetFirst = 1; resource.offsetFirst <= 5; resource.offsetFirst++) {
            final FetchCursor cursor = new FetchCursor(LogPosition.at(0), true, Snapshots.LOAD);
            fetch(cursor);
            fetch(cursor);
            assertEquals(Verdict.TRIMMED, cursor.failure(), "first offset " + resource.offsetFirst);
        }
    }

    private String failedCheck() {
        final FetchCursor cursor = follow(0);
        fetch(cursor);
        return cursor.failedCheck();
    }

    private static FetchCursor follow(final long offset) {
        return new FetchCursor(LogPosition.at(offset), true, Snapshots.SKIP);
    }

    private List<String> fetch(final FetchCursor cursor) {
        resource.serve(cursor);
        return drain(cursor);
    }

    private void readAhead(final FetchCursor cursor) {
        final FetchResponse response = resource.respond(cursor, Verdict.FOUND);
        assertTrue(cursor.tryReadAhead(response));
        cursor.onSent();
        cursor.onResponse(response);
    }

    private static List<String> drain(final FetchCursor cursor) {
        final List<String> texts = new ArrayList<>();
        final RecordQueue records = cursor.records();
        while (records.next()) {
            texts.add(records.offset()
                    + (records.has(RecordQueue.LOAD) ? "=load " : "=")
                    + records.buffer().getStringWithoutLengthUtf8(records.payloadOffset(), records.payloadLength()));
        }
        return texts;
    }
}
