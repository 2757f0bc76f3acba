package io.fencegate.client.session.lease;

import java.util.OptionalLong;

/**
 * A lease with its TTL and age.
 *
 * @param state the lease
 * @param ageMs the log time since the grant, or {@link #AGE_UNKNOWN}
 */
public record InspectedLease(LeaseState state, long ageMs) {
    /** The age of a lease that was granted below feature level 7. */
    public static final long AGE_UNKNOWN = -1;

    /** {@return the lease in the form of the public API} */
    public LeaseInfo info() {
        return new LeaseInfo(
                state.resource(),
                state.token(),
                state.holder(),
                state.identity(),
                ageMs < 0 ? OptionalLong.empty() : OptionalLong.of(ageMs),
                state.remainingMs(),
                state.waiters());
    }
}
