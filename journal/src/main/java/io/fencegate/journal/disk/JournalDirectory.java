package io.fencegate.journal.disk;

import io.fencegate.journal.recovery.JournalForeignException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Where in a journal's directory everything stands.
 *
 * <pre>
 *   writer.lock            held by the gateway that writes
 *   writer.origin          names its own inode, which no copy has, and the gateway, if it is another one since a backup
 *   checkpoint.lock        held by whoever puts a checkpoint in its place
 *   checkpoint-000000000003    identity, every resource up to a position; its presence makes this a journal
 *   fence-000000000003.log     fences raised since, synced position; goes on in fence-000000000004.log
 *   ….new                      a file that is being made; worthless once its writer is gone
 *   trimmed-000000000812       every resource where the history begins that retention has kept
 *   gen-000000000001/      one run of the gateway, never appended to by a later one
 *   gen-000000000002/
 *     seg-000001/          one Chronicle queue of one file each
 *     seg-000002/
 *   aside/                 copies of what was cut
 * </pre>
 *
 * <p>Immutable; any thread.
 */
public final class JournalDirectory {
    /** Name of the only file of a segment's queue: Chronicle names it by a time, and that of a segment stands still. */
    public static final String QUEUE_FILE = "20000101F.cq4";

    private static final Pattern GENERATION = Pattern.compile("gen-(\\d{12})");
    private static final Pattern SEGMENT = Pattern.compile("seg-(\\d{6,10})");
    private static final Pattern CHECKPOINT = Pattern.compile("checkpoint-(\\d{12})");
    private static final Pattern TRIMMED = Pattern.compile("trimmed-(\\d{12,19})");
    private static final Pattern FENCE_LOG = Pattern.compile("fence-(\\d{12})\\.log");
    private static final Pattern BEFORE_FIRST_START =
            Pattern.compile("(writer|checkpoint)\\.lock|writer\\.origin|fence-\\d{12}\\.log|.*\\.new|lost\\+found");

    private final Path root;

    /**
     * Names the directory; touches nothing.
     *
     * @param root of the journal
     */
    public JournalDirectory(final Path root) {
        this.root = root;
    }

    /** The directory itself. @return its path */
    public Path root() {
        return root;
    }

    /** Held by the gateway that writes. @return path of the lock file */
    public Path writerLock() {
        return root.resolve("writer.lock");
    }

    /** Held by whoever puts a checkpoint in its place, for that moment. @return path of the lock file */
    public Path checkpointLock() {
        return root.resolve("checkpoint.lock");
    }

    /** Tells the journal from a copy of it. @return path of the file */
    public Path writerOrigin() {
        return root.resolve("writer.origin");
    }

    /**
     * A file of the fence log.
     *
     * @param number from 1
     * @return its path
     */
    public Path fenceLog(final long number) {
        return root.resolve(String.format(Locale.ROOT, "fence-%012d.log", number));
    }

    /**
     * A checkpoint: what the files of the fence log below its number, and the journal up to its position told.
     *
     * @param number of the first file of the fence log that is read behind it
     * @return its path
     */
    public Path checkpoint(final long number) {
        return root.resolve(String.format(Locale.ROOT, "checkpoint-%012d", number));
    }

    /** Files of the fence log. @return their numbers, rising */
    public List<Long> fenceLogs() {
        return numbers(FENCE_LOG);
    }

    /** Checkpoints: the last one counts. @return their numbers, rising */
    public List<Long> checkpoints() {
        return numbers(CHECKPOINT);
    }

    /** The checkpoint that counts. @return its number, 0 if there is none */
    public long checkpointLast() {
        return last(checkpoints());
    }

    /**
     * What retention has left of the history up to a position: every resource as it was there.
     *
     * @param position behind which history is kept
     * @return its path
     */
    public Path trimmed(final long position) {
        return root.resolve(String.format(Locale.ROOT, "trimmed-%012d", position));
    }

    /** Positions behind which history was kept: the last one counts. @return rising; empty if nothing was ever removed */
    public List<Long> trimmed() {
        return numbers(TRIMMED);
    }

    /**
     * Removes files that were being made when their writer ended. Whoever holds the writer's lock.
     *
     * @throws IOException if they cannot be removed
     */
    public void removeUnfinished() throws IOException {
        for (final Path path : list(root)) {
            if (path.getFileName().toString().endsWith(".new")) {
                Files.deleteIfExists(path);
            }
        }
    }

    /**
     * Where a file is made before it takes its place.
     *
     * @param path of the file
     * @return another path in the same directory
     */
    public static Path fresh(final Path path) {
        return path.resolveSibling(path.getFileName() + ".new");
    }

    /** Copies of what was cut. @return path of the directory */
    public Path aside() {
        return root.resolve("aside");
    }

    /**
     * Queue of a generation.
     *
     * @param generation from 1
     * @return path of its directory
     */
    public Path generation(final long generation) {
        return root.resolve(String.format(Locale.ROOT, "gen-%012d", generation));
    }

    /**
     * Generations that have a directory.
     *
     * @return their numbers, rising
     */
    public List<Long> generations() {
        return numbers(GENERATION);
    }

    /** The generation that was begun last. @return its number, 0 if there is none */
    public long generationLast() {
        return last(generations());
    }

    private static long last(final List<Long> numbers) {
        return numbers.isEmpty() ? 0 : numbers.get(numbers.size() - 1);
    }

    private List<Long> numbers(final Pattern pattern) {
        return list(root).stream()
                .map(path -> pattern.matcher(path.getFileName().toString()))
                .filter(Matcher::matches)
                .map(matcher -> Long.parseLong(matcher.group(1)))
                .sorted()
                .toList();
    }

    /**
     * Directory of a segment's queue.
     *
     * @param generation from 1
     * @param segment from 1
     * @return its path
     */
    public Path segment(final long generation, final int segment) {
        return generation(generation).resolve(String.format(Locale.ROOT, "seg-%06d", segment));
    }

    /**
     * The file that holds a segment's records.
     *
     * @param generation from 1
     * @param segment from 1
     * @return its path
     */
    public Path segmentFile(final long generation, final int segment) {
        return segment(generation, segment).resolve(QUEUE_FILE);
    }

    /**
     * Segments of a generation that have a directory, used or only prepared.
     *
     * @param generation from 1
     * @return their numbers, rising; empty if there is no such generation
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

    /**
     * Removes a segment.
     *
     * @param generation from 1
     * @param segment that nobody needs any more; it need not exist, and another process may be removing it
     * @throws IOException if it cannot be removed
     */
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
     * Whether a journal was ever made here.
     *
     * @return false if the directory is missing, or holds nothing that a first start could not have left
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
     * Makes the directory where it is missing, and brings the names that lead to it to disk. Others than its owner and group do
     * not get in: who reads the seals in there can pass for the holder.
     *
     * @throws IOException if it cannot be made
     */
    public void make() throws IOException {
        final Deque<Path> missing = new ArrayDeque<>();
        for (Path path = root.toAbsolutePath(); Files.notExists(path); path = path.getParent()) {
            missing.push(path);
        }
        Files.createDirectories(root);
        if (!missing.isEmpty() && Files.getFileStore(root).supportsFileAttributeView(PosixFileAttributeView.class)) {
            final Set<PosixFilePermission> permissions = new HashSet<>(Files.getPosixFilePermissions(root));
            if (permissions.removeAll(PosixFilePermissions.fromString("------rwx"))) {
                Files.setPosixFilePermissions(root, permissions);
            }
        }
        for (final Path made : missing) {
            sync(made.getParent());
        }
    }

    /**
     * Brings the names in a directory to disk.
     *
     * @param directory whose entries were changed
     * @throws IOException if the sync failed
     */
    public static void sync(final Path directory) throws IOException {
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    /** A directory that is missing has no files: retention may just have removed it. */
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
