package io.fencegate.benchmarks.peers;

import io.fencegate.benchmarks.driver.Block;
import io.fencegate.benchmarks.peers.client.MeasuredSystem;
import io.fencegate.benchmarks.peers.client.MeasuredSystem.Sample;
import io.fencegate.benchmarks.peers.usage.ThreadUsage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Decides when a system is warm: it has done enough operations for the optimising compiler to have seen them, and the
 * compiler threads of its JVMs have been nearly idle in the last blocks. One thread.
 */
public final class WarmUp {
    /** HotSpot's optimising compiler takes a method after at most 15,000 calls. */
    private static final long OPERATIONS_MIN = 20_000;

    private static final long BLOCK_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final int QUIET_BLOCKS_MIN = 2;
    private static final double COMPILER_SHARE_MAX = 0.05;

    /** The block of a warm system while others warm up. It keeps a suspended server's sessions from timing out. */
    private static final long KEEP_ALIVE_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final long maxNs;
    private long operations;
    private long elapsedNs;
    private int quietBlocks;

    /** Loads a system for one block. */
    @FunctionalInterface
    public interface Load {
        Sample block(MeasuredSystem subject, long durationNs) throws Exception;
    }

    /** Starts a warm-up that lasts for at most {@code max}. */
    public WarmUp(final Duration max) {
        maxNs = max.toNanos();
    }

    /** Loads the systems in turns, until each is warm or has had {@code max}. Returns their warm-ups. */
    public static List<WarmUp> inTurns(
            final List<MeasuredSystem> subjects, final Duration max, final BooleanSupplier stopped, final Load load)
            throws Exception {
        final List<WarmUp> warmUps =
                subjects.stream().map(subject -> new WarmUp(max)).toList();
        final List<ThreadUsage.Meter> meters = new ArrayList<>();
        for (final MeasuredSystem subject : subjects) {
            meters.add(new ThreadUsage.Meter(subject.processes()));
        }
        while (!stopped.getAsBoolean() && warmUps.stream().anyMatch(warmUp -> warmUp.nextBlockNs() > 0)) {
            for (int i = 0; i < subjects.size(); i++) {
                final long durationNs = warmUps.get(i).nextBlockNs();
                if (durationNs == 0) {
                    load.block(subjects.get(i), KEEP_ALIVE_NS);
                } else {
                    // The compilers also work between a system's blocks, and that counts too.
                    final Sample sample = load.block(subjects.get(i), durationNs);
                    warmUps.get(i).onBlock(sample.block(), meters.get(i).read().compilerNs());
                }
            }
        }
        return warmUps;
    }

    /** Returns the length of the next block, or 0 if the system is warm or the time is up. */
    public long nextBlockNs() {
        return isSettled() ? 0 : Math.min(BLOCK_NS, Math.max(0, maxNs - elapsedNs));
    }

    /** Counts a block, during which the compilers used so much CPU time. */
    public void onBlock(final Block block, final long compilerNs) {
        operations += block.exchanges();
        elapsedNs += block.elapsedNs();
        quietBlocks = compilerNs <= COMPILER_SHARE_MAX * block.elapsedNs() ? quietBlocks + 1 : 0;
    }

    public boolean isSettled() {
        return operations >= OPERATIONS_MIN && quietBlocks >= QUIET_BLOCKS_MIN;
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%.1f s%s", elapsedNs / 1e9, isSettled() ? "" : " (JIT not settled)");
    }
}
