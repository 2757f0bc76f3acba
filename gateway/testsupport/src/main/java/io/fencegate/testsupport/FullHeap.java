package io.fencegate.testsupport;

import java.util.concurrent.TimeUnit;

/** Fills the heap of a child JVM, which should be small. */
public final class FullHeap {
    /** Its first value loads the class while there is room. */
    private static volatile Object hog = new Link(null);

    private FullHeap() {}

    /** As small as an object can be. */
    private record Link(Object next) {}

    /** Allocates until not even the smallest object fits. */
    public static void fill() {
        for (int length = 1 << 16; length > 0; length >>= 4) {
            try {
                while (true) {
                    hog = new Object[] {hog, new byte[length]};
                }
            } catch (final OutOfMemoryError ignored) {
                // A smaller array may still fit.
            }
        }
        try {
            while (true) {
                hog = new Link(hog);
            }
        } catch (final OutOfMemoryError ignored) {
            // The heap is full.
        }
    }

    /** Lets the collector have all that {@link #fill} has allocated. */
    public static void free() {
        hog = null;
    }

    /** Fills the heap, runs an action that must not allocate, keeps the heap full for a time, and frees it. */
    public static void keepFull(final long durationMs, final Runnable action) {
        final long durationNs = TimeUnit.MILLISECONDS.toNanos(durationMs);
        final long beganNs = System.nanoTime();
        fill();
        action.run();
        do {
            fill();
        } while (System.nanoTime() - beganNs < durationNs);
        free();
    }
}
