package io.fencegate.assembly.directory;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.assembly.report.FailureText;
import io.fencegate.codecs.internal.PrivateDirectory;
import io.fencegate.codecs.internal.SyncedFile;
import io.fencegate.journal.BackupGuard;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.recovery.JournalForeignException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * The layout of a data directory, and the lock that lets each role run only once in it. The kernel releases the lock
 * when the process ends for any reason.
 * <pre>
 *   DIR/up.lock                locked while `up` runs
 *   DIR/server.lock            locked while `server` runs
 *   DIR/create.requested       from `server create` until the cluster has formed
 *   DIR/driver.lock            locked while the media driver runs
 *   DIR/proxy0.lock            locked while a proxy runs
 *   DIR/endpoints.properties   the client settings; only while `up` runs
 *   DIR/seal.key               created at the first start, readable only by its owner
 *   DIR/sequencer/             the sequencer's logs and snapshots
 *   DIR/buffers/               media driver files that do not fit in a small shared memory; only while running
 *   DIR/journal/               the gateway's journal, which `audit` reads
 *   DIR/gateway/               the members of a replicated gateway; see {@link GatewayDirectory}
 *   DIR/journal.begun          exists once the gateway has had a journal, so that a missing one counts as lost
 * </pre>
 *
 * <p>Not thread-safe.
 */
public final class DataDirectory implements AutoCloseable {
    /** Holds a restore's new data while that is copied. */
    public static final String RESTORE_NEW = "restore.new";

    /** Holds it once it is complete, until it has replaced the old data. */
    public static final String RESTORE_READY = "restore.ready";

    private static final String ENDPOINTS_NAME = "endpoints.properties";
    private static final String JOURNAL_MARK = "journal.begun";

    /** The directories that can hold records, including those that a restore or a split has set aside. */
    private static final String DATA_NAMES =
            "{sequencer,gateway,journal,journal.*,partition[0-9]*,unsplit-[0-9]*,before-restore*}";

    private final FileChannel channel;
    private final FileLock lock;

    private DataDirectory(final FileChannel channel, final FileLock lock) {
        this.channel = channel;
        this.lock = lock;
    }

    /**
     * Locks a data directory for a role, creating the directory if needed. Closing the result releases the lock.
     *
     * @throws AssemblyException INVALID if another process holds the lock, or the directory is not writable
     */
    public static DataDirectory lock(final Path path, final String role) {
        try {
            final DataDirectory locked = tryLock(path, role);
            if (locked == null) {
                throw new AssemblyException(
                        FailureKind.INVALID,
                        "the directory is in use: dir=" + path + " role=" + role + " pid="
                                + Files.readString(path.resolve(role + ".lock")).strip()
                                + "; stop that process, or choose another directory with --dir");
            }
            return locked;
        } catch (final IOException unusable) {
            throw unusable(path, unusable);
        }
    }

    /** Like {@link #lock}, but returns null if another process holds the lock. */
    public static DataDirectory tryLock(final Path path, final String role) throws IOException {
        requireNoBackup(path);
        Files.createDirectories(path);
        restrictData(path);
        final FileChannel channel = FileChannel.open(
                path.resolve(role + ".lock"),
                StandardOpenOption.CREATE,
                StandardOpenOption.READ,
                StandardOpenOption.WRITE);
        final FileLock lock = tryLock(channel);
        if (lock == null) {
            channel.close();
            return null;
        }
        channel.truncate(0);
        channel.write(StandardCharsets.US_ASCII.encode(
                Long.toString(ProcessHandle.current().pid())));
        return new DataDirectory(channel, lock);
    }

    /** The data directory itself may be the user's home, or have files for clients, so its own mode stays. */
    private static void restrictData(final Path path) throws IOException {
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(path, DATA_NAMES)) {
            for (final Path entry : entries) {
                if (Files.isDirectory(entry)) {
                    PrivateDirectory.restrict(entry);
                }
            }
        }
    }

    /** Returns the error for a data directory that cannot be written. */
    public static AssemblyException unusable(final Path path, final IOException reason) {
        return new AssemblyException(
                FailureKind.INVALID,
                "cannot use the directory: dir=" + path + " reason="
                        + reason.getClass().getSimpleName() + ": " + reason.getMessage()
                        + "; choose another one with --dir");
    }

    /** Throws INVALID if a directory that is about to be written is a backup, or is inside a directory of backups. */
    public static void requireNoBackup(final Path directory) {
        try {
            BackupGuard.requireOutside(directory);
        } catch (final JournalForeignException backup) {
            throw new AssemblyException(FailureKind.INVALID, backup.getMessage());
        } catch (final UncheckedIOException unreadable) {
            throw new AssemblyException(FailureKind.INVALID, FailureText.describe(unreadable));
        }
    }

    /**
     * Creates a journal's directory, unless it exists.
     *
     * @throws AssemblyException INVALID if it cannot be created
     */
    public static void createJournalDirectory(final Path journal) {
        requireNoBackup(journal);
        try {
            new JournalDirectory(journal).make();
        } catch (final IOException unusable) {
            throw new AssemblyException(
                    FailureKind.INVALID, "cannot create the directory: dir=" + journal + " reason=" + unusable);
        }
    }

    /** Returns the path of a data directory's endpoints file. */
    public static Path endpointsFile(final Path directory) {
        return directory.resolve(ENDPOINTS_NAME);
    }

    /** Returns the default path of a data directory's journal. */
    public static Path journal(final Path directory) {
        return directory.resolve("journal");
    }

    /** Returns {@code journal.directory}, or else the data directory's journal. It may not exist. */
    public static Path journalOf(final Configuration configuration, final Path directory) {
        return configuration.get(Settings.JOURNAL_DIRECTORY).orElseGet(() -> journal(directory));
    }

    /** Returns whether a restore is running or was interrupted, so that no server may start. */
    public static boolean hasUnfinishedRestore(final Path directory) {
        return Files.exists(directory.resolve(RESTORE_NEW)) || Files.exists(directory.resolve(RESTORE_READY));
    }

    /** Throws INVALID if {@link #hasUnfinishedRestore}. */
    public static void requireNoRestore(final Path directory) {
        if (hasUnfinishedRestore(directory)) {
            throw new AssemblyException(
                    FailureKind.INVALID, "a restore is unfinished: dir=" + directory + "; run the same restore again");
        }
    }

    /** Returns whether {@link #markJournal} was ever called for this data directory. */
    public static boolean hadJournal(final Path directory) {
        return Files.exists(directory.resolve(JOURNAL_MARK));
    }

    /**
     * Records that the gateway has a journal, wherever that is stored.
     *
     * @throws AssemblyException INVALID if the marker file cannot be created
     */
    public static void markJournal(final Path directory) {
        mark(directory, JOURNAL_MARK);
    }

    /** Durably creates an empty file, unless it exists. */
    public static void mark(final Path directory, final String name) {
        if (Files.exists(directory.resolve(name))) {
            return;
        }
        try {
            Files.createFile(directory.resolve(name));
            SyncedFile.sync(directory);
        } catch (final IOException unusable) {
            throw new AssemblyException(
                    FailureKind.INVALID, "cannot use the directory: dir=" + directory + " reason=" + unusable);
        }
    }

    /**
     * Returns the journal directory inside a data directory, or else the given directory itself.
     *
     * @throws AssemblyException INVALID if there is no such directory
     */
    static Path findJournal(final Path directory) {
        if (!Files.isDirectory(directory)) {
            throw new AssemblyException(FailureKind.INVALID, "no such directory: dir=" + directory);
        }
        final Path inside = journal(directory);
        return Files.isDirectory(inside) ? inside : directory;
    }

    /** Returns the path of the sequencer's directory. */
    public static Path sequencer(final Path directory) {
        return directory.resolve("sequencer");
    }

    /** Returns the default path of the seal key file. */
    public static Path sealKey(final Path directory) {
        return directory.resolve("seal.key");
    }

    /** Releases the lock. */
    @Override
    public void close() {
        try {
            lock.release();
            channel.close();
        } catch (final IOException late) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    "cannot release the directory lock: lock=" + lock + " reason=" + late.getMessage());
        }
    }

    private static FileLock tryLock(final FileChannel channel) throws IOException {
        try {
            return channel.tryLock();
        } catch (final OverlappingFileLockException sameProcess) {
            return null;
        }
    }
}
