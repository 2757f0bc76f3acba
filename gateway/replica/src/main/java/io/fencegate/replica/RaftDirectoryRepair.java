package io.fencegate.replica;

import io.fencegate.cluster.ClusterNode;
import io.fencegate.cluster.NodeListener;
import io.fencegate.cluster.integrity.CorruptFileException;
import io.fencegate.cluster.membership.Membership;
import io.fencegate.journal.JournalRole;
import io.fencegate.replica.state.SetAsideRule;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Sets a stopped member's Raft directory aside, once {@link SetAsideRule} allows it.
 *
 * @param config the member's configuration
 * @param listener receives notices
 * @param isClosed ends the wait
 */
record RaftDirectoryRepair(MemberConfig config, NodeListener listener, BooleanSupplier isClosed) {
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(250);

    /** Blocks until the directory is set aside, or the member is closed. */
    void run(final String cause) {
        final int memberId = config.node().memberId();
        final OptionalLong clusterId = findClusterId();
        boolean hasReported = false;
        while (clusterId.isEmpty() || !mayGiveUpLog(clusterId.getAsLong())) {
            if (!hasReported) {
                hasReported = true;
                listener.onProgress(memberId, cause + "; it keeps its Raft directory unchanged" + advice(clusterId));
            }
            if (isClosed.getAsBoolean()) {
                return;
            }
            LockSupport.parkNanos(RETRY_NS);
        }
        final Path aside = ClusterNode.setAside(directory());
        listener.onProgress(memberId, cause + "; moved its Raft directory to " + aside + " to copy the log again");
    }

    private boolean mayGiveUpLog(final long clusterId) {
        return SetAsideRule.mayGiveUpLog(
                HostedReplica.peersOf(config, clusterId).countRunning(),
                config.node().members().size());
    }

    private String advice(final OptionalLong clusterId) {
        return (clusterId.isPresent()
                        ? " until a majority runs without it: start the other members"
                        : ", because no file names its cluster: if the other members are serving, stop it and move "
                                + directory() + " away")
                + ". If they are damaged too, see \"Recover from the loss of a majority\" in docs/replication.md";
    }

    /** The membership file may be the damaged one, so the journal's role is read first. */
    private OptionalLong findClusterId() {
        final OptionalLong ofJournal =
                JournalRole.of(config.gateway().journal().directory()).clusterId();
        if (ofJournal.isPresent()) {
            return ofJournal;
        }
        try {
            final Membership membership = Membership.read(directory().resolve("cluster"));
            return membership == null ? OptionalLong.empty() : OptionalLong.of(membership.clusterId());
        } catch (final CorruptFileException damaged) {
            return OptionalLong.empty();
        }
    }

    private Path directory() {
        return config.node().storage().directory();
    }
}
