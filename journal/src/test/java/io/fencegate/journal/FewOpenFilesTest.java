package io.fencegate.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.io.Closeable;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A process that may open no more files refuses writes for a while, as on a full disk, and is not ended by it. */
class FewOpenFilesTest {
    private static final int FILES_LEFT_MAX = 12;
    private static final long RETRY_NS = 200_000_000L;
    private static final byte[] LARGE = new byte[60_000];

    @TempDir
    Path directory;

    private static long sequence;
    private static long nowNs;

    @Test
    void theNextSegmentIsMadeAsSoonAsFilesCanBeOpened() throws Exception {
        final List<String> command = ChildJournal.command(FewOpenFilesTest.class, directory.toString());
        command.addAll(0, List.of("sh", "-c", "ulimit -n 256 && exec \"$@\"", "sh"));
        final Process child =
                new ProcessBuilder(command).redirectErrorStream(true).start();
        try {
            final String told = new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertEquals(0, child.waitFor(), told);
        } finally {
            child.destroyForcibly();
        }
        assertNull(JournalVerifier.verify(directory).violation());
    }

    /** The process that may open few files. */
    public static void main(final String[] args) throws IOException {
        final JournalFixture fixture = new JournalFixture();
        try (Journal journal = fixture.openTold(Path.of(args[0]))) {
            fixture.raise(journal, 0, "orders", 12);
            fill(fixture, journal, 3);
            for (int left = 0; left <= FILES_LEFT_MAX; left++) {
                final Deque<Closeable> held = takeAll();
                for (int i = 0; i < left; i++) {
                    held.pop().close();
                }
                tend(journal);
                final boolean isFull = journal.isDiskFull();
                for (final Closeable file : held) {
                    file.close();
                }
                if (left == 0 && !isFull || left == FILES_LEFT_MAX && isFull) {
                    throw new IllegalStateException("left=" + left + " isFull=" + isFull);
                }
                fill(fixture, journal, journal.segment() + 1);
            }
        }
    }

    private static Deque<Closeable> takeAll() {
        final Deque<Closeable> held = new ArrayDeque<>();
        while (true) {
            try {
                held.push(new FileInputStream("/dev/null"));
            } catch (final IOException noMore) {
                return held;
            }
        }
    }

    private static void fill(final JournalFixture fixture, final Journal journal, final int segment) {
        while (journal.segment() < segment) {
            tend(journal);
            fixture.writeBytes(journal, 0, 12, ++sequence, LARGE);
        }
    }

    private static void tend(final Journal journal) {
        nowNs += RETRY_NS;
        journal.tend(nowNs);
    }
}
