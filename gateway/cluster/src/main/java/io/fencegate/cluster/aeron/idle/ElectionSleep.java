package io.fencegate.cluster.aeron.idle;

import java.util.concurrent.TimeUnit;

/**
 * Chooses how long a consensus thread sleeps during an election, whose steps wake nobody. A node that has long been
 * canvassing lacks a majority, which may last for hours, and so sleeps longer. Not thread-safe.
 */
final class ElectionSleep {
    static final long BRIEF_MS = 1;

    /** Delays the first vote after a majority's return by a small part of a ballot. */
    static final long WITHOUT_MAJORITY_MS = 20;

    static final long CANVASS_USUAL_NS = TimeUnit.SECONDS.toNanos(1);

    private boolean wasCanvassing;
    private long canvassStartNs;

    long sleepMs(final boolean isCanvassing, final long nowNs) {
        if (isCanvassing && !wasCanvassing) {
            canvassStartNs = nowNs;
        }
        wasCanvassing = isCanvassing;
        return isCanvassing && nowNs - canvassStartNs > CANVASS_USUAL_NS ? WITHOUT_MAJORITY_MS : BRIEF_MS;
    }

    void onEnded() {
        wasCanvassing = false;
    }
}
