package io.fencegate.storage.line;

import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.logbuffer.Header;
import io.fencegate.storage.flow.Intake;
import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.SessionEnd;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Puts the fragments of one client's messages together, and stops reading while its session has no room for an answer, or the journal none for its record.
 * Unlike Aeron's own assemblers it never takes more memory than the longest message needs: of a longer one it keeps the
 * beginning and counts the rest. Parts out of their order, which only who writes frames by hand can send, are no message: what
 * ends with one is malformed.
 *
 * <p>The line's thread; takes its buffer at the first fragmented message.
 */
final class RequestAssembler implements ControlledFragmentHandler {
    private final Session session;
    private final RequestDecoder requests;
    private final int messageLengthMax;
    private final UnsafeBuffer message = new UnsafeBuffer(0, 0);
    private int length;
    private int lengthSent;
    private boolean isBegun;
    private boolean isBroken;
    private Intake intake = Intake.ALL;

    /**
     * Assembles for one session.
     *
     * @param session that sends
     * @param requests takes whole messages
     * @param messageLengthMax longest message that is kept whole, in bytes
     */
    RequestAssembler(final Session session, final RequestDecoder requests, final int messageLengthMax) {
        this.session = session;
        this.requests = requests;
        this.messageLengthMax = messageLengthMax;
    }

    /** Whether no message is partly assembled. */
    boolean isEmpty() {
        return !isBegun && !isBroken;
    }

    /** What is read from now on. */
    void intake(final Intake now) {
        intake = now;
    }

    @Override
    public Action onFragment(final DirectBuffer buffer, final int offset, final int length, final Header header) {
        final boolean isBegin = (header.flags() & FrameDescriptor.BEGIN_FRAG_FLAG) != 0;
        final boolean isEnd = (header.flags() & FrameDescriptor.END_FRAG_FLAG) != 0;
        if (isEnd && (!session.isRead() || !isTaken(buffer, offset, length, isBegin))) {
            return Action.ABORT;
        }
        isBroken |= isBegin == isBegun;
        isBegun = !isEnd;
        if (isBroken) {
            onBroken(buffer, offset, isEnd);
        } else if (isBegin && isEnd) {
            requests.onMessage(session, buffer, offset, length, length);
        } else {
            onPart(buffer, offset, length, isBegin, isEnd);
        }
        return Action.CONTINUE;
    }

    private boolean isTaken(final DirectBuffer buffer, final int offset, final int length, final boolean isBegin) {
        return intake == Intake.ALL
                || intake.takes(
                        isBegin
                                ? RequestDecoder.templateId(buffer, offset, length)
                                : RequestDecoder.templateId(message, 0, this.length));
    }

    /** Nothing more can be read of the client: it hears so, if there is room for that, and leaves. */
    void onUnreadable() {
        if (session.isRead()) {
            requests.onMessage(session, message, 0, 0, 0);
        }
        session.leave(SessionEnd.FRAMES_BROKEN);
    }

    private void onBroken(final DirectBuffer buffer, final int offset, final boolean isEnd) {
        if (isEnd) {
            isBroken = false;
            requests.onMessage(session, buffer, offset, 0, 0);
        }
    }

    private void onPart(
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
        this.length += kept;
        // Whoever sends without an end must not come round to a length that is taken.
        lengthSent = (int) Math.min(Integer.MAX_VALUE, (long) lengthSent + length);
        if (isEnd) {
            requests.onMessage(session, message, 0, this.length, lengthSent);
        }
    }
}
