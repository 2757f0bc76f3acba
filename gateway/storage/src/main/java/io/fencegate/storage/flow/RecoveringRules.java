package io.fencegate.storage.flow;

import io.fencegate.codecs.WireTemplates;
import io.fencegate.core.fence.OpenRequest;
import io.fencegate.core.fence.WriteRequest;
import io.fencegate.core.grant.Verdict;
import io.fencegate.storage.session.PendingResponse;
import io.fencegate.storage.session.ResponseSink;
import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.SessionEnd;
import org.agrona.DirectBuffer;

/**
 * The rules while the journal is recovered, and on a member that does not lead. A hello gets {@code RECOVERING}, so no
 * session is established, and every other request is malformed. Event loop only.
 */
public final class RecoveringRules implements GatewayRules, RequestHandler {
    private final ResponseSink sink;
    private final EventLoopCounters counters;
    private long cycleStartNs;

    public RecoveringRules(final ResponseSink sink, final EventLoopCounters counters) {
        this.sink = sink;
        this.counters = counters;
    }

    @Override
    public void onHello(
            final Session session, final long correlationId, final long clientId, final int protocolVersion) {
        refuse(session, Verdict.RECOVERING, correlationId, WireTemplates.HELLO);
        session.awaitHelloAgain(cycleStartNs);
    }

    @Override
    public void onIdentify(final Session session, final DirectBuffer buffer, final int offset, final int length) {
        onMalformed(session, 0, WireTemplates.IDENTIFY);
    }

    @Override
    public void onOpen(final Session session, final long correlationId, final OpenRequest open) {
        onMalformed(session, 0, WireTemplates.OPEN);
    }

    @Override
    public void onWrite(final Session session, final WriteRequest write) {
        onMalformed(session, 0, WireTemplates.WRITE);
    }

    @Override
    public void onClose(final Session session, final int handle, final long token) {
        onMalformed(session, 0, WireTemplates.CLOSE);
    }

    @Override
    public void onRead(final Session session, final long correlationId, final OpenRequest read) {
        onMalformed(session, 0, WireTemplates.READ);
    }

    @Override
    public void onReadByHandle(final Session session, final long correlationId, final int handle) {
        onMalformed(session, 0, WireTemplates.READ_BY_HANDLE);
    }

    @Override
    public void onMalformed(final Session session, final long correlationId, final int templateId) {
        refuse(session, Verdict.MALFORMED, correlationId, templateId);
    }

    @Override
    public void onKeepAlive(final Session session) {
        onMalformed(session, 0, WireTemplates.KEEP_ALIVE);
    }

    @Override
    public void onGoodbye(final Session session) {
        onMalformed(session, 0, WireTemplates.GOODBYE);
    }

    @Override
    public void onTurn(final long nowNs, final long epochNs) {
        cycleStartNs = nowNs;
    }

    @Override
    public RequestHandler requests() {
        return this;
    }

    @Override
    public int recordsMax() {
        return Integer.MAX_VALUE;
    }

    @Override
    public boolean hasRoomForFence() {
        return true;
    }

    @Override
    public ResponseSink sink() {
        return sink;
    }

    @Override
    public long durablePosition() {
        return 0;
    }

    @Override
    public long fenceOffsetSynced() {
        return 0;
    }

    @Override
    public void onEnd(final Session session, final SessionEnd reason) {
        session.end(reason);
    }

    private void refuse(final Session session, final Verdict verdict, final long correlationId, final int templateId) {
        final PendingResponse response = session.responses().reserve();
        response.requestRefused(verdict, correlationId, templateId);
        session.responses().add();
        counters.count(verdict);
    }
}
