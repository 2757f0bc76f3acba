package io.fencegate.assembly.driver;

import io.aeron.CncFileDescriptor;
import io.aeron.driver.Configuration;
import io.fencegate.journal.disk.FileSpace;
import java.nio.MappedByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.ThreadFactory;
import org.agrona.DirectBuffer;
import org.agrona.IoUtil;
import org.agrona.concurrent.status.CountersReader;

/**
 * Returns the shared memory of a new media driver's unused counters to the kernel. Aeron fills 40 MiB for 65,536 counters,
 * and a server with few connections uses a few hundred. All stay available, and get their pages at first use, as sparse
 * log buffers do. Nothing is freed if {@code aeron.counters.buffer.length} is set, as it is on a small file system.
 *
 * <p>Thread-safe.
 */
public final class UnusedCounters {
    /** These stay allocated, so that a node's own streams get their counters even if the file system is full. */
    private static final int KEPT = 1024;

    private UnusedCounters() {}

    /**
     * Wraps the factory of the thread that runs a driver's conductor. When Aeron calls it, the driver's files exist, and
     * nothing can allocate a counter.
     */
    public static ThreadFactory freeingBefore(final ThreadFactory conductor, final Path aeronDirectory) {
        return task -> {
            if (System.getProperty(Configuration.COUNTERS_VALUES_BUFFER_LENGTH_PROP_NAME) == null) {
                free(aeronDirectory.resolve(CncFileDescriptor.CNC_FILE));
            }
            return conductor.newThread(task);
        };
    }

    static void free(final Path file) {
        final MappedByteBuffer mapped = IoUtil.mapExistingFile(file.toFile(), CncFileDescriptor.CNC_FILE);
        try {
            final DirectBuffer header = CncFileDescriptor.createMetaDataBuffer(mapped);
            final DirectBuffer labels = CncFileDescriptor.createCountersMetaDataBuffer(mapped, header);
            final DirectBuffer values = CncFileDescriptor.createCountersValuesBuffer(mapped, header);
            if (labels.getInt(CountersReader.metaDataOffset(KEPT)) == CountersReader.RECORD_UNUSED) {
                freeFrom(file, labels, CountersReader.metaDataOffset(KEPT));
                freeFrom(file, values, CountersReader.counterOffset(KEPT));
            }
        } finally {
            IoUtil.unmap(mapped);
        }
    }

    private static void freeFrom(final Path file, final DirectBuffer part, final int offset) {
        FileSpace.tryPunchHole(file, (long) part.wrapAdjustment() + offset, part.capacity() - offset);
    }
}
