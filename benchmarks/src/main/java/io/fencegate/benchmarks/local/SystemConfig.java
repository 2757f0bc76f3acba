package io.fencegate.benchmarks.local;

import io.fencegate.benchmarks.run.Idling;
import io.fencegate.journal.JournalConfig;
import io.fencegate.storage.durability.Durability;
import io.fencegate.storage.session.SessionLimits;
import java.nio.file.Path;

/**
 * The configuration that a gateway and its baseline share, and what only the gateway needs. Immutable.
 *
 * @param driver that both use
 * @param directory that holds the journal of each
 * @param messageLength the payload's bytes, at least 16
 * @param idling of the client thread and the server thread
 * @param writers each with its own resource; the baseline has one
 * @param durability of the gateway's writes; the baseline does not sync
 * @param sessions the gateway's limits
 * @param segmentLength of the gateway's journal, in bytes
 */
public record SystemConfig(
        InProcessDriver driver,
        Path directory,
        int messageLength,
        Idling idling,
        int writers,
        Durability durability,
        SessionLimits sessions,
        long segmentLength) {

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

    /** Returns the configuration for one writer and {@code process} durability. */
    public static SystemConfig of(
            final InProcessDriver driver, final Path directory, final int messageLength, final Idling idling) {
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

    /** Returns the directory of the gateway's journal. */
    public Path journal() {
        return directory.resolve("gateway");
    }

    public SystemConfig withWriters(final int count, final Durability level) {
        return new SystemConfig(driver, directory, messageLength, idling, count, level, sessions, segmentLength);
    }

    public SystemConfig withSessions(final SessionLimits limits) {
        return new SystemConfig(driver, directory, messageLength, idling, writers, durability, limits, segmentLength);
    }

    public SystemConfig withSegments(final long length) {
        return new SystemConfig(driver, directory, messageLength, idling, writers, durability, sessions, length);
    }
}
