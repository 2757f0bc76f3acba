package io.fencegate.client;

import java.util.concurrent.TimeUnit;

/**
 * The settings of a client's writers.
 *
 * <p>Immutable and thread-safe.
 *
 * @param retransmitLength the bytes that each writer preallocates for unacknowledged payloads, 64 KiB to 1 GiB
 * @param writesMax the maximum pending writes per writer, 1 to 1,048,576; rounded up to a power of two
 * @param writeTimeoutNs how long a writer retries before it reports a timeout and stops, in nanoseconds; a pause of the
 *     whole process counts as at most one second
 */
public record WriterConfig(int retransmitLength, int writesMax, long writeTimeoutNs) {
    /** The smallest retransmit buffer, in bytes. It fits the longest payload. */
    public static final int RETRANSMIT_LENGTH_MIN = 1 << 16;

    /** The highest allowed value of {@link #writesMax()}. */
    public static final int WRITES_MAX_MAX = 1 << 20;

    /** The defaults: a 1 MiB buffer, 1,024 pending writes and a two-minute timeout. */
    public static final WriterConfig DEFAULT = new WriterConfig(1 << 20, 1 << 10, TimeUnit.MINUTES.toNanos(2));

    private static final int RETRANSMIT_LENGTH_MAX = 1 << 30;

    /**
     * Validates the settings.
     *
     * @param retransmitLength the bytes that each writer preallocates for unacknowledged payloads, 64 KiB to 1 GiB
     * @param writesMax the maximum pending writes per writer, 1 to 1,048,576; rounded up to a power of two
     * @param writeTimeoutNs how long a writer retries before it reports a timeout and stops, in nanoseconds; a pause of
     *     the whole process counts as at most one second
     * @throws IllegalArgumentException if a value is out of range
     */
    public WriterConfig {
        if (retransmitLength < RETRANSMIT_LENGTH_MIN || retransmitLength > RETRANSMIT_LENGTH_MAX) {
            throw new IllegalArgumentException("the retransmit buffer length is out of range: retransmitLength="
                    + retransmitLength + " min=" + RETRANSMIT_LENGTH_MIN + " max=" + RETRANSMIT_LENGTH_MAX);
        }
        if (writesMax < 1 || writesMax > WRITES_MAX_MAX) {
            throw new IllegalArgumentException("the maximum number of pending writes is out of range: writesMax="
                    + writesMax + " min=1 max=" + WRITES_MAX_MAX);
        }
        if (writeTimeoutNs <= 0) {
            throw new IllegalArgumentException("the write timeout must be positive: writeTimeoutNs=" + writeTimeoutNs);
        }
    }

    /**
     * Sets each writer's capacity.
     *
     * @param bytes the retransmit buffer length
     * @param writes the maximum number of pending writes
     * @return a copy with the change
     */
    public WriterConfig withRoom(final int bytes, final int writes) {
        return new WriterConfig(bytes, writes, writeTimeoutNs);
    }

    /**
     * Sets the write timeout.
     *
     * @param timeoutNs the timeout in nanoseconds
     * @return a copy with the change
     */
    public WriterConfig withWriteTimeout(final long timeoutNs) {
        return new WriterConfig(retransmitLength, writesMax, timeoutNs);
    }
}
