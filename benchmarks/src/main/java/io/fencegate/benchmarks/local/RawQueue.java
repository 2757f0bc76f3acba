package io.fencegate.benchmarks.local;

import java.io.IOException;
import java.lang.ref.Reference;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import net.openhft.chronicle.bytes.BytesStore;
import net.openhft.chronicle.bytes.PointerBytesStore;
import net.openhft.chronicle.core.time.TimeProvider;
import net.openhft.chronicle.queue.ExcerptAppender;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueue;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueueBuilder;
import net.openhft.chronicle.queue.rollcycles.LargeRollCycles;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

/** A plain Chronicle queue with the journal's roll cycle and block length. It does not sync. One thread. */
public final class RawQueue implements AutoCloseable {
    private static final long BLOCK_LENGTH = 256L << 20;

    private final PointerBytesStore bytes = BytesStore.nativePointer();
    private final SingleChronicleQueue queue;
    private final ExcerptAppender appender;

    /** Creates a queue that reads no clock for a record, to be as fast as possible. */
    public RawQueue(final Path directory) {
        this(directory, fixed(System.currentTimeMillis()));
    }

    /** Creates a queue that reads a clock for each record. */
    public RawQueue(final Path directory, final TimeProvider clock) {
        queue = SingleChronicleQueueBuilder.binary(directory)
                .rollCycle(LargeRollCycles.LARGE_DAILY)
                .blockSize(BLOCK_LENGTH)
                .timeProvider(clock)
                .build();
        appender = queue.createAppender();
    }

    private static TimeProvider fixed(final long nowMs) {
        return () -> nowMs;
    }

    /** Appends some bytes of native memory as one record. */
    public void append(final DirectBuffer buffer, final int offset, final int length) {
        bytes.set(buffer.addressOffset() + offset, length);
        appender.writeBytes(bytes);
        Reference.reachabilityFence(buffer);
    }

    /** Records in it, as its own index counts them. */
    public long records() {
        return queue.rollCycle().toSequenceNumber(appender.lastIndexAppended()) + 1;
    }

    /** Opens the file that is appended to, to sync it; there is one after the first record. */
    public FileChannel file() throws IOException {
        return FileChannel.open(appender.currentFile().toPath(), StandardOpenOption.READ, StandardOpenOption.WRITE);
    }

    @Override
    public void close() {
        CloseHelper.closeAll(appender, queue);
    }
}
