package io.fencegate.replica.service;

import io.fencegate.codecs.RecordFlags;
import io.fencegate.journal.Journal;
import io.fencegate.journal.JournalAppender;
import io.fencegate.journal.LogicalRecord;
import io.fencegate.journal.StoredRecords;
import io.fencegate.journal.recovery.Checkpoint;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.replica.state.LogPoint;
import io.fencegate.replica.state.ReplicaJournal;
import io.fencegate.replica.state.UnfitMemberException;
import io.fencegate.replica.transfer.Donor;
import io.fencegate.storage.durability.AppendedPosition;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A member's journal as the log is applied to it. The log is what makes a record durable, so the journal is synced only
 * now and then, and before a snapshot lets that log be purged.
 *
 * <p>The service thread, except for the methods of {@link Donor}.
 */
final class MemberJournal implements ReplicaJournal, Donor {
    private static final long SYNC_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    /**
     * With this much in an interval, the sync of a full segment or of a snapshot comes soon. One before that would also
     * write the pages that are prepared ahead, and make each of them fault again.
     */
    private static final long BULK_LENGTH = 4 << 20;

    private final AppendedPosition toSync = new AppendedPosition();
    private final AtomicLong lastLocator = new AtomicLong();
    private final Journal journal;
    private final JournalAppender appender;
    private final Runnable idle;
    private volatile LogPoint retiredEnd = LogPoint.NONE;
    private long intervalLength;
    private long syncedNs = System.nanoTime();

    /** {@code idle} is called while waiting for the journal's agents. */
    MemberJournal(final Journal journal, final Runnable idle) {
        this.journal = journal;
        this.idle = idle;
        appender = journal.appender();
        lastLocator.set(journal.recovered().end().locator());
    }

    LogPoint recoveredEnd() {
        final Checkpoint end = journal.recovered().end();
        final RecordView last = new RecordView();
        try (StoredRecords stored = journal.openStored()) {
            if (!stored.read(end.generation(), end.position(), end.locator(), last)) {
                throw new IllegalStateException("the journal's last record is gone: position=" + end.position());
            }
            return new LogPoint(
                    journal.journalId(),
                    end.position(),
                    new LogicalRecord().of(last).fingerprint());
        }
    }

    @Override
    public void beginBatch(final int count, final int payloadLength) {
        while (!appender.hasRoomForBatch(count, payloadLength)) {
            awaitRoom();
        }
        appender.beginBatch(count, payloadLength, RecordFlags.NONE);
    }

    @Override
    public long append(final RecordView record) {
        final boolean isAlone = record.batchCount() <= 1;
        while (isAlone && !appender.hasRoom(record.bytes().capacity())) {
            awaitRoom();
        }
        appender.appendReplicated(record);
        intervalLength += record.bytes().capacity();
        if (isAlone || record.isBatchEnd()) {
            // A peer's copy ends here.
            lastLocator.setRelease(appender.lastLocator());
        }
        return appender.lastLocator();
    }

    private void awaitRoom() {
        if (journal.isDiskFull()) {
            throw new UnfitMemberException("the disk is full, so this member cannot store the cluster's records:"
                    + " position=" + (appender.position() + 1));
        }
        idle.run();
    }

    AppendedPosition toSync() {
        return toSync;
    }

    void syncIfDue(final long nowNs) {
        if (nowNs - syncedNs >= SYNC_INTERVAL_NS) {
            syncedNs = nowNs;
            if (intervalLength < BULK_LENGTH) {
                toSync.publish(appender.position());
            }
            intervalLength = 0;
        }
    }

    void awaitSync() {
        toSync.publish(appender.position());
        while (journal.syncedPosition() < appender.position()) {
            idle.run();
        }
    }

    /** Records the last record of the retired log, up to which the journal is synced. */
    void onRetired(final LogPoint end) {
        retiredEnd = end;
    }

    boolean isRetired() {
        return retiredEnd != LogPoint.NONE;
    }

    @Override
    public LogPoint retiredEnd() {
        // A journal that goes on beyond the log has diverged.
        final LogPoint end = retiredEnd;
        return end.position() == journal.position() ? end : LogPoint.NONE;
    }

    @Override
    public long generation() {
        return journal.generation();
    }

    @Override
    public long position() {
        return journal.position();
    }

    @Override
    public long lastLocator() {
        return lastLocator.getAcquire();
    }
}
