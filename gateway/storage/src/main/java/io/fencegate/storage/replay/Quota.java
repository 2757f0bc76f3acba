package io.fencegate.storage.replay;

/** Counts the uses of something limited. The replay agent's thread. */
final class Quota {
    private final int limit;
    private int used;

    Quota(final int limit) {
        this.limit = limit;
    }

    boolean tryTake() {
        if (used == limit) {
            return false;
        }
        used++;
        return true;
    }

    void release() {
        used--;
    }

    int used() {
        return used;
    }
}
