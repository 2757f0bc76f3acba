package io.fencegate.transport.driver;

import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntPredicate;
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

    /** A longer datagram ends the batch. It is part of a bulk transfer, which flow control limits. */
    static final int LENGTH_MAX = 2048;

    private final UnsafeBuffer datagram = new UnsafeBuffer(ByteBuffer.allocateDirect(LENGTH_MAX));
    private final Function<ByteBuffer, InetSocketAddress> socket;
    private final IntPredicate frameTypes;
    private final Handler handler;
    private final NanoClock clock;
    private boolean wasEmpty = true;
    private long readNs;

    /** Does what Aeron's poller would do with a datagram. */
    @FunctionalInterface
    interface Handler {
        void onDatagram(int frameType, UnsafeBuffer datagram, int length, InetSocketAddress source);
    }

    /** Creates a reader whose handler gets the datagrams that begin with a frame of certain types. */
    BatchReader(
            final Function<ByteBuffer, InetSocketAddress> socket,
            final IntPredicate frameTypes,
            final Handler handler,
            final NanoClock clock) {
        this.socket = socket;
        this.frameTypes = frameTypes;
        this.handler = handler;
        this.clock = clock;
    }

    /**
     * Returns the source of the datagram that it leaves in the buffer, or null if the socket was empty. Aeron gets the last
     * one of each batch, so that its duty cycle reports work and the threads that depend on that are woken.
     */
    InetSocketAddress receive(final ByteBuffer buffer) {
        final boolean mayHaveBacklog = !wasEmpty;
        final InetSocketAddress source = socket.apply(buffer);
        wasEmpty = source == null;
        if (wasEmpty) {
            return null;
        }
        final long previousNs = readNs;
        readNs = clock.nanoTime();
        final int lengthMax = readNs - previousNs < SLOW_CYCLE_NS ? CONTROL_LENGTH_MAX : LENGTH_MAX;
        return mayHaveBacklog ? readBatch(buffer, source, lengthMax) : source;
    }

    private InetSocketAddress readBatch(final ByteBuffer buffer, final InetSocketAddress first, final int lengthMax) {
        InetSocketAddress source = first;
        for (int count = 0; count < BATCH_MAX && tryCopy(buffer, lengthMax); count++) {
            final int length = buffer.position();
            final InetSocketAddress next = socket.apply(buffer);
            if (next == null) {
                wasEmpty = true;
                datagram.getBytes(0, buffer.clear(), length);
                break;
            }
            handler.onDatagram(FrameDescriptor.frameType(datagram, 0), datagram, length, source);
            source = next;
        }
        return source;
    }

    /** Copies the buffer's datagram, and returns whether it is one for the handler. */
    private boolean tryCopy(final ByteBuffer buffer, final int lengthMax) {
        if (buffer.position() < HeaderFlyweight.MIN_HEADER_LENGTH || buffer.position() > lengthMax) {
            return false;
        }
        datagram.putBytes(0, buffer, 0, buffer.position());
        return FrameDescriptor.frameVersion(datagram, 0) == HeaderFlyweight.CURRENT_VERSION
                && frameTypes.test(FrameDescriptor.frameType(datagram, 0));
    }
}
