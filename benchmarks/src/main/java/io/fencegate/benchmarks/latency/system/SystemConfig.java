package io.fencegate.benchmarks.latency.system;

import io.fencegate.benchmarks.run.Idling;
import io.fencegate.journal.JournalConfig;
import io.fencegate.storage.durability.Durability;
import io.fencegate.storage.session.SessionLimits;
import java.nio.file.Path;

/**
 * What subjects that are measured side by side have in common, and what only the gateway needs. Immutable.
 *
 * @param driver that all use
 * @param directory that holds the journal of each
 * @param messageLength bytes that a user wants to have written, at least 16
 * @param idling of the client's thread and of the other one of the subject
 * @param writers each with a session of its own; the floor has one
 * @param durability of the gateway's writes; the floor appends and does not sync
 * @param sessions what the gateway allows
 * @param segmentLength of the gateway's journal, in bytes
 */
public record SystemConfig(
        LatencyDriver driver,
        Path directory,
        int messageLength,
        Idling idling,
        int writers,
        Durability durability,
        SessionLimits sessions,
        long segmentLength) {
    /** Bytes of a journal mapped at a time, in all subjects. */
    public static final long JOURNAL_BLOCK_LENGTH = 256L << 20;

    /** Checks the limits. */
    public SystemConfig {
        if (messageLength < 2 * Long.BYTES) {
            throw new IllegalArgumentException("messages are too short to be unique: messageLength=" + messageLength);
        }
        if (writers < 1 || writers > sessions.sessionsMax()) {
            throw new IllegalArgumentException(
                    "invalid number of writers: writers=" + writers + " sessionsMax=" + sessions.sessionsMax());
        }
    }

    /**
     * One writer, answered from the page cache.
     *
     * @param driver that all use
     * @param directory that holds the journal of each
     * @param messageLength bytes that a user wants to have written, at least 16
     * @param idling of the client's thread and of the other one of the subject
     * @return the configuration
     */
    public static SystemConfig of(
            final LatencyDriver driver, final Path directory, final int messageLength, final Idling idling) {
        return new SystemConfig(
                driver,
                directory,
                messageLength,
                idling,
                1,
                Durability.PROCESS,
                SessionLimits.DEFAULT,
                JournalConfig.SEGMENT_LENGTH_DEFAULT);
    }

    /** The same with other writers. @param count of them @param level that their answers wait for @return a copy */
    public SystemConfig withWriters(final int count, final Durability level) {
        return new SystemConfig(driver, directory, messageLength, idling, count, level, sessions, segmentLength);
    }

    /** The same with other limits. @param limits of sessions @return a copy */
    public SystemConfig withSessions(final SessionLimits limits) {
        return new SystemConfig(driver, directory, messageLength, idling, writers, durability, limits, segmentLength);
    }

    /** The same with other segments. @param length of them in bytes @return a copy */
    public SystemConfig withSegments(final long length) {
        return new SystemConfig(driver, directory, messageLength, idling, writers, durability, sessions, length);
    }
}
