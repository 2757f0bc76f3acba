package io.fencegate.verification.crash;

import java.util.Random;

/**
 * When a gateway crashes: during its start, or after some acknowledged writes.
 *
 * @param duringStart whether it crashes before it serves, unless it starts faster than expected
 * @param share how far into its start it then crashes, from 0 to 1
 * @param writes the number of writes that are acknowledged before it crashes otherwise
 * @param delayNs the time from the last of those to the crash
 * @param takeOvers the number of take-overs, which are spread evenly over the writes
 */
record CrashPoint(boolean duringStart, double share, long writes, long delayNs, int takeOvers) {
    private static final int WRITES_DOUBLINGS = 15;
    private static final int DELAY_MAX_NS = 2_000_000;
    private static final int START_EVERY = 4;
    private static final int TAKE_OVERS_MAX = 3;

    /** Draws a crash point. */
    static CrashPoint next(final Random random) {
        final boolean duringStart = random.nextInt(START_EVERY) == 0;
        final double share = random.nextDouble();
        // Few or many: each order of magnitude as often.
        final long writes = (long) Math.pow(2, random.nextDouble() * WRITES_DOUBLINGS);
        final long delayNs = random.nextInt(DELAY_MAX_NS);
        return new CrashPoint(duringStart, share, writes, delayNs, random.nextInt(TAKE_OVERS_MAX));
    }
}
