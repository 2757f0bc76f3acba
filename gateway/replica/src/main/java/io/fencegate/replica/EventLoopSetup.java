package io.fencegate.replica;

import org.agrona.concurrent.IdleStrategy;

/** Prepares a member's service thread to run the event loop, for example by pinning it to a core. */
@FunctionalInterface
public interface EventLoopSetup {
    /** Leaves the thread as the node's threading configuration made it. */
    EventLoopSetup NONE = current -> current;

    /**
     * Called on the service thread once the journal is open. By then that thread has started the gateway's agents, so
     * they inherit nothing that is changed here. A member that restarts has a new thread, and calls this again.
     *
     * @param current how the thread has waited so far
     * @return how it waits from now on
     */
    IdleStrategy onOpen(IdleStrategy current);
}
