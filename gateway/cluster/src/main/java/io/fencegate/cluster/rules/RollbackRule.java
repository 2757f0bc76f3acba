package io.fencegate.cluster.rules;

import io.fencegate.cluster.rules.Progress.Memory;
import io.fencegate.cluster.rules.Progress.Run;

/**
 * Decides whether a member's directory was rolled back. A member syncs its progress before it announces it, so an intact
 * directory has everything that a peer remembers of it. {@code Rollback.tla} models the rule.
 */
public final class RollbackRule {
    private RollbackRule() {}

    /**
     * Returns whether a member's directory is older than a peer's memory of it, or has since taken another course.
     *
     * @param memberId the member whose progress is {@code own}
     */
    public static boolean isRolledBack(final int memberId, final Progress own, final Progress peer) {
        final Memory memory = peer.memories().get(memberId);
        if (memory.incarnation() != own.incarnation()) {
            return memory.replaced().contains(own.incarnation());
        }
        if (memory.count() > own.count()) {
            return true;
        }
        for (int i = own.runs().size() - 1; i >= 0; i--) {
            final Run run = own.runs().get(i);
            if (run.countFirst() <= memory.count()) {
                return run.nonce() != memory.nonce();
            }
        }
        return false;
    }

    /**
     * Returns a member's progress after a peer's announcement. A memory that the peer lacks is kept, because it is the
     * evidence. A directory that has never taken part in Raft does not yet replace the previous one.
     */
    public static Progress remember(final Progress own, final int peerId, final Progress announced) {
        return announced.count() == 0 || isRolledBack(peerId, announced, own) ? own : own.with(peerId, announced);
    }
}
