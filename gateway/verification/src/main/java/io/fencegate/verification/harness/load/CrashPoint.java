package io.fencegate.verification.harness.load;

import java.util.Random;

/**
 * When a gateway is ended, as a seed draws it: some time into its start, or behind some acknowledged writes. Immutable.
 *
 * @param duringStart whether it is ended before it serves, if it is not faster
 * @param share of the time that a start takes, 0 to 1; where it is ended during its start
 * @param writes to be acknowledged before, and then
 * @param delayNs to wait, in nanoseconds
 * @param takeOvers resources that are taken over on the way, each after as many acknowledged writes as the last one
 */
record CrashPoint(boolean duringStart, double share, long writes, long delayNs, int takeOvers) {
    private static final int WRITES_DOUBLINGS = 15;
    private static final int DELAY_MAX_NS = 2_000_000;
    private static final int START_EVERY = 4;
    private static final int TAKE_OVERS_MAX = 3;

    /** Draws the next one. @param chance of the seed @return an instant */
    static CrashPoint next(final Random chance) {
        final boolean duringStart = chance.nextInt(START_EVERY) == 0;
        final double share = chance.nextDouble();
        // Few or many: each order of magnitude as often.
        final long writes = (long) Math.pow(2, chance.nextDouble() * WRITES_DOUBLINGS);
        final long delayNs = chance.nextInt(DELAY_MAX_NS);
        return new CrashPoint(duringStart, share, writes, delayNs, chance.nextInt(TAKE_OVERS_MAX));
    }
}
