package io.fencegate.benchmarks.latency.system;

import static org.agrona.BitUtil.CACHE_LINE_LENGTH;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import io.fencegate.benchmarks.driver.SystemUnderTest;
import io.fencegate.benchmarks.driver.WrongResponseException;
import io.fencegate.benchmarks.peers.server.EchoServer;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The client of an echo. A message has its number in its first and last eight bytes, as the gateway's writes do, and
 * its echo must have the same. One thread.
 */
public final class PingClient implements SystemUnderTest {
    private static final int FRAGMENTS_MAX = 10;
    private static final long CONNECT_DEADLINE_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long CONNECT_PARK_NS = TimeUnit.MICROSECONDS.toNanos(100);

    private final FragmentHandler onPong = this::onPong;
    private final UnsafeBuffer ping;
    private final ExclusivePublication pings;
    private final Subscription pongs;
    private Responses responses;
    private long sent;
    private long acknowledged;

    /** Connects to an echo that has added its streams. The caller closes {@code aeron}, and with it the streams. */
    public PingClient(final Aeron aeron, final String pingChannel, final String pongChannel, final int messageLength) {
        ping = new UnsafeBuffer(BufferUtil.allocateDirectAligned(messageLength, CACHE_LINE_LENGTH));
        pongs = aeron.addSubscription(pongChannel, EchoServer.PONG_STREAM);
        pings = aeron.addExclusivePublication(pingChannel, EchoServer.PING_STREAM);
        awaitConnected(() -> pings.isConnected() && pongs.isConnected(), pingChannel);
    }

    static void awaitConnected(final BooleanSupplier isConnected, final String channel) {
        final long deadlineNs = System.nanoTime() + CONNECT_DEADLINE_NS;
        while (!isConnected.getAsBoolean()) {
            if (System.nanoTime() - deadlineNs > 0) {
                throw new IllegalStateException("the baseline did not connect: channel=" + channel);
            }
            LockSupport.parkNanos(CONNECT_PARK_NS);
        }
    }

    @Override
    public boolean offer(final int writer) {
        ping.putLong(0, sent + 1);
        ping.putLong(ping.capacity() - Long.BYTES, sent + 1);
        if (pings.offer(ping, 0, ping.capacity()) < 0) {
            return false;
        }
        sent++;
        return true;
    }

    @Override
    public int poll(final Responses listener) {
        responses = listener;
        return pongs.poll(onPong, FRAGMENTS_MAX);
    }

    private void onPong(final DirectBuffer buffer, final int offset, final int length, final Header header) {
        final long first = buffer.getLong(offset);
        final long last = buffer.getLong(offset + length - Long.BYTES);
        final long expected = acknowledged + 1;
        if (length != ping.capacity() || first != expected || last != expected || expected > sent) {
            throw new WrongResponseException("baseline number=" + expected + " sent=" + sent + " first=" + first
                    + " last=" + last + " length=" + length);
        }
        acknowledged = expected;
        responses.onResponse(0);
    }
}
