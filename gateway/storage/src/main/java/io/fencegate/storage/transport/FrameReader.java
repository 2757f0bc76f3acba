package io.fencegate.storage.transport;

import io.aeron.Image;
import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.Header;
import org.agrona.DirectBuffer;

/**
 * Reads one client's request frames. Over UDP anybody can send a frame with a false length, which would lead a reader
 * out of the log buffer. Such a frame ends only that client's requests.
 *
 * <p>Used by the thread of the agent that serves the client.
 */
public abstract class FrameReader implements ControlledFragmentHandler {
    private final Image image;
    private boolean isInHandler;
    private boolean isBroken;

    protected FrameReader(final Image image) {
        this.image = image;
    }

    /**
     * Creates a reader that passes fragments to {@code handler}, and runs {@code onBroken} once if a frame is invalid.
     */
    public static FrameReader of(final Image image, final ControlledFragmentHandler handler, final Runnable onBroken) {
        return new FrameReader(image) {
            @Override
            protected Action onFrame(
                    final DirectBuffer buffer, final int offset, final int length, final Header header) {
                return handler.onFragment(buffer, offset, length, header);
            }

            @Override
            protected void onBroken() {
                onBroken.run();
            }
        };
    }

    /** Handles a frame that lies within the log buffer. The offset and length are those of its payload. */
    protected abstract Action onFrame(DirectBuffer buffer, int offset, int length, Header header);

    /** Called once, when an invalid frame makes the rest of the stream unreadable. */
    protected abstract void onBroken();

    /** Reads up to {@code limit} fragments. Returns their number, in which an invalid frame counts as one. */
    public final int poll(final int limit) {
        if (isBroken) {
            return 0;
        }
        int fragments = 0;
        try {
            fragments = image.controlledPoll(this, limit);
        } catch (final RuntimeException ex) {
            if (isInHandler) {
                throw ex;
            }
            isBroken = true;
        }
        if (isBroken) {
            onBroken();
            return fragments + 1;
        }
        return fragments;
    }

    @Override
    public final Action onFragment(final DirectBuffer buffer, final int offset, final int length, final Header header) {
        if (length < 0 || length > buffer.capacity() - offset) {
            isBroken = true;
            return Action.ABORT;
        }
        isInHandler = true;
        final Action action = onFrame(buffer, offset, length, header);
        isInHandler = false;
        return action;
    }
}
