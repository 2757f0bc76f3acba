package io.fencegate.storage.eventloop;

import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.logbuffer.Header;
import io.fencegate.codecs.WireLimits;
import io.fencegate.storage.flow.RequestFilter;
import io.fencegate.storage.flow.SessionConnection;
import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.SessionEnd;
import io.fencegate.storage.transport.FrameReader;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;

/** A client's two Aeron streams, as the event loop reads requests from one and sends responses on the other. */
final class ClientConnection extends FrameReader implements SessionConnection {
    /**
     * How long a pipelining IPC client is not polled once its requests are all read. Polling takes the cache line that
     * the client writes next, and stalls it for each request. A lone request starts no pause.
     */
    private static final long BATCH_NS = 2_000;

    private final ClientChannel channel;
    private final Session session;
    private final RequestDecoder decoder;
    private final RequestAssembler assembler;
    private final ResponseTarget target;
    private final Handover handover;
    private final NanoClock cycleClock;
    private final int transport;
    private RequestFilter filter = RequestFilter.ALL;
    private long pollAtNs;

    /** The number of pending responses at which the current poll ends. */
    private int responsesMax;

    /** Never read: it keeps the compiler from dropping the loads. */
    private int prefetched;

    ClientConnection(
            final ClientChannel channel,
            final RequestDecoder decoder,
            final ResponseTarget target,
            final Handover handover,
            final NanoClock cycleClock) {
        super(channel.requests());
        this.channel = channel;
        this.session = channel.session();
        this.decoder = decoder;
        this.assembler = new RequestAssembler(session, decoder, WireLimits.MESSAGE_LENGTH_MAX);
        this.target = target;
        this.handover = handover;
        this.cycleClock = cycleClock;
        transport = channel.transport();
        pollAtNs = cycleClock.nanoTime();
    }

    @Override
    public Session session() {
        return session;
    }

    @Override
    public int poll(final int limit, final RequestFilter allowed) {
        final long nowNs = cycleClock.nanoTime();
        if (nowNs - pollAtNs < 0) {
            return 0;
        }
        if (filter != allowed) {
            filter = allowed;
            assembler.filter(allowed);
        }
        // Each write of a run counts against the limit, because each may take room in the journal.
        final int responsesBefore = session.responses().size();
        responsesMax = responsesBefore + limit;
        final int requests = Math.max(poll(limit), session.responses().size() - responsesBefore);
        if (requests > 1 && requests < limit && transport == EventLoopAgent.IPC) {
            pollAtNs = nowNs + BATCH_NS;
        }
        return requests;
    }

    @Override
    protected Action onFrame(final DirectBuffer buffer, final int offset, final int length, final Header header) {
        if (session.responses().size() >= responsesMax) {
            return Action.ABORT;
        }
        if (length > WireLimits.CACHE_LINE_LENGTH) {
            // The client's core owns these cache lines. Loading them all now overlaps the misses.
            prefetched = buffer.getByte(offset + length / 2) + buffer.getByte(offset + length - 1);
        }
        final boolean isWhole = (header.flags() & FrameDescriptor.UNFRAGMENTED) == FrameDescriptor.UNFRAGMENTED;
        if (isWhole && filter == RequestFilter.ALL && assembler.isEmpty() && session.isRead()) {
            return decoder.onMessage(session, buffer, offset, length, length);
        }
        return assembler.onFragment(buffer, offset, length, header);
    }

    @Override
    protected void onBroken() {
        assembler.onUnreadable();
    }

    @Override
    public boolean isClosed() {
        return channel.isClosed();
    }

    @Override
    public void selectForResponses() {
        target.select(channel.responses());
        target.onTransport(transport);
    }

    @Override
    public void onEnd(final SessionEnd reason) {
        handover.giveBack(channel, reason);
    }
}
