package io.fencegate.journal.segment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.queue.SegmentLocator;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A segment's file and its mapping. */
class SegmentTest {
    private static final int LENGTH = (1 << 20) + (64 << 10);
    private static final String TEXT = "seven b";

    private final UnsafeBuffer record = new UnsafeBuffer(ByteBuffer.allocateDirect(TEXT.length()));

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void preparingPagesKeepsTheRecordsAndEnds(final boolean isSynced) throws IOException {
        final Segment segment = make();
        segment.expectSyncs(isSynced);
        final int document = (int) SegmentLocator.offset(append(segment));

        assertTrue(segment.preparePages());
        while (segment.preparePages()) {
            segment.writeBack();
        }

        assertFalse(segment.needsPagesSoon());
        final UnsafeBuffer file =
                new UnsafeBuffer(Files.readAllBytes(new JournalDirectory(directory).segmentFile(1, 1)));
        assertEquals(LENGTH, file.capacity(), "no hole follows the allocated space");
        assertEquals(TEXT, file.getStringAscii(document));
        assertEquals(document + Integer.BYTES + TEXT.length() + 1, segment.end(), "padded to four bytes");
        segment.close(0);
    }

    @Test
    void aClosedSegmentIsNotAccessed() throws IOException {
        final Segment segment = make();

        segment.close(0);

        assertFalse(segment.preparePages());
        assertThrows(IndexOutOfBoundsException.class, () -> append(segment));
    }

    @Test
    void theNextSegmentGetsPagesOnceAQuarterOfThisOneIsUsed() throws IOException {
        final int length = 24 << 20;
        final SegmentMaker maker = new SegmentMaker(new JournalDirectory(directory), 1, 1);
        try (Segments segments = new Segments(maker, Files.getFileStore(directory), length, 0, false, 0, 1)) {
            finishHousekeeping(segments);
            assertFalse(segments.current().needsPagesSoon());
            assertFalse(segments.current().next().hasPagesFor(1));

            segments.current().commit(length / 4);
            finishHousekeeping(segments);
            assertFalse(segments.current().next().needsPagesSoon());
        }
    }

    private static void finishHousekeeping(final Segments segments) {
        int work;
        do {
            work = segments.tend(0);
        } while (work > 0);
    }

    private Segment make() throws IOException {
        return new SegmentMaker(new JournalDirectory(directory), 1, 1).create(1, LENGTH, LENGTH);
    }

    private long append(final Segment segment) {
        record.putStringWithoutLengthAscii(0, TEXT);
        segment.putByPage(record, 0, record.capacity());
        return segment.commit(record.capacity());
    }
}
