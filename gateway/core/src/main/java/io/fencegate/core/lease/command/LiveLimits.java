package io.fencegate.core.lease.command;

import io.fencegate.core.grant.LeaseLimit;
import io.fencegate.core.grant.LeaseVerdict;

/**
 * The current limits of the lease table. They start as configured, equal on all nodes, and change only through commands
 * in the log. Lowering a limit ends nothing; it only refuses new entries.
 *
 * <p>Deterministic; not thread-safe.
 */
public final class LiveLimits {
    private LeaseLimits current;
    private long revision;
    private long lastClientId;
    private long lastRequestId;

    public LiveLimits(final LeaseLimits initial) {
        current = initial;
    }

    public LeaseLimits current() {
        return current;
    }

    /** Replaces the default limits with those of feature level 7. It keeps any others, and is not counted as a change. */
    public void raiseDefaults() {
        if (revision == 0 && current.equals(LeaseLimits.DEFAULT)) {
            current = LeaseLimits.DEFAULT_RAISED;
        }
    }

    /** Returns the number of changes; 0 for the initial limits. */
    public long revision() {
        return revision;
    }

    /** Returns the client ID of the latest change; meaningless at revision 0. */
    public long lastClientId() {
        return lastClientId;
    }

    /** Returns the request ID of the latest change; meaningless at revision 0. */
    public long lastRequestId() {
        return lastRequestId;
    }

    /**
     * Applies a change. A repeat of the latest change succeeds again, or gets {@code REQUEST_MISMATCH} if it differs.
     * Any other gets {@code LIMITS_CHANGED} if its expected revision is not the current one, and then
     * {@code LIMIT_OUT_OF_RANGE}. Every new change that succeeds increments the revision, even if no value differs.
     *
     * @return the refusal, or null on success
     */
    public LeaseVerdict change(final LimitChange change) {
        if (revision > 0 && change.clientId() == lastClientId && change.requestId() == lastRequestId) {
            final boolean isSame = change.revisionExpected() == revision - 1
                    && change.values().equals(LeaseLimit.all(current::valueOf));
            return isSame ? null : LeaseVerdict.REQUEST_MISMATCH;
        }
        if (change.revisionExpected() != revision) {
            return LeaseVerdict.LIMITS_CHANGED;
        }
        if (LeaseLimit.flaw(change.values()::get) != null) {
            return LeaseVerdict.LIMIT_OUT_OF_RANGE;
        }
        current = LeaseLimits.of(change.values()::get);
        revision++;
        lastClientId = change.clientId();
        lastRequestId = change.requestId();
        return null;
    }

    /**
     * Restores changed limits from a snapshot, with the client ID and request ID of the latest change.
     *
     * @throws IllegalStateException if the revision is not positive, or the limits have already changed
     */
    public void restore(
            final LeaseLimits limits, final long snapshotRevision, final long clientId, final long requestId) {
        if (snapshotRevision < 1 || revision != 0) {
            throw new IllegalStateException(
                    "invalid limits revision in the snapshot: revision=" + snapshotRevision + " before=" + revision);
        }
        current = limits;
        revision = snapshotRevision;
        lastClientId = clientId;
        lastRequestId = requestId;
    }
}
