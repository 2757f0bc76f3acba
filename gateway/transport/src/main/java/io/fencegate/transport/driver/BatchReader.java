package io.fencegate.transport.driver;

import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Reads the datagrams that have queued up in a socket within one duty cycle. Aeron reads one datagram per socket and duty
 * cycle, and a duty cycle visits every stream, so the cost of connections would otherwise grow with the square of their
 * number, until the socket overflows.
 *
 * <p>It relies on Aeron's pollers reading through an endpoint's {@code receive}. No upstream issue is known.
 *
 * <p>Not thread-safe; does not allocate.
 */
final class BatchReader {
    static final int BATCH_MAX = 64;

    /** While duty cycles are quicker, a datagram with a payload ends the batch, so that it waits for no further read. */
    static final long SLOW_CYCLE_NS = TimeUnit.MICROSECONDS.toNanos(200);

    /** The longest frame that has no payload. */
    static final int CONTROL_LENGTH_MAX = SetupFlyweight.HEADER_LENGTH;

    private final UnsafeBuffer datagram = new UnsafeBuffer();
    private final Function<ByteBuffer, InetSocketAddress> socket;
    private final Handler handler;
    private final NanoClock clock;
    private boolean wasEmpty = true;
    private long readNs;

    /** Does what Aeron's poller would do with a datagram, or returns false and leaves it to Aeron. */
    @FunctionalInterface
    interface Handler {
        boolean tryHandle(int frameType, UnsafeBuffer datagram, int length, InetSocketAddress source);
    }

    BatchReader(final Function<ByteBuffer, InetSocketAddress> socket, final Handler handler, final NanoClock clock) {
        this.socket = socket;
        this.handler = handler;
        this.clock = clock;
    }

    /** Returns the source of the datagram that it leaves in the buffer for Aeron, or null. */
    InetSocketAddress receive(final ByteBuffer buffer) {
        InetSocketAddress source = socket.apply(buffer);
        if (source != null) {
            final long nowNs = clock.nanoTime();
            final int lengthMax = nowNs - readNs < SLOW_CYCLE_NS ? CONTROL_LENGTH_MAX : Integer.MAX_VALUE;
            readNs = nowNs;
            int left = wasEmpty ? 0 : BATCH_MAX;
            while (left-- > 0 && source != null && buffer.position() <= lengthMax && tryHandle(buffer, source)) {
                source = socket.apply(buffer);
            }
        }
        wasEmpty = source == null;
        return source;
    }

    private boolean tryHandle(final ByteBuffer buffer, final InetSocketAddress source) {
        datagram.wrap(buffer);
        return buffer.position() >= HeaderFlyweight.MIN_HEADER_LENGTH
                && FrameDescriptor.frameVersion(datagram, 0) == HeaderFlyweight.CURRENT_VERSION
                && handler.tryHandle(FrameDescriptor.frameType(datagram, 0), datagram, buffer.position(), source);
    }
}
