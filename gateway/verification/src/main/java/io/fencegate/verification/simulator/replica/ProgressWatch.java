package io.fencegate.verification.simulator.replica;

import io.fencegate.cluster.rules.Progress;
import io.fencegate.cluster.rules.RollbackRule;
import java.util.List;

/**
 * A model of how a member compares its {@link Progress} with its peers' memories. Exchanging and storing take no time.
 *
 * <p>One thread.
 */
final class ProgressWatch {
    private static final long RAISE_INTERVAL_NS = 1_000_000_000L;
    private static final long COMPARE_INTERVAL_NS = 100_000_000L;

    private final MemberContext context;
    private final int memberId;
    private final MemberDisk disk;
    private final List<SimulatedMember> members;
    private boolean awaitsMajority;
    private long nonce;
    private long raiseAtNs;
    private long compareAtNs;
    private List<Long> stamped;

    /** One bit per peer. */
    private int compared;

    ProgressWatch(
            final MemberContext context,
            final int memberId,
            final MemberDisk disk,
            final List<SimulatedMember> members) {
        this.context = context;
        this.memberId = memberId;
        this.disk = disk;
        this.members = members;
    }

    /** Until this is called, a member starts without a majority, which allows more schedules than the product does. */
    void awaitMajorityAtStart() {
        awaitsMajority = true;
    }

    void onStart() {
        nonce++;
        raiseAtNs = 0;
        compareAtNs = 0;
        stamped = null;
        compared = 0;
    }

    boolean mayStart() {
        return !awaitsMajority
                || 1 + Integer.bitCount(compared) >= context.settings().majority();
    }

    /** Raises the stamp of a member that takes part in Raft, and compares. Marks a disk that was rolled back. */
    void poll(final boolean isOpen) {
        final long nowNs = context.scheduler().nowNs();
        if (nowNs < compareAtNs || !announces(disk)) {
            return;
        }
        compareAtNs = nowNs + COMPARE_INTERVAL_NS;
        if (isOpen && nowNs >= raiseAtNs) {
            raiseIfChanged(nowNs);
        }
        for (final SimulatedMember peer : members) {
            if (peer.id() != memberId
                    && announces(peer.disk())
                    && context.links().connects(memberId, peer.id())) {
                compare(peer.id(), peer.disk().progress());
            }
        }
    }

    private void raiseIfChanged(final long nowNs) {
        final List<Long> state =
                List.of((long) disk.log().end(), disk.log().term(), disk.log().voteTerm());
        if (!state.equals(stamped)) {
            stamped = state;
            raiseAtNs = nowNs + RAISE_INTERVAL_NS;
            disk.progress(disk.progress().raised(nonce));
        }
    }

    private void compare(final int peerId, final Progress announced) {
        final Progress own = disk.progress();
        if (RollbackRule.isRolledBack(memberId, own, announced)) {
            disk.markRolledBack();
        } else if (!RollbackRule.isRolledBack(peerId, announced, own)) {
            compared |= 1 << peerId;
            disk.progress(RollbackRule.remember(own, peerId, announced));
        }
    }

    private static boolean announces(final MemberDisk disk) {
        return disk.log() != null && !disk.isLogRejected();
    }
}
