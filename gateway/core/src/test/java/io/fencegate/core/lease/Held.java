package io.fencegate.core.lease;

import java.util.ArrayList;
import java.util.List;

/** A live lease, for the twin of the lease table. */
final class Held {
    final List<Asked> queue = new ArrayList<>();
    String name;
    Caller holder;
    long token;
    long ttlMs;
    long deadlineMs;
    boolean isReleased;

    void begin(final Asked request, final long token, final long deadlineMs) {
        holder = request.caller;
        this.token = token;
        this.deadlineMs = deadlineMs;
        ttlMs = request.ttlMs;
        isReleased = false;
    }

    boolean isHeldBy(final Caller caller) {
        return holder == caller && !isReleased;
    }

    /** Returns false if it runs as long already. */
    boolean extend(final long longerTtlMs, final long laterMs) {
        if (laterMs <= deadlineMs) {
            return false;
        }
        ttlMs = longerTtlMs;
        deadlineMs = laterMs;
        return true;
    }
}
