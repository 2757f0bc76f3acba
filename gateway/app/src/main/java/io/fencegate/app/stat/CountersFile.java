package io.fencegate.app.stat;

import io.aeron.CncFileDescriptor;
import io.aeron.exceptions.AeronException;
import io.fencegate.client.link.FileAccess;
import java.io.File;
import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.collections.MutableInteger;
import org.agrona.concurrent.AtomicBuffer;
import org.agrona.concurrent.errors.ErrorLogReader;
import org.agrona.concurrent.ringbuffer.ManyToOneRingBuffer;
import org.agrona.concurrent.status.CountersReader;

/**
 * The counters of a living media driver and of those who use it, mapped from the driver's file: reading them costs the
 * driver nothing, and it does not notice.
 *
 * <p>One thread.
 */
final class CountersFile implements AutoCloseable {
    /** Told of each counter. */
    @FunctionalInterface
    interface Visitor {
        /**
         * A counter.
         *
         * @param typeId what it counts
         * @param key of the counter
         * @param label for people
         * @param value now
         */
        void onCounter(int typeId, DirectBuffer key, String label, long value);
    }

    /** Told of each kind of error. */
    @FunctionalInterface
    interface ErrorVisitor {
        /**
         * An error.
         *
         * @param count how often it came
         * @param error its type and message
         */
        void onError(long count, String error);
    }

    private final MappedByteBuffer mapped;
    private final CountersReader counters;
    private final AtomicBuffer errors;
    private final long pid;

    private CountersFile(
            final MappedByteBuffer mapped, final CountersReader counters, final AtomicBuffer errors, final long pid) {
        this.mapped = mapped;
        this.counters = counters;
        this.errors = errors;
        this.pid = pid;
    }

    /**
     * Maps the counters of a driver.
     *
     * @param aeronDirectory of the driver
     * @return its counters, or null if no driver lives there
     * @throws IOException if the file is there and cannot be read
     */
    static CountersFile open(final Path aeronDirectory) throws IOException {
        final File file = aeronDirectory.resolve(CncFileDescriptor.CNC_FILE).toFile();
        final Optional<String> denial = FileAccess.denial(file.toPath(), AccessMode.READ);
        if (denial.isPresent()) {
            throw new AccessDeniedException("permission denied: " + denial.get());
        }
        if (!file.exists() || file.length() < CncFileDescriptor.META_DATA_LENGTH) {
            return null;
        }
        final MappedByteBuffer mapped;
        try (FileChannel channel = FileChannel.open(file.toPath(), StandardOpenOption.READ)) {
            mapped = channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size());
        }
        mapped.order(ByteOrder.nativeOrder());
        try {
            final DirectBuffer metaData = CncFileDescriptor.createMetaDataBuffer(mapped);
            if (CncFileDescriptor.isCncFileLengthSufficient(metaData, mapped.capacity()) && isAlive(mapped, metaData)) {
                return new CountersFile(
                        mapped,
                        new CountersReader(
                                CncFileDescriptor.createCountersMetaDataBuffer(mapped, metaData),
                                CncFileDescriptor.createCountersValuesBuffer(mapped, metaData)),
                        CncFileDescriptor.createErrorLogBuffer(mapped, metaData),
                        CncFileDescriptor.pid(metaData));
            }
        } catch (final AeronException otherVersion) {
            BufferUtil.free(mapped);
            throw new IOException(otherVersion.getMessage(), otherVersion);
        }
        BufferUtil.free(mapped);
        return null;
    }

    /** A node's clock ignores steps of the wall clock, so a heartbeat that looks stale is watched for a change. */
    private static boolean isAlive(final MappedByteBuffer mapped, final DirectBuffer metaData) {
        final int version = metaData.getInt(CncFileDescriptor.cncVersionOffset(0));
        if (version == 0) {
            return false;
        }
        CncFileDescriptor.checkVersion(version);
        final ManyToOneRingBuffer commands =
                new ManyToOneRingBuffer(CncFileDescriptor.createToDriverBuffer(mapped, metaData));
        return Heartbeat.isAlive(CncFileDescriptor.pid(metaData), commands::consumerHeartbeatTime);
    }

    /** The driver's process. @return its id */
    long pid() {
        return pid;
    }

    /**
     * Reads all counters.
     *
     * @param visitor told of each
     */
    void forEach(final Visitor visitor) {
        counters.forEach((counterId, typeId, key, label) ->
                visitor.onCounter(typeId, key, label, counters.getCounterValue(counterId)));
    }

    /**
     * Reads the driver's log of distinct errors.
     *
     * @param visitor told of each
     */
    void forEachError(final ErrorVisitor visitor) {
        ErrorLogReader.read(
                errors,
                (count, firstTimestamp, lastTimestamp, exception) -> visitor.onError(count, firstLine(exception)));
    }

    /** Type and message of an error, of all that was logged of it. */
    static String firstLine(final String error) {
        return error.lines().findFirst().orElse("");
    }

    @Override
    public void close() {
        BufferUtil.free(mapped);
    }

    /** Returns a reader of the last counter of a type, which reads 0 if there is none. Valid until the close. */
    LongSupplier counter(final int typeId) {
        final MutableInteger found = new MutableInteger(CountersReader.NULL_COUNTER_ID);
        counters.forEach((counterId, type, key, label) -> found.set(type == typeId ? counterId : found.get()));
        return () -> found.get() == CountersReader.NULL_COUNTER_ID ? 0 : counters.getCounterValue(found.get());
    }
}
