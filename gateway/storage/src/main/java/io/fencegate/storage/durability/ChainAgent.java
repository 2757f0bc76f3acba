package io.fencegate.storage.durability;

import io.fencegate.journal.Journal;
import io.fencegate.journal.chain.ChainCheckpoint;
import io.fencegate.journal.chain.ChainFiles;
import io.fencegate.journal.chain.JournalChain;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.JournalForeignException;
import io.fencegate.journal.recovery.RecordView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.EpochClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Extends the journal's hash chain once a minute, and publishes its checkpoint. A checkpoint ends with the last record
 * of a minute by the records' own times, so members publish the same ones without any message. It covers only synced
 * records, so that no crash makes it wrong.
 *
 * <p>It runs the {@link CheckpointAgent} too, and shares its thread and its pauses.
 */
public final class ChainAgent implements Agent {
    static final long INTERVAL_MS = TimeUnit.MINUTES.toMillis(1);

    /** The time that a follower gets to apply a minute's last records, and that its clock may be ahead. */
    static final long DELAY_MS = 2000;

    /** A start is left alone for this long, because clients reconnect and the write path is still being compiled. */
    static final long START_DELAY_MS = 15_000;

    /** The bytes of records that one duty cycle hashes. Bounded, because checkpoints and closing wait for it. */
    private static final long STEP_LENGTH = 32L << 20;

    private static final Logger LOGGER = LoggerFactory.getLogger(ChainAgent.class);

    private final Journal journal;
    private final ChainFiles files;
    private final JournalChain chain;
    private final CheckpointAgent checkpoints;
    private final ErrorHandler errors;
    private final EpochClock clock;
    private final long startMs;
    private long minute;

    /** The journal's end when the current minute was noticed. */
    private volatile long positionSeen;

    /** The records up to here are hashed whatever their time, which may be in the future after a step of the clock. */
    private long positionSeenBefore;

    private long positionPublished;
    private long stepLength;
    private boolean isHashing;

    /** Whether the previous minute was not finished, so that the next step publishes what there is. */
    private boolean isBehind;

    private boolean hasFailed;

    /**
     * Creates the agent.
     *
     * @param directory the journal's
     * @param errors receives the causes of failures, which are retried a minute later
     */
    public ChainAgent(
            final Journal journal,
            final Path directory,
            final CheckpointAgent checkpoints,
            final ErrorHandler errors,
            final EpochClock clock) {
        this.journal = journal;
        this.checkpoints = checkpoints;
        this.errors = errors;
        this.clock = clock;
        files = new ChainFiles(directory);
        chain = new JournalChain(directory, journal.journalId());
        startMs = clock.time();
        minute = minuteAt(startMs);
        positionSeen = journal.syncedPosition();
    }

    private static long minuteAt(final long timeMs) {
        return (timeMs - DELAY_MS) / INTERVAL_MS;
    }

    /** Returns the position up to which either agent needs the journal to be synced. Any thread. */
    public long positionToSync() {
        return Math.max(positionSeen, checkpoints.positionToSync());
    }

    @Override
    public void onStart() {
        checkpoints.onStart();
    }

    @Override
    public int doWork() {
        final int workCount = checkpoints.doWork();
        final long nowMs = clock.time();
        if (minuteAt(nowMs) != minute && Math.abs(nowMs - startMs) >= START_DELAY_MS) {
            minute = minuteAt(nowMs);
            isBehind = isHashing;
            positionSeenBefore = positionSeen;
            positionSeen = journal.position();
            isHashing = positionSeen > positionPublished;
        }
        // Retention hashes what it removes, so the chain loses nothing by giving way to it.
        if (!isHashing || journal.syncedPosition() < positionSeen || checkpoints.isUrgent() && !isBehind) {
            return workCount;
        }
        try {
            step();
            hasFailed = false;
        } catch (final IOException | UncheckedIOException | JournalCorruptException | JournalForeignException failure) {
            isHashing = false;
            onFailure(failure);
        }
        return workCount + 1;
    }

    private void step() throws IOException {
        stepLength = 0;
        final Optional<ChainCheckpoint> reached = chain.extend(positionSeen, this::isInStep);
        isHashing = stepLength > STEP_LENGTH;
        if ((!isHashing || isBehind) && reached.isPresent() && reached.get().positionLast() > positionPublished) {
            LOGGER.info("hash chain checkpoint: chain={} directory={}", reached.get(), files.journal());
            files.publish(reached.get());
            positionPublished = reached.get().positionLast();
        }
        isBehind = false;
    }

    private boolean isInStep(final RecordView record) {
        if (record.position() > positionSeenBefore
                && record.timestampNs() >= TimeUnit.MILLISECONDS.toNanos(minute * INTERVAL_MS)) {
            return false;
        }
        stepLength += record.encoded().capacity();
        return stepLength <= STEP_LENGTH;
    }

    private void onFailure(final Exception failure) {
        if (Thread.currentThread().isInterrupted()) {
            return;
        }
        errors.onError(failure);
        if (!hasFailed) {
            LOGGER.warn("cannot extend the hash chain; retrying every minute: directory={}", files.journal(), failure);
        }
        hasFailed = true;
    }

    @Override
    public String roleName() {
        return checkpoints.roleName();
    }
}
