package io.fencegate.app.backup;

import java.time.Duration;
import java.util.Locale;

/** Internal: what {@code restore} and {@code server restore} both tell the operator. */
public final class RestoreNotices {
    private RestoreNotices() {}

    /** Returns the warning for a source that may be incomplete. */
    public static String ofDoubt(final String doubt) {
        return "warning: the source may lack acknowledged writes: " + doubt;
    }

    /** Returns how long the new sequencer withholds grants, and how to change that. */
    public static String ofDelay(final long delayMs) {
        if (delayMs == 0) {
            return "the new sequencer grants at once, so all earlier holders must have stopped";
        }
        final String delay =
                Duration.ofMillis(delayMs).toString().substring("PT".length()).toLowerCase(Locale.ROOT);
        return "the new sequencer grants nothing for its first " + delay + ", because earlier holders may still work."
                + " If you know that their leases end sooner, run this once it is up: fencegate sequencer grant-delay TIME";
    }
}
