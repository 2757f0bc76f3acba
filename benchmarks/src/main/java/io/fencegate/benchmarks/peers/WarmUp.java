package io.fencegate.benchmarks.peers;

import io.fencegate.benchmarks.peers.load.Block;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * Decides when a subject is warm: it has done enough operations for the optimising compiler to have seen them, and the
 * compiler threads of its JVMs have been nearly idle in the last blocks. One thread.
 */
final class WarmUp {
    /** HotSpot's optimising compiler takes a method after at most 15,000 calls. */
    private static final long OPERATIONS_MIN = 20_000;

    private static final long BLOCK_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final int QUIET_BLOCKS_MIN = 2;
    private static final double COMPILER_SHARE_MAX = 0.05;

    private final long maxNs;
    private long operations;
    private long elapsedNs;
    private int quietBlocks;

    WarmUp(final Duration max) {
        maxNs = max.toNanos();
    }

    /** Returns the length of the next block, or 0 if the subject is warm or the time is up. */
    long nextBlockNs() {
        return isSettled() ? 0 : Math.min(BLOCK_NS, Math.max(0, maxNs - elapsedNs));
    }

    /** Counts a block, during which the compilers used so much CPU time. */
    void onBlock(final Block block, final long compilerNs) {
        operations += block.exchanges();
        elapsedNs += block.elapsedNs();
        quietBlocks = compilerNs <= COMPILER_SHARE_MAX * block.elapsedNs() ? quietBlocks + 1 : 0;
    }

    boolean isSettled() {
        return operations >= OPERATIONS_MIN && quietBlocks >= QUIET_BLOCKS_MIN;
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%.1f s%s", elapsedNs / 1e9, isSettled() ? "" : " (JIT not settled)");
    }
}
