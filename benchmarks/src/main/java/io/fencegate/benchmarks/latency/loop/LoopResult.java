package io.fencegate.benchmarks.latency.loop;

import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/**
 * The result of a loop.
 *
 * @param histogram the latencies in nanoseconds; not shared with the loop
 * @param sent the number of messages, each of which had a correct response
 * @param sendingNs from when the first message was due to when the last was sent, plus one interval
 * @param behindMaxNs the longest delay in sending a due message; 0 in a closed loop
 * @param isComplete false if the loop was stopped
 */
public record LoopResult(Histogram histogram, long sent, long sendingNs, long behindMaxNs, boolean isComplete) {
    /** Share of a stated rate that must be reached. */
    public static final double RATE_SHARE_MIN = 0.99;

    /** How late the last message may be sent in a run so short that this is more than its share, in nanoseconds. */
    public static final long BEHIND_AT_END_MAX_NS = TimeUnit.MILLISECONDS.toNanos(20);

    /** How late a message may be sent before the rate counts as missed, in nanoseconds. */
    public static final long BEHIND_MAX_NS = TimeUnit.MILLISECONDS.toNanos(500);

    /** Returns the messages per second, or 0 if none was sent. */
    public double rate() {
        return sendingNs == 0 ? 0 : sent * 1e9 / sendingNs;
    }

    /**
     * Returns why a stated rate counts as missed, or an empty string. It is missed if the sender reached less than
     * {@link #RATE_SHARE_MIN} of it and ended more than {@link #BEHIND_AT_END_MAX_NS} late, or was more than {@link
     * #BEHIND_MAX_NS} late at any time.
     */
    public String missed(final double stated) {
        final double behindAtEndNs = sendingNs - sent * 1e9 / stated;
        if (rate() < stated * RATE_SHARE_MIN && behindAtEndNs > BEHIND_AT_END_MAX_NS) {
            return String.format(Locale.ROOT, "the rate was missed: stated=%.0f/s achieved=%.0f/s", stated, rate());
        }
        if (behindMaxNs > BEHIND_MAX_NS) {
            return String.format(
                    Locale.ROOT,
                    "the rate was missed for a while: stated=%.0f/s behindMs=%d",
                    stated,
                    TimeUnit.NANOSECONDS.toMillis(behindMaxNs));
        }
        return "";
    }
}
