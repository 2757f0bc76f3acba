package io.fencegate.storage.replay;

import java.util.function.IntConsumer;

/** Counts the uses of something limited. The replay agent's thread. */
final class Quota {
    private final int limit;
    private final IntConsumer gauge;
    private int used;

    Quota(final int limit) {
        this(limit, count -> {});
    }

    /** {@code gauge} receives the number of uses after each change. */
    Quota(final int limit, final IntConsumer gauge) {
        this.limit = limit;
        this.gauge = gauge;
    }

    boolean tryTake() {
        if (used == limit) {
            return false;
        }
        gauge.accept(++used);
        return true;
    }

    void release() {
        gauge.accept(--used);
    }

    int used() {
        return used;
    }
}
