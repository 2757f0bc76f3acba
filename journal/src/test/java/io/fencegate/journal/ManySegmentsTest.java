package io.fencegate.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.fencegate.journal.disk.JournalDirectory;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.CachedNanoClock;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Reading is linear in the number of segments, because no reader lists the generation's directory for each of them. Stray
 * files make a listing allocate far more than anything else, so allocation counts the listings.
 */
class ManySegmentsTest {
    private static final int SEGMENTS = 30;
    private static final int STRAY_FILES = 4000;
    private static final int LISTINGS_MAX = SEGMENTS / 2;
    private static final byte[] PAYLOAD = new byte[65_536];

    private final JournalFixture fixture = new JournalFixture();
    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    @TempDir
    private Path path;

    private long listingBytes;
    private long sequence;

    @BeforeEach
    void addStrayFiles() throws IOException {
        try (Journal journal = JournalFixture.open(path)) {
            fixture.raise(journal, 0, "orders", 7);
        }
        final JournalDirectory directory = new JournalDirectory(path);
        final Path stray = Files.createFile(directory.generation(1).resolve("stray"));
        for (int i = 0; i < STRAY_FILES; i++) {
            Files.createLink(stray.resolveSibling("stray-" + i), stray);
        }
        listingBytes = allocatedBy(() -> directory.segments(1));
    }

    @Test
    void readersAndTheStartListAGenerationOnlyAFewTimes() {
        try (Journal journal = Journal.resume(JournalFixture.config(path), fixture)) {
            while (journal.segment() < SEGMENTS) {
                fillSegment(journal);
            }
        }
        assertFewListings("audit", () -> assertNull(JournalVerifier.verify(path).violation()));
        assertFewListings("digest", () -> JournalHash.of(path, 1, sequence, false));
        assertFewListings("time search", () -> TimeSearch.find(path, 0, Long.MAX_VALUE, position -> {}));
        assertFewListings(
                "repair", () -> assertNull(new JournalRepair(path).look().damage()));
        assertFewListings("start", () -> JournalFixture.open(path).close());
        assertFewListings(
                "retention",
                () -> assertEquals(
                        SEGMENTS - 1,
                        new JournalRetention(path).keepLast(0, Long.MAX_VALUE).segments()));
    }

    @Test
    void aFollowerDoesNotListAtEachEndThatItReaches() {
        final CachedNanoClock clock = new CachedNanoClock();
        try (Journal journal = Journal.resume(JournalFixture.config(path), fixture);
                JournalReader reader = Replay.of(path).open(clock)) {
            long bytes = 0;
            while (journal.segment() < SEGMENTS) {
                fillSegment(journal);
                clock.advance(TimeUnit.MILLISECONDS.toNanos(20));
                bytes += allocatedBy(() -> reader.poll(record -> {}, Integer.MAX_VALUE));
                assertEquals(journal.position(), reader.position());
            }
            assertTrue(bytes / listingBytes < LISTINGS_MAX, "listings=" + bytes / listingBytes);
        }
    }

    @Test
    void aFollowerThatWaitsDoesNotList() {
        final CachedNanoClock clock = new CachedNanoClock();
        try (Journal journal = Journal.resume(JournalFixture.config(path), fixture);
                JournalReader reader = Replay.of(path).open(clock)) {
            fillSegment(journal);
            journal.tend(System.nanoTime());
            assertTrue(Files.exists(new JournalDirectory(path).segmentFile(1, journal.segment() + 1)));
            assertFewListings("waiting", () -> {
                for (int second = 0; second < SEGMENTS; second++) {
                    clock.advance(TimeUnit.SECONDS.toNanos(1));
                    reader.poll(record -> {}, Integer.MAX_VALUE);
                }
            });
            assertEquals(journal.position(), reader.position());
        }
    }

    private void fillSegment(final Journal journal) {
        final int segment = journal.segment();
        while (journal.segment() == segment) {
            fixture.writeBytes(journal, 0, 7, ++sequence, PAYLOAD);
        }
    }

    private void assertFewListings(final String job, final Runnable run) {
        final long listings = allocatedBy(run) / listingBytes;
        assertTrue(listings < LISTINGS_MAX, job + ": listings=" + listings);
    }

    private long allocatedBy(final Runnable run) {
        final long before = threads.getCurrentThreadAllocatedBytes();
        run.run();
        return threads.getCurrentThreadAllocatedBytes() - before;
    }
}
