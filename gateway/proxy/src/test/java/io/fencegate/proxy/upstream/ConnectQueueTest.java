package io.fencegate.proxy.upstream;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.core.login.LoginRefusal;
import io.fencegate.proxy.backend.Upstream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;

/** When an upstream may start to connect. */
class ConnectQueueTest {
    private final ConnectQueue queue = new ConnectQueue();
    private final List<Upstream.Listener> started = new ArrayList<>();

    @Test
    void theNextStartsWhenOneHasConnectedIsClosedOrIsLate() {
        final List<Upstream> upstreams = Stream.generate(() -> queue.add(this::start, new Idle()))
                .limit(20)
                .toList();
        upstreams.forEach(upstream -> upstream.poll(0));
        assertEquals(ConnectQueue.CONNECTING_MAX, started.size());

        started.get(0).onConnected(1);
        upstreams.get(1).close();
        upstreams.forEach(upstream -> upstream.poll(ConnectQueue.TURN_NS));
        assertEquals(ConnectQueue.CONNECTING_MAX + 2, started.size());

        upstreams.forEach(upstream -> upstream.poll(ConnectQueue.TURN_NS + 1));
        assertEquals(2 * ConnectQueue.CONNECTING_MAX, started.size());
    }

    private Upstream start(final Upstream.Listener listener) {
        started.add(listener);
        return new Idle();
    }

    private static final class Idle implements Upstream, Upstream.Listener {
        @Override
        public int poll(final long nowNs) {
            return 0;
        }

        @Override
        public boolean trySend(final DirectBuffer buffer, final int offset, final int length) {
            return false;
        }

        @Override
        public void close() {}

        @Override
        public void onConnected(final int messageLengthMax) {}

        @Override
        public void onMessage(final DirectBuffer buffer, final int offset, final int length) {}

        @Override
        public void onEnded(final LoginRefusal refusal, final String reason) {}
    }
}
