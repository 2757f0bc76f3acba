package io.fencegate.client.session.lease;

/** The events of a lease that is being renewed. */
public enum KeeperNews {
    /** There is no event. */
    NONE,
    /** The sequencer confirmed the lease, and it has time left by the local clock. */
    RENEWED,
    /** At most a third of the TTL is left since the last confirmed renewal. */
    DANGER,
    /** The TTL has passed since the last confirmed renewal was sent. */
    UNCONFIRMED,
    /** The lease is lost. This is the last event. */
    LOST
}
