package io.fencegate.storage.line;

import io.aeron.Image;
import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.Header;
import org.agrona.DirectBuffer;

/**
 * Reads one client's request frames. Over UDP anybody can send a frame with a false length, which would lead a reader out of
 * the log buffer. Such a frame ends only that client's requests.
 *
 * <p>Used by the thread of the agent that serves the client.
 */
public abstract class FrameReader implements ControlledFragmentHandler {
    private final Image log;
    private boolean isInHandler;
    private boolean isBroken;

    /**
     * Nothing is read yet.
     *
     * @param log of the client's requests
     */
    protected FrameReader(final Image log) {
        this.log = log;
    }

    /**
     * Creates a reader that calls handlers.
     *
     * @param log of the client's requests
     * @param handler of the fragments
     * @param onBroken called once, if nothing more can be read
     * @return the reader
     */
    public static FrameReader of(final Image log, final ControlledFragmentHandler handler, final Runnable onBroken) {
        return new FrameReader(log) {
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

    /**
     * Handles a frame that lies within the log.
     *
     * @param buffer of the log
     * @param offset of the frame's payload
     * @param length of that payload
     * @param header of the frame
     * @return whether the frame is consumed
     */
    protected abstract Action onFrame(DirectBuffer buffer, int offset, int length, Header header);

    /** Called once, if nothing more can be read. */
    protected abstract void onBroken();

    /**
     * Reads on.
     *
     * @param limit of fragments
     * @return fragments that were read, the broken one too
     */
    public final int poll(final int limit) {
        if (isBroken) {
            return 0;
        }
        int fragments = 0;
        try {
            fragments = log.controlledPoll(this, limit);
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
