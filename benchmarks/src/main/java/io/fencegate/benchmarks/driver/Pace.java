package io.fencegate.benchmarks.driver;

import java.util.concurrent.TimeUnit;

/** Decides when the {@link LoadDriver} sends a message, and from when its latency counts. */
public sealed interface Pace {
    /** Each writer sends as soon as it has its last response. */
    Pace BACK_TO_BACK = new Closed(1, 0);

    /** Returns the closed loop of one writer that starts at most so many calls a second, or back to back for 0. */
    static Pace atMost(final int rate) {
        return rate == 0 ? BACK_TO_BACK : new Closed(1, TimeUnit.SECONDS.toNanos(1) / rate);
    }

    /**
     * A closed loop. Latency counts from the first attempt to send. A system that stalls gets fewer messages, so only
     * {@link Open} shows the full effect of a stall.
     *
     * @param window the pending messages of each writer
     * @param intervalNs the driver sleeps until this long after its last send
     */
    record Closed(int window, long intervalNs) implements Pace {}

    /**
     * An open loop. Message {@code i} is due {@code i / rate} seconds after the start, and its latency counts from then.
     * A stall is so charged to every message that was due meanwhile, even if it could not be sent.
     *
     * @param rate messages per second of all writers, which take turns
     */
    record Open(double rate) implements Pace {
        /** Returns the nanoseconds from the start until a message is due. */
        long dueAfterNs(final long message) {
            return (long) (message * (1e9 / rate));
        }
    }

    /** One writer sends whatever the system takes. No latency is recorded, which saves two clock reads a message. */
    record Saturating() implements Pace {}
}
