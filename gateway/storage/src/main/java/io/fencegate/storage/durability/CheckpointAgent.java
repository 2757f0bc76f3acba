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
import io.fencegate.journal.segment.DiskReserve;
import java.io.File;
import java.io.UncheckedIOException;
import java.util.concurrent.TimeUnit;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes periodic checkpoints, so that recovery replays few records however long the journal is, and applies retention
 * after each. It reads the journal's files as another process would, so it never blocks the event loop or waits for it.
 *
 * <p>If it runs out of space or cannot open a file, the previous checkpoint stays and it retries later. Damage that
 * would fail the next start stops the gateway. An interrupt aborts the work in progress, and the previous checkpoint
 * stays.
 *
 * <p>Has its own thread.
 */
public final class CheckpointAgent implements Agent {
    public static final String ROLE_NAME = "gate-checkpoint";

    /** The pause between idle duty cycles. */
    public static final long IDLE_MS = 20;

    private static final long REST_US = 200;

    private static final Logger LOGGER = LoggerFactory.getLogger(CheckpointAgent.class);
    private static final long INTERVAL_NS = 10_000_000_000L;

    /** The shortest interval between checkpoints that are due because the journal has outgrown its limit. */
    private static final long GROWTH_INTERVAL_NS = 200_000_000L;

    private static final long SPACE_INTERVAL_NS = 1_000_000_000L;

    /** The longest that a trim or deletion waits for a checkpoint while it could free much kept data. */
    private static final long EXCESS_INTERVAL_NS = 60_000_000_000L;

    /**
     * The bytes of records after which a checkpoint is due, however few the records and however recent the last one.
     */
    private static final long BACKLOG_LENGTH_MAX = 256L << 20;

    /** At this multiple of that backlog the agent stops resting, so that a fast writer does not outrun it. */
    private static final int HURRY_FACTOR = 4;

    /** A checkpoint is due after this share of the retained bytes, so that retention can remove older history. */
    private static final int GROWTH_SHARE = 16;

    /** The agent stops resting while retention lags behind the writers by this share of the retained bytes. */
    private static final int LAG_SHARE = 8;

    /** A checkpoint is due after this share of the retained time. */
    private static final int AGE_SHARE = 8;

    /**
     * The bytes of history that one duty cycle reads and removes. Bounded, because closing the gateway waits for it.
     */
    private static final long TRIM_LENGTH = 256L << 20;

    private final Journal journal;
    private final JournalConfig config;
    private final CheckpointCounters counters;
    private final ErrorHandler errors;
    private final NanoClock clock;
    private final RetentionClock retentionClock;
    private final JournalRetention retention;
    private final KeptDataMonitor keptData;
    private final long backlogLengthMax;
    private final File directory;
    private final long freeLengthMin;
    private Checkpoint last;
    private int segmentLast;

    /** The segment up to which retention has made room for what was written. */
    private int segmentRetained;

    private boolean isTrimming;

    /** Whether retention has not run since the last checkpoint, or its last step has left much to remove. */
    private boolean hasTrimBacklog;

    private boolean isMissed;

    /** A member's journal is not full yet when its leader refuses writes, so the free space counts too. */
    private boolean isLowOnSpace;

    private long spaceCheckedNs;
    private long positionFirst;
    private long triedNs;
    private long writtenNs;
    private long syncRequestedNs;
    private volatile long positionToSync;

    /**
     * Creates the agent.
     *
     * @param counters receive postponed checkpoints and the size of the kept files
     * @param errors receives the causes of failed checkpoints and of failed retention
     */
    public CheckpointAgent(
            final Journal journal,
            final JournalConfig config,
            final CheckpointCounters counters,
            final ErrorHandler errors,
            final NanoClock clock) {
        this(journal, config, counters, errors, clock, BACKLOG_LENGTH_MAX);
    }

    CheckpointAgent(
            final Journal journal,
            final JournalConfig config,
            final CheckpointCounters counters,
            final ErrorHandler errors,
            final NanoClock clock,
            final long backlogLengthMax) {
        this.backlogLengthMax = backlogLengthMax;
        this.journal = journal;
        this.config = config;
        this.counters = counters;
        this.errors = errors;
        this.clock = clock;
        retention = JournalRetention.withoutWaiting(config);
        directory = config.directory().toFile();
        freeLengthMin = new DiskReserve(config.freeFloorBytes(), config.segmentLength()).writeFloor();
        keptData = new KeptDataMonitor(config, counters);
        last = journal.recovered().end();
        segmentLast = journal.segment();
        segmentRetained = segmentLast;
        triedNs = clock.nanoTime();
        writtenNs = triedNs;
        spaceCheckedNs = triedNs;
        syncRequestedNs = triedNs;
        final long lastUsedNs = TimeUnit.MILLISECONDS.toNanos(journal.lastUsedMs());
        retentionClock = new RetentionClock(Math.min(lastUsedNs, wallNs()), triedNs, config.retainedNs());
    }

    @Override
    public void onStart() {
        Background.enter(REST_US, this::isUrgent);
        keptData.update(clock.nanoTime());
    }

    /** Returns whether the writers outrun the checkpoints or retention, so that the agent must not rest. */
    boolean isUrgent() {
        // Up to one segment and one checkpoint's length are written before retention is even due.
        final long lagMax = Math.max(
                config.retainedBytes() / LAG_SHARE, 2 * Math.max(config.segmentLength(), checkpointLengthMax()));
        return (journal.segment() - segmentRetained) * config.segmentLength() >= lagMax
                || journal.lengthAfter(last) >= HURRY_FACTOR * backlogLimit();
    }

    @Override
    public int doWork() {
        final long nowNs = clock.nanoTime();
        if (nowNs - spaceCheckedNs >= SPACE_INTERVAL_NS) {
            spaceCheckedNs = nowNs;
            isLowOnSpace = directory.getUsableSpace() < freeLengthMin;
        }
        final long waitedNs = nowNs - syncRequestedNs;
        if (isDiskFull() ? waitedNs >= INTERVAL_NS : isKeptDataLarge() && waitedNs >= EXCESS_INTERVAL_NS) {
            syncRequestedNs = nowNs;
            positionToSync = journal.position();
        }
        if (isCheckpointDue(nowNs)) {
            return writeCheckpoint(nowNs);
        }
        if (isTrimming) {
            // Retention may take hours, so checkpoints continue between its steps.
            isTrimming = trim();
            keptData.update(nowNs);
            return 1;
        }
        return 0;
    }

    /**
     * Returns the position up to which the journal should be synced. A trim or deletion frees space only once a
     * checkpoint covers it, and may be in a segment that is never filled. This agent cannot sync it, because an
     * interrupt would close the segment. Any thread.
     */
    public long positionToSync() {
        return positionToSync;
    }

    private boolean isCheckpointDue(final long nowNs) {
        final long synced = journal.syncedPosition();
        final boolean isBacklogLong = synced > last.position() && journal.lengthAfter(last) >= backlogLimit();
        if (nowNs - triedNs < INTERVAL_NS) {
            final boolean isOutgrown = nowNs - triedNs >= GROWTH_INTERVAL_NS
                    && hasGrown()
                    && journal.lengthAfter(last) >= checkpointLengthMax();
            // Back-to-back checkpoints would leave retention no time.
            return (isBacklogLong || isOutgrown) && !isMissed && !hasTrimBacklog;
        }
        return isBacklogLong || last.isOverdue(synced) || isRetentionDue(nowNs);
    }

    /**
     * A checkpoint of many resources is itself long, and is worth writing only for at least as many bytes of records.
     */
    private long backlogLimit() {
        return Math.max(backlogLengthMax, checkpointLengthMax());
    }

    private long checkpointLengthMax() {
        return (long) last.resources() * JournalLimits.RESOURCE_LENGTH_MAX;
    }

    private int writeCheckpoint(final long nowNs) {
        final int segment = journal.segment();
        try {
            last = JournalCheckpoint.write(config.directory(), isSpaceNeeded() ? 0 : config.freeFloorBytes());
            segmentLast = segment;
            writtenNs = nowNs;
            isMissed = false;
        } catch (final UncheckedIOException e) {
            if (Thread.currentThread().isInterrupted()) {
                return 0;
            }
            counters.countMissedCheckpoint();
            errors.onError(e);
            if (!isMissed) {
                LOGGER.warn(
                        "cannot write a checkpoint; keeping the previous one and retrying later: directory={}",
                        config.directory(),
                        e);
            }
            isMissed = true;
        }
        // Also after a failed checkpoint: retention may free the space that the next one needs.
        isTrimming = config.isTrimmed();
        hasTrimBacklog = isTrimming;
        if (!isTrimming) {
            // A command may have applied retention.
            keptData.update(nowNs);
        }
        triedNs = clock.nanoTime();
        return 1;
    }

    /** Returns whether enough was written, or enough time has passed, that retention may have history to remove. */
    private boolean isRetentionDue(final long nowNs) {
        final boolean mayShrinkKept = positionToSync > last.position() && journal.syncedPosition() >= positionToSync;
        return hasGrown() || nowNs - writtenNs >= config.retainedNs() / AGE_SHARE || isSpaceNeeded() || mayShrinkKept;
    }

    private boolean isKeptDataLarge() {
        return keptData.length() > config.retainedBytes() / GROWTH_SHARE;
    }

    private boolean hasGrown() {
        final int segments = journal.segment() - segmentLast;
        return segments > 0 && segments * config.segmentLength() >= config.retainedBytes() / GROWTH_SHARE;
    }

    /**
     * Returns whether the disk is full and retention could help. A small checkpoint can let it remove many segments.
     */
    private boolean isSpaceNeeded() {
        return config.isTrimmed() && isDiskFull();
    }

    private boolean isDiskFull() {
        return isLowOnSpace || journal.isDiskFull();
    }

    /** Removes some old history. Returns false if there is no more. */
    private boolean trim() {
        final int segment = journal.segment();
        int segmentReached = segment;
        hasTrimBacklog = false;
        try {
            JournalRetention.Removed removed = retention.keepWithinLimit(config, TRIM_LENGTH);
            if (config.retainedNs() < JournalConfig.RETAINED_NS_ALL) {
                final long sinceNs = retentionClock.at(wallNs(), clock.nanoTime()) - config.retainedNs();
                removed = removed.and(retention.keepSince(sinceNs, TRIM_LENGTH));
            }
            if (removed.segments() > 0) {
                LOGGER.info(
                        "retention removed old history: positionFirst={} segments={} bytes={}",
                        removed.positionFirst(),
                        removed.segments(),
                        removed.bytes());
            }
            if (removed.bytes() >= TRIM_LENGTH) {
                hasTrimBacklog = true;
                segmentReached = Math.min(segment, segmentRetained + removed.segments());
            }
            final boolean isLater = removed.positionFirst() > positionFirst;
            positionFirst = removed.positionFirst();
            return isLater;
        } catch (final UncheckedIOException | JournalCorruptException | JournalForeignException e) {
            if (Thread.currentThread().isInterrupted()) {
                return false;
            }
            errors.onError(e);
            // Recovery does not read that history, so keep serving, and leave the files for the operator to inspect.
            LOGGER.warn("retention failed to remove old history: directory={}", config.directory(), e);
            return false;
        } finally {
            segmentRetained = segmentReached;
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
