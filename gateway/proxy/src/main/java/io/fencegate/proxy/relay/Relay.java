package io.fencegate.proxy.relay;

import io.fencegate.client.relay.FrameQueue;
import io.fencegate.client.relay.FramingException;
import io.fencegate.client.relay.RelayProtocol;
import io.fencegate.client.relay.StreamKind;
import io.fencegate.client.relay.Topology;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.WireTemplates;
import io.fencegate.codecs.wire.MessageHeaderDecoder;
import io.fencegate.proxy.backend.Upstreams;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** The streams of one Java client, between its input and its output. It uses no socket and no clock. */
final class Relay {
    /** With this much unsent output, no upstream is read. */
    static final int OUTPUT_LENGTH_FULL = 64 * 1024;

    /** The limit on the queued requests of all streams. Beyond it the longest queue's is closed, and the client sends again. */
    static final int QUEUED_LENGTH_MAX = 512 * 1024;

    /** Only a client that provokes replies without reading them gets there. */
    static final int OUTPUT_LENGTH_MAX = 512 * 1024;

    /** Of each kind. A client has one, and one more for each search for the leader. */
    static final int STREAMS_PER_GATEWAY_MAX = 4;

    private static final StreamKind[] KINDS = StreamKind.values();

    final FrameQueue input = new FrameQueue();
    final FrameQueue output = new FrameQueue();

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final List<RelayedStream> streams = new ArrayList<>();
    private final Upstreams servers;
    private final Runnable onReady;

    /** The index of the stream that is polled first. It rotates, so that a busy one cannot take all the room. */
    private int first;

    private boolean isLoginOutdated;

    /** The member counts when the client connected. One of an earlier release keeps them. */
    private final List<Integer> firstCounts;

    private Topology announced = Topology.UNKNOWN;
    private boolean followsHosts;

    /** What the client's last probe has asked for, or 0 before the first. */
    private int silenceMs;

    private boolean isLastRequestForSequencer;
    private boolean isProbed;
    private int announcedDelayMs;

    /** {@code onReady} runs when an upstream that needs no polls has work. */
    Relay(final Upstreams servers, final Runnable onReady) {
        this.servers = servers;
        this.onReady = onReady;
        firstCounts = servers.memberCounts();
    }

    /** Handles the complete frames of the input. Returns to how many a server is likely to respond soon. */
    int onInput() throws FramingException {
        int requests = 0;
        for (; input.hasFrame(); input.remove()) {
            final RelayedStream stream = find(input.streamId());
            if (onFrame(stream)) {
                requests++;
                isLastRequestForSequencer = stream != null && stream.target.kind() == StreamKind.SEQUENCER;
            }
            if (output.length() > OUTPUT_LENGTH_MAX) {
                throw new FramingException("the client does not read");
            }
        }
        return requests;
    }

    /** The stream is null if a frame has crossed the proxy's close. */
    private boolean onFrame(final RelayedStream stream) throws FramingException {
        switch (input.type()) {
            case RelayProtocol.OPEN -> open(stream);
            case RelayProtocol.MESSAGE -> {
                if (stream != null) {
                    pass(stream);
                }
                return !isKeepAlive();
            }
            case RelayProtocol.CREDIT -> {
                if (stream != null) {
                    stream.onCredit(input.bodyInt(0));
                }
            }
            case RelayProtocol.CLOSE -> {
                if (streams.remove(stream)) {
                    stream.close();
                }
                return false;
            }
            case RelayProtocol.HEARTBEAT -> {
                if (input.bodyLength() >= Integer.BYTES) {
                    isProbed = true;
                    silenceMs = Math.max(
                            RelayProtocol.SILENCE_MIN_MS, Math.min(input.bodyInt(0), RelayProtocol.SILENCE_MAX_MS));
                }
                return false;
            }
            case RelayProtocol.ECHO -> {
                output.add(RelayProtocol.ECHO, 0, 0);
                return false;
            }
            case RelayProtocol.HOSTS -> {
                followsHosts = true;
                return false;
            }
            default -> throw new FramingException("type=" + input.type());
        }
        return true;
    }

    private void open(final RelayedStream existing) throws FramingException {
        final int kind = input.bodyInt(0);
        final int partition = input.bodyInt(1);
        final int member = input.bodyInt(2);
        final List<Integer> counts = servers.memberCounts();
        if (existing != null
                || !isIndex(kind, KINDS.length)
                || !isIndex(partition, counts.size())
                || member < 0
                || member >= counts.get(partition) && announced == Topology.UNKNOWN) {
            throw new FramingException("cannot open stream=" + input.streamId() + " kind=" + kind + " partition="
                    + partition + " member=" + member);
        }
        final RelayedStream.Target target = KINDS[kind] == StreamKind.SEQUENCER
                ? new RelayedStream.Target(StreamKind.SEQUENCER, 0, 0)
                : new RelayedStream.Target(KINDS[kind], partition, member);
        final long alike =
                streams.stream().filter(stream -> stream.target.equals(target)).count();
        final int alikeMax = target.kind() == StreamKind.SEQUENCER ? 1 : STREAMS_PER_GATEWAY_MAX;
        if (member >= counts.get(partition)) {
            // The request has crossed the report of a smaller cluster.
            RelayedStream.addClose(output, input.streamId(), null, "replaced=hosts");
        } else if (streams.size() < RelayProtocol.STREAMS_MAX && alike < alikeMax) {
            streams.add(new RelayedStream(input.streamId(), output, servers, target, onReady));
        } else {
            RelayedStream.addClose(
                    output, input.streamId(), null, "refused=stream open=" + streams.size() + " toThatServer=" + alike);
        }
    }

    private static boolean isIndex(final int index, final int count) {
        return index >= 0 && index < count;
    }

    private void pass(final RelayedStream stream) throws FramingException {
        stream.onRequest(input);
        if (stream.queuedLength() > 0 && queuedLength() > QUEUED_LENGTH_MAX) {
            final RelayedStream longest =
                    Collections.max(streams, Comparator.comparingInt(RelayedStream::queuedLength));
            longest.onEnded(null, "refused=request queuedBytesMax=" + QUEUED_LENGTH_MAX);
            streams.remove(longest);
            longest.close();
        }
    }

    private boolean isKeepAlive() {
        return input.bodyLength() >= WireLimits.HEADER_LENGTH
                && header.wrap(input.buffer(), input.bodyOffset()).templateId() == WireTemplates.KEEP_ALIVE;
    }

    private RelayedStream find(final int id) {
        for (int i = 0; i < streams.size(); i++) {
            if (streams.get(i).id == id) {
                return streams.get(i);
            }
        }
        return null;
    }

    int queuedLength() {
        int length = 0;
        for (int i = 0; i < streams.size(); i++) {
            length += streams.get(i).queuedLength();
        }
        return length;
    }

    /** Polls each stream, and returns the work count. */
    int poll(final long nowNs) {
        int workCount = 0;
        boolean hasEnded = false;
        final int count = streams.size();
        first = first + 1 < count ? first + 1 : 0;
        for (int i = 0; i < count; i++) {
            final RelayedStream stream = streams.get((first + i) % count);
            workCount += stream.poll(nowNs, output.length() < OUTPUT_LENGTH_FULL);
            hasEnded |= stream.isEnded();
        }
        if (hasEnded) {
            isLoginOutdated |= streams.stream().anyMatch(RelayedStream::isLoginOutdated);
            streams.stream().filter(RelayedStream::isEnded).forEach(RelayedStream::close);
            streams.removeIf(RelayedStream::isEnded);
        }
        return workCount;
    }

    boolean needsPolls() {
        for (int i = 0; i < streams.size(); i++) {
            if (streams.get(i).needsPolls()) {
                return true;
            }
        }
        return false;
    }

    /** Replies to a probe. A changed delay also goes with other output, so that it wakes no idle client. */
    void announce(final int loadDelayMs) {
        if (isProbed || sendsProbes() && loadDelayMs != announcedDelayMs && !output.isEmpty()) {
            isProbed = false;
            announcedDelayMs = loadDelayMs;
            output.addInt(RelayProtocol.HEARTBEAT, 0, loadDelayMs);
        }
    }

    /** Reports a new topology. Returns false if the client is too old to reach the members that there are now. */
    boolean announce(final Topology topology) {
        if (topology == announced) {
            return true;
        }
        announced = topology;
        final byte[] body = (formatCounts(servers) + " " + topology.format()).getBytes(StandardCharsets.US_ASCII);
        final int offset = output.add(RelayProtocol.HOSTS, 0, body.length);
        output.buffer().putBytes(offset, body);
        return followsHosts || servers.memberCounts().equals(firstCounts);
    }

    static String formatCounts(final Upstreams servers) {
        return servers.memberCounts().stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    /** A client that does not needs the proxy's heartbeats. */
    boolean sendsProbes() {
        return silenceMs > 0;
    }

    int silenceMaxMs() {
        return Math.max(silenceMs, RelayProtocol.SILENCE_MIN_MS);
    }

    /** The shared session knows when it expects the response to such a request. */
    boolean isLastRequestForSequencer() {
        return isLastRequestForSequencer;
    }

    /** Whether the client may be waiting for a grant, an event or a record. */
    boolean mayBeWaiting() {
        return silenceMs < RelayProtocol.SILENCE_MAX_MS;
    }

    /** Returns the bytes that its buffers take beyond those of an idle client. */
    int memory() {
        int memory = input.growth() + output.growth();
        for (int i = 0; i < streams.size(); i++) {
            memory += streams.get(i).memory();
        }
        return memory;
    }

    void shrink() {
        input.shrink();
        output.shrink();
    }

    /** Whether the client must connect again, because only then does it send its current secret. */
    boolean isLoginOutdated() {
        return isLoginOutdated;
    }

    void close() {
        streams.forEach(RelayedStream::close);
        streams.clear();
    }
}
