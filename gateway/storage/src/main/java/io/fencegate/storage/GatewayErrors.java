package io.fencegate.storage;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.agrona.BufferUtil;
import org.agrona.ErrorHandler;
import org.agrona.IoUtil;
import org.agrona.concurrent.SystemEpochClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.errors.DistinctErrorLog;
import org.agrona.concurrent.errors.ErrorConsumer;
import org.agrona.concurrent.errors.ErrorLogReader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The gateway's log of distinct errors, stored in the media driver's directory for other processes to read.
 * Closing the gateway deletes the file; after a crash it remains until the next start.
 *
 * <p>Thread-safe. Created and closed by the thread that launches the gateway.
 */
public final class GatewayErrors implements ErrorHandler, AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(GatewayErrors.class);
    private static final String FILE = "fencegate-gateway-errors.dat";
    private static final int LENGTH = 64 << 10;

    /** The space for non-fatal errors. The rest is reserved, so that a fatal error always fits. */
    private static final int NON_FATAL_LENGTH = 48 << 10;

    private final File file;
    private final DistinctErrorLog nonFatal;
    private final DistinctErrorLog fatal;

    private GatewayErrors(final File file, final ByteBuffer memory) {
        this.file = file;
        nonFatal = new DistinctErrorLog(new UnsafeBuffer(memory, 0, NON_FATAL_LENGTH), SystemEpochClock.INSTANCE);
        fatal = new DistinctErrorLog(
                new UnsafeBuffer(memory, NON_FATAL_LENGTH, LENGTH - NON_FATAL_LENGTH), SystemEpochClock.INSTANCE);
    }

    /**
     * Creates an empty log, replacing any that an earlier gateway left. Call it only with the journal locked, or it
     * would replace the log of a running gateway.
     *
     * @param aeronDirectory the directory of a running media driver
     * @return the log; if the file cannot be created, it is kept in memory and other processes cannot read it
     */
    public static GatewayErrors create(final Path aeronDirectory) {
        final Path path = aeronDirectory.resolve(FILE);
        try {
            Files.deleteIfExists(path);
            return new GatewayErrors(path.toFile(), IoUtil.mapNewFile(path.toFile(), LENGTH));
        } catch (final IOException | UncheckedIOException unusable) {
            LOGGER.warn(
                    "cannot create the gateway's error log, so stat will not show its errors: file={}", path, unusable);
            return new GatewayErrors(path.toFile(), BufferUtil.allocateDirectAligned(LENGTH, Long.BYTES));
        }
    }

    /**
     * Reads a gateway's errors without disturbing it. Does nothing if there is no log.
     *
     * @param aeronDirectory the directory of the gateway's media driver
     * @param visitor called for each distinct error
     * @throws IOException if the file exists and cannot be read
     */
    public static void read(final Path aeronDirectory, final ErrorConsumer visitor) throws IOException {
        final byte[] bytes;
        try {
            bytes = Files.readAllBytes(aeronDirectory.resolve(FILE));
        } catch (final NoSuchFileException none) {
            return;
        }
        if (bytes.length == LENGTH) {
            ErrorLogReader.read(new UnsafeBuffer(bytes, 0, NON_FATAL_LENGTH), visitor);
            ErrorLogReader.read(new UnsafeBuffer(bytes, NON_FATAL_LENGTH, LENGTH - NON_FATAL_LENGTH), visitor);
        }
    }

    @Override
    public void onError(final Throwable cause) {
        nonFatal.record(cause);
    }

    /** Records an error that stops the gateway. */
    void onFatal(final Throwable cause) {
        fatal.record(cause);
    }

    @Override
    public void close() {
        IoUtil.deleteIfExists(file);
    }
}
