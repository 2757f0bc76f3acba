package io.fencegate.benchmarks.throughput;

import io.fencegate.benchmarks.driver.Block;
import io.fencegate.benchmarks.driver.BlockingCalls;
import io.fencegate.benchmarks.driver.WrongResponseException;
import io.fencegate.benchmarks.local.RawQueue;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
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

    /** Measures one block of at most so many writes and nanoseconds. */
    SyncedBlock block(final long writes, final long durationNs) throws Exception {
        final Block block = BlockingCalls.driver(this::writeAndSync, 0).block(writes, durationNs);
        if (queue.records() != appended) {
            throw new WrongResponseException("sync baseline appended=" + appended + " records=" + queue.records());
        }
        return new SyncedBlock(block, block.exchanges());
    }

    private void writeAndSync() throws IOException {
        write();
        forcing.force(file);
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
}
