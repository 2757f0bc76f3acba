package io.fencegate.cluster;

import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

/**
 * Internal: withholds advice about recovery from the notice of a wait, until that has lasted longer than in a normal
 * start. Every start waits for other members.
 *
 * <p>Immutable.
 */
public final class LateAdvice {
    /** Long enough to start the other hosts by hand. */
    static final long DELAY_NS = TimeUnit.MINUTES.toNanos(2);

    private final NanoClock clock;
    private final long startNs;

    /** Starts the wait. */
    public LateAdvice() {
        this(SystemNanoClock.INSTANCE);
    }

    LateAdvice(final NanoClock clock) {
        this.clock = clock;
        startNs = clock.nanoTime();
    }

    /** Returns the notice, followed by the advice once the wait is abnormally long. */
    public String appendTo(final String notice, final String advice) {
        return clock.nanoTime() - startNs < DELAY_NS ? notice : notice + advice;
    }
}
