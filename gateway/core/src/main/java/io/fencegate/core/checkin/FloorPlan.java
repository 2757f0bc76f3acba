package io.fencegate.core.checkin;

import io.fencegate.core.registry.BoundFloor;
import io.fencegate.core.registry.Standing;

/**
 * Internal: how a journal that may lack fences gets its token floor. {@code Restore.tla} models the rules. Immutable.
 *
 * @param below the token that the floor must be above
 * @param bound the {@link BoundFloor}, or 0 if the floor is a token that the sequencer issues
 * @param raise the token above which the sequencer must continue now, or 0
 * @param isEstimate whether higher tokens may have been issued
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
        if (isSealed && isRetry(standing, evidence)) {
            // The sequencer may also have been rolled back, so this skips the step that the attempt would have used.
            final long attempted = Math.max(
                    evidence.later(), TokenFloors.below(standing, evidence.surviving(), evidence.floorStored()));
            final long next = BoundFloor.above(attempted, random);
            return new FloorPlan(attempted, next, next, true);
        }
        final boolean hasLostTokens = TokenFloors.mayHaveLostTokens(standing, evidence.tokenReached());
        // Another partition's restore may have raised a rebuilt sequencer, which then no longer looks rebuilt.
        final boolean isEstimate = hasLostTokens || isSealed && standing.known() == null;
        final long below = Math.max(
                TokenFloors.below(standing, evidence.tokenReached(), evidence.floorStored()),
                isEstimate ? evidence.estimate() : 0);
        // The tickets that a bound floor has ended may be above any later floor too.
        if (!isSealed || !isEstimate && !BoundFloor.is(standing.known().floor())) {
            return new FloorPlan(below, 0, below < standing.token() ? 0 : below, isEstimate);
        }
        final long bound = BoundFloor.above(Math.max(below, standing.token()), random);
        // Left to the gateways' first reports, one raise serves all partitions that are restored together.
        return new FloorPlan(below, bound, hasLostTokens ? bound : 0, isEstimate);
    }

    /** Returns whether the recorded floor is one that this sequencer gives, and passes only when the gateway starts. */
    private static boolean isRetry(final Standing standing, final FloorEvidence evidence) {
        return standing.known() != null
                && BoundFloor.is(standing.known().floor())
                && standing.token() > evidence.surviving()
                // With the recorded floor's own random bits.
                && BoundFloor.above(standing.token(), evidence.later()) == evidence.later();
    }
}
