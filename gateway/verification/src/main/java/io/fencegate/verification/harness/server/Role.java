package io.fencegate.verification.harness.server;

import java.util.Locale;

/** The two replicated roles of a cluster. */
public enum Role {
    /** Grants leases. */
    SEQUENCER,
    /** Stores writes. */
    GATEWAY;

    /** Returns its name in settings, metrics and the status. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
