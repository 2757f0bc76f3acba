package io.fencegate.proxy.relay;

import io.fencegate.client.relay.FlowControl;
import io.fencegate.client.relay.FrameQueue;
import io.fencegate.client.relay.FramingException;
import io.fencegate.client.relay.RelayProtocol;
import io.fencegate.client.relay.StreamKind;
import io.fencegate.core.login.LoginRefusal;
import io.fencegate.proxy.backend.Upstream;
import io.fencegate.proxy.backend.Upstreams;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import org.agrona.DirectBuffer;

/** The proxy's end of one stream: moves messages between a client's frames and an upstream, in order. */
final class RelayedStream implements Upstream.Listener {
    /** A client within its credit never queues more. */
    private static final int QUEUE_LENGTH_MAX =
            FlowControl.WINDOW_LENGTH + RelayProtocol.HEADER_LENGTH + RelayProtocol.BODY_LENGTH_MAX;

    private static final int REASON_LENGTH_MAX = 256;

    final int id;
    final Target target;

    private final FrameQueue output;
    private final FlowControl flow;
    private final Upstream upstream;
    private final Runnable onReady;

    /** The messages that the upstream has not taken yet, or null if there are none. */
    private FrameQueue queued;

    /** Negative until the upstream has connected. */
    private int messageLengthMax = -1;

    private boolean isEnded;
    private boolean isLoginOutdated;

    /** What a stream is connected to. */
    record Target(StreamKind kind, int partition, int member) {}

    RelayedStream(
            final int id,
            final FrameQueue output,
            final Upstreams servers,
            final Target target,
            final Runnable onReady) {
        this.onReady = onReady;
        this.target = target;
        this.id = id;
        this.output = output;
        flow = new FlowControl(id, output);
        upstream = servers.open(target.kind(), target.partition(), target.member(), this);
    }

    /** Passes on the first frame of the client's input, or queues it. */
    void onRequest(final FrameQueue input) throws FramingException {
        final int length = input.bodyLength();
        if (length > messageLengthMax) {
            throw new FramingException("a message is too long or too early: length=" + length);
        }
        if (queuedLength() + RelayProtocol.HEADER_LENGTH + length > QUEUE_LENGTH_MAX) {
            throw new FramingException("the client sends without credit");
        }
        if (!isEnded && (queued != null || !trySendFirst(input))) {
            queued = queued == null ? new FrameQueue() : queued;
            queued.addFirstOf(input);
        }
    }

    void onCredit(final int length) throws FramingException {
        flow.onCredit(length);
    }

    /** Receives only as much as the client has room for. The server then sees a slow reader as it would over UDP. */
    int poll(final long nowNs, final boolean hasRoom) {
        int workCount = !isEnded && hasRoom && flow.maySend() ? upstream.poll(nowNs) : 0;
        while (queued != null && !isEnded && trySendFirst(queued)) {
            queued.remove();
            queued = queued.isEmpty() ? null : queued;
            workCount++;
        }
        return workCount;
    }

    private boolean trySendFirst(final FrameQueue frames) {
        final boolean isSent = upstream.trySend(frames.buffer(), frames.bodyOffset(), frames.bodyLength());
        if (isSent) {
            flow.onConsumed(frames.bodyLength());
        }
        return isSent;
    }

    boolean needsPolls() {
        return upstream.needsPolls();
    }

    int memory() {
        return queued == null ? 0 : queued.growth();
    }

    int queuedLength() {
        return queued == null ? 0 : queued.length();
    }

    /** Whether it has ended because the sequencer refuses the secret that the client gave the proxy. */
    boolean isLoginOutdated() {
        return isLoginOutdated;
    }

    boolean isEnded() {
        return isEnded;
    }

    @Override
    public void onReady() {
        onReady.run();
    }

    @Override
    public void onConnected(final int lengthMax) {
        messageLengthMax = lengthMax;
        if (!isEnded) {
            output.addInt(RelayProtocol.CONNECTED, id, lengthMax);
        }
    }

    @Override
    public void onMessage(final DirectBuffer buffer, final int offset, final int length) {
        if (length > RelayProtocol.BODY_LENGTH_MAX) {
            onEnded(null, "unreadable=response length=" + length);
        } else if (!isEnded) {
            output.buffer().putBytes(flow.addMessage(length), buffer, offset, length);
        }
    }

    @Override
    public void onEnded(final LoginRefusal refusal, final String reason) {
        if (!isEnded) {
            isEnded = true;
            isLoginOutdated = refusal == LoginRefusal.WRONG_CREDENTIALS;
            addClose(output, id, refusal, reason);
        }
    }

    static void addClose(final FrameQueue output, final int id, final LoginRefusal refusal, final String reason) {
        final byte[] text = reason.substring(0, Math.min(reason.length(), REASON_LENGTH_MAX))
                .getBytes(StandardCharsets.UTF_8);
        final int body = output.add(RelayProtocol.CLOSE, id, Integer.BYTES + text.length);
        output.buffer().putInt(body, refusal == null ? 0 : refusal.code(), ByteOrder.LITTLE_ENDIAN);
        output.buffer().putBytes(body + Integer.BYTES, text);
    }

    void close() {
        isEnded = true;
        upstream.close();
    }
}
