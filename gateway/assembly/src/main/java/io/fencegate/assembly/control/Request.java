package io.fencegate.assembly.control;

/**
 * The requests of the control port. The names are sent. All but the first carry a host list, and each may be repeated.
 * Those of a resize carry its plan, and a host that has begun that epoch takes no step again.
 */
public enum Request {
    /** Responds with a {@link HostState}. */
    STATE,
    /** Stores a plan, and the host's {@code slot} in it, or -1. A host that {@code isNew} first checks that it could serve. */
    PREPARE,
    /** Sends a {@code number} to the Raft ports of the host in a {@code slot} of the plan. */
    PROBE,
    /** Makes a pass of copying the journal from {@code donors}. */
    COPY,
    /**
     * Proposes that the sequencer retire. Only its leader responds, with the {@code plan} that has won, and its final state
     * as the payload.
     */
    RETIRE_SEQUENCER,
    /** Retires the gateway's log. Only its leader responds, with its final state as the payload. */
    RETIRE_GATEWAY,
    /** Completes the copy of the journal from {@code donors}, and stores the {@link FinalStates} in the payload. */
    HAND_OVER,
    /** Responds with the {@link FinalStates} of a plan, if the host has them. */
    FINAL_STATES,
    /** Tells the host of a newer list. It takes that, begins its epoch, or leaves the cluster. */
    FOLLOW
}
