package io.fencegate.storage.eventloop;

import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.logbuffer.Header;
import io.fencegate.storage.flow.RequestFilter;
import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.SessionEnd;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Reassembles one client's fragmented messages. It leaves a message unread while the session has no room for a
 * response, or the journal none for its record.
 *
 * <p>Unlike Aeron's assemblers, its memory is bounded: of an oversized message it keeps the first part and counts the
 * rest. A message whose fragments are out of order, which only hand-written frames can cause, is malformed.
 *
 * <p>Event loop only. Allocates its buffer at the first fragmented message.
 */
final class RequestAssembler implements ControlledFragmentHandler {
    private final Session session;
    private final RequestDecoder decoder;
    private final int messageLengthMax;
    private final UnsafeBuffer message = new UnsafeBuffer(0, 0);
    private int length;
    private int lengthSent;
    private boolean isAssembling;
    private boolean isBroken;
    private RequestFilter filter = RequestFilter.ALL;

    /** Creates an assembler that keeps up to {@code messageLengthMax} bytes of a message. */
    RequestAssembler(final Session session, final RequestDecoder decoder, final int messageLengthMax) {
        this.session = session;
        this.decoder = decoder;
        this.messageLengthMax = messageLengthMax;
    }

    /** Whether no message is partly assembled. */
    boolean isEmpty() {
        return !isAssembling && !isBroken;
    }

    /** Sets which requests may be read. */
    void filter(final RequestFilter next) {
        filter = next;
    }

    @Override
    public Action onFragment(final DirectBuffer buffer, final int offset, final int length, final Header header) {
        final boolean isBegin = (header.flags() & FrameDescriptor.BEGIN_FRAG_FLAG) != 0;
        final boolean isEnd = (header.flags() & FrameDescriptor.END_FRAG_FLAG) != 0;
        if (isEnd && (!session.isRead() || !isAccepted(buffer, offset, length, isBegin))) {
            return Action.ABORT;
        }
        isBroken |= isBegin == isAssembling;
        isAssembling = !isEnd;
        if (isBroken) {
            onBroken(buffer, offset, isEnd);
        } else if (isBegin && isEnd) {
            return decoder.onMessage(session, buffer, offset, length, length);
        } else {
            return onPart(buffer, offset, length, isBegin, isEnd);
        }
        return Action.CONTINUE;
    }

    private boolean isAccepted(final DirectBuffer buffer, final int offset, final int length, final boolean isBegin) {
        return filter == RequestFilter.ALL
                || filter.accepts(
                        isBegin
                                ? RequestDecoder.templateId(buffer, offset, length)
                                : RequestDecoder.templateId(message, 0, this.length));
    }

    /** Handles an unreadable stream: refuses it as malformed, if there is room for a response, and ends the session. */
    void onUnreadable() {
        if (session.isRead()) {
            decoder.onMessage(session, message, 0, 0, 0);
        }
        session.leave(SessionEnd.FRAMES_BROKEN);
    }

    private void onBroken(final DirectBuffer buffer, final int offset, final boolean isEnd) {
        if (isEnd) {
            isBroken = false;
            decoder.onMessage(session, buffer, offset, 0, 0);
        }
    }

    private Action onPart(
            final DirectBuffer buffer, final int offset, final int length, final boolean isBegin, final boolean isEnd) {
        if (isBegin) {
            if (message.capacity() == 0) {
                message.wrap(new byte[messageLengthMax]);
            }
            this.length = 0;
            lengthSent = 0;
        }
        final int kept = Math.min(length, messageLengthMax - this.length);
        message.putBytes(this.length, buffer, offset, kept);
        // Saturate, so that an endless message cannot overflow to a valid length.
        final int sent = (int) Math.min(Integer.MAX_VALUE, (long) lengthSent + length);
        final Action action =
                isEnd ? decoder.onMessage(session, message, 0, this.length + kept, sent) : Action.CONTINUE;
        if (action == Action.ABORT) {
            // This fragment arrives again.
            isAssembling = true;
        } else {
            this.length += kept;
            lengthSent = sent;
        }
        return action;
    }
}
