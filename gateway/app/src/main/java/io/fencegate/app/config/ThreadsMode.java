package io.fencegate.app.config;

/** Whether the gateway's line has a core of its own. */
public enum ThreadsMode {
    /** It shares its core with others, and wakes the agents that it gives work to. */
    SHARED,
    /** It has one, and may be pinned to it. */
    DEDICATED,
    /** It has one, and every other thread of the process is kept off it. */
    PINNED
}
