package io.fencegate.core.checkin;

import io.fencegate.core.grant.TokenClock;
import io.fencegate.core.registry.BoundFloor;
import io.fencegate.core.registry.Standing;

/**
 * Internal: how a journal that may lack fences gets its token floor. {@code Restore.tla} models the rules. Immutable.
 *
 * @param below the token that the floor must be above
 * @param bound the {@link BoundFloor}, or 0 if the floor is a token that the sequencer issues
 * @param raise the token above which the sequencer must continue now, or 0
 * @param isEstimate whether higher tokens may have been issued than any that survive
 */
public record FloorPlan(long below, long bound, long raise, boolean isEstimate) {
    /**
     * Decides from the sequencer's response to a look.
     *
     * @param isSealed whether grants have seals
     * @param random a new random number
     */
    public static FloorPlan of(
            final Standing standing, final FloorEvidence evidence, final boolean isSealed, final long random) {
        // Another partition's restore may have raised a rebuilt sequencer, which then no longer looks rebuilt.
        final boolean isEstimate = TokenFloors.mayHaveLostTokens(standing, evidence.tokenReached())
                || isSealed && standing.known() == null;
        final long below = Math.max(TokenFloors.highestKnown(standing, evidence), isEstimate ? evidence.estimate() : 0);
        // The tickets that a bound floor has ended may be above any later floor too.
        if (!isSealed || !isEstimate && !BoundFloor.is(standing.known().floor())) {
            return new FloorPlan(below, 0, below < standing.token() ? 0 : below, isEstimate);
        }
        final long present = Math.max(standing.token(), TokenClock.at(evidence.nowMs()));
        final long bound = BoundFloor.above(Math.max(below, present), random);
        return new FloorPlan(below, bound, bound, isEstimate);
    }

    /** Returns whether the floor is derived from the clock, and so needs a sequencer with the clock range. */
    public boolean usesClock() {
        return isEstimate || bound != 0;
    }
}
