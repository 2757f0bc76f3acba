package io.fencegate.assembly.plan;

/** A part that a host can run, in the order of the start. */
public enum Role {
    /** The media driver that a single gateway shares with the clients on its host. */
    DRIVER,
    /** One node of the sequencer, or all of them. */
    SEQUENCER,
    /** A single gateway, one member of a replicated one, or all gateways of all partitions. */
    GATEWAY,
    /** The proxy for Java, Python, Node and Redis clients. */
    PROXY
}
