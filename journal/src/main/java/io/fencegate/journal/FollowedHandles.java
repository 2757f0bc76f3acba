package io.fencegate.journal;

import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Internal: lets the event loop notice the writes that a reader waits for, at the cost of one bit test per write.
 *
 * <p>It is only a hint. Handles that are 65,536 apart share a bit, and a write may race with {@link #add}, so the reader
 * must also poll. One thread adds and removes handles. No method allocates.
 */
public final class FollowedHandles {
    private static final int WORDS = 1024;
    private static final int WORD_SHIFT = 6;

    private final AtomicLongArray words = new AtomicLongArray(WORDS);
    private long position;

    FollowedHandles() {}

    /**
     * Starts to notice a resource's writes.
     *
     * @param handle of the resource
     */
    public void add(final int handle) {
        words.setRelease(wordOf(handle), words.getPlain(wordOf(handle)) | 1L << handle);
    }

    /**
     * Stops noticing a resource's writes.
     *
     * @param handle of the resource
     */
    public void remove(final int handle) {
        words.setRelease(wordOf(handle), words.getPlain(wordOf(handle)) & ~(1L << handle));
    }

    /** {@return the position of the last write that was noticed, or 0; for the event loop thread only} */
    public long position() {
        return position;
    }

    void onWrite(final int handle, final long writePosition) {
        if ((words.getOpaque(wordOf(handle)) & 1L << handle) != 0) {
            position = writePosition;
        }
    }

    private static int wordOf(final int handle) {
        return handle >>> WORD_SHIFT & WORDS - 1;
    }
}
