package io.fencegate.proxy.engine.ids;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * How many of the sequencer's clients one principal may use up at this proxy, and in what time. The sequencer remembers
 * each for a while, so without a limit one principal could fill its table for everybody.
 */
public final class ClientQuota {
    /** The share of the clients that the sequencer can remember. Other proxies and principals need theirs. */
    private static final int SHARE_DIVISOR = 4;

    private static final long ASK_INTERVAL_NS = TimeUnit.SECONDS.toNanos(5);

    private final LongSupplier clockNs;
    private final Runnable askLimits;

    private long askedNs;

    // There is no limit until the sequencer has reported its own.
    private long countMax = Long.MAX_VALUE;
    private long windowNs = TimeUnit.MINUTES.toNanos(10);

    /** {@code askLimits} should lead to {@link #onLimits}. */
    public ClientQuota(final LongSupplier clockNs, final Runnable askLimits) {
        this.clockNs = clockNs;
        this.askLimits = askLimits;
        this.askedNs = clockNs.getAsLong() - ASK_INTERVAL_NS;
    }

    /** {@code remembered} is the number of clients that the sequencer can remember, including the retired ones. */
    public void onLimits(final long remembered, final long answersKeptMs) {
        countMax = Math.max(1, remembered / SHARE_DIVISOR);
        windowNs = TimeUnit.MILLISECONDS.toNanos(answersKeptMs);
    }

    /** Asks the sequencer for its limits, unless it was asked lately. */
    void refresh() {
        if (nowNs() - askedNs >= ASK_INTERVAL_NS) {
            askedNs = nowNs();
            askLimits.run();
        }
    }

    long countMax() {
        return countMax;
    }

    long nowNs() {
        return clockNs.getAsLong();
    }

    /** Returns whether the sequencer has forgotten an idle client that was last used at this time. */
    boolean isForgotten(final long usedNs) {
        return nowNs() - usedNs >= windowNs;
    }
}
