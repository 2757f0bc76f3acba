package io.fencegate.proxy.relay;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/**
 * Moves the clients of a stopping proxy to the other proxies, one by one. If thousands lost their connections at once,
 * the last would finish their TLS handshakes after their leases have ended. A client that can be asked to move keeps its
 * connection until it has another, and so sets the pace. Not thread-safe.
 */
public final class GradualClose {
    /** This many connections are closed together at the end. More would slow the election that may follow. */
    public static final int AT_ONCE = 10;

    static final int MOVING_MAX = 32;
    static final long MOVE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(15);

    /** The pause after a close. It is long, because nothing shows whether the other proxies keep up. */
    private static final long CLOSE_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(50);

    /** Requests to move may be this many times as frequent. */
    private static final int MOVE_SPEED_UP = 4;

    /** After this time, the remaining connections are closed at once. */
    public static final long DURATION_MAX_NS = TimeUnit.SECONDS.toNanos(150);

    private final Queue<Move> moving = new ArrayDeque<>();
    private final Queue<Client> waiting;
    private final long intervalNs;
    private final long startNs;
    private long dueNs;

    /** One connection of the proxy. */
    @FunctionalInterface
    public interface Client {
        void close();

        /** Asks the client to connect elsewhere, and returns false if it would not understand that. */
        default boolean askToMove() {
            return false;
        }

        /** Returns whether a client that was asked has left. */
        default boolean isClosed() {
            return false;
        }
    }

    private record Move(Client client, long askedNs) {}

    public GradualClose(final Collection<Client> clients, final long nowNs) {
        waiting = new ArrayDeque<>(clients);
        intervalNs = Math.min(CLOSE_INTERVAL_NS, DURATION_MAX_NS / Math.max(1, clients.size()));
        startNs = nowNs;
        dueNs = nowNs;
    }

    /** Moves the clients that are due, and returns whether the rest may be closed at once. */
    public boolean poll(final long nowNs) {
        moving.removeIf(move -> move.client().isClosed());
        while (!moving.isEmpty() && nowNs - moving.element().askedNs() >= MOVE_TIMEOUT_NS) {
            moving.remove().client().close();
        }
        while (waiting.size() > AT_ONCE && moving.size() < MOVING_MAX && nowNs - dueNs >= 0) {
            move(waiting.remove(), nowNs);
        }
        if (moving.size() == MOVING_MAX) {
            // The time that is lost here must not be made up with a burst of closes.
            dueNs = nowNs;
        }
        return waiting.size() + moving.size() <= AT_ONCE || nowNs - startNs >= DURATION_MAX_NS;
    }

    private void move(final Client client, final long nowNs) {
        if (client.askToMove()) {
            moving.add(new Move(client, nowNs));
            dueNs += intervalNs / MOVE_SPEED_UP;
        } else {
            client.close();
            dueNs += intervalNs;
        }
    }
}
