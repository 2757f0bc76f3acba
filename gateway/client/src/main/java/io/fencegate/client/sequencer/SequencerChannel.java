package io.fencegate.client.sequencer;

import io.fencegate.client.link.ResponseSignal;

/** What a {@link SequencerLink} needs of its session with the sequencer. Used on the client's thread. */
interface SequencerChannel extends CommandSink, AutoCloseable {
    /** Receives responses, or connects. Takes the monotonic clock, and returns the work count. */
    int poll(long nowNs);

    /** Sends the offered commands at once, if they would otherwise wait for another thread. */
    void flush();

    boolean isConnected();

    /** See {@link SequencerLink#checkSharedSessions()}. */
    default boolean checkSharedSessions() {
        return false;
    }

    /** Returns the number of sessions and leader changes so far. */
    long epoch();

    /** Returns a signal that the grant of a queued acquire triggers, or null if there is none. */
    ResponseSignal grantSignal();

    /** Closes the session, which a later poll replaces after a backoff. */
    void drop(long nowNs);

    /** Returns the latest error, or null. */
    Throwable lastError();

    @Override
    void close();

    /** Frees the signal, after the last {@link #close()}. */
    default void closeSignal() {}
}
