package io.fencegate.benchmarks.latency;

import io.fencegate.benchmarks.run.Transport;
import io.fencegate.storage.durability.Durability;
import java.util.Locale;

/**
 * A load on a gateway. Immutable.
 *
 * @param transport of the messages
 * @param messageLength in bytes
 * @param writers each with its own session and resource
 * @param durability that a response waits for
 */
public record Load(Transport transport, int messageLength, int writers, Durability durability) {
    /** Rate of a closed loop. */
    public static final long CLOSED = 0;

    /** Describes it in a few words. */
    public String what() {
        return "write round trip, " + transport.name() + ", " + messageLength + " B, writers=" + writers
                + ", durability=" + level();
    }

    /** Describes it at a rate in messages per second, or at {@link #CLOSED}. */
    String what(final long rate) {
        return what() + ", " + (rate == CLOSED ? "closed loop" : "open loop at " + rate + "/s");
    }

    /** Returns the name of the chart that shows all writer counts and rates. */
    String chart() {
        return "latency-" + transport + "-" + level() + "-" + messageLength + "b";
    }

    /** Returns the name of its line in that chart. */
    String line(final long rate) {
        return writers + "w-" + (rate == CLOSED ? "closed" : rate);
    }

    private String level() {
        return durability.name().toLowerCase(Locale.ROOT);
    }
}
