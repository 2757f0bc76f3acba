package io.fencegate.proxy.upstream;

import io.fencegate.core.login.LoginRefusal;
import io.fencegate.proxy.backend.Upstream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

/**
 * Lets only a few upstreams connect to one server at a time. When a server stalls or another proxy dies, all clients
 * connect at once. If they shared the CPU, every attempt would time out and be repeated. The latest goes first, because
 * its client will wait longest for the result. Every fourth turn goes to the oldest, so that none starves.
 */
final class ConnectQueue {
    static final int CONNECTING_MAX = 4;

    /** An upstream that takes longer goes on trying, but no longer holds up the others. */
    static final long TURN_NS = TimeUnit.SECONDS.toNanos(2);

    /** The streams of an abandoned attempt load both drivers for seconds, so it does not make room at once. */
    static final long ABANDONED_TURN_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final int TURNS_PER_OLDEST = 4;

    private final List<Queued> connecting = new ArrayList<>();
    private final Deque<Queued> waiting = new ArrayDeque<>();
    private long turns;

    /** Returns an upstream that is created when its turn has come, and keeps the turn until its first message. */
    Upstream add(final Function<Upstream.Listener, Upstream> factory, final Upstream.Listener listener) {
        final Queued queued = new Queued(factory, listener);
        waiting.push(queued);
        return queued;
    }

    private void startTurns(final long nowNs) {
        for (int i = connecting.size() - 1; i >= 0; i--) {
            if (nowNs - connecting.get(i).startNs > connecting.get(i).turnNs) {
                connecting.remove(i);
            }
        }
        while (connecting.size() < CONNECTING_MAX && !waiting.isEmpty()) {
            final Queued next = ++turns % TURNS_PER_OLDEST == 0 ? waiting.removeLast() : waiting.pop();
            next.hasTurn = true;
            next.startNs = nowNs;
            connecting.add(next);
        }
    }

    private final class Queued implements Upstream, Upstream.Listener {
        private final Function<Listener, Upstream> factory;
        private final Listener listener;
        private Upstream upstream;
        private long startNs;
        private long turnNs = TURN_NS;
        private boolean hasTurn;
        private boolean hasResponse;

        Queued(final Function<Listener, Upstream> factory, final Listener listener) {
            this.factory = factory;
            this.listener = listener;
        }

        @Override
        public int poll(final long nowNs) {
            if (upstream == null) {
                startTurns(nowNs);
                if (!hasTurn) {
                    return 0;
                }
                upstream = factory.apply(this);
            }
            return upstream.poll(nowNs);
        }

        @Override
        public boolean trySend(final DirectBuffer buffer, final int offset, final int length) {
            return upstream.trySend(buffer, offset, length);
        }

        @Override
        public void close() {
            turnNs = upstream == null ? 0 : ABANDONED_TURN_NS;
            waiting.remove(this);
            CloseHelper.close(upstream);
        }

        @Override
        public void onConnected(final int messageLengthMax) {
            listener.onConnected(messageLengthMax);
        }

        @Override
        public void onMessage(final DirectBuffer buffer, final int offset, final int length) {
            if (!hasResponse) {
                hasResponse = true;
                connecting.remove(this);
            }
            listener.onMessage(buffer, offset, length);
        }

        @Override
        public void onEnded(final LoginRefusal refusal, final String reason) {
            listener.onEnded(refusal, reason);
        }
    }
}
