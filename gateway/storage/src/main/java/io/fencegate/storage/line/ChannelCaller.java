package io.fencegate.storage.line;

import io.aeron.CommonContext;
import io.fencegate.storage.flow.Caller;
import io.fencegate.storage.flow.Intake;
import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.SessionEnd;

/** A client that Aeron connects, as the line turns to it. The line's thread. */
final class ChannelCaller implements Caller {
    private final ClientChannel channel;
    private final RequestAssembler assembler;
    private final RequestFrames requests;
    private final AnswerWay way;
    private final Handover handover;
    private final int transport;

    /**
     * A client that came.
     *
     * @param channel of the client
     * @param assembler of its requests
     * @param way that answers take
     * @param handover takes the client when it leaves
     */
    ChannelCaller(
            final ClientChannel channel,
            final RequestAssembler assembler,
            final AnswerWay way,
            final Handover handover) {
        this.channel = channel;
        this.assembler = assembler;
        this.requests = new RequestFrames(channel.requests(), assembler, assembler::onUnreadable);
        this.way = way;
        this.handover = handover;
        transport = channel.answers().channel().startsWith(CommonContext.IPC_CHANNEL) ? LineAgent.IPC : LineAgent.UDP;
    }

    @Override
    public Session session() {
        return channel.session();
    }

    @Override
    public int poll(final int limit, final Intake intake) {
        assembler.intake(intake);
        return requests.poll(limit);
    }

    @Override
    public boolean isGone() {
        return channel.requests().isClosed();
    }

    @Override
    public void turnTo() {
        way.to(channel.answers());
        way.onTransport(transport);
    }

    @Override
    public void onEnd(final SessionEnd reason) {
        handover.giveBack(channel, reason);
    }
}
