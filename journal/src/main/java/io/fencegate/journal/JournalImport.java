package io.fencegate.journal;

import io.fencegate.codecs.internal.FileTree;
import io.fencegate.codecs.internal.SyncedFile;
import io.fencegate.journal.chain.ChainFiles;
import io.fencegate.journal.disk.FileSpace;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.fencelog.StoredCeiling;
import io.fencegate.journal.kept.KeptDirectory;
import io.fencegate.journal.queue.SegmentLength;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.JournalForeignException;
import io.fencegate.journal.retention.RetentionLock;
import io.fencegate.journal.startup.IgnoredResources;
import io.fencegate.journal.startup.StoredPartition;
import io.fencegate.journal.startup.WriterOrigin;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Internal: makes a stopped gateway's journal the first journal of a new cluster. The two can never serve at the same
 * time, and after a crash the same call finishes the import.
 *
 * <p>The copy is recovered and verified in a staging directory, so the source's records never change. A random ID in
 * both directories ties a retired source to the one copy that may replace it.
 */
public final class JournalImport {
    private static final String ID_FILE = "import.id";
    private static final Pattern CONTENT = Pattern.compile(
            "writer\\.origin|declared\\.floor|fence\\.ceiling|(checkpoint|trimmed|gen)-\\d+|fence-\\d+\\.log|"
                    + KeptDirectory.NAME + "|" + ChainFiles.NAMES);

    private final Path source;
    private final Path target;
    private final Path staging;
    private final JournalConfig config;
    private final Consumer<Step> onStep;

    /** The durable steps, in order. */
    enum Step {
        STARTED,
        COPIED,
        VERIFIED,
        STAGED,
        RETIRED,
        INSTALLED
    }

    JournalImport(final Path source, final JournalConfig target, final Consumer<Step> onStep) {
        this.source = source;
        this.target = target.directory();
        this.onStep = onStep;
        staging = stagingOf(this.target);
        config = new JournalConfig(
                staging, target.segmentLength(), target.freeFloorBytes(), target.fenceLogReserveLength());
    }

    /**
     * Imports a journal, or finishes an interrupted import. The caller must prevent concurrent imports to the target.
     *
     * @param source the journal directory of a single gateway, or of a surviving member
     * @param target the member's journal, which must not exist yet
     * @param floor the token floor; required if the source is a member's journal or a copy
     * @return the report of verifying the imported journal
     * @throws JournalInUseException if a gateway is running on the source
     * @throws JournalForeignException if the source is not a journal or was imported elsewhere, or the target has data
     * @throws FloorMissingException if the source may lack fences and no floor is given
     * @throws JournalCorruptException if the source is damaged
     * @throws UncheckedIOException if a file cannot be written, for example on a full disk
     */
    public static JournalReport run(final Path source, final JournalConfig target, final Floor floor) {
        return new JournalImport(source, target, step -> {}).run(floor);
    }

    /**
     * Like {@link #run}, but leaves the source as it is, so the caller must keep that from serving. After an
     * interruption, delete the target's parent.
     *
     * @param source the journal directory of a single gateway, or of a surviving member
     * @param target the member's journal, which must not exist yet
     * @param floor the token floor
     * @return the report of verifying the copy
     */
    public static JournalReport copy(final Path source, final JournalConfig target, final Floor floor) {
        return new JournalImport(source, target, step -> {}).copy(floor);
    }

    /**
     * Looks for an import that is running or was interrupted.
     *
     * @param journal a member's journal directory
     * @return true if the member must not start
     */
    public static boolean isUnfinished(final Path journal) {
        return Files.exists(stagingOf(journal));
    }

    JournalReport run(final Floor floor) {
        BackupGuard.requireOutside(source);
        BackupGuard.requireOutside(target);
        final JournalDirectory from = new JournalDirectory(source);
        if (!from.holdsJournal()) {
            throw new JournalForeignException(source.toString(), "there is no journal");
        }
        JournalRole.requireNoBackup(source);
        WriterLock lock = WriterLock.acquire(from);
        try {
            StoredPartition.requireSame(source, target);
            final JournalReport report = JournalRole.of(source).equals(JournalRole.RETIRED) ? resume() : start(floor);
            StoredCeiling.read(from).removeWitness(from);
            StoredPartition.copy(source, target);
            if (Files.exists(staging)) {
                Files.move(staging, target, StandardCopyOption.ATOMIC_MOVE);
            }
            SyncedFile.sync(target.toAbsolutePath().getParent());
            onStep.accept(Step.INSTALLED);
            return report;
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot import the journal: source=" + source + " target=" + target, e);
        } finally {
            lock.close();
        }
    }

    private JournalReport copy(final Floor floor) {
        JournalRole.requireNoBackup(source);
        final WriterLock lock = WriterLock.acquire(new JournalDirectory(source));
        try {
            new JournalDirectory(staging).make();
            final JournalReport report = copyAndVerify(floor);
            JournalRole.IMPORTED.store(staging);
            StoredPartition.copy(source, target);
            Files.move(staging, target, StandardCopyOption.ATOMIC_MOVE);
            SyncedFile.sync(target.toAbsolutePath().getParent());
            return report;
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot copy the journal: source=" + source + " target=" + target, e);
        } finally {
            lock.close();
        }
    }

    private JournalReport resume() throws IOException {
        if (JournalSplit.countSplitInto(source) > 0) {
            throw new JournalForeignException(source.toString(), JournalRole.reasonOfRetired(source));
        }
        final Path copy = Files.exists(staging) ? staging : target;
        if (!isStaged(copy) || !hasIdOfSource(copy)) {
            throw new JournalForeignException(
                    source.toString(), "it was already imported into a replicated gateway, which has the newer fences");
        }
        // The crash may have come before the role was synced.
        SyncedFile.sync(source);
        return verify(copy);
    }

    private JournalReport start(final Floor floor) throws IOException {
        requireFloor(floor);
        Journal.readCeiling(new JournalDirectory(source), floor);
        if (Files.exists(target)) {
            throw new JournalForeignException(target.toString(), "the member already has a journal");
        }
        if (isStaged(staging) && !hasIdOfSource(staging)) {
            throw new JournalForeignException(
                    staging.toString(), "it is the unfinished import of another journal; finish that, or delete it");
        }
        discard();
        final JournalReport report;
        try {
            report = stage(floor);
        } catch (final IOException | RuntimeException e) {
            discard();
            throw e;
        }
        JournalRole.RETIRED.store(source);
        onStep.accept(Step.RETIRED);
        return report;
    }

    private void requireFloor(final Floor floor) {
        if (floor.isGiven()) {
            return;
        }
        final JournalRole role = JournalRole.of(source);
        if (!role.equals(JournalRole.SINGLE) && !role.equals(JournalRole.IMPORTED)) {
            throw new FloorMissingException(
                    source, "this is one member's journal, and the others may have had newer fences");
        }
        if (!WriterOrigin.of(new JournalDirectory(source)).isOriginal()) {
            throw new FloorMissingException(source, "this journal is a copy, and the original may have newer fences");
        }
    }

    private JournalReport stage(final Floor floor) throws IOException {
        final String id = UUID.randomUUID().toString();
        new JournalDirectory(staging).make();
        writeId(source, id);
        onStep.accept(Step.STARTED);
        final JournalReport report = copyAndVerify(floor);
        onStep.accept(Step.VERIFIED);
        writeId(staging, id);
        JournalRole.IMPORTED.store(staging);
        onStep.accept(Step.STAGED);
        return report;
    }

    private JournalReport copyAndVerify(final Floor floor) throws IOException {
        copyWithoutRetention();
        onStep.accept(Step.COPIED);
        try {
            // Removes a torn tail, and ends the journal with a complete, synced generation that members can continue.
            Journal.open(config, floor.isGiven() ? floor : Floor.NOTHING_LOST, new IgnoredResources())
                    .close();
            return verify(staging);
        } catch (final JournalCorruptException damaged) {
            throw new JournalCorruptException(
                    damaged.file().replace(staging.toString(), source.toString()),
                    damaged.position(),
                    damaged.reason());
        }
    }

    /** The writer lock does not exclude {@code journal retain}, which replaces files. */
    private void copyWithoutRetention() throws IOException {
        final RetentionLock lock = RetentionLock.acquire(new KeptDirectory(new JournalDirectory(source)));
        try {
            copyContent();
        } finally {
            lock.close();
        }
    }

    private void copyContent() throws IOException {
        final List<Path> paths = new ArrayList<>();
        try (Stream<Path> entries = Files.list(source)) {
            for (final Path entry : entries.toList()) {
                if (CONTENT.matcher(entry.getFileName().toString()).matches()) {
                    try (Stream<Path> tree = Files.walk(entry)) {
                        paths.addAll(tree.toList());
                    }
                }
            }
        }
        final SegmentLength segments = new SegmentLength();
        long length = 0;
        for (final Path path : paths) {
            length += path.endsWith(JournalDirectory.QUEUE_FILE) ? segments.estimate(path) : Files.size(path);
        }
        FileSpace.check(staging, length + config.segmentLength(), config.freeFloorBytes());
        for (final Path path : paths) {
            final Path copy = staging.resolve(source.relativize(path));
            if (path.endsWith(JournalDirectory.QUEUE_FILE)) {
                copyPrefix(path, segments.of(path), copy);
            } else {
                Files.copy(path, copy);
            }
        }
        for (final Path path : paths) {
            SyncedFile.sync(staging.resolve(source.relativize(path)));
        }
        SyncedFile.sync(staging);
    }

    private static void copyPrefix(final Path file, final long length, final Path copy) throws IOException {
        try (FileChannel in = FileChannel.open(file, StandardOpenOption.READ);
                FileChannel out = FileChannel.open(copy, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            while (out.position() < length) {
                if (in.transferTo(out.position(), length - out.position(), out) == 0) {
                    throw new IOException("unexpected end of file: file=" + file + " offset=" + out.position());
                }
            }
        }
    }

    /** Removes the role first, so that a partly deleted copy is never mistaken for a complete one. */
    private void discard() {
        if (isStaged(staging)) {
            JournalRole.SINGLE.store(staging);
        }
        FileTree.deleteUnchecked(staging);
    }

    private boolean hasIdOfSource(final Path copy) throws IOException {
        final Path sourceId = source.resolve(ID_FILE);
        final Path copyId = copy.resolve(ID_FILE);
        return Files.exists(sourceId) && Files.exists(copyId) && Files.mismatch(sourceId, copyId) < 0;
    }

    private static boolean isStaged(final Path copy) {
        return JournalRole.of(copy).equals(JournalRole.IMPORTED);
    }

    private static JournalReport verify(final Path copy) {
        final JournalReport report = JournalVerifier.verify(copy);
        if (!report.isIntact()) {
            throw report.violation();
        }
        return report;
    }

    private static void writeId(final Path directory, final String id) throws IOException {
        SyncedFile.sync(Files.writeString(directory.resolve(ID_FILE), id + '\n', StandardCharsets.US_ASCII));
        SyncedFile.sync(directory);
    }

    private static Path stagingOf(final Path journal) {
        return journal.resolveSibling(journal.getFileName() + ".import");
    }
}
