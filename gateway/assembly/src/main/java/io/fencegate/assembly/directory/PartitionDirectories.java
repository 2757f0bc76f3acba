package io.fencegate.assembly.directory;

import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.codecs.internal.SyncedFile;
import io.fencegate.core.grant.Partition;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * Where {@code up} keeps its partitions.
 *
 * <pre>
 *   DIR/partition0/          laid out like the data directory of one gateway
 *   DIR/partitions-4.begun   the number of partitions
 *   DIR/split.new/           an unfinished split; with the file `plan`, only that split can continue
 * </pre>
 */
public final class PartitionDirectories {
    private static final String MARK_PREFIX = "partitions-";

    private PartitionDirectories() {}

    /** Returns a partition's data directory inside that of {@code up}. */
    public static Path of(final Path directory, final int index) {
        return directory.resolve("partition" + index);
    }

    /** Returns the data directory that holds a partition's directory; any other directory is returned as it is. */
    public static Path outerOf(final Path directory) {
        final Path outer = directory.getParent();
        final int count = outer == null ? 0 : countOf(outer);
        return IntStream.range(0, count).anyMatch(index -> of(outer, index).equals(directory)) ? outer : directory;
    }

    /** Returns the index of the partition that a directory is named for, whether or not it exists. */
    public static OptionalInt indexOf(final Path directory) {
        final Path outer = directory.getParent();
        return IntStream.range(0, outer == null ? 0 : Partition.COUNT_MAX)
                .filter(index -> of(outer, index).equals(directory))
                .findFirst();
    }

    /** Returns the number of partitions in a data directory, or 0 if it is not partitioned. */
    public static int countOf(final Path directory) {
        // Each status report and health check calls this. One listing is much cheaper than a test for each count.
        final String[] marks = directory.toAbsolutePath().toFile().list((parent, name) -> name.startsWith(MARK_PREFIX));
        if (marks != null && marks.length == 0) {
            return 0;
        }
        return IntStream.rangeClosed(2, Partition.COUNT_MAX)
                .filter(count -> Files.exists(directory.resolve(markOf(count))))
                .findFirst()
                .orElse(0);
    }

    /** Throws INVALID if a directory is partitioned, for commands that work on one gateway. */
    public static void requireOneGateway(final Path directory) {
        if (Files.exists(splitPlan(directory))) {
            throw new AssemblyException(FailureKind.INVALID, unfinishedSplit(directory));
        }
        if (countOf(directory) > 0) {
            throw new AssemblyException(FailureKind.INVALID, severalGateways(directory));
        }
    }

    static String severalGateways(final Path directory) {
        return "the directory holds " + countOf(directory) + " partitions: dir=" + directory + "; name one, such as "
                + of(directory, 0);
    }

    static String unfinishedSplit(final Path directory) {
        return "a split is unfinished: dir=" + directory + "; run the same fencegate journal split again";
    }

    /** Records the number of partitions that {@code up} runs here. */
    public static void mark(final Path directory, final int count) {
        DataDirectory.mark(directory, markOf(count));
    }

    /** Returns the file that exists while a split has begun to retire the directory's journals. */
    public static Path splitPlan(final Path directory) {
        return directory.resolve("split.new").resolve("plan");
    }

    /** Throws INVALID if a directory is one of the partitions of {@code up}, which can only be split together. */
    public static void requireOutsideOfUp(final Path directory) {
        final Path outer = outerOf(directory);
        final int count = countOf(outer);
        if (!outer.equals(directory)
                && !GatewayDirectory.holdsSeparateMember(directory)
                && IntStream.range(0, count).allMatch(index -> Files.exists(of(outer, index)))) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    "this is one of " + count + " partitions in a data directory; name that: --dir " + outer);
        }
    }

    /** Records that a child of a split has had a journal, and as many members as its parent. */
    public static void markLike(final Path child, final Path parent) throws IOException {
        DataDirectory.markJournal(child);
        try (DirectoryStream<Path> marks = Files.newDirectoryStream(parent, "gateways-?.begun")) {
            marks.forEach(mark -> DataDirectory.mark(child, mark.getFileName().toString()));
        }
    }

    /** Records the number of partitions after a split. Can be repeated. */
    public static void replaceMark(final Path directory, final int before, final int count) throws IOException {
        DataDirectory.markJournal(directory);
        mark(directory, count);
        Files.deleteIfExists(directory.resolve(markOf(before)));
        SyncedFile.sync(directory);
    }

    private static String markOf(final int count) {
        return MARK_PREFIX + count + ".begun";
    }
}
