package io.fencegate.proxy.upstream;

import io.fencegate.core.login.LoginRefusal;
import io.fencegate.proxy.backend.Upstream;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

/**
 * Lets only a few upstreams connect to one server at a time. When another proxy dies, all its clients arrive at once. If
 * they shared the CPU, every attempt would time out and be repeated.
 */
final class ConnectQueue {
    static final int CONNECTING_MAX = 4;

    /** An upstream that takes longer goes on trying, but no longer holds up the others. */
    static final long TURN_NS = TimeUnit.SECONDS.toNanos(2);

    private final Queue<Queued> connecting = new ArrayDeque<>();

    /** Returns an upstream that is created when its turn has come. */
    Upstream add(final Function<Upstream.Listener, Upstream> factory, final Upstream.Listener listener) {
        return new Queued(factory, listener);
    }

    private boolean hasRoom(final long nowNs) {
        if (!connecting.isEmpty() && nowNs - connecting.peek().startNs > TURN_NS) {
            connecting.remove();
        }
        return connecting.size() < CONNECTING_MAX;
    }

    private final class Queued implements Upstream, Upstream.Listener {
        private final Function<Listener, Upstream> factory;
        private final Listener listener;
        private Upstream upstream;
        private long startNs;

        Queued(final Function<Listener, Upstream> factory, final Listener listener) {
            this.factory = factory;
            this.listener = listener;
        }

        @Override
        public int poll(final long nowNs) {
            if (upstream == null) {
                if (!hasRoom(nowNs)) {
                    return 0;
                }
                upstream = factory.apply(this);
                connecting.add(this);
                startNs = nowNs;
            }
            return upstream.poll(nowNs);
        }

        @Override
        public boolean trySend(final DirectBuffer buffer, final int offset, final int length) {
            return upstream.trySend(buffer, offset, length);
        }

        @Override
        public void close() {
            connecting.remove(this);
            CloseHelper.close(upstream);
        }

        @Override
        public void onConnected(final int messageLengthMax) {
            connecting.remove(this);
            listener.onConnected(messageLengthMax);
        }

        @Override
        public void onMessage(final DirectBuffer buffer, final int offset, final int length) {
            listener.onMessage(buffer, offset, length);
        }

        @Override
        public void onEnded(final LoginRefusal refusal, final String reason) {
            listener.onEnded(refusal, reason);
        }
    }
}
