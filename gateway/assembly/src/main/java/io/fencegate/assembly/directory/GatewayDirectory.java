package io.fencegate.assembly.directory;

import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.journal.JournalRole;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.replica.MemberConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Locates gateway members in a data directory.
 * <pre>
 *   DIR/gateway/node0/     a member's journal and Raft log
 *   DIR/gateways-3.begun   exists once `up` has run that number of members
 * </pre>
 */
public final class GatewayDirectory {
    /** The most members of a replicated gateway. */
    public static final int MEMBERS_MAX = 5;

    private static final List<Integer> COUNTS = List.of(3, MEMBERS_MAX);

    private GatewayDirectory() {}

    /** Returns a member's directory, which may be missing. */
    public static Path member(final Path directory, final int id) {
        return members(directory).resolve("node" + id);
    }

    /**
     * Finds the journals in a directory that an operator names.
     *
     * @param directory a journal's, a member's, or a data directory
     * @return one journal, or those of all members in the directory
     * @throws AssemblyException INVALID if there is no such directory
     */
    public static List<Path> findJournals(final Path directory) {
        PartitionDirectories.requireOneGateway(directory);
        final Path single = DataDirectory.findJournal(directory);
        final List<Path> members = memberJournals(directory);
        return members.isEmpty() || isLive(single) ? List.of(single) : members;
    }

    /** Returns whether the directory has the journals of members or of partitions. */
    public static boolean holdsSeveralJournals(final Path directory) {
        return !memberJournals(directory).isEmpty() || PartitionDirectories.countOf(directory) > 0;
    }

    /** Returns whether the directory has the journal of a member that {@code up} does not run. */
    public static boolean holdsSeparateMember(final Path directory) {
        return countOf(directory) == 0 && !memberJournals(directory).isEmpty();
    }

    /** Records the number of members that {@code up} runs here. */
    public static void mark(final Path directory, final int count) {
        DataDirectory.mark(directory, markOf(count));
    }

    static boolean isLive(final Path journal) {
        return Files.isDirectory(journal)
                && !new JournalDirectory(journal).checkpoints().isEmpty()
                && !JournalRole.of(journal).equals(JournalRole.RETIRED);
    }

    static List<Path> memberJournals(final Path directory) {
        return IntStream.range(0, MEMBERS_MAX)
                .mapToObj(id -> MemberConfig.journalOf(member(directory, id)))
                .filter(Files::isDirectory)
                .toList();
    }

    static int countOf(final Path directory) {
        return COUNTS.stream()
                .filter(count -> Files.exists(directory.resolve(markOf(count))))
                .findFirst()
                .orElse(0);
    }

    private static String markOf(final int count) {
        return "gateways-" + count + ".begun";
    }

    /** Returns the parent of the members' directories. */
    public static Path members(final Path directory) {
        return directory.resolve("gateway");
    }
}
