package io.fencegate.journal;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** A writer whose lock file is taken from under it: the next gateway would lock another one, and write beside it. */
class WriterLockTest {
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    @TempDir
    Path temporary;

    @Test
    void stopsWhenTheLockFileIsRemoved() throws IOException {
        final Journal journal = JournalFixture.open(temporary.resolve("journal"));
        journal.tend(SECOND_NS);
        Files.delete(temporary.resolve("journal/writer.lock"));
        assertLost(journal, "removed");
    }

    @Test
    void stopsWhenACopyTakesItsPlace() throws IOException {
        final Path lock = temporary.resolve("journal/writer.lock");
        final Journal journal = JournalFixture.open(temporary.resolve("journal"));
        journal.tend(SECOND_NS);
        // As rsync does it.
        Files.move(Files.copy(lock, temporary.resolve("journal/.writer.lock.new")), lock, REPLACE_EXISTING);
        assertLost(journal, "replaced");
    }

    /** Also when it is closed: what stands there now may be a copy that was put back, and must not be called an original. */
    private void assertLost(final Journal journal, final String how) throws IOException {
        final Path origin = temporary.resolve("journal/writer.origin");
        final byte[] before = Files.readAllBytes(origin);
        for (final Executable look : List.<Executable>of(() -> journal.tend(2 * SECOND_NS), journal::close)) {
            final IllegalStateException e = assertThrows(IllegalStateException.class, look);
            assertTrue(e.getMessage().startsWith("the lock file was " + how), e.getMessage());
        }
        assertArrayEquals(before, Files.readAllBytes(origin));
    }
}
