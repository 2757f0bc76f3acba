package io.fencegate.transport.trunk;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Lends buffers to streams while they have unread messages, so that an idle stream has none. Not thread-safe; allocates
 * only when more is lent than before.
 */
public final class BufferPool {
    private static final int LENGTH_MIN = 256;

    /** For each length, the bytes that are kept for the next borrower. */
    private static final int FREE_LENGTH_MAX = 2 << 20;

    /** By the logarithm of their length. */
    private final List<ArrayDeque<UnsafeBuffer>> free = new ArrayList<>();

    private final long lentMax;
    private long lent;

    /** The pool lends more than {@code lentMax} bytes too. Its owner has to check {@link #isExhausted()}. */
    public BufferPool(final long lentMax) {
        this.lentMax = lentMax;
        for (int i = 0; i < Integer.SIZE; i++) {
            free.add(new ArrayDeque<>());
        }
    }

    public boolean isExhausted() {
        return lent >= lentMax;
    }

    UnsafeBuffer take(final int lengthMin) {
        final int length = BitUtil.findNextPositivePowerOfTwo(Math.max(LENGTH_MIN, lengthMin));
        final UnsafeBuffer kept = freeOf(length).pollLast();
        lent += length;
        return kept == null ? new UnsafeBuffer(new byte[length]) : kept;
    }

    void giveBack(final UnsafeBuffer buffer) {
        final ArrayDeque<UnsafeBuffer> kept = freeOf(buffer.capacity());
        lent -= buffer.capacity();
        if (kept.size() < FREE_LENGTH_MAX / buffer.capacity()) {
            kept.add(buffer);
        }
    }

    private ArrayDeque<UnsafeBuffer> freeOf(final int length) {
        return free.get(Integer.numberOfTrailingZeros(length));
    }
}
