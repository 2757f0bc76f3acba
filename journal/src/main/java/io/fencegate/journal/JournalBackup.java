package io.fencegate.journal;

import io.fencegate.codecs.internal.FileTree;
import io.fencegate.codecs.internal.PrivateDirectory;
import io.fencegate.codecs.internal.SyncedFile;
import io.fencegate.journal.backup.BackupFiles;
import io.fencegate.journal.backup.Backups;
import io.fencegate.journal.backup.FileCopy;
import io.fencegate.journal.backup.LiveCopy;
import io.fencegate.journal.backup.Manifest;
import io.fencegate.journal.backup.UnusableDirectoryException;
import io.fencegate.journal.chain.ChainCheckpoint;
import io.fencegate.journal.chain.ChainFiles;
import io.fencegate.journal.chain.JournalChain;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.kept.KeptDirectory;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.JournalForeignException;
import io.fencegate.journal.startup.StoredPartition;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.agrona.collections.MutableBoolean;

/**
 * Internal: adds a backup of a journal to a directory of backups. The gateway may be running, and is not disturbed. A backup
 * gets its name only after it has been verified and synced, and earlier backups are never changed.
 */
public final class JournalBackup {
    private static final int ATTEMPTS_MAX = 5;
    private static final int RULES_LOOKBACK_MAX = 32;
    private static final int MIB_SHIFT = 20;
    private static final int POLL_LIMIT = 4096;
    private static final Pattern CONTENT =
            Pattern.compile("(checkpoint|trimmed)-\\d+|fence-\\d+\\.log|gen-\\d+/seg-\\d+/.*\\.cq4|"
                    + KeptDirectory.PATHS + "|" + ChainFiles.NAMES);

    private final Path source;
    private final Backups backups;
    private final Consumer<String> progress;
    private final UnaryOperator<List<String>> sequencerRules;
    private final LongFunction<List<String>> clusterLines;
    private final FileCopy copier;
    private long previousPosition;
    private long journalId;

    /**
     * A completed backup.
     *
     * @param directory the backup's directory
     * @param position of its last record
     * @param bytesCopied the bytes copied, without the files shared with the previous backup
     * @param chain the hash chain's checkpoint at the last record, unless the chain starts after it
     */
    public record Result(Path directory, long position, long bytesCopied, Optional<ChainCheckpoint> chain) {}

    private JournalBackup(
            final Path source,
            final Path target,
            final UnaryOperator<List<String>> sequencerRules,
            final LongFunction<List<String>> clusterLines,
            final Consumer<String> progress) {
        this.sequencerRules = sequencerRules;
        this.clusterLines = clusterLines;
        this.source = source;
        this.progress = progress;
        backups = new Backups(target);
        copier = new FileCopy(bytes -> progress.accept("copying the journal: copiedMiB=" + (bytes >> MIB_SHIFT)));
    }

    /**
     * Makes a backup that has every record appended before the call.
     *
     * @param source the journal
     * @param target a directory of this journal's backups, or a new or empty one
     * @param progress receives a description of the current step
     * @return the backup
     * @throws IOException if reading or writing fails
     * @throws JournalForeignException if the source is not a journal
     * @throws UnusableDirectoryException if the target holds something else or is in use
     * @throws JournalCorruptException if the journal is damaged
     */
    public static Result run(final Path source, final Path target, final Consumer<String> progress) throws IOException {
        return run(source, target, UnaryOperator.identity(), progress);
    }

    /**
     * Like {@link #run(Path, Path, Consumer)}, and stores the sequencer's rules in the manifest.
     *
     * @param source the journal
     * @param target a directory of this journal's backups, or a new or empty one
     * @param sequencerRules gets the lines of the newest backup that has any, and returns those to store
     * @param progress receives a description of the current step
     * @return the backup
     * @throws IOException if reading or writing fails
     */
    public static Result run(
            final Path source,
            final Path target,
            final UnaryOperator<List<String>> sequencerRules,
            final Consumer<String> progress)
            throws IOException {
        return run(source, target, sequencerRules, position -> List.of(), progress);
    }

    /**
     * Like {@link #run(Path, Path, UnaryOperator, Consumer)}, and stores what the restore of a cluster needs.
     *
     * @param source the journal
     * @param target a directory of this journal's backups, or a new or empty one
     * @param sequencerRules gets the lines of the newest backup that has any, and returns those to store
     * @param clusterLines gets the position of the copy's last record, and returns {@link Manifest#cluster}; if it
     *     throws, no backup is added
     * @param progress receives a description of the current step
     * @return the backup
     * @throws IOException if reading or writing fails
     */
    public static Result run(
            final Path source,
            final Path target,
            final UnaryOperator<List<String>> sequencerRules,
            final LongFunction<List<String>> clusterLines,
            final Consumer<String> progress)
            throws IOException {
        return new JournalBackup(source, target, sequencerRules, clusterLines, progress).run();
    }

    /**
     * Checks whether a journal belongs to a backup.
     *
     * @param journal a journal's directory
     * @return true if it does
     * @throws IOException if reading fails
     */
    public static boolean isBackup(final Path journal) throws IOException {
        return BackupGuard.isBackupJournal(journal);
    }

    /**
     * Checks that a backup has exactly the files that a restore would copy. Does nothing if the journal is not a
     * backup.
     *
     * @param journal a journal's directory
     * @throws IOException if reading fails
     * @throws JournalCorruptException if the backup is incomplete or damaged
     */
    public static void checkManifest(final Path journal) throws IOException {
        checkManifest(journal, false);
    }

    /**
     * Like {@link #checkManifest(Path)}, but it can leave the segments to their reader, which verifies each record.
     *
     * @param journal a journal's directory
     * @param skipsSegments whether to check only the segments' lengths, and that the last record is intact
     * @throws IOException if reading fails
     * @throws JournalCorruptException if the backup is incomplete or damaged
     */
    public static void checkManifest(final Path journal, final boolean skipsSegments) throws IOException {
        if (!isBackup(journal)) {
            return;
        }
        final Path real = journal.toRealPath();
        final Manifest manifest = Manifest.read(real.getParent());
        final Map<String, Manifest.Content> listed = manifest.files();
        final FileCopy reader = new FileCopy(bytes -> {});
        for (final Map.Entry<String, Manifest.Content> file : listed.entrySet()) {
            final Path path = journal.resolve(file.getKey());
            final boolean isSkipped = skipsSegments && file.getKey().startsWith("gen-");
            if (!Files.isRegularFile(path)
                    || Files.size(path) != file.getValue().length()
                    || !isSkipped && !reader.checksum(path).equals(file.getValue())) {
                throw new JournalCorruptException(
                        path.toString(), 0, "this file of the backup is missing, or differs from the manifest");
            }
        }
        try (Stream<Path> tree = Files.walk(real)) {
            tree.map(path -> real.relativize(path).toString())
                    .filter(name -> CONTENT.matcher(name).matches() && !listed.containsKey(name))
                    .findFirst()
                    .ifPresent(name -> {
                        throw new JournalCorruptException(
                                journal.resolve(name).toString(), 0, "this file is not in the backup's manifest");
                    });
        }
        if (skipsSegments) {
            checkEnd(journal, manifest.position());
        }
    }

    /** A reader takes damage after the synced position for the journal's end, which the manifest knows better. */
    private static void checkEnd(final Path journal, final long positionLast) {
        try (JournalReader reader = Replay.of(journal)
                .positions(positionLast, positionLast)
                .nameless()
                .open()) {
            int polled;
            do {
                polled = reader.poll(_ -> {}, POLL_LIMIT);
            } while (polled > 0);
            if (reader.position() < positionLast) {
                throw new JournalCorruptException(
                        reader.file(), reader.position() + 1, "the backup's records end before its manifest's");
            }
        }
    }

    /**
     * Checks whether a member's journal has a record of the cluster's history.
     *
     * @param journal a journal's directory
     * @param position of the record
     * @param fingerprint of the record; see {@link LogicalRecord}
     * @return true if it has the record, or retention has removed that position; false if the position is not written
     *     yet or holds a different record, or the journal is being replaced
     */
    public static boolean hasRecord(final Path journal, final long position, final int fingerprint) {
        final LogicalRecord logical = new LogicalRecord();
        final MutableBoolean isFound = new MutableBoolean();
        try (JournalReader reader =
                Replay.of(journal).positions(position, position).nameless().open()) {
            int polled;
            do {
                polled =
                        reader.poll(record -> isFound.set(logical.of(record).fingerprint() == fingerprint), POLL_LIMIT);
            } while (polled > 0);
            return isFound.get() || position < reader.positionFirst();
        } catch (final JournalTrimmedException | JournalCorruptException | JournalForeignException changing) {
            return false;
        }
    }

    private Result run() throws IOException {
        try (JournalReader reader = JournalReader.open(source)) {
            journalId = reader.journalId();
        }
        if (backups.root()
                .toAbsolutePath()
                .normalize()
                .startsWith(source.toAbsolutePath().normalize())) {
            throw new UnusableDirectoryException("a backup cannot be inside its journal", backups.root());
        }
        if (!backups.isSeries()) {
            BackupGuard.requireOutside(backups.root());
        }
        new JournalDirectory(backups.root()).make();
        backups.foreignEntry().ifPresent(name -> {
            throw new UnusableDirectoryException(
                    "the target holds more than backups, such as " + name + "; choose a new or empty directory",
                    backups.root());
        });
        PrivateDirectory.restrict(backups.root());
        try (FileChannel channel =
                        FileChannel.open(backups.lock(), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock lock = channel.tryLock()) {
            if (lock == null) {
                throw new UnusableDirectoryException("another backup is being written to the target", backups.root());
            }
            try {
                return runWithRetries(findPrevious());
            } finally {
                FileTree.tryDelete(backups.incomplete());
            }
        }
    }

    private Optional<Path> findPrevious() throws IOException {
        final Optional<Path> newest = backups.newest();
        try {
            if (newest.isPresent() && Manifest.read(newest.get()).journalId() != journalId) {
                throw new UnusableDirectoryException("the target holds the backups of another journal", backups.root());
            }
            if (newest.isPresent() && StoredPartition.differs(source, Backups.journalOf(newest.get()))) {
                throw new UnusableDirectoryException(
                        "the target holds the backups of another partition; after a split, choose a new target for each",
                        backups.root());
            }
            previousPosition = newest.isPresent() ? Manifest.read(newest.get()).position() : 0;
            return newest;
        } catch (final JournalCorruptException damaged) {
            return Optional.empty();
        }
    }

    /** The newest backups may be damaged, or made by a release that does not store rules. */
    private List<String> previousRules() throws IOException {
        for (final Path backup :
                backups.newestFirst().stream().limit(RULES_LOOKBACK_MAX).toList()) {
            try {
                final List<String> lines = Manifest.read(backup).sequencer();
                if (!lines.isEmpty()) {
                    return lines;
                }
            } catch (final JournalCorruptException | NoSuchFileException unusable) {
                continue;
            }
        }
        return List.of();
    }

    /**
     * The newest backup is restored by default, so its position must not decrease, as it could after a trial restore.
     */
    private void requireNotOlder(final long newPosition) {
        if (newPosition < previousPosition) {
            throw new UnusableDirectoryException(
                    "the journal ends at position " + newPosition + ", before the newest backup at " + previousPosition
                            + "; if it was restored, choose another target",
                    backups.root());
        }
    }

    private Result runWithRetries(final Optional<Path> previous) throws IOException {
        Optional<Path> reused = previous;
        for (int attempt = 1; ; attempt++) {
            try {
                return attempt(reused);
            } catch (final NoSuchFileException | JournalTrimmedException | JournalCorruptException failure) {
                if (attempt == ATTEMPTS_MAX) {
                    throw failure;
                }
                // After a repair or a restore, a segment may differ from the one of the same name in the previous
                // backup.
                reused = attempt == 1 ? previous : Optional.empty();
            }
        }
    }

    private Result attempt(final Optional<Path> previous) throws IOException {
        final Path staging = backups.incomplete();
        final Path journal = Backups.journalOf(staging);
        FileTree.delete(staging);
        // The root may be a mount point that stays open to other users.
        new JournalDirectory(staging).make();
        new JournalDirectory(journal).make();
        JournalRole.BACKUP.store(journal);
        final BackupFiles files = new BackupFiles(journal, copier);
        if (previous.isPresent()) {
            files.reuse(Backups.journalOf(previous.get()), Manifest.read(previous.get()));
        }
        final LiveCopy.End end = new LiveCopy(source, files).run(new JournalEndFinder(source));
        final Optional<Path> partition = StoredPartition.find(source);
        if (partition.isPresent()) {
            files.add(partition.get());
        }
        final List<String> rules = sequencerRules.apply(previousRules());
        final long timeMs = System.currentTimeMillis();
        final List<String> cluster = clusterLines.apply(end.position());
        requireNotOlder(end.position());
        progress.accept("verifying the backup: position=" + end.position());
        verify(journal, end.position(), source);
        final Optional<ChainCheckpoint> chain = new JournalChain(journal, journalId).extend(end.position(), _ -> true);
        files.update(new ChainFiles(journal).nodes());
        TimeSearch.index(journal, previous.map(Backups::journalOf));
        final Manifest manifest = new Manifest(journalId, end.position(), files.files(), rules, timeMs, cluster, chain);
        manifest.write(staging);
        FileCopy.syncDirectories(staging);
        final Path completed = Files.move(staging, backups.next(), StandardCopyOption.ATOMIC_MOVE);
        SyncedFile.sync(backups.root());
        return new Result(completed, manifest.position(), copier.bytesRead(), chain);
    }

    /** Verifies a copy. Damage is reported with the file's path in {@code original}. */
    static void verify(final Path copy, final long position, final Path original) {
        final JournalReport report = JournalVerifier.verify(copy);
        if (!report.isIntact()) {
            final JournalCorruptException damage = report.violation();
            throw new JournalCorruptException(
                    damage.file().replace(copy.toString(), original.toString()), damage.position(), damage.reason());
        }
        if (report.positionLast() != position) {
            throw new JournalCorruptException(
                    original.toString(), report.positionLast(), "the copy does not end at position=" + position);
        }
    }
}
