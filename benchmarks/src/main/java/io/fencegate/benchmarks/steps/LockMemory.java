package io.fencegate.benchmarks.steps;

import com.sun.management.ThreadMXBean;
import io.fencegate.benchmarks.driver.WrongResponseException;
import io.fencegate.client.Receipt;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLock;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/**
 * Measures the heap use of locks in a JVM that runs nothing but one connection. It prints the bytes that all threads
 * allocate per lock cycle, and the bytes that stay in use per idle held lock.
 */
public final class LockMemory {
    private static final byte[] PAYLOAD = new byte[64];

    private LockMemory() {}

    /** The arguments are a connection string, the number of lock cycles, and the number of locks to hold. */
    public static void main(final String[] args) throws InterruptedException {
        try (FencegateConnection gate = FencegateConnection.connect(args[0])) {
            final double perCycle = allocatedPerCycle(gate, Integer.parseInt(args[1]));
            final double perLock = retainedPerLock(gate, Integer.parseInt(args[2]));
            System.out.println(perCycle + " " + perLock);
        }
    }

    private static double allocatedPerCycle(final FencegateConnection gate, final int cycles)
            throws InterruptedException {
        runCycles(gate, cycles);
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        final long[] threadIds = threads.getAllThreadIds();
        final long[] before = threads.getThreadAllocatedBytes(threadIds);
        runCycles(gate, cycles);
        final long[] after = threads.getThreadAllocatedBytes(threadIds);
        // A thread that has ended reports -1.
        final long allocated = IntStream.range(0, threadIds.length)
                .mapToLong(i -> Math.max(0, after[i] - before[i]))
                .sum();
        return (double) allocated / cycles;
    }

    private static void runCycles(final FencegateConnection gate, final int cycles) throws InterruptedException {
        for (int i = 0; i < cycles; i++) {
            try (HeldLock held = gate.lock("cycle").acquire()) {
                check(held.write(PAYLOAD));
            }
        }
    }

    /** Each lock has written once. The result includes its name and its handle. */
    private static double retainedPerLock(final FencegateConnection gate, final int count) {
        final long before = heapInUse();
        final List<HeldLock> locks = holdAndWrite(gate, count);
        final long after = heapInUse();
        if (!locks.stream().allMatch(HeldLock::isHeld)) {
            throw new WrongResponseException("a lock was lost during the measurement");
        }
        return (double) (after - before) / count;
    }

    private static List<HeldLock> holdAndWrite(final FencegateConnection gate, final int count) {
        final List<CompletableFuture<HeldLock>> acquires = IntStream.range(0, count)
                .mapToObj(i -> gate.mutex("lock-" + i).acquireAsync())
                .toList();
        final List<HeldLock> locks =
                acquires.stream().map(CompletableFuture::join).toList();
        final List<CompletableFuture<Receipt>> writes =
                locks.stream().map(lock -> lock.writeAsync(PAYLOAD)).toList();
        writes.forEach(write -> check(write.join()));
        return locks;
    }

    private static void check(final Receipt receipt) {
        if (receipt.sequence() != 1 || !receipt.verdict().isSuccess()) {
            throw new WrongResponseException("unexpected receipt: " + receipt);
        }
    }

    private static long heapInUse() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}
