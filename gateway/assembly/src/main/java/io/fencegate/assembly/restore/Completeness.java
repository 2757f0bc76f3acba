package io.fencegate.assembly.restore;

import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.directory.PartitionDirectories;
import io.fencegate.assembly.registry.StoredJournal;
import io.fencegate.assembly.role.Sequencers;
import io.fencegate.cluster.integrity.CorruptFileException;
import io.fencegate.cluster.membership.DirectoryState;
import io.fencegate.cluster.membership.Membership;
import io.fencegate.journal.JournalIdentity;
import io.fencegate.journal.JournalRole;
import io.fencegate.journal.backup.Manifest;
import io.fencegate.replica.backup.CompletenessCheck;
import io.fencegate.replica.backup.PeersFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Finds out whether a journal or a backup has every acknowledged write. A backup that was made in spite of a doubt has
 * that in its manifest.
 *
 * <p>Stateless and thread-safe.
 */
public final class Completeness {
    private static final String MARK = "incomplete ";

    private Completeness() {}

    /** Waits until a journal has every write that was acknowledged before this call, if it can get them. */
    public static CompletenessCheck.Result await(final Path journal, final Duration timeout) {
        return hasNoPeer(journal)
                ? new CompletenessCheck.Result(0, doubtOfDirectory(journal))
                : CompletenessCheck.await(journal, timeout);
    }

    /** Returns a doubt as a line for {@link Manifest#cluster}. */
    public static String lineOf(final String doubt) {
        return MARK + doubt;
    }

    /** Returns why a backup may lack acknowledged writes, or empty if it is complete. */
    public static Optional<String> doubtOf(final Manifest manifest) {
        return manifest.cluster().stream()
                .filter(line -> line.startsWith(MARK))
                .map(line ->
                        "it is a backup that was made with --allow-incomplete (" + line.substring(MARK.length()) + ")")
                .findFirst();
    }

    /** Returns why a journal whose cluster is down may lack acknowledged writes, or empty if it is complete. */
    static Optional<String> doubtOfStopped(final Path journal) {
        return hasNoPeer(journal)
                ? doubtOfDirectory(journal)
                : Optional.of("another host, or this host's Raft log, may have had later ones");
    }

    private static boolean hasNoPeer(final Path journal) {
        final JournalRole role = JournalRole.of(journal);
        return role.equals(JournalRole.SINGLE) || role.equals(JournalRole.IMPORTED) || isOfStoppedOnlyHost(journal);
    }

    /** It looks twice, because a running server may be renewing the file by which a copy is recognised. */
    private static Optional<String> doubtOfDirectory(final Path journal) {
        return IntStream.range(0, 2).allMatch(look -> mayBeOutdated(journal))
                ? Optional.of("this directory is a copy, or was found to be rolled back or replaced")
                : Optional.empty();
    }

    private static boolean mayBeOutdated(final Path journal) {
        final Path sequencer = DataDirectory.sequencer(PartitionDirectories.outerOf(RestoreInfo.homeOf(journal)));
        return JournalRole.of(journal).equals(JournalRole.SINGLE) && JournalIdentity.isCopy(journal)
                || StoredJournal.in(journal).isRefusedAsOutdated()
                || Sequencers.guardOfAll(sequencer).mayBeOutdated();
    }

    /**
     * After a crash, the last writes may be only in the Raft log. Once a resize has begun, other hosts may have gone on
     * without this one.
     */
    private static boolean isOfStoppedOnlyHost(final Path journal) {
        final Path home = RestoreInfo.homeOf(journal);
        if (new PeersFile(journal).exists()
                || Files.exists(home.resolve("resize"))
                || Files.exists(home.resolve("removed"))) {
            return false;
        }
        try {
            final Membership membership =
                    Membership.read(journal.toAbsolutePath().normalize().resolveSibling("cluster"));
            return membership != null
                    && membership.members() == 1
                    && membership.state() == DirectoryState.MEMBER
                    && JournalRole.of(journal).equals(JournalRole.memberOf(membership.clusterId()));
        } catch (final CorruptFileException unknownSize) {
            return false;
        }
    }
}
