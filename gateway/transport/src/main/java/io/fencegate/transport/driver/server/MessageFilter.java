package io.fencegate.transport.driver.server;

import org.agrona.concurrent.UnsafeBuffer;

/** Sees the unfragmented messages of one stream before its subscribers do. Called by the driver's receiving thread. */
public interface MessageFilter {
    /** {@return the stream whose messages are filtered} */
    int streamId();

    /** Inspects a received message, which may be a retransmission. The filter may change its bytes. */
    void onMessage(UnsafeBuffer buffer, int offset, int length);
}
