package io.fencegate.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.RecordHandler;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.collections.MutableLong;
import org.agrona.concurrent.CachedNanoClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Readers beside a gateway that writes, fills segments, and starts again: no record is missed, and no alarm is false. */
class JournalFollowTest {
    private static final String PAYLOAD = "x".repeat(1000);
    private static final int GENERATIONS = 4;
    private static final int WRITES = 2500;
    private static final int POLL_LIMIT = 64;

    /** Longer than a reader waits between two looks at what is new. */
    private static final long WAITED_NS = 25_000_000L;

    @TempDir
    Path directory;

    private final AtomicLong positionAppended = new AtomicLong();
    private volatile Throwable failure;

    /** Writes in several generations of several segments each. */
    private Thread startWriter() {
        final Thread line = new Thread(() -> {
            final JournalFixture fixture = new JournalFixture();
            for (long token = 1; token <= GENERATIONS; token++) {
                try (Journal journal = JournalFixture.open(directory)) {
                    fixture.raise(journal, 0, "orders", token);
                    for (int sequence = 1; sequence <= WRITES; sequence++) {
                        positionAppended.set(fixture.write(journal, 0, token, sequence, PAYLOAD));
                    }
                }
            }
        });
        line.setUncaughtExceptionHandler((thread, thrown) -> failure = thrown);
        line.start();
        return line;
    }

    private void awaitRecords() {
        while (positionAppended.get() == 0 && failure == null) {
            Thread.onSpinWait();
        }
    }

    @Test
    void aStartIsFollowedAndIsNoneThatTheFenceLogForgot() {
        JournalFixture.open(directory).close();
        final CachedNanoClock clock = new CachedNanoClock();
        try (JournalReader reader = Replay.of(directory).open(clock)) {
            while (clock.nanoTime() < WAITED_NS) {
                clock.update(clock.nanoTime() + WAITED_NS / 25);
                reader.poll(record -> {}, POLL_LIMIT);
            }
            JournalFixture.open(directory).close();
            clock.update(2 * WAITED_NS);
            assertEquals(1, reader.poll(record -> {}, POLL_LIMIT), "one look finds the next generation");
            assertEquals(1, reader.generationHighest(), "its fence log is of the first generation");
        }
    }

    @Test
    void aFollowerMissesNothing() throws Exception {
        final Thread line = startWriter();
        awaitRecords();
        final MutableLong positionLast = new MutableLong();
        final MutableLong skippedNs = new MutableLong();
        try (JournalReader reader = Replay.of(directory).open(() -> System.nanoTime() + skippedNs.get())) {
            boolean isOver;
            int polled;
            do {
                isOver = !line.isAlive();
                if (isOver) {
                    // A reader looks for new files only at intervals, and the last poll must look.
                    skippedNs.addAndGet(TimeUnit.MINUTES.toNanos(1));
                }
                polled = reader.poll(
                        record -> {
                            assertEquals(positionLast.get() + 1, record.position());
                            positionLast.set(record.position());
                        },
                        POLL_LIMIT);
            } while (polled > 0 || !isOver);
            assertNull(reader.cut());
            assertEquals(GENERATIONS, reader.generations());
        } finally {
            line.join();
        }
        assertNull(failure);
        assertEquals(positionAppended.get(), positionLast.get());
        assertEquals(GENERATIONS * (WRITES + 2L), positionLast.get());
    }

    @Test
    void aSegmentIsFoundUnderTheNameOfOneThatCouldNotBePrepared(@TempDir final Path copies) throws IOException {
        final JournalFixture fixture = new JournalFixture();
        try (Journal journal = JournalFixture.open(directory)) {
            fixture.raise(journal, 0, "orders", 1);
            for (int sequence = 1; journal.segment() == 1; sequence++) {
                positionAppended.set(fixture.write(journal, 0, 1, sequence, PAYLOAD));
            }
        }
        final Path copy = copies.resolve("copy");
        copy(directory, copy);
        final Path second = new JournalDirectory(copy).segmentFile(1, 2);
        Files.write(second, new byte[0]);
        final CachedNanoClock clock = new CachedNanoClock();
        try (JournalReader reader = Replay.of(copy).copy().open(clock)) {
            while (reader.poll(record -> {}, POLL_LIMIT) > 0) {
                assertTrue(reader.position() < positionAppended.get());
            }
            Files.delete(second);
            Files.copy(new JournalDirectory(directory).segmentFile(1, 2), second);
            clock.update(TimeUnit.SECONDS.toNanos(1));

            assertEquals(1, reader.poll(record -> {}, POLL_LIMIT));
            assertEquals(positionAppended.get(), reader.position());
        }
    }

    @Test
    void aCopyMadeMeanwhileIsReadAsFarAsItIsWhole(@TempDir final Path copies) throws Exception {
        final Thread line = startWriter();
        awaitRecords();
        try {
            int copy = 0;
            while (line.isAlive() || copy == 0) {
                final Path target = copies.resolve("copy-" + copy++);
                final long appendedBefore = positionAppended.get();
                final List<Long> checkpoints = new JournalDirectory(directory).checkpoints();
                copy(directory, target);
                if (!checkpoints.equals(new JournalDirectory(directory).checkpoints())) {
                    // It may lack both, the old one and the new one.
                    continue;
                }
                try (JournalReader reader = Replay.of(target).copy().open()) {
                    int polled;
                    do {
                        polled = reader.poll(record -> {}, POLL_LIMIT);
                    } while (polled > 0);
                    assertTrue(
                            reader.position() >= appendedBefore,
                            () -> "appended=" + appendedBefore + " copied=" + reader.position() + " torn="
                                    + reader.cut());
                }
            }
        } finally {
            line.join();
        }
        assertNull(failure);
    }

    @Test
    void aTornCopyIsToldAsOne(@TempDir final Path copies) throws IOException {
        final JournalFixture fixture = new JournalFixture();
        final Path copy = copies.resolve("copy");
        try (Journal journal = JournalFixture.open(directory)) {
            fixture.raise(journal, 0, "orders", 1);
            copy(directory, copy);
            fixture.write(journal, 0, 1, 1, PAYLOAD);
            journal.sync();
            // The fence log was copied last: it knows of a record that the copy does not have.
            final Path fenceLog = new JournalDirectory(directory).fenceLog(1);
            Files.copy(fenceLog, copy.resolve(fenceLog.getFileName()), StandardCopyOption.REPLACE_EXISTING);
        }
        try (JournalReader reader = Replay.of(copy).copy().open()) {
            assertEquals(2, reader.poll(record -> {}, POLL_LIMIT));
            assertEquals(0, reader.poll(record -> {}, POLL_LIMIT));
            assertNotNull(reader.cut());
            assertEquals(3, reader.cut().position());
        }
        assertTrue(JournalVerifier.verifyCopy(copy).isIntact());
        assertEquals(3, JournalVerifier.verifyCopy(copy).torn().position());
        try (JournalReader reader = JournalReader.open(copy)) {
            assertEquals(2, reader.poll(record -> {}, POLL_LIMIT));
            assertThrows(JournalCorruptException.class, () -> reader.poll(record -> {}, POLL_LIMIT));
        }
    }

    @Test
    void readingMakesNoGarbage() {
        final JournalFixture fixture = new JournalFixture();
        final JournalConfig oneSegment = new JournalConfig(directory, 16 << 20, 0, 64 << 10);
        try (Journal journal = Journal.open(oneSegment, fixture)) {
            fixture.raise(journal, 0, "orders", 1);
            for (int sequence = 1; sequence <= 8 * WRITES; sequence++) {
                fixture.write(journal, 0, 1, sequence, "small");
            }
            final RecordHandler none = record -> {};
            final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
            try (JournalReader reader = Replay.of(directory).resource("orders").open()) {
                assertEquals(WRITES, reader.poll(none, WRITES));
                final long before = threads.getCurrentThreadAllocatedBytes();
                final int polled = reader.poll(none, 7 * WRITES);
                assertEquals(0, threads.getCurrentThreadAllocatedBytes() - before);
                assertEquals(7 * WRITES, polled);
            }
        }
    }

    /** As {@code cp -r} does it: one file after the other, each from its beginning to its end. */
    private static void copy(final Path source, final Path target) throws IOException {
        Files.walkFileTree(source, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(final Path folder, final BasicFileAttributes attributes)
                    throws IOException {
                Files.createDirectories(target.resolve(source.relativize(folder)));
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(final Path file, final BasicFileAttributes attributes) throws IOException {
                try {
                    Files.copy(file, target.resolve(source.relativize(file)));
                } catch (final NoSuchFileException gone) {
                    return FileVisitResult.CONTINUE;
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(final Path file, final IOException e) {
                return FileVisitResult.CONTINUE;
            }
        });
    }
}
