package io.fencegate.assembly.config;

/** The values of {@code threads.mode}: whether the gateway's event loop has its own core. */
public enum ThreadsMode {
    /** The event loop shares its core, and wakes the agents that it gives work to. */
    SHARED,
    /** The event loop has its own core, and may be pinned to it. */
    DEDICATED,
    /** The event loop has its own core, and every other thread of the process is kept off it. */
    PINNED
}
