package io.fencegate.client.gateway;

import io.aeron.Publication;
import io.aeron.logbuffer.BufferClaim;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.protocol.DataHeaderFlyweight;
import io.fencegate.client.link.ResponseSignal;
import io.fencegate.client.relay.RelayLink;
import io.fencegate.client.relay.RelayStream;
import io.fencegate.client.relay.StreamKind;
import io.fencegate.core.grant.Verdict;
import io.fencegate.transport.wakeup.DriverAccess;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A connection to a gateway through a proxy, which passes on all messages unchanged, those of the login too.
 *
 * <p>Used on the client's thread.
 */
final class RelayedGateway implements SessionChannel, RequestStream {
    private static final int MESSAGES_PER_POLL = 32;

    /** Pipelined writes share a message of up to this length, and so one TLS record and one system call. */
    private static final int CLAIM_LENGTH_MAX = 8 * 1024 - DataHeaderFlyweight.HEADER_LENGTH;

    /** A claim leaves room for a frame's header. */
    private static final int CLAIM_START = DataHeaderFlyweight.HEADER_LENGTH;

    private static final long SENT = 1;

    /** It wakes nobody, and goes with the next renewal or heartbeat. That is well within the gateway's 30 s. */
    private static final long KEEP_ALIVE_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);

    private final UnsafeBuffer claimed = new UnsafeBuffer();
    private final RelayLink link;
    private final RelayStream stream;
    private final GatewayLogin login;
    private final Consumer<String> onLost;
    private int claimedLength;
    private boolean isSignalled;
    private boolean mayDelay;

    RelayedGateway(
            final GatewayPlace gateway,
            final StreamKind kind,
            final FragmentHandler responses,
            final Consumer<String> onLost) {
        this.onLost = onLost;
        link = gateway.relayed().link();
        login = new GatewayLogin(gateway.login(), responses);
        stream =
                link.open(kind, gateway.relayed().partition(), gateway.relayed().member());
    }

    @Override
    public RequestStream takeRequests() {
        if (stream.connects() == 0) {
            poll(1);
            isEnded();
        }
        return stream.connects() == 0 ? null : this;
    }

    @Override
    public int poll() {
        return poll(MESSAGES_PER_POLL);
    }

    @Override
    public int poll(final int limit) {
        if (login.flush(this)) {
            stream.flush();
        }
        final int count = stream.poll(login, limit);
        if (count > 0) {
            return count;
        }
        link.poll();
        return stream.poll(login, limit);
    }

    @Override
    public boolean canSend() {
        return !login.isInProgress();
    }

    @Override
    public boolean isSent(final long position) {
        final int length = claimedLength;
        claimedLength = 0;
        if (position < 0 || length > 0 && !stream.trySend(claimed, 0, claimed, CLAIM_START, length)) {
            return false;
        }
        if (mayDelay) {
            stream.flushBurst();
        } else {
            stream.flush();
        }
        return true;
    }

    @Override
    public void allowDelay(final boolean isAllowed) {
        mayDelay = isAllowed;
    }

    @Override
    public long keepAliveIntervalNs() {
        return KEEP_ALIVE_INTERVAL_NS;
    }

    @Override
    public long progressNs(final long sinceNs) {
        return sinceNs + Math.max(0, stream.receivedNs() - sinceNs);
    }

    @Override
    public long linkDelayNs() {
        return link.linkDelayNs();
    }

    @Override
    public boolean logsIn(final Verdict refusal) {
        return login.start(refusal);
    }

    @Override
    public boolean isEnded() {
        final String reason = stream.endReason();
        if (reason != null) {
            onLost.accept(reason);
        }
        return reason != null;
    }

    @Override
    public DriverAccess watchedDriver() {
        return null;
    }

    @Override
    public void attach(final ResponseSignal signal) {
        isSignalled = stream.tryAttach(signal);
    }

    @Override
    public boolean isSignalled() {
        return isSignalled;
    }

    @Override
    public int maxPayloadLength() {
        return Math.min(CLAIM_LENGTH_MAX, maxMessageLength());
    }

    @Override
    public int maxMessageLength() {
        return stream.messageLengthMax();
    }

    /** The message is sent by {@link #isSent}, once the caller has encoded it. */
    @Override
    public long tryClaim(final int length, final BufferClaim claim) {
        if (claimed.capacity() == 0) {
            claimed.wrap(new byte[CLAIM_START + CLAIM_LENGTH_MAX]);
        }
        claim.wrap(claimed, 0, CLAIM_START + length);
        claimedLength = length;
        return SENT;
    }

    @Override
    public long offer(final DirectBuffer message, final int length) {
        return offer(message, 0, message, 0, length);
    }

    @Override
    public long offer(
            final DirectBuffer head,
            final int headLength,
            final DirectBuffer body,
            final int offset,
            final int length) {
        return stream.trySend(head, headLength, body, offset, length) ? SENT : Publication.BACK_PRESSURED;
    }

    @Override
    public void close() {
        stream.close();
    }
}
