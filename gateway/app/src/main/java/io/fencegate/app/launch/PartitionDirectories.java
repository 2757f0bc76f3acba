package io.fencegate.app.launch;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.config.Configuration;
import io.fencegate.app.config.Settings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;

/**
 * Where {@code up} keeps its partitions, and the check that their number stays the same.
 *
 * <pre>
 *   DIR/partition0/          laid out like the data directory of one gateway
 *   DIR/partitions-4.begun   the number of partitions
 * </pre>
 */
public final class PartitionDirectories {
    private PartitionDirectories() {}

    /** Returns a partition's data directory inside that of {@code up}. */
    public static Path of(final Path directory, final int index) {
        return directory.resolve("partition" + index);
    }

    /** Returns the number of partitions in a data directory, or 0 if it is not partitioned. */
    public static int countOf(final Path directory) {
        return IntStream.rangeClosed(2, Settings.PARTITIONS_MAX)
                .filter(count -> Files.exists(directory.resolve(markOf(count))))
                .findFirst()
                .orElse(0);
    }

    /** Throws USAGE if a directory is partitioned, for commands that work on one gateway. */
    public static void requireOneGateway(final Path directory) {
        final int count = countOf(directory);
        if (count > 0) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "the directory holds " + count + " partitions: dir=" + directory + "; name one, such as "
                            + of(directory, 0));
        }
    }

    static void requireCount(final Configuration configuration, final Path directory, final int count) {
        final boolean hasOneGateway = DataDirectory.hadJournal(directory)
                || Files.exists(Gateways.journalOf(configuration, directory))
                || Files.exists(GatewayDirectory.member(directory, 0));
        final int before = Math.max(countOf(directory), hasOneGateway ? 1 : 0);
        if (before != 0 && before != count) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "this directory was created with a different number of partitions: dir=" + directory
                            + " partitions=" + before + " asked=" + count + "; use --partitions " + before
                            + " or another --dir");
        }
    }

    static void mark(final Path directory, final int count) {
        DataDirectory.mark(directory, markOf(count));
    }

    private static String markOf(final int count) {
        return "partitions-" + count + ".begun";
    }
}
