package io.fencegate.client.relay;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.fencegate.client.session.LinkDelay;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.channels.SelectableChannel;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * One connection to a proxy: passes its frames to their streams, and detects its loss. A lost connection stays lost.
 *
 * <p>Used on the client's thread. Nothing blocks.
 */
final class RelayConnection {
    /** A send costs as much as dozens of small writes, so those of a burst wait this long for each other. */
    private static final long BURST_INTERVAL_NS = TimeUnit.MICROSECONDS.toNanos(200);

    private static final int BURST_LENGTH_MAX = 16 * 1024;

    private final Int2ObjectHashMap<RelayStream> streams = new Int2ObjectHashMap<>();
    private final ProxySocket socket;
    private final Heartbeats heartbeats;
    private final LinkDelay delay;
    private long burstSentNs = System.nanoTime() - BURST_INTERVAL_NS;
    private boolean isBatching;
    private boolean isSocketFull;
    private boolean hasNewRequest;
    private boolean isDelayed;
    private int streamId;
    private IOException loss;

    /** Set while a stream's handler runs, because receiving could move the bytes that it reads. */
    boolean isDelivering;

    /** Whether the proxy is stopping. It serves this connection until the client has another. */
    boolean isAskedToMove;

    /** The proxy's last report of its gateways' members, or null before the first. */
    List<Integer> memberCounts;

    /** The topology that came with it, until the link takes that. */
    Topology topology;

    /** Counts the frames of streams that were sent, received or delivered, and the ends of streams. */
    long events;

    /** Null if the client is polled without sleeping on the socket. */
    final SocketWait sleeper;

    RelayConnection(
            final ProxySocket socket, final Heartbeats heartbeats, final LinkDelay delay, final SocketWait sleeper) {
        this.socket = socket;
        this.heartbeats = heartbeats;
        this.delay = delay;
        this.sleeper = sleeper;
        heartbeats.onConnected();
    }

    /** Sends and receives, and returns the work count. */
    int poll(final long nowNs) {
        if (loss != null || isDelivering) {
            return 0;
        }
        try {
            timeNewRequest(nowNs);
            // The socket is read first, so that a pause of this process is not taken for the proxy's silence.
            receive(nowNs);
            final int count = dispatch(nowNs);
            probe(nowNs);
            if (isDelayed) {
                flushBurst(nowNs);
            } else {
                flush();
            }
            // A caller that finds no work may sleep.
            return count + (isDelayed ? 1 : 0);
        } catch (final IOException failure) {
            lose(failure);
            return 1;
        }
    }

    private void receive(final long nowNs) throws IOException {
        final int lengthBefore = socket.input.length();
        if (socket.receive()) {
            heartbeats.onReceived();
            delay.onReceived(socket.input.length() - lengthBefore, nowNs);
        }
    }

    private void probe(final long nowNs) throws SocketTimeoutException {
        final boolean isProbeDue = heartbeats.quietNs(nowNs) <= 0;
        if (!heartbeats.check(nowNs, socket.output)) {
            throw new SocketTimeoutException("the proxy was silent, and did not reply to a heartbeat");
        }
        if (heartbeats.areProbesSupported() && delay.takeEcho(nowNs, isProbeDue)) {
            socket.output.add(RelayProtocol.ECHO, 0, 0);
        }
    }

    private int dispatch(final long nowNs) throws FramingException {
        int count = 0;
        for (final FrameQueue input = socket.input; input.hasFrame(); input.remove()) {
            final RelayStream stream = streams.get(input.streamId());
            // A heartbeat has no stream, and other frames may have crossed the client's close.
            if (stream != null) {
                stream.onFrame(input, nowNs);
                count++;
            } else if (input.type() == RelayProtocol.HEARTBEAT && input.bodyLength() > 0) {
                heartbeats.onLoadDelay(input.bodyInt(0));
            } else if (input.type() == RelayProtocol.MOVE) {
                isAskedToMove = true;
            } else if (input.type() == RelayProtocol.ECHO) {
                delay.onEcho(nowNs);
            } else if (input.type() == RelayProtocol.HOSTS) {
                onHosts(input.buffer().getStringWithoutLengthAscii(input.bodyOffset(), input.bodyLength()));
            }
        }
        events += count;
        return count;
    }

    private void onHosts(final String text) throws FramingException {
        final List<String> words = List.of(text.split(" ", -1));
        final List<Integer> counts = ProxyHandshake.memberCounts(words.get(0));
        topology = Topology.parse(words.subList(1, words.size()));
        if (memberCounts == null) {
            socket.output.add(RelayProtocol.HOSTS, 0, 0);
        }
        memberCounts = counts;
    }

    /** The next poll takes the time, which saves each write a reading of the clock. */
    void onRequest(final int length) {
        delay.onSent(length);
        hasNewRequest = true;
        events++;
    }

    private void timeNewRequest(final long nowNs) {
        if (hasNewRequest) {
            hasNewRequest = false;
            heartbeats.onRequest(nowNs);
        }
    }

    /** Makes the sleeper watch the socket, and returns the time until the next poll is due. */
    long prepareSleep(final long nowNs) {
        timeNewRequest(nowNs);
        sleeper.watch(socket.channel, isSocketFull);
        return isDelayed ? 0 : heartbeats.quietNs(nowNs);
    }

    void flushAndWatch(final SocketWait wait) {
        flush();
        wait.watch(socket.channel, isSocketFull);
    }

    /** While this is set nothing is sent, so that the frames of a duty cycle share a TLS record. */
    void setBatching(final boolean value) {
        isBatching = value;
        flushUnlessDelayed();
    }

    RelayStream open(final StreamKind kind, final int partition, final int member) {
        streamId = streamId == Integer.MAX_VALUE ? 1 : streamId + 1;
        final RelayStream stream = new RelayStream(this, streamId, socket.output);
        streams.put(streamId, stream);
        final int body = socket.output.add(RelayProtocol.OPEN, streamId, RelayProtocol.OPEN_LENGTH);
        socket.output.buffer().putInt(body, kind.ordinal(), LITTLE_ENDIAN);
        socket.output.buffer().putInt(body + Integer.BYTES, partition, LITTLE_ENDIAN);
        socket.output.buffer().putInt(body + 2 * Integer.BYTES, member, LITTLE_ENDIAN);
        onRequest(RelayProtocol.OPEN_LENGTH);
        flush();
        return stream;
    }

    void close(final int id) {
        events++;
        if (streams.remove(id) != null && loss == null) {
            socket.output.add(RelayProtocol.CLOSE, id, 0);
            flush();
        }
    }

    /** Sends what the socket takes now. The next polls send the rest. */
    void flush() {
        isDelayed = false;
        try {
            if (loss == null && !isBatching) {
                isSocketFull = !socket.flush();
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
            events++;
            socket.close();
            streams.values().forEach(RelayStream::wake);
        }
    }
}
