package io.fencegate.sequencer.bootstrap;

import io.fencegate.core.grant.SealKey;
import io.fencegate.core.lease.command.LeaseLimits;

/**
 * The initial lease limits, the seal keys and the grant delay of a sequencer node.
 *
 * <p>Immutable.
 *
 * @param limits the limits that the cluster is bootstrapped with; keep them identical on every node, even after a
 *     command changes the limits in effect
 * @param keyFile the source of the seal keys; the log determines which are live. Without keys, grants are not sealed
 * @param grantDelayMs how long a new cluster withholds grants, so that the leases of a lost one end first; 0 to 48
 *     hours. The longest delay of any node applies. A cluster that exists ignores it
 * @param featureLevelMax  the highest feature level to which this node lets the cluster rise
 */
public record LeaseSettings(LeaseLimits limits, SealKey.Source keyFile, long grantDelayMs, int featureLevelMax) {
    /** The longest grant delay, in milliseconds: twice the longest TTL. */
    public static final long GRANT_DELAY_MAX_MS = 2 * LeaseLimits.TTL_MAX_MS;

    /** The grant delay that covers every lease, in milliseconds: the longest TTL, and a minute for its holder to stop. */
    public static final long GRANT_DELAY_SAFE_MS = LeaseLimits.TTL_MAX_MS + 60_000;

    /** Validates the delay and the level. */
    public LeaseSettings {
        if (featureLevelMax < FeatureLevel.HELD_MIN || featureLevelMax > FeatureLevel.SUPPORTED) {
            throw new IllegalArgumentException("this feature level cannot be held: featureLevelMax=" + featureLevelMax);
        }
        if (grantDelayMs < 0 || grantDelayMs > GRANT_DELAY_MAX_MS) {
            throw new IllegalArgumentException("the grant delay must be 0 to 48 hours: grantDelayMs=" + grantDelayMs);
        }
    }

    /** Creates settings without a grant delay, which let the cluster rise to the newest feature level. */
    public LeaseSettings(final LeaseLimits limits, final SealKey.Source keyFile) {
        this(limits, keyFile, 0, FeatureLevel.SUPPORTED);
    }
}
