package io.fencegate.journal;

import io.fencegate.codecs.internal.SyncedFile;
import io.fencegate.journal.backup.FileCopy;
import io.fencegate.journal.disk.FileSystemKind;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.fencelog.FenceLogFiles;
import io.fencegate.journal.startup.IgnoredResources;
import io.fencegate.journal.startup.WriterOrigin;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Internal: what the sequencer's registry knows a journal by. All methods throw {@link UncheckedIOException} if a file
 * cannot be used.
 *
 * <p>A new journal's ID is reserved on disk before it is registered, so that an interrupted creation asks for the same
 * one again. The reservation is gone before the journal serves, so a lost journal's ID is never used again.
 *
 * @param journalId the ID in the journal's files
 * @param floor the highest token floor that an operator has given it, or 0. The stored floor will not do, because power
 *     loss raises that too.
 */
public record JournalIdentity(long journalId, long floor) {
    private static final Logger LOGGER = LoggerFactory.getLogger(JournalIdentity.class);
    private static final int FILE_LENGTH_MAX = 64;

    /**
     * Reads a journal's identity. A gateway may be running on it.
     *
     * @param journal its directory
     * @return the identity
     * @throws io.fencegate.journal.recovery.JournalCorruptException if its checkpoint is damaged
     */
    public static JournalIdentity of(final Path journal) {
        final JournalDirectory directory = new JournalDirectory(journal);
        try (FenceLogFiles files = FenceLogFiles.open(directory)) {
            return new JournalIdentity(files.journalId(), floorOf(directory));
        }
    }

    /**
     * Reads the highest token floor that an operator has given a journal.
     *
     * @param journal its directory
     * @return that floor, or 0
     */
    public static long declaredFloor(final Path journal) {
        return floorOf(new JournalDirectory(journal));
    }

    /**
     * Reads the token floor that a journal enforces. Unlike the operator's, it is part of every member's copy.
     *
     * @param journal its directory
     * @return the floor in its checkpoint
     * @throws io.fencegate.journal.recovery.JournalCorruptException if that is damaged
     */
    public static long storedFloor(final Path journal) {
        try (FenceLogFiles files = FenceLogFiles.open(new JournalDirectory(journal))) {
            return files.checkpoint().floor();
        }
    }

    /**
     * Checks whether a single gateway's journal is recognisably a copy. A volume's snapshot is not.
     *
     * @param journal its directory
     * @return true if it needs a floor to start
     */
    public static boolean isCopy(final Path journal) {
        return !WriterOrigin.of(new JournalDirectory(journal)).isOriginal();
    }

    /**
     * Chooses the ID of the journal that will be created in a directory, unless one was chosen before.
     *
     * @param journal a directory that is missing or holds no journal
     * @return the ID, which is on disk
     */
    public static long reserve(final Path journal) {
        BackupGuard.requireOutside(journal);
        FileSystemKind.below(journal).check(journal);
        final JournalDirectory directory = new JournalDirectory(journal);
        try {
            directory.make();
            final long id = idOfNew(directory);
            write(directory.reservedId(), id);
            return id;
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot reserve a journal's ID: directory=" + journal, e);
        }
    }

    /**
     * Creates a journal with the reserved ID, or raises the token floor of an existing one.
     *
     * @param config of the journal
     * @param floor 0 or a token
     * @throws JournalInUseException if a gateway is running on it
     */
    public static void declare(final JournalConfig config, final Floor floor) {
        Journal.open(config, floor, new IgnoredResources()).close();
    }

    /**
     * Checks that a single gateway would accept a journal's role and origin.
     *
     * @param journal its directory
     * @param floor the operator's
     * @throws io.fencegate.journal.recovery.JournalForeignException if it is retired, a backup or a member's
     * @throws FloorMissingException if it is a copy, and no floor is specified
     */
    public static void requireUsable(final Path journal, final Floor floor) {
        JournalRole.requireSingle(journal);
        if (!floor.isGiven() && isCopy(journal)) {
            throw FloorMissingException.ofCopy(journal);
        }
    }

    /** Gives a split's child its parent's floor, or the operator's if that is higher. */
    static void handOver(final JournalDirectory parent, final JournalDirectory child, final Floor floor)
            throws IOException {
        final long declared = Math.max(floorOf(parent), floor.token());
        if (declared > 0) {
            write(child.declaredFloor(), declared);
        }
    }

    /** Returns the reserved ID, or else a random one. */
    static long idOfNew(final JournalDirectory directory) {
        return read(directory.reservedId()).orElseGet(() -> new SecureRandom().nextLong());
    }

    /** Called once a generation with this floor is on disk, and before it serves. */
    static void onStarted(final JournalDirectory directory, final Floor floor) {
        try {
            if (Files.deleteIfExists(directory.reservedId())) {
                SyncedFile.sync(directory.root());
            }
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot remove the reserved ID: file=" + directory.reservedId(), e);
        }
        try {
            // With a drill's floor, an earlier release's init would replace the registered journal for good.
            if (floor.token() > floorOf(directory) && floor.token() < Long.MAX_VALUE) {
                write(directory.declaredFloor(), floor.token());
            }
        } catch (final IOException e) {
            // The floor is in effect, and a full disk must not stop the start.
            LOGGER.warn("cannot record the floor, so init may ask for it again: file={}", directory.declaredFloor(), e);
        }
    }

    private static long floorOf(final JournalDirectory directory) {
        return Math.max(0, read(directory.declaredFloor()).orElse(0));
    }

    /** A damaged file counts as missing, which can only make the registry refuse the journal. */
    private static OptionalLong read(final Path file) {
        try {
            return OptionalLong.of(
                    Long.parseLong(FileCopy.readStart(file, FILE_LENGTH_MAX).strip()));
        } catch (final NoSuchFileException | NumberFormatException unusable) {
            return OptionalLong.empty();
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot read the journal's identity: file=" + file, e);
        }
    }

    private static void write(final Path file, final long value) throws IOException {
        SyncedFile.replace(file, value + "\n");
    }
}
