package io.fencegate.client.gateway;

import io.aeron.logbuffer.FragmentHandler;
import io.fencegate.codecs.wakeup.DriverAccess;
import io.fencegate.core.grant.Verdict;
import java.util.function.Consumer;

/** What a {@link GatewaySession} needs of its connection. Used on the client's thread. */
interface SessionChannel extends AutoCloseable {
    /** Starts a connection. */
    @FunctionalInterface
    interface Factory {
        SessionChannel open(FragmentHandler responses, Consumer<String> onLost);
    }

    /** Returns the stream for requests, or null until there is one. Only {@link #close()} may be called before that. */
    RequestStream takeRequests();

    /** Receives responses, and returns the number of their fragments. */
    int poll();

    /** Returns whether the gateway is connected and no login is in progress. */
    boolean canSend();

    /** Must be given the result of each offer or committed claim. Returns whether the request was sent. */
    boolean isSent(long position);

    /** Starts a login if the refusal of the first request calls for one, and returns whether it did. */
    boolean logsIn(Verdict refusal);

    /** Returns whether the response stream has ended. */
    boolean isEnded();

    /** Returns the media driver that can wake a thread for a response, or null. */
    DriverAccess watchedDriver();

    @Override
    void close();
}
