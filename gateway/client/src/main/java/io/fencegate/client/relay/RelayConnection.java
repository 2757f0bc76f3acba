package io.fencegate.client.relay;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.channels.SelectableChannel;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * One connection to a proxy: passes its frames to their streams, and detects its loss. A lost connection stays lost.
 *
 * <p>Used on the client's thread. Nothing blocks.
 */
final class RelayConnection {
    static final long SILENCE_MAX_NS = 4 * RelayProtocol.HEARTBEAT_INTERVAL_NS;

    private static final long HEARTBEAT_INTERVAL_NS = TimeUnit.SECONDS.toNanos(2);

    /** A send costs as much as dozens of small writes, so those of a burst wait this long for each other. */
    private static final long BURST_INTERVAL_NS = TimeUnit.MICROSECONDS.toNanos(200);

    private static final int BURST_LENGTH_MAX = 16 * 1024;

    private final Int2ObjectHashMap<RelayStream> streams = new Int2ObjectHashMap<>();
    private final ProxySocket socket;
    private long receivedNs = System.nanoTime();
    private long heartbeatNs = receivedNs;
    private long burstSentNs = receivedNs - BURST_INTERVAL_NS;
    private boolean isDelayed;
    private int streamId;
    private IOException loss;

    /** Set while a stream's handler runs, because receiving could move the bytes that it reads. */
    boolean isDelivering;

    RelayConnection(final ProxySocket socket) {
        this.socket = socket;
    }

    /** Sends and receives, and returns the work count. */
    int poll(final long nowNs) {
        if (loss != null || isDelivering) {
            return 0;
        }
        try {
            // The socket is read first, so that a pause of this process is not taken for the proxy's silence.
            if (socket.receive()) {
                receivedNs = nowNs;
            } else if (nowNs - receivedNs > SILENCE_MAX_NS) {
                throw new SocketTimeoutException(
                        "the proxy was silent for " + TimeUnit.NANOSECONDS.toMillis(SILENCE_MAX_NS) + " ms");
            }
            final int count = dispatch();
            if (nowNs - heartbeatNs >= HEARTBEAT_INTERVAL_NS) {
                heartbeatNs = nowNs;
                socket.output.add(RelayProtocol.HEARTBEAT, 0, 0);
            }
            if (isDelayed) {
                flushBurst(nowNs);
            } else {
                socket.flush();
            }
            // A caller that finds no work may sleep.
            return count + (isDelayed ? 1 : 0);
        } catch (final IOException failure) {
            lose(failure);
            return 1;
        }
    }

    private int dispatch() throws FramingException {
        int count = 0;
        for (final FrameQueue input = socket.input; input.hasFrame(); input.remove()) {
            final RelayStream stream = streams.get(input.streamId());
            // A heartbeat has no stream, and other frames may have crossed the client's close.
            if (stream != null) {
                stream.onFrame(input);
                count++;
            }
        }
        return count;
    }

    RelayStream open(final StreamKind kind, final int partition, final int member) {
        streamId = streamId == Integer.MAX_VALUE ? 1 : streamId + 1;
        final RelayStream stream = new RelayStream(this, streamId, socket.output);
        streams.put(streamId, stream);
        final int body = socket.output.add(RelayProtocol.OPEN, streamId, RelayProtocol.OPEN_LENGTH);
        socket.output.buffer().putInt(body, kind.ordinal(), LITTLE_ENDIAN);
        socket.output.buffer().putInt(body + Integer.BYTES, partition, LITTLE_ENDIAN);
        socket.output.buffer().putInt(body + 2 * Integer.BYTES, member, LITTLE_ENDIAN);
        flush();
        return stream;
    }

    void close(final int id) {
        if (streams.remove(id) != null && loss == null) {
            socket.output.add(RelayProtocol.CLOSE, id, 0);
            flush();
        }
    }

    /** Sends what the socket takes now. The next polls send the rest. */
    void flush() {
        isDelayed = false;
        try {
            if (loss == null) {
                socket.flush();
            }
        } catch (final IOException failure) {
            lose(failure);
        }
    }

    /** Like {@link #flush()}, unless it has just sent. A poll must follow soon, which then sends. */
    void flushBurst(final long nowNs) {
        isDelayed = nowNs - burstSentNs < BURST_INTERVAL_NS && socket.output.length() < BURST_LENGTH_MAX;
        if (!isDelayed) {
            flush();
            burstSentNs = System.nanoTime();
        }
    }

    /** Sends a credit that a stream has added, unless the output is delayed. */
    void flushUnlessDelayed() {
        if (!isDelayed) {
            flush();
        }
    }

    SelectableChannel channel() {
        return socket.channel;
    }

    /** Returns why the connection was lost, or null. */
    IOException loss() {
        return loss;
    }

    /** Closes the socket, which ends all streams. */
    void lose(final IOException cause) {
        if (loss == null) {
            loss = cause;
            socket.close();
            streams.values().forEach(RelayStream::wake);
        }
    }
}
