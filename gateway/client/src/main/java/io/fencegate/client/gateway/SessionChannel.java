package io.fencegate.client.gateway;

import io.aeron.Aeron;
import io.aeron.logbuffer.FragmentHandler;
import io.fencegate.client.link.ResponseSignal;
import io.fencegate.client.relay.StreamKind;
import io.fencegate.core.grant.Verdict;
import io.fencegate.transport.wakeup.DriverAccess;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Internal: one connection to a gateway, over Aeron or through a proxy. Used on the client's thread. */
public interface SessionChannel extends AutoCloseable {
    /** Starts a connection. */
    @FunctionalInterface
    interface Factory {
        SessionChannel open(FragmentHandler responses, Consumer<String> onLost);
    }

    /**
     * Returns how to connect to a gateway, or null while there is no media driver or proxy.
     *
     * @param driver supplies the Aeron client, or null while there is none
     */
    static Factory to(final GatewayPlace gateway, final StreamKind kind, final Supplier<Aeron> driver) {
        final GatewayPlace.Relayed relayed = gateway.relayed();
        if (relayed != null) {
            return relayed.link().checkConnection()
                    ? (responses, onLost) -> new RelayedGateway(gateway, kind, responses, onLost)
                    : null;
        }
        final Aeron aeron = driver.get();
        if (aeron == null) {
            return null;
        }
        return (responses, onLost) -> kind == StreamKind.WRITES
                ? GatewayConnection.ofSession(aeron, gateway, responses, onLost)
                : GatewayConnection.ofReplay(aeron, gateway, responses, onLost);
    }

    /** Returns the stream for requests, or null until there is one. Only {@link #close()} may be called before that. */
    RequestStream takeRequests();

    /** Receives responses, and returns the number of their fragments. */
    int poll();

    /** Like {@link #poll()}, for at most {@code limit} fragments. */
    int poll(int limit);

    /** Returns whether the gateway is connected and no login is in progress. */
    boolean canSend();

    /** Must be given the result of each offer or committed claim. Returns whether the request was sent. */
    boolean isSent(long position);

    /** Sets whether the requests from now on may wait briefly for others. It is true only while polls are certain. */
    default void allowDelay(final boolean isAllowed) {}

    /** Returns the silence after which a session sends a {@code KeepAlive}. */
    default long keepAliveIntervalNs() {
        return TimeUnit.SECONDS.toNanos(1);
    }

    /** Lets the connection time its link. {@code responses} counts those that the session has waited for. */
    default void onDutyCycle(final long nowNs, final boolean isWaiting, final long responses) {}

    /** Returns when the peer last sent a response or took a part of the requests, but no time before {@code sinceNs}. */
    default long progressNs(final long sinceNs) {
        return sinceNs;
    }

    /** Returns how long the network may delay a response. */
    default long linkDelayNs() {
        return 0;
    }

    /** Starts a login if the refusal of the first request calls for one, and returns whether it did. */
    boolean logsIn(Verdict refusal);

    /** Returns whether the response stream has ended. */
    boolean isEnded();

    /** Returns the media driver that can wake a thread for a response, or null. */
    DriverAccess watchedDriver();

    /** Makes a reader's responses trigger a signal until the connection closes, if that is possible. */
    default void attach(final ResponseSignal signal) {}

    /** Returns whether a response ends a sleep on the attached signal. */
    default boolean isSignalled() {
        return false;
    }

    @Override
    void close();
}
