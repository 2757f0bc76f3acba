package io.fencegate.benchmarks.throughput;

import io.fencegate.benchmarks.local.RawQueue;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.run.WrongResponseException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import org.HdrHistogram.Histogram;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

/** The cost of a synced record without Fencegate's code: one append, then fdatasync, in a loop. One thread. */
final class SyncBaseline implements AutoCloseable {
    private final UnsafeBuffer message;
    private final RawQueue queue;
    private final Forcing forcing;
    private final FileChannel file;
    private long appended;

    /** Brings a file to disk. */
    @FunctionalInterface
    interface Forcing {
        /** fdatasync. */
        Forcing DATA = file -> file.force(false);

        /** Brings what was written to a file to disk, and returns when it is there. */
        void force(FileChannel file) throws IOException;
    }

    /** Creates a queue in a new directory, for records of at least 8 bytes. */
    SyncBaseline(final Path directory, final int messageLength, final Forcing forcing) throws IOException {
        message = new UnsafeBuffer(BufferUtil.allocateDirectAligned(messageLength, BitUtil.CACHE_LINE_LENGTH));
        this.forcing = forcing;
        queue = new RawQueue(directory);
        try {
            write();
            file = queue.file();
            // Its length and its first blocks: later syncs are of data only.
            file.force(true);
        } catch (final IOException | RuntimeException e) {
            queue.close();
            throw e;
        }
    }

    /** Measures one block, after a few writes that do not count. */
    SyncedBlock block(final Limit limit, final BooleanSupplier stopped) throws IOException {
        for (int i = 0; i < Limit.RUN_IN; i++) {
            write();
            forcing.force(file);
        }
        final Histogram latencies = Run.histogram();
        final long startNs = System.nanoTime();
        long nowNs = startNs;
        long writes = 0;
        do {
            final long beginNs = nowNs;
            write();
            forcing.force(file);
            nowNs = System.nanoTime();
            latencies.recordValue(nowNs - beginNs);
            writes++;
        } while (writes < limit.writes() && nowNs - startNs < limit.nanos() && !stopped.getAsBoolean());
        if (queue.records() != appended) {
            throw new WrongResponseException("sync baseline appended=" + appended + " records=" + queue.records());
        }
        return new SyncedBlock(writes, writes, latencies);
    }

    private void write() {
        message.putLong(0, appended);
        queue.append(message, 0, message.capacity());
        appended++;
    }

    @Override
    public void close() {
        CloseHelper.closeAll(file, queue);
    }

    /**
     * When a block of synced writes ends. The time limit keeps a slow disk from timing out the waiting client.
     *
     * @param writes of each writer
     * @param nanos the longest duration
     */
    record Limit(int writes, long nanos) {
        /** Writes of each writer before those that count: they wake up the threads. */
        static final int RUN_IN = 3;
    }
}
