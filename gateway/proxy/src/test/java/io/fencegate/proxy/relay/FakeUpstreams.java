package io.fencegate.proxy.relay;

import io.fencegate.client.relay.StreamKind;
import io.fencegate.proxy.backend.Upstream;
import io.fencegate.proxy.backend.Upstreams;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Servers whose connections do what the test says. */
public final class FakeUpstreams implements Upstreams {
    static final int MESSAGE_LENGTH_MAX = 60_000;

    final List<Fake> opened = new CopyOnWriteArrayList<>();

    List<Integer> memberCounts;

    /** Two partitions, with one and three members. */
    public FakeUpstreams() {
        this(List.of(1, 3));
    }

    FakeUpstreams(final List<Integer> memberCounts) {
        this.memberCounts = memberCounts;
    }

    /** It connects at its first poll. */
    static final class Fake implements Upstream {
        final List<byte[]> requests = new ArrayList<>();
        final Queue<byte[]> responses = new ArrayDeque<>();
        final Listener listener;
        boolean isFull;
        boolean needsPolls = true;
        int polls;
        volatile boolean isClosed;
        private boolean isConnected;

        Fake(final Listener listener) {
            this.listener = listener;
        }

        @Override
        public boolean needsPolls() {
            return needsPolls;
        }

        @Override
        public int poll(final long nowNs) {
            polls++;
            if (!isConnected) {
                isConnected = true;
                listener.onConnected(MESSAGE_LENGTH_MAX);
                return 1;
            }
            final byte[] response = responses.poll();
            if (response != null) {
                listener.onMessage(new UnsafeBuffer(response), 0, response.length);
            }
            return response == null ? 0 : 1;
        }

        @Override
        public boolean trySend(final DirectBuffer buffer, final int offset, final int length) {
            if (!isConnected || isClosed) {
                throw new AssertionError("a message for an upstream that is not connected");
            }
            if (!isFull) {
                final byte[] request = new byte[length];
                buffer.getBytes(offset, request);
                requests.add(request);
            }
            return !isFull;
        }

        @Override
        public void close() {
            isClosed = true;
        }
    }

    @Override
    public List<Integer> memberCounts() {
        return memberCounts;
    }

    @Override
    public Upstream open(
            final StreamKind kind, final int partition, final int member, final Upstream.Listener listener) {
        if (partition < 0
                || partition >= memberCounts.size()
                || member < 0
                || member >= memberCounts().get(partition)) {
            throw new AssertionError("no such server: partition=" + partition + " member=" + member);
        }
        final Fake fake = new Fake(listener);
        opened.add(fake);
        return fake;
    }

    public long openCount() {
        return opened.stream().filter(fake -> !fake.isClosed).count();
    }
}
