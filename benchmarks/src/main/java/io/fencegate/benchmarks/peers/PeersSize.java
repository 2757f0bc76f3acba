package io.fencegate.benchmarks.peers;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The peers of a comparison, and its blocks. Immutable.
 *
 * @param names of the peers
 * @param length of a payload in bytes
 * @param rounds that are counted
 * @param blockNs how long one block of one system lasts
 */
public record PeersSize(List<String> names, int length, int rounds, long blockNs) {
    private static final int ROUNDS_MIN = 10;

    /** A server may be suspended for several blocks in a row, which must stay well below Aeron's timeouts. */
    private static final double BLOCK_MAX_SECONDS = 0.5;

    /** Returns the size in which the counted blocks of each system and load add up to {@code seconds}. */
    public static PeersSize of(final List<String> names, final int length, final double seconds) {
        final int rounds = Math.max(ROUNDS_MIN, (int) Math.ceil(seconds / BLOCK_MAX_SECONDS));
        return new PeersSize(names, length, rounds, (long) (seconds * TimeUnit.SECONDS.toNanos(1)) / rounds);
    }

    /** Returns the time for which one system is measured for a row. */
    public Duration rowTime() {
        return Duration.ofNanos(blockNs * rounds);
    }
}
