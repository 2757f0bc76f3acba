package io.fencegate.cluster.rules;

import java.util.Arrays;

/**
 * Finds the limits that every member of a cluster has. A lower limit applies as soon as the leader hears of it, and a
 * higher one once all members have reported it to one leader. Followers take over the result, so it outlasts that
 * leader, and a member that is down does not lower it.
 *
 * <p>One thread updates it, and allocates only when a limit changes. Any thread may call {@link #agreed()}.
 */
public final class LimitAgreement {
    private final TableLimits own;
    private final TableLimits[] reported;
    private final int memberId;
    private volatile TableLimits agreed;

    /**
     * Creates a member's view.
     *
     * @param own this member's limits
     * @param remembered the last result of {@link #agreed()} before this start, or else {@code own}; the only
     *     member of a cluster ignores it
     */
    public LimitAgreement(final int memberId, final int members, final TableLimits own, final TableLimits remembered) {
        this.memberId = memberId;
        this.own = own;
        reported = new TableLimits[members];
        agreed = members == 1 ? own : remembered.min(own);
        onTerm();
    }

    /** {@return this member's limits} */
    public TableLimits own() {
        return own;
    }

    /** {@return the limits up to which a leader may admit names; never above this member's} */
    public TableLimits agreed() {
        return agreed;
    }

    /** Forgets the followers' reports, because this member has begun or ceased to lead. */
    public void onTerm() {
        Arrays.fill(reported, null);
        reported[memberId] = own;
    }

    /** Takes the limits of one of this member's followers. */
    public void onFollower(final int member, final long resources, final long nameBytes) {
        final TableLimits limits = limitsOf(resources, nameBytes, reported[member]);
        if (limits == reported[member]) {
            return;
        }
        reported[member] = limits;
        TableLimits lowest = own;
        for (final TableLimits ofMember : reported) {
            lowest = lowest.min(ofMember == null ? agreed : ofMember);
        }
        agreed = lowest;
    }

    /** Takes the limits that this member's leader has found. */
    public void onLeader(final long resources, final long nameBytes) {
        agreed = limitsOf(Math.min(resources, own.resources()), Math.min(nameBytes, own.nameBytes()), agreed);
    }

    /** Returns {@code known} if it has these values. */
    private static TableLimits limitsOf(final long resources, final long nameBytes, final TableLimits known) {
        return known != null && known.is(resources, nameBytes) ? known : new TableLimits(resources, nameBytes);
    }
}
