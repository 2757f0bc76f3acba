package io.fencegate.client.sequencer;

import org.agrona.DirectBuffer;

/** The sink for encoded commands. Used on the client's thread. */
@FunctionalInterface
public interface CommandSink {
    /**
     * Sends a message. The buffer may be reused when this returns.
     *
     * @return a positive position, or one of the negative codes of an Aeron publication
     */
    long offer(DirectBuffer buffer, int offset, int length);
}
