package io.fencegate.assembly.directory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.codecs.internal.FileTree;
import io.fencegate.codecs.internal.PrivateDirectory;
import io.fencegate.journal.Journal;
import io.fencegate.journal.JournalBackup;
import io.fencegate.journal.JournalConfig;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.JournalForeignException;
import io.fencegate.journal.recovery.RecoveryHandler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Other users can read no record, also in directories that existed before with the usual mode. */
final class PrivateDataTest implements RecoveryHandler {
    private static final String OPEN = "rwxr-xr-x";
    private static final String CLOSED = "rwxr-x---";

    @TempDir
    private Path root;

    @ParameterizedTest
    @ValueSource(strings = {"sequencer", "gateway", "journal", "partition1", "unsplit-1", "before-restore-2"})
    void aStartClosesTheDataButNotTheOperatorsFiles(final String name) throws IOException {
        final Path directory = open(root.resolve("data"));
        final Path data = open(directory.resolve(name));
        final Path operators = open(directory.resolve("certificates"));

        DataDirectory.lock(directory, "server").close();

        assertEquals(CLOSED, modeOf(data));
        assertEquals(OPEN, modeOf(operators));
        assertEquals(OPEN, modeOf(directory));
    }

    @Test
    void aJournalAndItsBackupsCloseTheirMountPoints() throws IOException {
        final Path journal = open(root.resolve("journal"));
        final Path backups = open(root.resolve("backups"));

        openJournal(journal);
        final Path backup = JournalBackup.run(journal, backups, progress -> {}).directory();

        assertEquals(CLOSED, modeOf(journal));
        assertEquals(CLOSED, modeOf(backups));
        assertTrue(modeOf(backup).endsWith("---"), "for a root that another user owns");
    }

    @Test
    void aJournalDirectoryThatStaysOpenIsRefused() throws IOException {
        final Path shared = Files.createTempDirectory(Path.of("/tmp"), "fencegate-shared");
        try {
            Files.setAttribute(shared, "unix:mode", 01777);

            final JournalForeignException refused =
                    assertThrows(JournalForeignException.class, () -> openJournal(shared));
            assertTrue(refused.getMessage().contains("every local user could read"), refused::getMessage);

            openJournal(shared.resolve("journal"));
            assertFalse(PrivateDirectory.isOpen(shared.resolve("journal")));
        } finally {
            FileTree.delete(shared);
        }
    }

    @Override
    public void onRecovering() {
        throw new AssertionError("the journal is new");
    }

    @Override
    public void onResource(final FenceState resource) {
        onRecovering();
    }

    private void openJournal(final Path directory) {
        Journal.open(new JournalConfig(directory, 1 << 20, 0, 64 << 10), this).close();
    }

    private static Path open(final Path directory) throws IOException {
        return Files.setPosixFilePermissions(Files.createDirectory(directory), PosixFilePermissions.fromString(OPEN));
    }

    private static String modeOf(final Path directory) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(directory));
    }
}
