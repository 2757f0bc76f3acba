package io.fencegate.proxy.upstream;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.core.login.LoginRefusal;
import io.fencegate.proxy.backend.Upstream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** When an upstream may start to connect. */
class ConnectQueueTest {
    private final List<Upstream.Listener> started = new ArrayList<>();
    private final List<Integer> order = new ArrayList<>();
    private List<Upstream> upstreams;

    @Test
    void theLatestOrEveryFourthTimeTheOldestStartsWhenOneHasConnectedOrIsLate() {
        fill(new ConnectQueue());
        assertEquals(List.of(0, 17, 18, 19), startedAt(0));

        started.get(0).onMessage(null, 0, 0);
        assertEquals(List.of(16), startedAt(ConnectQueue.TURN_NS));
        assertEquals(List.of(1, 14, 15), startedAt(ConnectQueue.TURN_NS + 1));
    }

    @Test
    void aConnectionToAGatewayMakesRoomOnlyWithItsFirstResponse() {
        fill(new ConnectQueue());
        startedAt(0);

        started.get(0).onConnected(1);
        assertEquals(List.of(), startedAt(1));
        started.get(0).onMessage(new UnsafeBuffer(new byte[1]), 0, 1);
        assertEquals(List.of(16), startedAt(2));
    }

    @Test
    void anAbandonedAttemptKeepsItsTurnForAWhileAndAnAbandonedWaitGetsNone() {
        fill(new ConnectQueue());
        startedAt(0);

        upstreams.remove(19).close();
        upstreams.remove(16).close();
        assertEquals(List.of(), startedAt(ConnectQueue.ABANDONED_TURN_NS));
        assertEquals(List.of(15), startedAt(ConnectQueue.ABANDONED_TURN_NS + 1));
    }

    private void fill(final ConnectQueue queue) {
        upstreams = IntStream.range(0, 20)
                .mapToObj(index -> queue.add(listener -> start(index, listener), new Idle()))
                .collect(Collectors.toList());
    }

    /** Polls all upstreams, and returns the numbers of those that have started. */
    private List<Integer> startedAt(final long nowNs) {
        order.clear();
        upstreams.forEach(upstream -> upstream.poll(nowNs));
        return order;
    }

    private Upstream start(final int index, final Upstream.Listener listener) {
        order.add(index);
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
