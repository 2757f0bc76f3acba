package io.fencegate.storage;

/** How a gateway's background agents are scheduled. */
public enum SchedulerMode {
    /** The event loop checks for background work and wakes the agents, which otherwise sleep. */
    SHARED,
    /** Each agent polls for its own work. The event loop does not wake the agents. */
    DEDICATED
}
