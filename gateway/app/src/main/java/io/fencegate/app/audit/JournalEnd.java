package io.fencegate.app.audit;

import io.fencegate.cluster.membership.Membership;
import io.fencegate.journal.JournalBackup;
import io.fencegate.journal.JournalRole;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Finds out whether a journal's files may lack later records. Stateless. */
final class JournalEnd {
    private JournalEnd() {}

    /**
     * Returns what the files are, such as "backup", if later records may exist elsewhere. Such files are known to reach
     * only their last record. The time in a backup's manifest is no help, because it is taken after the copy.
     */
    static Optional<String> kindOfCopy(final Path journal, final boolean isCopy) {
        try {
            if (JournalBackup.isBackup(journal)) {
                return Optional.of("backup");
            }
            final JournalRole role = JournalRole.of(journal);
            if (role.clusterId().isPresent() && !isCopy) {
                final Path member = journal.toRealPath().getParent();
                return hasPeersElsewhere(member) ? Optional.of("member's journal") : Optional.empty();
            }
            return isCopy || !role.equals(JournalRole.SINGLE) ? Optional.of("copy") : Optional.empty();
        } catch (final IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** A member that is stopped or cut off lacks what the others have accepted since. Those of {@code up} stop together. */
    private static boolean hasPeersElsewhere(final Path member) {
        final Path cluster = member.resolve("cluster");
        final Membership membership =
                Files.isReadable(cluster.resolve(Membership.FILE_NAME)) ? Membership.read(cluster) : null;
        if (membership == null) {
            return true;
        }
        for (int id = 0; id < membership.members(); id++) {
            if (id != membership.memberId() && !Files.isDirectory(member.resolveSibling("node" + id))) {
                return true;
            }
        }
        return false;
    }
}
