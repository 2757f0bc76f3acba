package io.fencegate.transport.driver;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.buffer.FileStoreLogFactory;
import io.aeron.driver.buffer.LogFactory;
import io.aeron.driver.buffer.RawLog;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.aeron.logbuffer.LogBufferDescriptor;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;
import org.agrona.concurrent.status.CountersReader;

/**
 * Creates the log buffers of a media driver that is shared with a group, or short of shared memory. Log buffers are
 * sparse, and writing to one on a full file system raises SIGBUS, so those that might not fit go to another directory.
 *
 * <p>It calls the package-private {@code MediaDriver.Context.logFactory}. No upstream issue is known.
 *
 * <p>Used by the main thread and the driver's conductor.
 */
public final class DriverLogs implements LogFactory {
    private final MediaDriver.Context context;
    private final Optional<Group> group;
    private final Optional<Overflow> overflow;
    private AtomicCounter mappedBytes;
    private LogFactory inMemory;
    private LogFactory onDisk;

    /**
     * The location of log buffers that do not fit in shared memory.
     *
     * @param directory used only by this driver; it is emptied at start and removed on close
     * @param mappedBytesMax how much the driver may map in shared memory
     * @param onCreated restricts access to the directory, before it holds a log buffer
     * @param deletion deletes the directory with its contents, if it exists
     */
    public record Overflow(Path directory, long mappedBytesMax, Consumer<Path> onCreated, Consumer<Path> deletion) {}

    /** Gives other users access to the driver's files. */
    public interface Group {
        /** Shares a directory of a launched driver, and the files in it. */
        void shareDirectory(Path directory);

        /** Shares a new log buffer before a client can see it, or throws an {@link UncheckedIOException}. */
        void shareLog(Path file);
    }

    private DriverLogs(
            final MediaDriver.Context context, final Optional<Group> group, final Optional<Overflow> overflow) {
        this.context = context;
        this.group = group;
        this.overflow = overflow;
    }

    /** Installs the factory in a driver that is not launched yet. Call {@link #onLaunched()} after the launch. */
    public static DriverLogs install(
            final MediaDriver.Context context, final Optional<Group> group, final Optional<Overflow> overflow) {
        final DriverLogs logs = new DriverLogs(context, group, overflow);
        DriverInternals.check();
        DriverInternals.setLogFactory(context, logs);
        return logs;
    }

    /** Creates the directory of the logs, and shares the driver's files. */
    public synchronized void onLaunched() {
        open();
        group.ifPresent(shared -> shared.shareDirectory(Path.of(context.aeronDirectoryName())));
    }

    @Override
    public RawLog newPublication(final long correlationId, final int termLength, final boolean isSparse) {
        return share(choose(termLength).newPublication(correlationId, termLength, isSparse));
    }

    @Override
    public RawLog newImage(final long correlationId, final int termLength, final boolean isSparse) {
        return share(choose(termLength).newImage(correlationId, termLength, isSparse));
    }

    @Override
    public void close() {
        deleteOverflow();
    }

    private synchronized LogFactory choose(final int termLength) {
        open();
        final long needed =
                mappedBytes.get() + LogBufferDescriptor.computeLogLength(termLength, context.filePageSize());
        return overflow.isPresent() && needed > overflow.get().mappedBytesMax() ? onDisk() : inMemory;
    }

    /** Most drivers never need the directory, and a proxy may have no writable one. */
    private LogFactory onDisk() {
        if (onDisk == null) {
            final Path directory = overflow.orElseThrow().directory();
            final UnsafeBuffer unreported = new UnsafeBuffer(ByteBuffer.allocateDirect(CountersReader.COUNTER_LENGTH));
            final LogFactory created = factory(directory.toString(), new AtomicCounter(unreported, 0));
            overflow.get().onCreated().accept(directory);
            group.ifPresent(shared -> shared.shareDirectory(directory));
            onDisk = created;
        }
        return onDisk;
    }

    /** Runs at first use, since the driver's counters do not exist before its launch. */
    private void open() {
        if (inMemory != null) {
            return;
        }
        mappedBytes = context.systemCounters().get(SystemCounterDescriptor.BYTES_CURRENTLY_MAPPED);
        deleteOverflow();
        inMemory = factory(context.aeronDirectoryName(), mappedBytes);
    }

    private void deleteOverflow() {
        overflow.ifPresent(location -> location.deletion().accept(location.directory()));
    }

    private LogFactory factory(final String directory, final AtomicCounter counter) {
        return new FileStoreLogFactory(
                directory,
                context.filePageSize(),
                context.performStorageChecks(),
                context.lowStorageWarningThreshold(),
                context.errorHandler(),
                counter);
    }

    private RawLog share(final RawLog log) {
        try {
            group.ifPresent(shared -> shared.shareLog(Path.of(log.fileName())));
            return log;
        } catch (final UncheckedIOException refused) {
            log.close();
            throw refused;
        }
    }
}
