package io.fencegate.client.session.heal;

/** The states of a {@link HealSession}. Those from {@link #HEALED} on are final. */
public enum HealState {
    /** Looking up the resource's holder at the sequencer. */
    DESCRIBING,
    /** Sending the gateway's proof to the sequencer, to raise its token floor. */
    RAISING,
    /** Releasing the lease. */
    RELEASING,
    /** Acquiring the lease again. */
    ACQUIRING,
    /** The client holds the lease under a token that is above the fence. */
    HEALED,
    /** The sequencer reports that this client no longer holds the lease. */
    LOST,
    /** The sequencer refused a command for another reason. */
    REFUSED,
    /** A command timed out. */
    TIMED_OUT
}
