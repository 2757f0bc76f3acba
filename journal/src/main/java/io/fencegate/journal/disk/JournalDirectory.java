package io.fencegate.journal.disk;

import io.fencegate.codecs.internal.PrivateDirectory;
import io.fencegate.codecs.internal.SyncedFile;
import io.fencegate.journal.recovery.JournalForeignException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The layout of a journal's directory.
 * <pre>
 *   writer.lock                locked by the writing gateway
 *   writer.origin              its own inode, to detect copies; after a restore also the gateway's identity
 *   journal.reserved           before the first start: the ID that the journal will get
 *   declared.floor             the highest token floor that an operator has given
 *   checkpoint.lock            locked while a checkpoint is replaced
 *   checkpoint-000000000003    every resource's state at one position; marks the directory as a journal
 *   fence-000000000003.log     fences raised since, and the synced position; continued in the next number
 *   fence.ceiling              opens up to this token may have been acknowledged without a sync
 *   ….new                      a temporary file; garbage once its writer has exited
 *   trimmed-000000000812       after retention: every resource's state at the start of history
 *   gen-000000000001/          a generation: one run of the gateway
 *   gen-000000000002/
 *     seg-000001/              a segment: a Chronicle queue of one file
 *     seg-000002/
 *   aside/                     copies of truncated data
 * </pre>
 *
 * <p>Immutable.
 */
public final class JournalDirectory {
    /** The name of a segment's only queue file. Chronicle derives it from the queue's clock, which is fixed. */
    public static final String QUEUE_FILE = "20000101F.cq4";

    private static final Pattern GENERATION = Pattern.compile("gen-(\\d{12})");
    private static final Pattern SEGMENT = Pattern.compile("seg-(\\d{6,10})");
    private static final Pattern CHECKPOINT = Pattern.compile("checkpoint-(\\d{12})");
    private static final Pattern TRIMMED = Pattern.compile("trimmed-(\\d{12,19})");
    private static final Pattern FENCE_LOG = Pattern.compile("fence-(\\d{12})\\.log");
    private static final Pattern BEFORE_FIRST_START =
            Pattern.compile("(writer|checkpoint)\\.lock|writer\\.origin|journal\\.reserved|partition|check-in"
                    + "|fence-\\d{12}\\.log|.*\\.new|lost\\+found");

    private final Path root;

    /** Creates the layout without touching any file. */
    public JournalDirectory(final Path root) {
        this.root = root;
    }

    public Path root() {
        return root;
    }

    /** Returns the file that the writing gateway locks. */
    public Path writerLock() {
        return root.resolve("writer.lock");
    }

    /** Returns the file that is locked while a checkpoint is replaced. */
    public Path checkpointLock() {
        return root.resolve("checkpoint.lock");
    }

    /** Returns the file that distinguishes the journal from a copy. */
    public Path writerOrigin() {
        return root.resolve("writer.origin");
    }

    /** Returns the file that holds the ID of a journal that is not created yet. */
    public Path reservedId() {
        return root.resolve("journal.reserved");
    }

    /** Returns the file that holds the highest token floor that an operator has given. */
    public Path declaredFloor() {
        return root.resolve("declared.floor");
    }

    /** Returns the file that holds the token ceiling of a gateway that runs, or did not stop cleanly. */
    public Path ceiling() {
        return root.resolve("fence.ceiling");
    }

    /** Returns the path of a fence log file. Numbers start at 1. */
    public Path fenceLog(final long number) {
        return root.resolve(String.format(Locale.ROOT, "fence-%012d.log", number));
    }

    /**
     * Returns the path of a checkpoint. It summarises the records up to its position, and the fence log files below its
     * number.
     */
    public Path checkpoint(final long number) {
        return root.resolve(String.format(Locale.ROOT, "checkpoint-%012d", number));
    }

    /** Returns the numbers of the fence log files, in ascending order. */
    public List<Long> fenceLogs() {
        return numbers(FENCE_LOG);
    }

    /** Returns the numbers of the checkpoints, in ascending order. The last one applies. */
    public List<Long> checkpoints() {
        return numbers(CHECKPOINT);
    }

    /** Returns the number of the current checkpoint, or 0 if there is none. */
    public long checkpointLast() {
        return last(checkpoints());
    }

    /**
     * Returns the path of the file that holds every resource's state at a position, after which history is retained.
     */
    public Path trimmed(final long position) {
        return root.resolve(String.format(Locale.ROOT, "trimmed-%012d", position));
    }

    /**
     * Returns the positions of the {@code trimmed} files, in ascending order. The last one applies; the list is empty
     * if retention has removed nothing.
     */
    public List<Long> trimmed() {
        return numbers(TRIMMED);
    }

    /** Removes the temporary files of interrupted writers. Requires the writer lock. */
    public void removeUnfinished() throws IOException {
        for (final Path path : list(root)) {
            if (path.getFileName().toString().endsWith(".new")) {
                Files.deleteIfExists(path);
            }
        }
    }

    /** Returns the temporary path at which a file is written before it is renamed to {@code path}. */
    public static Path fresh(final Path path) {
        return path.resolveSibling(path.getFileName() + ".new");
    }

    /** Returns the directory of the segments' index files. */
    public Path index() {
        return root.resolve("index");
    }

    /** Returns the directory for copies of truncated data. */
    public Path aside() {
        return root.resolve("aside");
    }

    /** Returns a generation's directory. Numbers start at 1. */
    public Path generation(final long generation) {
        return root.resolve(String.format(Locale.ROOT, "gen-%012d", generation));
    }

    /** Returns the numbers of the generations that have a directory, in ascending order. */
    public List<Long> generations() {
        return numbers(GENERATION);
    }

    /** Returns the highest generation that has a directory, or 0 if there is none. */
    public long generationLast() {
        return last(generations());
    }

    private static long last(final List<Long> numbers) {
        return numbers.isEmpty() ? 0 : numbers.getLast();
    }

    private List<Long> numbers(final Pattern pattern) {
        return list(root).stream()
                .map(path -> pattern.matcher(path.getFileName().toString()))
                .filter(Matcher::matches)
                .map(matcher -> Long.parseLong(matcher.group(1)))
                .sorted()
                .toList();
    }

    /** Returns a segment's directory. Numbers start at 1 in each generation. */
    public Path segment(final long generation, final int segment) {
        return generation(generation).resolve(String.format(Locale.ROOT, "seg-%06d", segment));
    }

    /** Returns the file that holds a segment's records. */
    public Path segmentFile(final long generation, final int segment) {
        return segment(generation, segment).resolve(QUEUE_FILE);
    }

    /**
     * Returns the numbers of a generation's segments in ascending order, including preallocated ones. The list is empty
     * if the generation does not exist.
     */
    public List<Integer> segments(final long generation) {
        final Path directory = generation(generation);
        return Files.isDirectory(directory)
                ? list(directory).stream()
                        .map(path -> SEGMENT.matcher(path.getFileName().toString()))
                        .filter(Matcher::matches)
                        .map(matcher -> Integer.parseInt(matcher.group(1)))
                        .sorted()
                        .toList()
                : List.of();
    }

    /** Removes a segment. It need not exist, and another process may be removing it too. */
    public void deleteSegment(final long generation, final int segment) throws IOException {
        final Path directory = segment(generation, segment);
        if (Files.isDirectory(directory)) {
            for (final Path path : list(directory)) {
                Files.deleteIfExists(path);
            }
            Files.deleteIfExists(directory);
        }
    }

    /**
     * Checks whether the directory holds a journal.
     *
     * @return false if it is missing, or holds only files that an interrupted first start could have left
     * @throws JournalForeignException if it holds something else
     * @throws UncheckedIOException if it cannot be read
     */
    public boolean holdsJournal() {
        if (Files.notExists(root)) {
            return false;
        }
        if (!Files.isDirectory(root)) {
            throw new JournalForeignException(root.toString(), "it is not a directory");
        }
        if (!checkpoints().isEmpty()) {
            return true;
        }
        for (final Path path : list(root)) {
            if (!BEFORE_FIRST_START.matcher(path.getFileName().toString()).matches()) {
                throw new JournalForeignException(
                        root.toString(),
                        "the directory has no checkpoint and is not empty: found=" + path.getFileName()
                                + "; name a journal, a data directory or one numbered backup such as TARGET/backup-000001, or an empty directory for a new journal");
            }
        }
        return false;
    }

    /**
     * Creates the directory if it is missing, and syncs the new directory entries. A new directory is accessible only
     * to its owner and group, because anyone who reads the seals in it can impersonate a holder.
     */
    public void make() throws IOException {
        final Deque<Path> missing = new ArrayDeque<>();
        for (Path path = root.toAbsolutePath(); Files.notExists(path); path = path.getParent()) {
            missing.push(path);
        }
        if (missing.size() > 1) {
            Files.createDirectories(missing.getLast().getParent());
        }
        Files.createDirectories(
                root, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwxrwx---")));
        for (final Path created : missing) {
            SyncedFile.sync(created.getParent());
        }
    }

    /**
     * Like {@link #make}, and also closes a directory that existed before, such as a mount point, to other users.
     *
     * @throws JournalForeignException if they could still read it
     */
    public void makePrivate() throws IOException {
        make();
        PrivateDirectory.restrict(root);
        if (PrivateDirectory.isOpen(root)) {
            throw new JournalForeignException(
                    root.toString(),
                    "every local user could read its records, and this user cannot change that; have its owner run"
                            + " chmod o= on it, or use a directory inside it");
        }
    }

    /** Treats a missing directory as empty, because retention may just have removed it. */
    private static List<Path> list(final Path directory) {
        try (Stream<Path> paths = Files.list(directory)) {
            return paths.sorted().toList();
        } catch (final NoSuchFileException missing) {
            return List.of();
        } catch (final IOException e) {
            throw new UncheckedIOException("directory cannot be read: directory=" + directory, e);
        }
    }
}
