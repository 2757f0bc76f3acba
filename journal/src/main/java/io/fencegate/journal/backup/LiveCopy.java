package io.fencegate.journal.backup;

import io.fencegate.journal.backup.Manifest.Content;
import io.fencegate.journal.disk.FileBytes;
import io.fencegate.journal.disk.JournalDirectory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Internal: copies a journal that is being written, as a power loss could have left it. The order matters:
 *
 * <ol>
 *   <li>The checkpoint and the fence log's synced positions are fixed first, so they are not after the last record.
 *   <li>Then the last record is chosen, and nothing after it is copied, so the records have no holes.
 *   <li>Then the fence log's entries are read, so they include the fence of every record.
 * </ol>
 *
 * <p>A checkpoint, retention or restart in between can spoil the copy, so the caller verifies it. Used once.
 */
public final class LiveCopy {
    private static final int FENCE_LOG_HEAD_LENGTH = 4096;
    private static final int SCAN_LENGTH = 1 << 16;

    private final Map<String, Content> files = new LinkedHashMap<>();
    private final List<Opened> opened = new ArrayList<>();
    private final JournalDirectory source;
    private final Path target;
    private final FileCopy copier;
    private Path previous;
    private Map<String, Content> reusable = Map.of();

    /**
     * Where the copy ends.
     *
     * @param journalId of the journal
     * @param position of the last record
     * @param generation of that record
     * @param segment of that record
     * @param offset after that record, in the segment's file
     */
    public record End(long journalId, long position, long generation, int segment, long offset) {}

    private record Opened(Path path, FileChannel channel, byte[] head) {}

    /**
     * Copies nothing yet.
     *
     * @param source the journal
     * @param target an empty directory
     * @param copier for the files
     */
    public LiveCopy(final Path source, final Path target, final FileCopy copier) {
        this.source = new JournalDirectory(source);
        this.target = target;
        this.copier = copier;
    }

    /**
     * Takes the segments that were complete from an earlier backup of the same journal, as hard links.
     *
     * @param journal the directory of that backup's journal
     * @param manifest of that backup
     */
    public void reuse(final Path journal, final Manifest manifest) {
        previous = journal;
        reusable = new LinkedHashMap<>(manifest.files());
        reusable.keySet().stream()
                .filter(path -> path.endsWith(JournalDirectory.QUEUE_FILE))
                .reduce((earlier, later) -> later)
                .ifPresent(reusable::remove);
    }

    /**
     * Copies the journal.
     *
     * @param findEnd reads the journal to its current end
     * @return the list of the copied files
     * @throws IOException if reading or writing fails, or a file was removed meanwhile
     */
    public Manifest run(final Supplier<End> findEnd) throws IOException {
        try {
            final long checkpoint = source.checkpointLast();
            open(source.checkpoint(checkpoint), 0);
            for (final long number : source.fenceLogs()) {
                if (number >= checkpoint) {
                    open(source.fenceLog(number), FENCE_LOG_HEAD_LENGTH);
                }
            }
            final End end = findEnd.get();
            copyOpened();
            final List<Long> trimmed = source.trimmed();
            if (!trimmed.isEmpty()) {
                copyWhole(source.trimmed(trimmed.get(trimmed.size() - 1)));
            }
            copySegments(end);
            copyPartition();
            return new Manifest(end.journalId, end.position, files);
        } finally {
            opened.forEach(file -> CloseHelper.quietClose(file.channel));
        }
    }

    private void open(final Path path, final int headLength) throws IOException {
        final Opened file = new Opened(path, FileChannel.open(path, StandardOpenOption.READ), new byte[headLength]);
        opened.add(file);
        FileBytes.fill(ByteBuffer.wrap(file.head), file.channel, 0);
    }

    /** Everything before a written byte is written too, so later files are measured first, and each before it is read. */
    private void copyOpened() throws IOException {
        for (int i = opened.size() - 1; i >= 0; i--) {
            final Opened file = opened.get(i);
            files.put(
                    nameOf(file.path),
                    copier.copy(
                            file.channel, file.head, writtenLength(file.channel), target.resolve(nameOf(file.path))));
        }
    }

    private static long writtenLength(final FileChannel channel) throws IOException {
        final ByteBuffer block = ByteBuffer.allocate(SCAN_LENGTH);
        for (long end = channel.size(); end > 0; end -= SCAN_LENGTH) {
            final long begin = Math.max(0, end - SCAN_LENGTH);
            final int used =
                    FileBytes.usedIn(new UnsafeBuffer(block.array()), FileBytes.fill(block.clear(), channel, begin));
            if (used > 0) {
                return begin + used;
            }
        }
        return 0;
    }

    private void copySegments(final End end) throws IOException {
        for (final long generation : source.generations()) {
            for (final int segment : source.segments(generation)) {
                if (generation < end.generation || generation == end.generation && segment <= end.segment) {
                    final boolean isLast = generation == end.generation && segment == end.segment;
                    copySegment(source.segment(generation, segment), isLast ? end.offset : Long.MAX_VALUE);
                }
            }
        }
    }

    private void copySegment(final Path directory, final long end) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            for (final Path file : entries.sorted().toList()) {
                if (end != Long.MAX_VALUE && file.endsWith(JournalDirectory.QUEUE_FILE)) {
                    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
                        files.put(nameOf(file), copier.copy(channel, new byte[0], end, target.resolve(nameOf(file))));
                    }
                } else if (!tryLink(file)) {
                    copyWhole(file);
                }
            }
        }
    }

    private boolean tryLink(final Path file) throws IOException {
        final String name = nameOf(file);
        final Content known = reusable.get(name);
        if (known == null
                || known.length() != Files.size(file)
                || Files.notExists(previous.resolve(name))
                || !known.equals(copier.checksum(previous.resolve(name)))) {
            return false;
        }
        Files.createDirectories(target.resolve(name).getParent());
        try {
            Files.createLink(target.resolve(name), previous.resolve(name));
        } catch (final FileSystemException | UnsupportedOperationException noLinks) {
            return false;
        }
        files.put(name, known);
        return true;
    }

    /** A member keeps this file beside its journal. */
    private void copyPartition() throws IOException {
        final Path own = source.root().resolve("partition");
        final Path file =
                Files.exists(own) ? own : source.root().toAbsolutePath().resolveSibling("partition");
        if (Files.isRegularFile(file)) {
            files.put("partition", copier.copy(file, target.resolve("partition")));
        }
    }

    private void copyWhole(final Path file) throws IOException {
        files.put(nameOf(file), copier.copy(file, target.resolve(nameOf(file))));
    }

    private String nameOf(final Path file) {
        return source.root().relativize(file).toString();
    }
}
