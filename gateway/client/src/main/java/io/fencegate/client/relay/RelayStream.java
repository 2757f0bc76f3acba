package io.fencegate.client.relay;

import io.aeron.logbuffer.FragmentHandler;
import io.fencegate.client.link.ResponseSignal;
import io.fencegate.codecs.text.NameText;
import io.fencegate.core.login.LoginRefusal;
import org.agrona.DirectBuffer;

/**
 * The client's end of one connection between a proxy and a server. Messages arrive in order and without gaps until it
 * ends, and it never reconnects.
 *
 * <p>Used on the client's thread. Nothing blocks, and messages do not allocate once its buffer has grown.
 */
public final class RelayStream implements AutoCloseable {
    /** The proxy checks the window only between batches of messages. */
    private static final int INBOX_LENGTH_MAX = 8 * FlowControl.WINDOW_LENGTH;

    private static final int REASON_LENGTH_MAX = 512;

    private final FrameQueue inbox = new FrameQueue();
    private final RelayConnection connection;
    private final int id;
    private final FrameQueue output;
    private final FlowControl flow;

    private long receivedNs = System.nanoTime();
    private int connects;
    private int messageLengthMax;
    private String endReason;
    private LoginRefusal refusal;
    private ResponseSignal signal;
    private boolean wakesSleeper;

    RelayStream(final RelayConnection connection, final int id, final FrameQueue output) {
        this.connection = connection;
        this.id = id;
        this.output = output;
        flow = new FlowControl(id, output);
    }

    /** Takes the first frame of the connection's input. */
    void onFrame(final FrameQueue input, final long nowNs) throws FramingException {
        receivedNs = nowNs;
        switch (input.type()) {
            case RelayProtocol.CREDIT -> flow.onCredit(input.bodyInt(0));
            case RelayProtocol.MESSAGE -> keep(input);
            case RelayProtocol.CONNECTED -> {
                messageLengthMax = Math.min(input.bodyInt(0), RelayProtocol.BODY_LENGTH_MAX);
                keep(input);
            }
            case RelayProtocol.CLOSE -> {
                refusal = LoginRefusal.ofCode(input.bodyInt(0));
                endReason = NameText.printable(input.buffer()
                        .getStringWithoutLengthUtf8(
                                input.bodyOffset() + Integer.BYTES,
                                Math.min(input.bodyLength() - Integer.BYTES, REASON_LENGTH_MAX)));
            }
            default -> throw new FramingException("type=" + input.type());
        }
        wake();
    }

    private void keep(final FrameQueue input) throws FramingException {
        if (inbox.length() > INBOX_LENGTH_MAX) {
            throw new FramingException("the proxy sends without credit");
        }
        inbox.addFirstOf(input);
    }

    /** Another thread may have taken the frame from the socket on which the signal's owner sleeps. */
    void wake() {
        if (signal != null) {
            signal.wake();
        } else if (wakesSleeper) {
            connection.sleeper.wake();
        }
    }

    /**
     * Delivers up to {@code limit} of the messages that {@link RelayLink#poll()} has received, and returns their number.
     * It stops when {@link #connects()} changes. A handler's exception ends the stream.
     */
    public int poll(final FragmentHandler handler, final int limit) {
        int count = 0;
        final boolean wasDelivering = connection.isDelivering;
        connection.isDelivering = true;
        try {
            while (count < limit && !inbox.isEmpty()) {
                connection.events++;
                if (inbox.type() == RelayProtocol.CONNECTED) {
                    inbox.remove();
                    connects++;
                    break;
                }
                final int offset = inbox.bodyOffset();
                final int length = inbox.bodyLength();
                inbox.remove();
                flow.onConsumed(length);
                count++;
                handler.onFragment(inbox.buffer(), offset, length, null);
            }
        } catch (final RuntimeException failure) {
            end("failed=response cause=" + failure);
        } finally {
            connection.isDelivering = wasDelivering;
        }
        if (count > 0) {
            connection.flushUnlessDelayed();
        }
        return count;
    }

    /** Returns when the last message or credit arrived. */
    public long receivedNs() {
        return receivedNs;
    }

    /** Returns how often the stream has connected: once, and again for each new leader of the sequencer. */
    public int connects() {
        return connects;
    }

    /** Returns the longest message that the server's connection takes, once it has connected. */
    public int messageLengthMax() {
        return messageLengthMax;
    }

    /**
     * Queues one message, which consists of the start of {@code head} and a range of {@code body}.
     *
     * @return false if the stream has no credit, or has ended
     */
    public boolean trySend(
            final DirectBuffer head,
            final int headLength,
            final DirectBuffer body,
            final int offset,
            final int length) {
        if (!flow.maySend() || endReason != null || connection.loss() != null) {
            return false;
        }
        body.boundsCheck(offset, length);
        final int start = flow.addMessage(headLength + length);
        output.buffer().putBytes(start, head, 0, headLength);
        output.buffer().putBytes(start + headLength, body, offset, length);
        connection.onRequest(headLength + length);
        return true;
    }

    /** Sends the queued messages of all streams. */
    public void flush() {
        connection.flush();
    }

    /** Like {@link #flush()}, but in a burst it leaves that to a poll, which must follow soon. */
    public void flushBurst() {
        connection.flushBurst(System.nanoTime());
    }

    /** Returns why the stream has ended, or null until then and while messages are left to deliver. */
    public String endReason() {
        if (!inbox.isEmpty()) {
            return null;
        }
        return endReason != null || connection.loss() == null
                ? endReason
                : "ended=proxy reason=" + connection.loss().getMessage();
    }

    /** Returns why the sequencer has refused the login, or null. */
    public LoginRefusal refusal() {
        return refusal;
    }

    /** Makes the stream's frames wake the link's sleeper, or else trigger a signal. Returns false if they cannot. */
    public boolean tryAttach(final ResponseSignal responses) {
        wakesSleeper = connection.sleeper != null;
        if (wakesSleeper) {
            return true;
        }
        if (signal == null && responses.tryAttachSocket(this, connection.channel())) {
            signal = responses;
        }
        return signal == responses;
    }

    private void end(final String reason) {
        endReason = endReason == null ? reason : endReason;
        inbox.skip(inbox.length());
        connection.close(id);
    }

    @Override
    public void close() {
        end("closed=true");
        if (signal != null) {
            signal.detach(this);
            signal = null;
        }
    }
}
