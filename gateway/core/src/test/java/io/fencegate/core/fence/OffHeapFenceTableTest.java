package io.fencegate.core.fence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.core.grant.Verdict;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** The contract, and what is true of the table off the heap alone: its memory and its index. */
final class OffHeapFenceTableTest extends FenceTableContract {
    private static final long SEED = 42;

    private final OpenRequest request = new OpenRequest();

    @Override
    FenceTable create(final int capacity, final int nameBytesMax, final int payloadLengthMax) {
        return new OffHeapFenceTable(capacity, nameBytesMax, payloadLengthMax, SEED);
    }

    @Test
    void aResourceWithANameOf24BytesTakesAtMost128BytesOffTheHeap() {
        final int capacity = 100_003;
        try (OffHeapFenceTable table = new OffHeapFenceTable(capacity, 24L * capacity, 64, SEED)) {
            assertTrue(table.memoryLength() <= 128L * capacity, () -> "memoryLength=" + table.memoryLength());
            for (int i = 0; i < capacity; i++) {
                assertEquals(i, table.raise(request("orders/europe/%010d".formatted(i), 1)));
            }
            final ExpandableArrayBuffer name = new ExpandableArrayBuffer();
            for (int i = 0; i < capacity; i++) {
                assertEquals(i, table.find(request("orders/europe/%010d".formatted(i), 1)));
                assertEquals(24, table.copyName(i, name, 0));
                assertEquals("orders/europe/%010d".formatted(i), name.getStringWithoutLengthUtf8(0, 24));
            }
        }
    }

    @Test
    void aCopyReplacesEverythingAndThenChangesIndependently() {
        try (OffHeapFenceTable original = new OffHeapFenceTable(4, 64, 64, SEED);
                OffHeapFenceTable copy = original.newEmptyCopy()) {
            original.raiseFloor(2);
            original.raise(request("orders", 3));
            copy.raise(request("discarded", 9));
            copy.raise(request("orders", 9));

            copy.copyFrom(original);
            assertEquals(1, copy.raise(request("stock", 5)));

            assertEquals(FenceTable.NO_HANDLE, copy.find(request("discarded", 1)));
            assertEquals(3, copy.token(copy.find(request("orders", 1))));
            assertEquals(2, copy.floor());
            assertEquals(FenceTable.NO_HANDLE, original.find(request("stock", 1)));
        }
    }

    @Test
    void aTableGrowsForFencesBeyondItsLimitsAndStillAdmitsNoMore() {
        try (OffHeapFenceTable table = new OffHeapFenceTable(2, 8, 64, SEED);
                OffHeapFenceTable copy = table.newEmptyCopy()) {
            for (int i = 0; i < 1000; i++) {
                table.reserve(i + 1, table.usage().nameBytes() + 8);
                assertEquals(i, table.raise(request("name-%03d".formatted(i), i + 1)));
            }
            table.reclaim(7);
            copy.copyFrom(table);

            assertEquals(999, copy.find(request("name-999", 1)));
            assertEquals(FenceTable.NO_HANDLE, copy.find(request("name-007", 1)));
            assertEquals(Verdict.TABLE_FULL, copy.checkOpen(request("new", 2000), true, true));
            copy.limit(1000, 8000);
            assertEquals(7, copy.raise(request("new", 2000)));
            assertEquals(Verdict.TABLE_FULL, copy.checkOpen(request("x", 2001), true, true));
            copy.limit(1001, 8000);
            assertEquals(Verdict.OPENED, copy.checkOpen(request("x", 2001), true, true));
        }
    }

    @Test
    void aResourceCountsAsStoredWhileItHasARecordOrAMark() {
        final RecordRef record = new RecordRef();
        try (OffHeapFenceTable table = new OffHeapFenceTable(4, 64, 64, SEED)) {
            table.restore(request("restored", 1), 1, 1, 0, 0, record.set(1, 1, 1));
            table.raise(request("idle", 2));
            table.mark(table.raise(request("marked", 3)));
            final int written = table.raise(request("w", 4));
            table.accepted(written, 4, 1, 0, record.set(1, 2, 2));
            table.accepted(written, 4, 2, 0, record.set(1, 3, 3));
            table.mark(written);
            assertEquals(List.of(4L, 19L, 3L, 15L), countsOf(table.usage()));

            table.accepted(written, 4, 3, 0, record.set(1, 4, RecordRef.DELETION_LOCATOR));
            assertEquals(List.of(4L, 19L, 2L, 14L), countsOf(table.usage()));
            table.reclaim(written);
            table.reclaim(table.find(request("marked", 3)));
            assertEquals(List.of(2L, 12L, 1L, 8L), countsOf(table.usage()));
        }
    }

    private static List<Long> countsOf(final FenceUsage usage) {
        return List.of((long) usage.resources(), usage.nameBytes(), (long) usage.stored(), usage.storedNameBytes());
    }

    @Test
    void aHashNeverStandsForAName() {
        try (OffHeapFenceTable table = new OffHeapFenceTable(1, 64, 64, SEED)) {
            table.raise(request("orders", 1));
            for (int i = 0; i < 10_000; i++) {
                assertEquals(FenceTable.NO_HANDLE, table.find(request("o" + i, 1)));
            }
            assertEquals(0, table.find(request("orders", 1)));
        }
    }

    @Test
    void whereANameFallsDependsOnTheSeed() {
        final UnsafeBuffer name = new UnsafeBuffer("orders".getBytes(StandardCharsets.US_ASCII));

        assertEquals(new NameIndexHash(1).hash(name, 0, 6), new NameIndexHash(1).hash(name, 0, 6));
        assertNotEquals(new NameIndexHash(1).hash(name, 0, 6), new NameIndexHash(2).hash(name, 0, 6));
        assertNotEquals(new NameIndexHash(1).hash(name, 0, 6), new NameIndexHash(1L << 63 | 1).hash(name, 0, 6));
    }

    @Test
    void aNameOfImpossibleLengthTakesNoPlace() {
        try (OffHeapFenceTable table = new OffHeapFenceTable(2, 1024, 64, SEED)) {
            assertThrows(IllegalArgumentException.class, () -> table.raise(request("n".repeat(129), 1)));
            assertThrows(IllegalArgumentException.class, () -> table.raise(request("", 1)));
            assertEquals(0, table.size());
            assertEquals(0, table.raise(request("n".repeat(128), 1)));
            assertThrows(IllegalArgumentException.class, () -> table.find(request("n".repeat(129), 1)));
        }
    }

    @Test
    void everySlotIsACacheLineOfItsOwn() {
        assertEquals(64, FenceSlotDescriptor.SLOT_LENGTH);
        for (int i = 0; i < 20; i++) {
            try (OffHeapRegion region = new OffHeapRegion(100 + i)) {
                assertEquals(0, region.address() % FenceSlotDescriptor.SLOT_LENGTH);
            }
        }
    }

    @Test
    void aRestoredResourceGoesOnWhereItWas() {
        final RecordRef record = new RecordRef();
        try (OffHeapFenceTable before = new OffHeapFenceTable(2, 64, 64, SEED);
                OffHeapFenceTable after = new OffHeapFenceTable(2, 64, 64, SEED)) {
            before.raise(request("orders", 5));
            before.accepted(0, 5, 1, 77, record.set(1, 3, 30));
            before.accepted(0, 5, 2, 78, record.set(1, 4, 40));

            assertEquals(0, after.restore(request("orders", 5), 5, 2, 78, before.runningCrc(0), record));

            before.accepted(0, 5, 3, 79, record.set(2, 6, 60));
            after.accepted(0, 5, 3, 79, record);
            assertEquals(before.runningCrc(0), after.runningCrc(0));
            assertEquals(3, after.sequenceLast(0));
            assertEquals(FenceTable.NO_SESSION, after.owner(0));
            assertThrows(IllegalStateException.class, () -> after.restore(request("orders", 6), 0, 0, 0, 0, record));
        }
    }

    @Test
    void aClosedTableTakesNoResource() {
        final OffHeapFenceTable table = new OffHeapFenceTable(2, 64, 64, SEED);
        table.close();
        table.close();

        assertThrows(IllegalStateException.class, () -> table.raise(request("orders", 1)));
    }

    @Test
    void limitsOutOfRangeAreRefused() {
        assertThrows(IllegalArgumentException.class, () -> new OffHeapFenceTable(0, 64, 64, SEED));
        assertThrows(IllegalArgumentException.class, () -> new OffHeapFenceTable((1 << 30) + 1, 64, 64, SEED));
        assertThrows(IllegalArgumentException.class, () -> new OffHeapFenceTable(1, 0, 64, SEED));
        assertThrows(IllegalArgumentException.class, () -> new OffHeapFenceTable(1, 64, 0, SEED));
    }

    @Test
    void offsetsOfAnySizeSurviveARaiseAndACopyAndRestartAtADeletion() {
        final RecordRef record = new RecordRef();
        for (final long count : new long[] {3, Integer.MAX_VALUE, 1L << 31, 1L << 32, 1L << 62}) {
            try (OffHeapFenceTable table = new OffHeapFenceTable(2, 64, 64, SEED);
                    OffHeapFenceTable copy = table.newEmptyCopy()) {
                table.restore(request("a", 5), 5, count, 0, 0, record.set(Integer.MAX_VALUE, 1, 1));
                table.assignOffsets(0, 0, count);
                copy.copyFrom(table);
                copy.accepted(0, 5, count + 1, 0, record.set(1, 2, RecordRef.DELETION_LOCATOR));
                assertEquals(0, copy.offsetNext(0));
                copy.accepted(0, 5, count + 2, 0, record.set(1, 3, 3));
                assertEquals(1, copy.offsetNext(0));

                table.raise(request("a", 6));
                copy.copyFrom(table);
                copy.lastRecord(0, record);
                assertEquals(Integer.MAX_VALUE, record.generation());
                copy.accepted(0, 6, 1, 0, record.set(1, 2, 2));
                assertEquals(count + 1, copy.offsetNext(0));
            }
        }
    }

    private OpenRequest request(final String name, final long token) {
        final byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
        return request.name(new UnsafeBuffer(bytes), 0, bytes.length).grant(token, 7, 0);
    }
}
