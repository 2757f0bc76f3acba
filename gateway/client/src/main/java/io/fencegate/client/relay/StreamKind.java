package io.fencegate.client.relay;

/** What a stream is connected to. The ordinal is the code on the wire. */
public enum StreamKind {
    /** A session with the sequencer's leader. */
    SEQUENCER,
    /** A gateway's session for writes. */
    WRITES,
    /** A gateway's connection for fetches, lists or a replay. */
    READS
}
