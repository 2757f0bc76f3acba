package io.fencegate.client.session.lease;

/** The notifications of a watch. */
public enum WatchNews {
    /** There is no notification. */
    NONE,
    /** A lease event has arrived. */
    EVENT,
    /** Events may have been missed. */
    GAP,
    /** The sequencer has confirmed the subscription, or its renewal. */
    WATCHING,
    /** The sequencer has refused the subscription. */
    REFUSED
}
