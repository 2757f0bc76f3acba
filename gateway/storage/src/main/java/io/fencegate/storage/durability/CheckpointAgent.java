package io.fencegate.storage.durability;

import io.fencegate.codecs.JournalLimits;
import io.fencegate.journal.Journal;
import io.fencegate.journal.JournalCheckpoint;
import io.fencegate.journal.JournalConfig;
import io.fencegate.journal.JournalRetention;
import io.fencegate.journal.disk.Background;
import io.fencegate.journal.recovery.Checkpoint;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.JournalForeignException;
import java.io.UncheckedIOException;
import java.util.concurrent.TimeUnit;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a checkpoint now and then, so that a start replays little however long the journal is. It reads what is on disk
 * as any other process could, and never waits for the line or keeps it waiting. Without space, or files that may be
 * opened, the older checkpoint counts, and it tries again later; damage that would stop the next start ends the gateway.
 * Behind a checkpoint it removes old history, where the journal is not to grow for ever. An interrupt ends what it is doing: the
 * older checkpoint counts.
 *
 * <p>Always has a thread of its own.
 */
public final class CheckpointAgent implements Agent {
    /** Name of the agent that writes checkpoints and its thread. */
    public static final String ROLE_NAME = "gate-checkpoint";

    /** How long its thread sleeps between two looks, in milliseconds. */
    public static final long IDLE_MS = 20;

    private static final long REST_US = 200;

    private static final Logger LOGGER = LoggerFactory.getLogger(CheckpointAgent.class);
    private static final long INTERVAL_NS = 10_000_000_000L;

    /** The bytes of records after which a checkpoint is due, however few the records and however recent the last one. */
    private static final long BACKLOG_LENGTH_MAX = 256L << 20;

    /** At this multiple of that backlog the agent stops resting, so that a fast writer does not outrun it. */
    private static final int HURRY_FACTOR = 4;

    /** By which part of what is retained the journal may grow before a checkpoint lets older history go. */
    private static final int GROWTH_SHARE = 8;

    /** History that is read and removed in one duty cycle, in bytes: whoever ends the gateway waits for it. */
    private static final long TRIM_LENGTH = 256L << 20;

    private final Journal journal;
    private final JournalConfig config;
    private final Runnable onMissed;
    private final ErrorHandler errors;
    private final NanoClock clock;
    private final LastingTime time;
    private final long backlogLengthMax;
    private Checkpoint last;
    private int segmentLast;
    private boolean isTrimming;
    private boolean isMissed;
    private long positionFirst;
    private long triedNs;
    private long writtenNs;

    /**
     * Writes checkpoints of one journal.
     *
     * @param journal that is being written
     * @param config of the journal
     * @param onMissed told of every checkpoint that could not be written for now
     * @param errors told of why, and of history that could not be removed
     * @param clock that only rises
     */
    public CheckpointAgent(
            final Journal journal,
            final JournalConfig config,
            final Runnable onMissed,
            final ErrorHandler errors,
            final NanoClock clock) {
        this(journal, config, onMissed, errors, clock, BACKLOG_LENGTH_MAX);
    }

    CheckpointAgent(
            final Journal journal,
            final JournalConfig config,
            final Runnable onMissed,
            final ErrorHandler errors,
            final NanoClock clock,
            final long backlogLengthMax) {
        this.backlogLengthMax = backlogLengthMax;
        this.journal = journal;
        this.config = config;
        this.onMissed = onMissed;
        this.errors = errors;
        this.clock = clock;
        last = journal.recovered().end();
        segmentLast = journal.segment();
        triedNs = clock.nanoTime();
        writtenNs = triedNs;
        final long lastUsedNs = TimeUnit.MILLISECONDS.toNanos(journal.lastUsedMs());
        time = new LastingTime(Math.min(lastUsedNs, wallNs()), triedNs, config.retainedNs());
    }

    @Override
    public void onStart() {
        Background.enter(REST_US, () -> journal.lengthAfter(last) >= HURRY_FACTOR * backlogLimit());
    }

    @Override
    public int doWork() {
        final long nowNs = clock.nanoTime();
        if (isCheckpointDue(nowNs)) {
            return writeCheckpoint(nowNs);
        }
        if (isTrimming) {
            // There may be hours of it: checkpoints go on meanwhile.
            isTrimming = trim();
            return 1;
        }
        return 0;
    }

    private boolean isCheckpointDue(final long nowNs) {
        final long synced = journal.syncedPosition();
        final boolean isBacklogLong = synced > last.position() && journal.lengthAfter(last) >= backlogLimit();
        if (nowNs - triedNs < INTERVAL_NS) {
            // Back-to-back checkpoints would leave retention no time.
            return isBacklogLong && !isMissed && !isTrimming;
        }
        return isBacklogLong || last.isOverdue(synced) || isGrown(nowNs);
    }

    /** A checkpoint of many resources is itself long, and is worth writing only for at least as many bytes of records. */
    private long backlogLimit() {
        return Math.max(backlogLengthMax, (long) last.resources() * JournalLimits.RESOURCE_LENGTH_MAX);
    }

    private int writeCheckpoint(final long nowNs) {
        final int segment = journal.segment();
        try {
            last = JournalCheckpoint.write(config.directory(), isSpaceWanted() ? 0 : config.freeFloorBytes());
            segmentLast = segment;
            writtenNs = nowNs;
            isMissed = false;
        } catch (final UncheckedIOException e) {
            if (Thread.currentThread().isInterrupted()) {
                return 0;
            }
            onMissed.run();
            errors.onError(e);
            if (!isMissed) {
                LOGGER.warn(
                        "cannot write a checkpoint; keeping the previous one and retrying later: directory={}",
                        config.directory(),
                        e);
            }
            isMissed = true;
        }
        // Also behind the older one: that may give back the space which the next one needs.
        isTrimming = config.isTrimmed();
        triedNs = clock.nanoTime();
        return 1;
    }

    /** Whether so much was written, or so much time has gone by, that older history may have to go. */
    private boolean isGrown(final long nowNs) {
        final int segments = journal.segment() - segmentLast;
        return segments > 0 && segments * config.segmentLength() >= config.retainedBytes() / GROWTH_SHARE
                || nowNs - writtenNs >= config.retainedNs() / GROWTH_SHARE
                || isSpaceWanted();
    }

    /** Whether the disk is full, and retention may change that: a checkpoint is small, and lets much go. */
    private boolean isSpaceWanted() {
        return config.isTrimmed() && journal.isDiskFull();
    }

    /** Removes a part of the old history; false if there is no more. */
    private boolean trim() {
        try {
            final JournalRetention retention = new JournalRetention(config.directory());
            JournalRetention.Removed removed = retention.keepLast(config.retainedBytes(), TRIM_LENGTH);
            if (config.retainedNs() < JournalConfig.RETAINED_NS_ALL) {
                final long sinceNs = time.at(wallNs(), clock.nanoTime()) - config.retainedNs();
                removed = removed.and(retention.keepSince(sinceNs, TRIM_LENGTH));
            }
            if (removed.segments() > 0) {
                LOGGER.info("retention removed old history: {}", removed);
            }
            final boolean isLater = removed.positionFirst() > positionFirst;
            positionFirst = removed.positionFirst();
            return isLater;
        } catch (final UncheckedIOException | JournalCorruptException | JournalForeignException e) {
            if (Thread.currentThread().isInterrupted()) {
                return false;
            }
            errors.onError(e);
            // What is damaged there no start reads: the gateway serves on, and an operator has the evidence.
            LOGGER.warn("retention failed to remove old history: directory={}", config.directory(), e);
            return false;
        }
    }

    private static long wallNs() {
        return TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
    }

    @Override
    public String roleName() {
        return ROLE_NAME;
    }
}
