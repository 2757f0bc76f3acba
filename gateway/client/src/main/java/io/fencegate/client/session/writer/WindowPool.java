package io.fencegate.client.session.writer;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Lends {@link WriteWindow}s to writers while they have writes, so that an idle writer holds no buffers. Not
 * thread-safe.
 */
public final class WindowPool {
    private static final int WRITES_INITIAL = 2;
    private static final int PAYLOADS_LENGTH_INITIAL = 256;

    /** Enough for a hundred threads that each write the longest payload. A new window would cost more than its write. */
    private static final int FOOTPRINT_MAX = 8 << 20;

    private final Deque<WriteWindow> free = new ArrayDeque<>();
    private final int writesMax;
    private final int retransmitLength;
    private final WriteWindow placeholder;
    private int footprint;

    /** Creates an empty pool. The limits are those of {@link WriteWindow#WriteWindow(int, int)}. */
    public WindowPool(final int writesMax, final int retransmitLength) {
        this.writesMax = writesMax;
        this.retransmitLength = retransmitLength;
        this.placeholder = create();
    }

    /** Returns the window that all idle writers share. It stays empty. */
    WriteWindow placeholder() {
        return placeholder;
    }

    WriteWindow borrow() {
        if (free.isEmpty()) {
            return create();
        }
        footprint -= free.peek().footprint();
        return free.pop();
    }

    void recycle(final WriteWindow window) {
        if (footprint + window.footprint() <= FOOTPRINT_MAX) {
            free.push(window);
            footprint += window.footprint();
        }
    }

    private WriteWindow create() {
        return new WriteWindow(
                Math.min(WRITES_INITIAL, writesMax),
                writesMax,
                new PayloadRing(Math.min(PAYLOADS_LENGTH_INITIAL, retransmitLength), retransmitLength));
    }
}
