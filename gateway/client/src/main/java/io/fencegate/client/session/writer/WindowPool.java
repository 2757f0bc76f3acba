package io.fencegate.client.session.writer;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Lends {@link WriteWindow}s to writers while they have writes, so that an idle writer holds no buffers. Not
 * thread-safe.
 *
 * <p>A writer that fills its window may enlarge it, so that a slow commit does not bound its rate. Only a few can at a
 * time, which bounds the memory of many busy writers.
 */
public final class WindowPool {
    static final int LARGE_WINDOWS_MAX = 4;

    private static final int WRITES_INITIAL = 2;
    private static final int PAYLOADS_LENGTH_INITIAL = 256;

    /** Enough for a hundred threads that each write the longest payload. A new window would cost more than its write. */
    private static final int FOOTPRINT_MAX = 8 << 20;

    private final Deque<WriteWindow> free = new ArrayDeque<>();
    private final int writesMax;
    private final int retransmitLength;
    private final int largeWritesMax;
    private final int largeRetransmitLength;
    private final WriteWindow placeholder;
    private int footprint;
    private int largeLent;

    /** A large window for the next burst, or null. */
    private WriteWindow largeSpare;

    /** Creates a pool without large windows. The limits are those of {@link WriteWindow#WriteWindow(int, int)}. */
    public WindowPool(final int writesMax, final int retransmitLength) {
        this(writesMax, retransmitLength, writesMax, retransmitLength);
    }

    /** Creates a pool whose large windows have the second pair of limits, which are powers of two. */
    public WindowPool(
            final int writesMax,
            final int retransmitLength,
            final int largeWritesMax,
            final int largeRetransmitLength) {
        this.largeWritesMax = largeWritesMax;
        this.largeRetransmitLength = largeRetransmitLength;
        this.writesMax = writesMax;
        this.retransmitLength = retransmitLength;
        this.placeholder = create();
    }

    /** Returns the window that all idle writers share. It stays empty. */
    WriteWindow placeholder() {
        return placeholder;
    }

    /** {@code wantsLarge} is set for a writer that has needed a large window before. */
    WriteWindow borrow(final boolean wantsLarge) {
        if (wantsLarge && largeSpare != null && largeLent < LARGE_WINDOWS_MAX) {
            final WriteWindow large = largeSpare;
            largeSpare = null;
            largeLent++;
            return large;
        }
        if (free.isEmpty()) {
            return create();
        }
        footprint -= free.peek().footprint();
        return free.pop();
    }

    /** Returns false if a borrowed window is large already, or too many others are. */
    boolean tryEnlarge(final WriteWindow window) {
        if (largeWritesMax <= window.writesMax() || largeLent == LARGE_WINDOWS_MAX) {
            return false;
        }
        window.enlarge(largeWritesMax, largeRetransmitLength);
        largeLent++;
        return true;
    }

    /** A closed writer keeps its window, which no longer counts against the limit. */
    void abandon(final WriteWindow window) {
        largeLent -= window.isLarge() ? 1 : 0;
    }

    void recycle(final WriteWindow window) {
        if (window.isLarge()) {
            largeLent--;
            largeSpare = window;
        } else if (footprint + window.footprint() <= FOOTPRINT_MAX) {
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
