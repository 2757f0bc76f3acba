package io.fencegate.benchmarks.throughput;

import io.fencegate.benchmarks.driver.Block;
import io.fencegate.benchmarks.driver.WrongResponseException;
import io.fencegate.benchmarks.local.RawQueue;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The cost of appending without Fencegate's code: the calling thread appends prepared payloads to a new queue. A record
 * has its number, modulo {@link #built()}, in its first and last eight bytes. It has a bare loop, because the load driver would
 * slow it. One thread.
 */
final class AppendBaseline implements AutoCloseable {
    private static final int BUILT_LENGTH_MAX = 256 << 10;
    private static final int RECORDS_PER_LOOK = 1 << 10;

    private final int messageLength;
    private final int built;
    private final UnsafeBuffer records;
    private final RawQueue queue;
    private long appended;

    /** Creates a queue in a new directory, for records of at least 16 bytes. */
    AppendBaseline(final Path directory, final int messageLength) {
        this.messageLength = messageLength;
        built = BUILT_LENGTH_MAX / messageLength;
        records = new UnsafeBuffer(BufferUtil.allocateDirectAligned(built * messageLength, BitUtil.CACHE_LINE_LENGTH));
        for (int i = 0; i < built; i++) {
            records.putLong(i * messageLength, i);
            records.putLong((i + 1) * messageLength - Long.BYTES, i);
        }
        queue = new RawQueue(directory);
    }

    /** Returns the number of different records. */
    int built() {
        return built;
    }

    /** Appends {@code runIn} records that do not count, and then measures {@code writes}, or fewer if stopped. */
    Block block(final long runIn, final long writes, final BooleanSupplier stopped) {
        append(runIn, stopped);
        final long startNs = System.nanoTime();
        final long counted = append(writes, stopped);
        final long nanos = System.nanoTime() - startNs;
        if (queue.records() != appended) {
            throw new WrongResponseException("baseline appended=" + appended + " records=" + queue.records());
        }
        return new Block(nanos, counted, Block.emptyHistogram(), 0);
    }

    private long append(final long count, final BooleanSupplier stopped) {
        final long first = appended;
        while (appended - first < count && !(appended > first && stopped.getAsBoolean())) {
            final long end = Math.min(first + count, appended + RECORDS_PER_LOOK);
            while (appended < end) {
                queue.append(records, (int) (appended % built) * messageLength, messageLength);
                appended++;
            }
        }
        return appended - first;
    }

    @Override
    public void close() {
        queue.close();
    }
}
