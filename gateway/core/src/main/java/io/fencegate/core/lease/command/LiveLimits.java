package io.fencegate.core.lease.command;

import io.fencegate.core.grant.LeaseLimit;
import io.fencegate.core.grant.LeaseVerdict;

/**
 * The limits as they are now. They begin with those of the configuration, which all nodes have alike, and change by
 * commands of the log alone. A limit that falls below what is there ends nothing that lives: it only refuses what is new.
 *
 * <p>Deterministic. One thread.
 */
public final class LiveLimits {
    private LeaseLimits now;
    private long revision;
    private long lastClientId;
    private long lastRequestId;

    /**
     * Limits that never changed.
     *
     * @param first with which the cluster begins
     */
    public LiveLimits(final LeaseLimits first) {
        now = first;
    }

    /** The limits. @return as they are now */
    public LeaseLimits now() {
        return now;
    }

    /** How often they changed. @return 0 as long as they are the first ones */
    public long revision() {
        return revision;
    }

    /** Whose the latest change was. @return its clientId; without meaning at revision 0 */
    public long lastClientId() {
        return lastClientId;
    }

    /** Which command the latest change was. @return its requestId; without meaning at revision 0 */
    public long lastRequestId() {
        return lastRequestId;
    }

    /**
     * Sets the limits. First match: the latest change repeated is answered as before, or REQUEST_MISMATCH; LIMITS_CHANGED
     * (they are not those that the caller knows); LIMIT_OUT_OF_RANGE. Each change that is done counts, also one that leaves
     * all as it is.
     *
     * @param change to make
     * @return the rule that refused, or null: it is as was asked
     */
    public LeaseVerdict change(final LimitChange change) {
        if (revision > 0 && change.clientId() == lastClientId && change.requestId() == lastRequestId) {
            final boolean isSame =
                    change.revisionExpected() == revision - 1 && change.values().equals(LeaseLimit.all(now::valueOf));
            return isSame ? null : LeaseVerdict.REQUEST_MISMATCH;
        }
        if (change.revisionExpected() != revision) {
            return LeaseVerdict.LIMITS_CHANGED;
        }
        if (LeaseLimit.flaw(change.values()::get) != null) {
            return LeaseVerdict.LIMIT_OUT_OF_RANGE;
        }
        now = LeaseLimits.of(change.values()::get);
        revision++;
        lastClientId = change.clientId();
        lastRequestId = change.requestId();
        return null;
    }

    /**
     * Takes over the limits of a snapshot, which were changed.
     *
     * @param limits of the snapshot
     * @param snapshotRevision of them
     * @param clientId of the latest change
     * @param requestId of the latest change
     * @throws IllegalStateException if it is no count of changes, or there were some already
     */
    public void restore(
            final LeaseLimits limits, final long snapshotRevision, final long clientId, final long requestId) {
        if (snapshotRevision < 1 || revision != 0) {
            throw new IllegalStateException(
                    "invalid limits revision in the snapshot: revision=" + snapshotRevision + " before=" + revision);
        }
        now = limits;
        revision = snapshotRevision;
        lastClientId = clientId;
        lastRequestId = requestId;
    }
}
