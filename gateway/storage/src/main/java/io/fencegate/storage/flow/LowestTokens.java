package io.fencegate.storage.flow;

/**
 * Selects the handles with the lowest tokens, and then hands them out in that order. While selecting it is a max-heap,
 * and after {@link #sort()} a queue.
 *
 * <p>One thread; does not allocate.
 */
final class LowestTokens {
    private final int[] handles;
    private final long[] tokens;
    private int head;
    private int size;

    LowestTokens(final int capacity) {
        handles = new int[capacity];
        tokens = new long[capacity];
    }

    void clear() {
        head = 0;
        size = 0;
    }

    /** Keeps a handle if its token is among the lowest. Only between {@link #clear()} and {@link #sort()}. */
    void offer(final int handle, final long token) {
        if (size < handles.length) {
            int index = size++;
            put(index, handle, token);
            for (; index > 0 && tokens[(index - 1) / 2] < token; index = (index - 1) / 2) {
                swap(index, (index - 1) / 2);
            }
        } else if (token < tokens[0]) {
            put(0, handle, token);
            siftDown(size);
        }
    }

    void sort() {
        for (int end = size - 1; end > 0; end--) {
            swap(0, end);
            siftDown(end);
        }
    }

    /** Adds to the end of the queue. Returns false if it is full. */
    boolean tryAppend(final int handle, final long token) {
        if (size == handles.length) {
            return false;
        }
        put((head + size++) % handles.length, handle, token);
        return true;
    }

    boolean isEmpty() {
        return size == 0;
    }

    int capacity() {
        return handles.length;
    }

    int size() {
        return size;
    }

    int handle() {
        return handles[head];
    }

    long token() {
        return tokens[head];
    }

    void remove() {
        head = (head + 1) % handles.length;
        size--;
    }

    private void siftDown(final int end) {
        int parent = 0;
        for (int child = 1; child < end; child = 2 * parent + 1) {
            final int higher = child + 1 < end && tokens[child + 1] > tokens[child] ? child + 1 : child;
            if (tokens[parent] >= tokens[higher]) {
                return;
            }
            swap(parent, higher);
            parent = higher;
        }
    }

    private void swap(final int one, final int other) {
        final int handle = handles[one];
        final long token = tokens[one];
        put(one, handles[other], tokens[other]);
        put(other, handle, token);
    }

    private void put(final int index, final int handle, final long token) {
        handles[index] = handle;
        tokens[index] = token;
    }
}
