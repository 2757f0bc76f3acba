package io.fencegate.proxy.backend;

import io.fencegate.core.login.LoginRefusal;
import org.agrona.DirectBuffer;

/**
 * A connection to a server that carries the messages of one Java client. It never reconnects, so that no message can
 * follow a gap. Only the event loop uses it, and it does not wait for the server.
 */
public interface Upstream extends AutoCloseable {
    /** Is called inside the upstream's methods, which it must not call. */
    interface Listener {
        /** Messages can be sent now. It is called again for each new leader of the sequencer. */
        void onConnected(int messageLengthMax);

        /** The bytes are valid only during the call. */
        void onMessage(DirectBuffer buffer, int offset, int length);

        /** The connection is unusable. {@code refusal} is null unless the sequencer has refused the login. */
        void onEnded(LoginRefusal refusal, String reason);

        /** A poll or an offer would now make progress. Unlike the others, it may be called at any time. */
        default void onReady() {}
    }

    /** Connects, or receives a few messages. Returns the work count. */
    int poll(long nowNs);

    /** Returns false while a poll that has found no work need not be repeated before {@link Listener#onReady()}. */
    default boolean needsPolls() {
        return true;
    }

    /** Returns false if the message must be offered again. */
    boolean trySend(DirectBuffer buffer, int offset, int length);

    @Override
    void close();
}
