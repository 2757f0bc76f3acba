package io.fencegate.storage;

/** How a gateway's agents come to their work. Immutable; any thread. */
public enum SchedulerMode {
    /** One duty cycle, the line's, looks for the work of all agents that it feeds; their threads sleep until there is some. */
    SHARED,
    /** Each agent looks for its own work: the line's thread runs nothing but the line, and wakes nobody. */
    DEDICATED
}
