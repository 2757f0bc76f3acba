package io.fencegate.journal;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.codecs.JournalLimits;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.queue.SegmentLength;
import io.fencegate.journal.queue.SegmentLocator;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import net.openhft.chronicle.queue.ChronicleQueue;
import net.openhft.chronicle.queue.ExcerptTailer;
import net.openhft.chronicle.wire.DocumentContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Chronicle's own tailers and the journal do not disturb each other. */
class StockTailerTest {
    private static final int PAGE_LENGTH = 4096;

    private final JournalFixture fixture = new JournalFixture();

    @TempDir
    private Path path;

    @ParameterizedTest
    @ValueSource(ints = {100, 65_536})
    void holesThatADefaultTailerAddsAreNotHistory(final int zeros) throws IOException {
        final JournalDirectory directory = new JournalDirectory(path);
        try (Journal journal = JournalFixture.open(path)) {
            fixture.raise(journal, 0, "orders", 7);
            for (int sequence = 1; journal.segment() < 3; sequence++) {
                fixture.writeBytes(journal, 0, 7, sequence, new byte[zeros]);
            }
            journal.tend(0);
            assertEquals(1, journal.seal());
            JournalCheckpoint.write(path, 0);
            final long sealedLength = Files.size(directory.segmentFile(1, 1));

            // One is sealed, one full, one being written and one preallocated.
            for (int segment = 1; segment <= 4; segment++) {
                final Path file = directory.segmentFile(1, segment);
                final byte[] before = Files.readAllBytes(file);
                try (ChronicleQueue queue =
                                ChronicleQueue.singleBuilder(file.getParent()).build();
                        ExcerptTailer tailer = queue.createTailer("export")) {
                    assertTrue(readAll(tailer) > 0);
                    assertEquals(0, readAll(tailer.toEnd()));
                }
                assertTrue(Files.size(file) > 16 << 20, "the tailer has added a hole");
                assertArrayEquals(before, head(file, before.length));
            }
            journal.seal();

            assertEquals(sealedLength, new SegmentLength().of(directory.segmentFile(1, 1)));
            assertEquals(sealedLength, new SegmentLength().estimate(directory.segmentFile(1, 1)));
            assertEquals(
                    0,
                    JournalRetention.dryRun(path)
                            .keepLast(3 << 20, Long.MAX_VALUE)
                            .segments());
            final JournalRetention.Removed removed =
                    JournalRetention.dryRun(path).keepLast(0, Long.MAX_VALUE);
            assertEquals(1, removed.segments());
            assertEquals(sealedLength, removed.bytes());
        }
        assertNull(JournalVerifier.verify(path).violation());
    }

    @ParameterizedTest
    @ValueSource(ints = {-4, 0, 4})
    void aReadOnlyTailerSurvivesSealingAtAnyEnd(final int skew) throws IOException {
        try (Journal journal = JournalFixture.open(path);
                ChronicleQueue queue = readOnlyQueue();
                ExcerptTailer tailer = queue.createTailer()) {
            final long end = writeUpToPageEnd(journal, skew);
            for (int sequence = 3; journal.segment() == 1; sequence++) {
                fixture.writeBytes(journal, 0, 7, sequence, new byte[PAGE_LENGTH - overhead()]);
            }
            final int documents = readAll(tailer);

            assertEquals(1, journal.seal());

            final long pages = documents - 5L;
            assertTerminated(end + pages * PAGE_LENGTH);
            assertEquals(0, readAll(tailer));
            try (ChronicleQueue sealed = readOnlyQueue();
                    ExcerptTailer late = sealed.createTailer()) {
                assertEquals(documents, readAll(late));
            }
        }
    }

    @Test
    void aMembersRestartKeepsTheTerminator() throws IOException {
        final long end;
        try (Journal journal = JournalFixture.open(path)) {
            end = writeUpToPageEnd(journal, 0);
        }
        Journal.resume(JournalFixture.config(path), fixture).close();
        assertTerminated(end);
    }

    @Test
    void aRepairKeepsTheTerminator() throws IOException {
        final long end;
        try (Journal journal = JournalFixture.open(path)) {
            end = writeUpToPageEnd(journal, 0);
            fixture.write(journal, 0, 7, 3, "removed");
        }
        new JournalRepair(path).cutAt(5);
        assertTerminated(end);
        assertNull(JournalVerifier.verify(path).violation());
    }

    @Test
    void aTailerSeesABatchOnlyWhenItIsWhole() {
        try (Journal journal = JournalFixture.open(path);
                ChronicleQueue queue = readOnlyQueue();
                ExcerptTailer tailer = queue.createTailer()) {
            fixture.raise(journal, 0, "orders", 7);
            assertEquals(3, readAll(tailer));
            final byte[] payload = new byte[64 << 10];
            fixture.beginBatch(journal, 3, payload.length);
            for (int sequence = 1; sequence <= 3; sequence++) {
                assertEquals(0, readAll(tailer));
                fixture.inBatch(journal, 0, 7, sequence, payload);
            }
            assertEquals(3, readAll(tailer));
            journal.appender().appendTrimmed(0, 7, 1);
            assertEquals(1, readAll(tailer));
        }
    }

    private long writeUpToPageEnd(final Journal journal, final int skew) {
        fixture.raise(journal, 0, "orders", 7);
        fixture.write(journal, 0, 7, 1, "");
        final long offset = SegmentLocator.offset(journal.appender().lastLocator()) + 2L * overhead();
        final int length = Math.floorMod(skew - offset, PAGE_LENGTH);
        fixture.writeBytes(journal, 0, 7, 2, new byte[length]);
        return offset + length;
    }

    private void assertTerminated(final long end) throws IOException {
        final byte[] file = Files.readAllBytes(new JournalDirectory(path).segmentFile(1, 1));
        assertArrayEquals(new byte[SegmentLength.TERMINATOR_LENGTH], Arrays.copyOfRange(file, (int) end, file.length));
    }

    private ChronicleQueue readOnlyQueue() {
        return ChronicleQueue.singleBuilder(new JournalDirectory(path).segment(1, 1))
                .readOnly(true)
                .build();
    }

    private static int overhead() {
        return Integer.BYTES + JournalLimits.ACCEPTED_FIXED_LENGTH;
    }

    private static byte[] head(final Path file, final int length) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return in.readNBytes(length);
        }
    }

    private static int readAll(final ExcerptTailer tailer) {
        for (int count = 0; ; count++) {
            try (DocumentContext document = tailer.readingDocument()) {
                if (!document.isPresent()) {
                    return count;
                }
            }
        }
    }
}
