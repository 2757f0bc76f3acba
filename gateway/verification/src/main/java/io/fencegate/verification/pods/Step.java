package io.fencegate.verification.pods;

import io.fencegate.verification.harness.Faults;

/** The steps of a run, in order. */
enum Step {
    /** From empty volumes to a deployment that serves. All steps but the last begin with it. */
    INSTALL,
    /** Gateway member 0, which created the journal, is lost with its volume. */
    LOSE_MEMBER,
    /** The sequencer's leader is lost with its volume. */
    LOSE_NODE,
    /** A sequencer node is down while ten budgets of log pass. */
    NODE_DOWN,
    /** All pods are killed at once. */
    KILL_ALL,
    /** A deployment of its own is installed with {@code mode=server}, and created. */
    SERVER;

    @Override
    public String toString() {
        return Faults.nameOf(this);
    }
}
