package io.fencegate.transport.driver;

import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.HeaderFlyweight;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.function.Function;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Reads the heartbeats or status messages that have queued up in a socket within one duty cycle. Aeron reads one datagram
 * per socket and duty cycle, and a duty cycle visits every stream, so the cost of idle connections would otherwise grow
 * with the square of their number, until the socket overflows.
 *
 * <p>It relies on Aeron's pollers reading through an endpoint's {@code receive}. No upstream issue is known.
 *
 * <p>Not thread-safe; does not allocate.
 */
public final class BatchReader {
    static final int BATCH_MAX = 64;

    private final UnsafeBuffer datagram = new UnsafeBuffer();
    private final Function<ByteBuffer, InetSocketAddress> socket;
    private final int frameType;
    private final int frameLength;
    private final Handler handler;
    private boolean wasEmpty = true;

    /** Does what Aeron's poller would do with a datagram. */
    @FunctionalInterface
    public interface Handler {
        void onDatagram(UnsafeBuffer datagram, InetSocketAddress source);
    }

    /** Creates a reader whose handler gets the datagrams of one type and length. */
    public BatchReader(
            final Function<ByteBuffer, InetSocketAddress> socket,
            final int frameType,
            final int frameLength,
            final Handler handler) {
        this.socket = socket;
        this.frameType = frameType;
        this.frameLength = frameLength;
        this.handler = handler;
    }

    /** Returns the source of the datagram that it leaves in the buffer for Aeron, or null. */
    public InetSocketAddress receive(final ByteBuffer buffer) {
        final boolean mayHaveBacklog = !wasEmpty;
        InetSocketAddress source = socket.apply(buffer);
        for (int count = 0; mayHaveBacklog && source != null && count < BATCH_MAX && isHandled(buffer); count++) {
            handler.onDatagram(datagram, source);
            source = socket.apply(buffer);
        }
        wasEmpty = source == null;
        return source;
    }

    private boolean isHandled(final ByteBuffer buffer) {
        if (buffer.position() != frameLength) {
            return false;
        }
        datagram.wrap(buffer);
        return FrameDescriptor.frameVersion(datagram, 0) == HeaderFlyweight.CURRENT_VERSION
                && FrameDescriptor.frameType(datagram, 0) == frameType;
    }
}
