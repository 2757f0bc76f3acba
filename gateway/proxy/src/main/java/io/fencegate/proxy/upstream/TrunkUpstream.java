package io.fencegate.proxy.upstream;

import io.fencegate.core.grant.Verdict;
import io.fencegate.proxy.backend.Upstream;
import io.fencegate.transport.trunk.BufferPool;
import io.fencegate.transport.trunk.StreamWindow;
import io.fencegate.transport.trunk.TrunkProtocol;
import org.agrona.DirectBuffer;

/** One client's stream in a trunk. It buffers up to a window of responses, so a slow client holds up no other. */
final class TrunkUpstream implements Upstream {
    /** Bounds how far one poll can exceed the client's credit. */
    private static final int LENGTH_PER_POLL = 16 * 1024;

    /** 0 until its first message is sent. */
    long id;

    private final GatewayTrunk trunk;
    private final BufferPool pool;
    private final StreamWindow window;
    private final HelloScreen screen;
    private final Listener listener;

    /** The proxy's own response to a {@code Hello}, or null. */
    private DirectBuffer refusal;

    private boolean isHelloDue = true;
    private boolean isConnectedDue;
    private String endReason;

    TrunkUpstream(final GatewayTrunk trunk, final BufferPool pool, final HelloScreen screen, final Listener listener) {
        this.trunk = trunk;
        this.pool = pool;
        this.screen = screen;
        this.listener = listener;
        window = new StreamWindow(pool);
    }

    @Override
    public int poll(final long nowNs) {
        if (isConnectedDue && endReason == null) {
            isConnectedDue = false;
            listener.onConnected(trunk.connection().messageLengthMax());
            return 1;
        }
        if (refusal != null) {
            listener.onMessage(refusal, 0, refusal.capacity());
            refusal = null;
            return 1;
        }
        int count = 0;
        for (int length = 0; length < LENGTH_PER_POLL && !window.isEmpty(); count++) {
            length += window.firstLength();
            listener.onMessage(window.buffer(), window.firstOffset(), window.firstLength());
            window.removeFirst();
        }
        if (endReason == null) {
            giveCredit();
        } else if (window.isEmpty()) {
            listener.onEnded(null, endReason);
        }
        return count;
    }

    private void giveCredit() {
        if (window.creditDue() == 0) {
            return;
        }
        if (trunk.connection().trySend(TrunkProtocol.CREDIT, id, window.creditDue())) {
            window.onCreditSent();
        } else {
            trunk.awaitRoom(this);
        }
    }

    @Override
    public boolean needsPolls() {
        return false;
    }

    @Override
    public boolean trySend(final DirectBuffer buffer, final int offset, final int length) {
        if (endReason != null || screen.isNeedless(buffer, offset, length)) {
            return true;
        }
        if (id == 0 && !trunk.connection().isServing() && screen.mayRefuse(buffer, offset, length)) {
            return tryRefuseHello(buffer, offset);
        }
        final boolean isSent = window.maySend() && trunk.trySend(this, buffer, offset, length);
        if (isSent) {
            window.onSent(length);
        }
        return isSent;
    }

    /** A repeated one is held for a while. That slows the client down, and reaches a new leader without a delay. */
    private boolean tryRefuseHello(final DirectBuffer buffer, final int offset) {
        if (!isHelloDue || refusal != null) {
            trunk.awaitLeader(this);
            return false;
        }
        isHelloDue = false;
        refusal = screen.refusalOf(buffer, offset);
        wake();
        return true;
    }

    void onConnected() {
        isConnectedDue = true;
        wake();
    }

    void onHelloDue() {
        isHelloDue = true;
        wake();
    }

    void onFrame(final int type, final DirectBuffer buffer, final int offset, final int length) {
        final int value = TrunkProtocol.value(buffer, offset, length);
        if (type == TrunkProtocol.MESSAGE) {
            onResponse(buffer, offset, length);
        } else if (type == TrunkProtocol.CLOSE) {
            end(value == Verdict.SESSION_LIMIT.code() ? "refused=stream verdict=SESSION_LIMIT" : "ended=responses");
        } else if (type != TrunkProtocol.CREDIT || !window.tryCredit(value)) {
            end("unreadable=frame type=" + type);
        }
        wake();
    }

    private void onResponse(final DirectBuffer buffer, final int offset, final int length) {
        screen.onResponse(buffer, offset, length);
        if (pool.isExhausted() && window.queuedLength() + length > LENGTH_PER_POLL) {
            window.clear();
            end("refused=response reason=the proxy holds too many unread responses");
        } else if (!window.tryAdd(buffer, offset, length)) {
            end("unreadable=response reason=the gateway sends without credit");
        }
    }

    /** The client still gets the responses that have arrived. */
    void end(final String reason) {
        endReason = reason;
        trunk.remove(this);
        wake();
    }

    void wake() {
        listener.onReady();
    }

    @Override
    public void close() {
        endReason = "closed=true";
        window.clear();
        trunk.remove(this);
    }
}
