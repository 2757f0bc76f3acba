package io.fencegate.assembly.directory;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.journal.Floor;
import io.fencegate.journal.JournalImport;
import io.fencegate.journal.JournalRole;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.replica.MemberConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Locates gateway members in a data directory, and checks that the directory is not used for another kind of gateway by
 * accident, which would start without its fences.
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

    /** Throws INVALID if the directory belongs to a replicated gateway, or to a backup. */
    public static void requireSingle(final Path directory) {
        DataDirectory.requireNoBackup(directory);
        final int count = countOf(directory);
        if (count > 0 || !memberJournals(directory).isEmpty()) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    "this directory holds a replicated gateway: dir=" + directory + "; start it with fencegate up"
                            + " --gateways " + (count > 0 ? count : "3 or fencegate gateway --node")
                            + ", or choose another --dir for a single gateway. To restore its members, pass --node 0 to fencegate restore");
        }
    }

    /**
     * Returns the floor for {@code up}: the operator's, or none if nothing was ever granted in the directory. Call it
     * before the sequencer starts.
     */
    public static Floor floorOf(final Path directory, final Floor given) {
        if (given.isGiven() || DataDirectory.hadJournal(directory)) {
            return given;
        }
        if (Files.notExists(DataDirectory.sequencer(directory))) {
            DataDirectory.createJournalDirectory(members(directory));
        }
        return Files.exists(members(directory)) ? Floor.NOTHING_LOST : given;
    }

    /** Returns whether the directory has the journal of a member that {@code up} does not run. */
    public static boolean holdsSeparateMember(final Path directory) {
        return countOf(directory) == 0 && !memberJournals(directory).isEmpty();
    }

    /** Records the number of members that {@code up} runs here. */
    public static void mark(final Path directory, final int count) {
        DataDirectory.mark(directory, markOf(count));
    }

    /** Throws INVALID if {@code up} has run another number of members here. */
    public static void requireCount(final Path directory, final int count) {
        final int before = countOf(directory);
        if (before != 0 && before != count) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    "the gateway in this directory was created with a different number of members: dir=" + directory
                            + " members=" + before + " asked=" + count + "; use --gateways " + before
                            + " or another --dir");
        }
    }

    /** Throws INVALID if the directory holds a backup, an unfinished import or restore, or a single gateway. */
    public static void requireMember(final Configuration configuration, final Path directory, final int id) {
        DataDirectory.requireNoBackup(member(directory, id));
        DataDirectory.requireNoRestore(directory);
        if (JournalImport.isUnfinished(MemberConfig.journalOf(member(directory, id)))) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    "an import into this member is unfinished: dir=" + member(directory, id)
                            + "; run the same fencegate journal import again");
        }
        final Path single = DataDirectory.journalOf(configuration, directory);
        if (isLive(single) && memberJournals(directory).isEmpty()) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    "this directory holds a single gateway's journal: dir=" + single
                            + "; to replicate it, stop that gateway and run: fencegate journal import " + directory
                            + " --dir " + directory + " --node " + id + "; otherwise choose another --dir");
        }
    }

    private static boolean isLive(final Path journal) {
        return Files.isDirectory(journal)
                && !new JournalDirectory(journal).checkpoints().isEmpty()
                && !JournalRole.of(journal).equals(JournalRole.RETIRED);
    }

    private static List<Path> memberJournals(final Path directory) {
        return IntStream.range(0, MEMBERS_MAX)
                .mapToObj(id -> MemberConfig.journalOf(member(directory, id)))
                .filter(Files::isDirectory)
                .toList();
    }

    private static int countOf(final Path directory) {
        return COUNTS.stream()
                .filter(count -> Files.exists(directory.resolve(markOf(count))))
                .findFirst()
                .orElse(0);
    }

    private static String markOf(final int count) {
        return "gateways-" + count + ".begun";
    }

    private static Path members(final Path directory) {
        return directory.resolve("gateway");
    }
}
