package io.fencegate.storage.line;

import io.aeron.Image;
import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.Header;
import org.agrona.DirectBuffer;

/**
 * Reads the requests of one client, frame by frame. Over UDP anybody can send frames, and the media driver puts them into the log
 * as they come: one whose length is a lie leads whoever reads it out of the log. Here it ends that client's requests, and
 * nothing else.
 *
 * <p>The thread of the agent that serves the client.
 */
public abstract class RequestFrames implements ControlledFragmentHandler {
    private final Image log;
    private boolean isInHandler;
    private boolean isBroken;

    /**
     * Nothing is read yet.
     *
     * @param log of the client's requests
     */
    protected RequestFrames(final Image log) {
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
    public static RequestFrames of(final Image log, final ControlledFragmentHandler handler, final Runnable onBroken) {
        return new RequestFrames(log) {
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
