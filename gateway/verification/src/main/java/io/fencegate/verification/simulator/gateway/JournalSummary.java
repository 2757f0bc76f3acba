package io.fencegate.verification.simulator.gateway;

import java.util.Map;

/**
 * What a gateway's journal holds at one moment. Immutable.
 *
 * @param position of its last record
 * @param floor the token floor that it enforces
 * @param fenceHighest its highest fence, or 0
 * @param tokensLeast for each resource, the lowest token that it accepts
 */
public record JournalSummary(long position, long floor, long fenceHighest, Map<String, Long> tokensLeast) {
    /** {@return whether it refuses every token of a resource below this one} */
    public boolean refusesBelow(final String resource, final long token) {
        return tokensLeast.get(resource) >= token;
    }
}
