package io.fencegate.client.session.writer;

import io.fencegate.core.grant.Verdict;

/** Public API: why a writer stopped. A stopped writer never resumes automatically. */
public enum StopReason {
    /** A newer grant or the gateway's token floor fenced the writer. Permanent. */
    FENCED(false),
    /** Another client or another process with the same ticket owns the resource. */
    SUPERSEDED(true),
    /** The gateway refused the open for a reason that waiting will not fix. */
    REFUSED(true),
    /** The gateway lost acknowledged writes. Permanent. */
    ACKNOWLEDGED_WRITES_LOST(false),
    /** Another writer used the same ticket. Permanent. */
    FOREIGN_WRITES(false),
    /** The gateway's journal was replaced or restored. Permanent. */
    GATEWAY_WENT_BACK(false),
    /** The gateway did not respond within the configured timeout. */
    TIMED_OUT(true);

    private final boolean mayReopen;

    StopReason(final boolean mayReopen) {
        this.mayReopen = mayReopen;
    }

    /** Returns the reason for a stop after the given refusal. */
    static StopReason of(final Verdict refusal) {
        return switch (refusal) {
            case STALE_TOKEN -> FENCED;
            case NOT_OWNER -> SUPERSEDED;
            default -> REFUSED;
        };
    }

    /** {@return whether the writer can be reopened} */
    public boolean mayReopen() {
        return mayReopen;
    }
}
