package io.fencegate.app.launch;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.Failures;
import io.fencegate.journal.BackupGuard;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.recovery.JournalForeignException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * The folder of one running system, claimed by one process at a time. The lock is the kernel's and ends with the
 * process, however it ends.
 *
 * <pre>
 *   DIR/up.lock                claimed while a process runs the whole system
 *   DIR/driver.lock            claimed while a process runs its media driver
 *   DIR/endpoints.properties   how to reach it; only while it runs
 *   DIR/seal.key               made at the first start, readable by its owner only
 *   DIR/sequencer/             the sequencer's logs and snapshots
 *   DIR/buffers/               media driver files that a small shared memory has no room for; only while it runs
 *   DIR/journal/               the gateway's journal: what `audit` reads
 *   DIR/gateway/               the members of a replicated gateway; see {@link GatewayDirectory}
 *   DIR/journal.begun          there once the gateway had a journal: from then on a missing one is one that is gone
 * </pre>
 *
 * <p>One thread.
 */
public final class StateDirectory implements AutoCloseable {
    private static final String ENDPOINTS_NAME = "endpoints.properties";
    private static final String JOURNAL_MARK = "journal.begun";

    private final FileChannel channel;
    private final FileLock lock;

    private StateDirectory(final FileChannel channel, final FileLock lock) {
        this.channel = channel;
        this.lock = lock;
    }

    /**
     * Claims a folder for a role, making it where it is missing.
     *
     * @param path of the folder
     * @param role that may run once in it
     * @return the claim; close it to let the folder go
     * @throws CommandException USAGE if another process holds it, or it cannot be written
     */
    public static StateDirectory claim(final Path path, final String role) {
        requireNoBackup(path);
        final Path file = path.resolve(role + ".lock");
        try {
            Files.createDirectories(path);
            final FileChannel channel = FileChannel.open(
                    file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
            final FileLock lock = tryLock(channel);
            if (lock == null) {
                channel.close();
                throw new CommandException(
                        ExitCode.USAGE,
                        "the directory is in use: dir=" + path + " role=" + role + " pid="
                                + Files.readString(file).strip()
                                + "; stop that process, or choose another directory with --dir");
            }
            channel.truncate(0);
            channel.write(StandardCharsets.US_ASCII.encode(
                    Long.toString(ProcessHandle.current().pid())));
            return new StateDirectory(channel, lock);
        } catch (final IOException unusable) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "cannot use the directory: dir=" + path + " reason="
                            + unusable.getClass().getSimpleName() + ": " + unusable.getMessage()
                            + "; choose another one with --dir");
        }
    }

    /** Throws USAGE if a directory that is about to be written is a backup, or is inside a directory of backups. */
    public static void requireNoBackup(final Path directory) {
        try {
            BackupGuard.requireOutside(directory);
        } catch (final JournalForeignException backup) {
            throw new CommandException(ExitCode.USAGE, backup.getMessage());
        } catch (final UncheckedIOException unreadable) {
            throw new CommandException(ExitCode.USAGE, Failures.describe(unreadable));
        }
    }

    /**
     * Makes the folder of a journal.
     *
     * @param journal that may be there
     * @throws CommandException USAGE if it cannot be made
     */
    static void makeJournal(final Path journal) {
        requireNoBackup(journal);
        try {
            new JournalDirectory(journal).make();
        } catch (final IOException unusable) {
            throw new CommandException(
                    ExitCode.USAGE, "cannot create the directory: dir=" + journal + " reason=" + unusable);
        }
    }

    /**
     * Where a system that runs in a folder says how to reach it.
     *
     * @param directory of the system
     * @return the endpoints file, which may be missing
     */
    public static Path endpointsFile(final Path directory) {
        return directory.resolve(ENDPOINTS_NAME);
    }

    /**
     * Where the gateway's journal lies.
     *
     * @param directory of the system
     * @return the folder, which may be missing
     */
    public static Path journal(final Path directory) {
        return directory.resolve("journal");
    }

    /**
     * Whether the system's gateway ever had a journal, wherever that is.
     *
     * @param directory of the system
     * @return true once {@link #markJournal} was called
     */
    public static boolean hadJournal(final Path directory) {
        return Files.exists(directory.resolve(JOURNAL_MARK));
    }

    /**
     * The system's gateway has a journal.
     *
     * @param directory of the system
     * @throws CommandException USAGE if that cannot be written down
     */
    public static void markJournal(final Path directory) {
        mark(directory, JOURNAL_MARK);
    }

    /** Durably creates an empty file, unless it exists. */
    static void mark(final Path directory, final String name) {
        if (Files.exists(directory.resolve(name))) {
            return;
        }
        try {
            Files.createFile(directory.resolve(name));
            JournalDirectory.sync(directory);
        } catch (final IOException unusable) {
            throw new CommandException(
                    ExitCode.USAGE, "cannot use the directory: dir=" + directory + " reason=" + unusable);
        }
    }

    /**
     * Finds a journal in the folder that somebody names.
     *
     * @param directory of the journal, or of the system that keeps it
     * @return folder of the journal
     * @throws CommandException if there is no such folder
     */
    public static Path findJournal(final Path directory) {
        if (!Files.isDirectory(directory)) {
            throw new CommandException(ExitCode.USAGE, "no such directory: dir=" + directory);
        }
        final Path inside = journal(directory);
        return Files.isDirectory(inside) ? inside : directory;
    }

    /**
     * Where the sequencer's logs lie.
     *
     * @param directory of the system
     * @return the folder, which may be missing
     */
    public static Path sequencer(final Path directory) {
        return directory.resolve("sequencer");
    }

    /**
     * Where the seals' key lies.
     *
     * @param directory of the system
     * @return the file, which may be missing
     */
    public static Path sealKey(final Path directory) {
        return directory.resolve("seal.key");
    }

    /** Lets the folder go. */
    @Override
    public void close() {
        try {
            lock.release();
            channel.close();
        } catch (final IOException late) {
            throw new CommandException(
                    ExitCode.USAGE, "cannot release the directory lock: lock=" + lock + " reason=" + late.getMessage());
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
