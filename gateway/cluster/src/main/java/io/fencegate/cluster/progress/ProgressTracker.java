package io.fencegate.cluster.progress;

import io.fencegate.cluster.membership.DirectoryState;
import io.fencegate.cluster.membership.Membership;
import io.fencegate.cluster.membership.RollbackMark;
import io.fencegate.cluster.rules.Progress;
import io.fencegate.cluster.rules.RollbackRule;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.agrona.ErrorHandler;

/**
 * Keeps a node's {@link Progress} for one run, and compares it with what the other members announce. It does nothing in
 * a cluster of one, or before the directory belongs to a cluster.
 *
 * <p>Runs on the maintenance thread. The caller passes in the time, from a monotonic clock.
 */
public final class ProgressTracker {
    /** How long a node that could start waits for the remaining members, which respond within about 200 ms if up. */
    static final long GRACE_MS = 500;

    static final long STORE_INTERVAL_MS = 1000;

    private static final long NEVER = Long.MAX_VALUE;

    private final long nonce = new SecureRandom().nextLong();
    private final Path cluster;
    private final ErrorHandler errorHandler;

    /** By member: whether its latest announcement and this node's memory of it agree. */
    private final boolean[] isCompared;

    private Membership membership;
    private ProgressFile file;

    /** The stored stamp, and memories that may be newer than the stored ones. Null while the tracker does nothing. */
    private Progress current;

    /** Null until Raft has started. */
    private RaftState observed;

    private RaftState stamped;
    private long nextStoreMs;
    private long graceEndMs = NEVER;
    private boolean isResponseDue;
    private boolean isStoreFailing;
    private boolean isRolledBack;

    /**
     * What a node must not forget.
     *
     * @param logEnd the end of its recorded log
     * @param termId the last term in its log
     * @param candidateTermId the highest term in which it was a candidate or voted
     */
    public record RaftState(long logEnd, long termId, long candidateTermId) {}

    /**
     * Creates a tracker that does nothing until {@link #onMembership}.
     *
     * @param cluster the directory of the node's membership file
     * @param errorHandler receives the errors of writes that will be retried
     */
    public ProgressTracker(final Path cluster, final int members, final ErrorHandler errorHandler) {
        this.cluster = cluster;
        this.errorHandler = errorHandler;
        isCompared = new boolean[members];
        isRolledBack = RollbackMark.exists(cluster);
    }

    /**
     * Compares the stopped nodes of a whole cluster with each other, and marks those that were rolled back.
     *
     * @param clusters each node's {@code cluster/} directory, ordered by member ID; all belong to one cluster
     * @throws UncheckedIOException if a file cannot be read, or a mark cannot be written
     */
    public static void markRolledBack(final List<Path> clusters) {
        final List<Progress> all = clusters.stream()
                .map(cluster -> new ProgressFile(cluster, Membership.read(cluster)).stored())
                .toList();
        for (int member = 0; member < all.size(); member++) {
            final int id = member;
            if (all.stream().anyMatch(peer -> RollbackRule.isRolledBack(id, all.get(id), peer))) {
                RollbackMark.write(clusters.get(id), "");
            }
        }
    }

    /**
     * Loads the progress, once the directory belongs to a cluster.
     *
     * @throws UncheckedIOException if it cannot be read
     */
    public void onMembership(final Membership updated) {
        if (isCompared.length > 1 && updated.state() == DirectoryState.MEMBER) {
            membership = updated;
            file = new ProgressFile(cluster, updated);
            current = file.stored();
        }
    }

    /** Returns whether the directory was rolled back. The node must then stop at once. */
    public boolean isRolledBack() {
        return isRolledBack;
    }

    /** Handles an untrusted message from another member. Marks the directory if that shows that it was rolled back. */
    public void onMessage(final byte[] message) {
        final Announcement peer = isActive() ? Announcement.decode(message, isCompared.length) : null;
        if (peer == null || peer.clusterId() != membership.clusterId() || peer.memberId() == membership.memberId()) {
            return;
        }
        if (RollbackRule.isRolledBack(membership.memberId(), current, peer.progress())) {
            mark();
            return;
        }
        // A peer that was rolled back is about to stop, so it makes no majority for this node.
        isCompared[peer.memberId()] = !RollbackRule.isRolledBack(peer.memberId(), peer.progress(), current);
        current = RollbackRule.remember(current, peer.memberId(), peer.progress());
        // A node that is starting announces often enough by itself.
        isResponseDue |= peer.isStarting() && observed != null;
    }

    /** Returns whether a starting member is waiting for this node's {@link #announce}. */
    public boolean isResponseDue() {
        return isResponseDue;
    }

    /** Returns the message for the other members, or null if there is none. */
    public byte[] announce() {
        isResponseDue = false;
        return isActive()
                ? new Announcement(membership.clusterId(), membership.memberId(), observed == null, current).encode()
                : null;
    }

    /**
     * Returns whether the node may start Raft. It must have compared with a majority, and have given the rest time to
     * respond.
     *
     * @param isPeer whether another member is up, and belongs to this cluster
     */
    public boolean mayStart(final long nowMs, final IntPredicate isPeer) {
        if (!isActive()) {
            return isCompared.length == 1 && !isRolledBack;
        }
        final IntPredicate isSettled = member -> isCompared[member];
        if (1 + others().filter(isPeer).filter(isSettled).count() <= isCompared.length / 2) {
            return false;
        }
        graceEndMs = Math.min(graceEndMs, nowMs + GRACE_MS);
        return nowMs >= graceEndMs || others().allMatch(isSettled);
    }

    /**
     * Stores a new stamp if the state has changed, and new memories, at most once a second. The first stamp of a run is
     * stored at once.
     *
     * @param state null until Raft has started
     */
    public void onTick(final long nowMs, final RaftState state) {
        final boolean isFirst = observed == null && state != null;
        observed = state;
        final boolean hasChanged = state != null && !state.equals(stamped);
        if (isActive() && (isFirst || nowMs >= nextStoreMs) && store(hasChanged)) {
            nextStoreMs = nowMs + STORE_INTERVAL_MS;
        }
    }

    /** Stores a last stamp, for what has changed since the last tick, and the latest memories. */
    public void onClose() {
        if (isActive()) {
            store(observed != null);
        }
    }

    /** Returns whether there was anything to store. */
    private boolean store(final boolean isRaised) {
        final Progress next = isRaised ? current.raised(nonce) : current;
        if (next.equals(file.stored())) {
            return false;
        }
        try {
            file.store(next);
            current = next;
            stamped = observed;
            isStoreFailing = false;
        } catch (final UncheckedIOException e) {
            // The node goes on announcing its previous stamp.
            if (!isStoreFailing) {
                errorHandler.onError(e);
            }
            isStoreFailing = true;
        }
        return true;
    }

    /** The node stops even if the mark cannot be written. The peer still has its memory at the next start. */
    private void mark() {
        isRolledBack = true;
        try {
            if (!RollbackMark.exists(cluster)) {
                RollbackMark.write(cluster, "");
            }
        } catch (final UncheckedIOException e) {
            errorHandler.onError(e);
        }
    }

    private boolean isActive() {
        return current != null && !isRolledBack;
    }

    private IntStream others() {
        return IntStream.range(0, isCompared.length).filter(member -> member != membership.memberId());
    }
}
