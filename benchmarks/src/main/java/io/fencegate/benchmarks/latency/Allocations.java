package io.fencegate.benchmarks.latency;

import com.sun.management.ThreadMXBean;
import io.fencegate.benchmarks.measure.Figure;
import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.harness.Spread;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.function.ToLongFunction;

/** Counts the bytes that the calling thread and one other allocate. The counts are exact, and allocate nothing. */
final class Allocations {
    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private final long otherId;
    private long other;
    private long own;

    Allocations(final Thread otherThread) {
        otherId = otherThread.threadId();
        if (!threads.isThreadAllocatedMemorySupported() || !threads.isThreadAllocatedMemoryEnabled()) {
            throw new IllegalStateException("this JVM cannot measure allocation per thread");
        }
    }

    void begin() {
        other = threads.getThreadAllocatedBytes(otherId);
        own = threads.getCurrentThreadAllocatedBytes();
    }

    void end() {
        own = threads.getCurrentThreadAllocatedBytes() - own;
        other = threads.getThreadAllocatedBytes(otherId) - other;
    }

    long ofThisThread() {
        return own;
    }

    long ofOther() {
        return other;
    }

    /**
     * Returns a row of P5. The goal applies to all bytes of all blocks, because a median would hide what happens in
     * fewer than half of them.
     */
    static <T> Measure row(
            final String what,
            final List<T> blocks,
            final int blocksWanted,
            final ToLongFunction<T> bytes,
            final ToLongFunction<T> messages) {
        final Goal goal = Goal.atMost(0);
        if (blocks.isEmpty()) {
            return Measure.withoutBlocks("P5", what, goal);
        }
        final long bytesAll = blocks.stream().mapToLong(bytes).sum();
        final long messagesAll = blocks.stream().mapToLong(messages).sum();
        final double mean = (double) bytesAll / messagesAll;
        final Spread each = Spread.of(blocks, block -> (double) bytes.applyAsLong(block) / messages.applyAsLong(block));
        final Spread spread = new Spread(mean, each.min(), each.max());
        final Measure row = Measure.value("P5", what, goal, new Figure("bytes per write", spread, "bytes"))
                .withNote("mean of all blocks: bytes=" + bytesAll + " writes=" + messagesAll + " blocksWithout="
                        + blocks.stream()
                                .filter(block -> bytes.applyAsLong(block) == 0)
                                .count() + " of "
                        + blocks.size());
        return blocks.size() == blocksWanted ? row : row.partial("stopped after blocks=" + blocks.size());
    }
}
