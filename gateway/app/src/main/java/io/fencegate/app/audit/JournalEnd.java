package io.fencegate.app.audit;

import io.fencegate.cluster.membership.Membership;
import io.fencegate.journal.JournalBackup;
import io.fencegate.journal.JournalRole;
import io.fencegate.journal.backup.Manifest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/**
 * What the end of a journal's files says about later records.
 *
 * @param kind what the files are if later records may exist elsewhere, such as "backup"; otherwise null
 * @param timeNs the time at which they were known to be current, or {@link Long#MIN_VALUE}
 */
record JournalEnd(String kind, long timeNs) {
    /** Examines an intact journal or backup. */
    static JournalEnd of(final Path journal, final boolean isCopy) {
        try {
            final Path parent = journal.toRealPath().getParent();
            if (JournalBackup.isBackup(journal)) {
                return new JournalEnd(
                        "backup",
                        TimeUnit.MILLISECONDS.toNanos(Manifest.read(parent).timeMs()));
            }
            final JournalRole role = JournalRole.of(journal);
            if (role.clusterId().isPresent() && !isCopy) {
                return new JournalEnd(hasPeersElsewhere(parent) ? "member's journal" : null, Long.MIN_VALUE);
            }
            return new JournalEnd(isCopy || !role.equals(JournalRole.SINGLE) ? "copy" : null, Long.MIN_VALUE);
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
