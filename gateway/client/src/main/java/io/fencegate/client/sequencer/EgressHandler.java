package io.fencegate.client.sequencer;

import org.agrona.DirectBuffer;

/** Internal: receives what a session with the sequencer yields, inside a poll. */
public interface EgressHandler {
    /** A session has started, or its leader has changed. */
    void onNewEpoch();

    /** The bytes are valid only during the call. */
    void onMessage(DirectBuffer buffer, int offset, int length);
}
