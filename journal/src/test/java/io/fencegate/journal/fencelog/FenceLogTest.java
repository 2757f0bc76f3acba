package io.fencegate.journal.fencelog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.recovery.Checkpoint;
import io.fencegate.journal.recovery.EntryView;
import io.fencegate.journal.recovery.FenceLedger;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The line goes on while a sync is under way: nothing is called synced that is not on disk. */
class FenceLogTest {
    private static final int LENGTH = 64 << 10;
    private static final UnsafeBuffer NAME = new UnsafeBuffer("orders".getBytes(StandardCharsets.UTF_8));

    @TempDir
    Path temporary;

    private long token;

    /** A file that knows whether all of it is on disk, and lets something happen behind its first sync. */
    private static final class WatchedFile extends FenceLogFileWriter {
        private boolean isOnDisk = true;
        private Runnable meanwhile;

        private WatchedFile(final Path path) throws IOException {
            super(1, LENGTH, FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE));
        }

        @Override
        int write(final ByteBuffer bytes, final long offset) throws IOException {
            isOnDisk = false;
            return super.write(bytes, offset);
        }

        @Override
        void sync() throws IOException {
            super.sync();
            isOnDisk = true;
            if (meanwhile != null) {
                final Runnable once = meanwhile;
                meanwhile = null;
                once.run();
            }
        }
    }

    private void append(final FenceLog log) {
        token++;
        log.append(0, token, 1, 0, NAME, 0, NAME.capacity());
    }

    @Test
    void aFileIsSyncedToItsEndBeforeTheLogGoesOnBehindIt() throws IOException {
        final JournalDirectory directory = new JournalDirectory(temporary);
        final WatchedFile first = new WatchedFile(directory.fenceLog(1));
        try (FenceLog log = new FenceLog(directory, 1, first, Checkpoint.NONE)) {
            assertEquals(1, log.keepReserve(0));
            append(log);
            first.meanwhile = () -> {
                while (first.successor() == null) {
                    append(log);
                }
            };
            log.sync();
            log.sync();

            assertEquals(log.appendedOffset(), log.syncedOffset());
            assertEquals(2, log.fileNumber());
            assertTrue(first.isOnDisk, "fences were called synced that are not on disk");
        }
    }

    @Test
    void startsThatBreakOffDoNotFillTheDisk() throws IOException {
        final JournalDirectory directory = new JournalDirectory(temporary);
        try (FenceLedger ledger = new FenceLedger(1)) {
            FenceLog.begin(directory, 1, Checkpoint.NONE, ledger, LENGTH).close();
            final List<Long> before = directory.fenceLogs();
            Files.delete(directory.checkpointLock());
            Files.createDirectory(directory.checkpointLock());
            for (int start = 0; start < 3; start++) {
                assertThrows(
                        UncheckedIOException.class,
                        () -> FenceLog.begin(directory, 1, Checkpoint.NONE, ledger, LENGTH));
                assertEquals(before, directory.fenceLogs());
            }
        }
    }

    @Test
    void whoeverReadsBesideTheLineTakesNoNewEntryForDamage() {
        final JournalDirectory directory = new JournalDirectory(temporary);
        final EntryView entry = new EntryView();
        try (FenceLedger ledger = new FenceLedger(1);
                FenceLog log = FenceLog.begin(directory, 1, Checkpoint.NONE, ledger, 4 * LENGTH)) {
            append(log);
            try (FenceLogFiles files = FenceLogFiles.open(directory)) {
                assertTrue(files.next(entry));
                while (log.appendedOffset() < 2 * LENGTH) {
                    append(log);
                }
                long read = 1;
                while (files.next(entry)) {
                    assertNull(entry.defect(), entry::defect);
                    read++;
                }
                assertEquals(token, read);
            }
        }
    }
}
