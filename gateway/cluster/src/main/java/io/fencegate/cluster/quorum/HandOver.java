package io.fencegate.cluster.quorum;

import io.fencegate.cluster.rules.HandOverRule;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Applies {@link HandOverRule} to a node's disk, and reports the decision. Runs on the consensus thread. */
public final class HandOver {
    private final HandOverRule rule;
    private final LongSupplier syncNs;
    private final Consumer<String> notices;
    private boolean isDecided;

    /**
     * Creates it for a member that does not lead.
     *
     * @param members the size of the cluster
     * @param syncNs how long this member's syncs take now, or 0 if it does not measure them
     * @param notices receives a line for each hand-over
     */
    public HandOver(final int members, final LongSupplier syncNs, final Consumer<String> notices) {
        rule = new HandOverRule(members);
        this.syncNs = syncNs;
        this.notices = notices;
    }

    long syncNs() {
        return syncNs.getAsLong();
    }

    void onTerm() {
        rule.onTerm();
        isDecided = false;
    }

    void onFollower(final int member, final long followerSyncNs, final long nowMs) {
        rule.onFollower(member, followerSyncNs, nowMs);
    }

    /** Once true, it stays so for the rest of the term. */
    boolean isDue(final long nowMs) {
        final long ownNs = syncNs();
        if (!isDecided && rule.isDue(ownNs, nowMs)) {
            isDecided = true;
            notices.accept("hands over the leadership, because its disk is much slower than a majority's: syncMs="
                    + TimeUnit.NANOSECONDS.toMillis(ownNs));
        }
        return isDecided;
    }
}
