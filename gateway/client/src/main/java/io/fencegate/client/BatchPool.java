package io.fencegate.client;

import io.fencegate.client.session.writer.Batch;
import io.fencegate.codecs.WireLimits;
import java.util.ArrayDeque;
import java.util.Deque;

/** Keeps a writer's finished batches for reuse, so that offers stop allocating after warm-up. Not thread-safe. */
final class BatchPool {
    private static final int CAPACITY_MAX = 6 * WireLimits.BATCH_LENGTH_MAX;

    private final Deque<Batch> free = new ArrayDeque<>(1);
    private int capacity;

    /** Returns an empty batch. */
    Batch borrow() {
        if (free.isEmpty()) {
            return new Batch();
        }
        capacity -= free.peek().packed().capacity();
        return free.pop().clear();
    }

    void recycle(final Batch batch) {
        if (capacity + batch.packed().capacity() <= CAPACITY_MAX) {
            free.push(batch);
            capacity += batch.packed().capacity();
        }
    }
}
