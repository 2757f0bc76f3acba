package io.fencegate.core.lease.order;

import java.util.Arrays;

/**
 * A binary min-heap, ordered by deadline and then by log order. The order in which entries expire depends on nothing
 * else. Operations take logarithmic time, and only growth allocates.
 *
 * <p>Not thread-safe.
 *
 * @param <E> the entry type; an entry is in at most one queue at a time
 */
public final class ExpiryQueue<E extends ExpiryQueue.Entry> {
    private static final int CAPACITY_INITIAL = 64;

    private Entry[] heap = new Entry[CAPACITY_INITIAL];
    private int size;

    /** Adds an entry, which must not be in any queue. */
    public void add(final E entry) {
        if (size == heap.length) {
            heap = Arrays.copyOf(heap, size * 2);
        }
        entry.slot(size);
        heap[size++] = entry;
        siftUp(entry);
    }

    /** Removes an entry, which must be in this queue. */
    public void remove(final E entry) {
        final Entry moved = heap[--size];
        heap[size] = null;
        if (moved != entry) {
            put(moved, entry.slot());
            restoreOrder(moved);
        }
    }

    /** Repositions an entry of this queue after its deadline or order has changed. */
    public void changed(final E entry) {
        restoreOrder(entry);
    }

    /** Returns the entry that expired first, without removing it, or null if none has expired. */
    @SuppressWarnings("unchecked")
    public E firstExpired(final long logTimeMs) {
        return size > 0 && heap[0].isExpired(logTimeMs) ? (E) heap[0] : null;
    }

    public int size() {
        return size;
    }

    private void restoreOrder(final Entry entry) {
        siftUp(entry);
        siftDown(entry);
    }

    private void siftUp(final Entry entry) {
        int slot = entry.slot();
        while (slot > 0) {
            final Entry parent = heap[(slot - 1) >>> 1];
            if (!isBefore(entry, parent)) {
                break;
            }
            final int parentSlot = parent.slot();
            put(parent, slot);
            slot = parentSlot;
        }
        put(entry, slot);
    }

    private void siftDown(final Entry entry) {
        int slot = entry.slot();
        while (true) {
            int child = 2 * slot + 1;
            if (child >= size) {
                break;
            }
            if (child + 1 < size && isBefore(heap[child + 1], heap[child])) {
                child++;
            }
            if (!isBefore(heap[child], entry)) {
                break;
            }
            put(heap[child], slot);
            slot = child;
        }
        put(entry, slot);
    }

    private void put(final Entry entry, final int slot) {
        heap[slot] = entry;
        entry.slot(slot);
    }

    private static boolean isBefore(final Entry one, final Entry other) {
        return one.deadlineMs() < other.deadlineMs()
                || (one.deadlineMs() == other.deadlineMs() && one.order() < other.order());
    }

    /** An element with a deadline. */
    public interface Entry {
        /** Returns the deadline, in milliseconds of log time. */
        long deadlineMs();

        /** Breaks ties between equal deadlines. Unique within a queue, and increasing in log order. */
        long order();

        /** Returns the heap index that the queue last stored. */
        int slot();

        void slot(int slot);

        /** Returns whether the deadline has been reached. */
        default boolean isExpired(final long logTimeMs) {
            return deadlineMs() <= logTimeMs;
        }
    }
}
