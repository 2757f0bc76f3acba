package io.fencegate.storage.eventloop;

import io.fencegate.codecs.packed.AppendRecords;
import io.fencegate.core.fence.OpenRequest;
import io.fencegate.core.fence.TokenCeiling;
import io.fencegate.core.fence.WriteRequest;
import io.fencegate.journal.Journal;
import io.fencegate.journal.JournalAppender;
import io.fencegate.journal.fencelog.FenceLog;
import io.fencegate.storage.durability.AppendedPosition;
import io.fencegate.storage.flow.Recorder;
import io.fencegate.storage.flow.RefusedRequest;
import io.fencegate.storage.flow.SyncProgress;
import io.fencegate.storage.session.BatchHeader;
import io.fencegate.storage.session.SessionIdentity;

/** Connects the fencing rules to a single gateway's journal and fence log. Event loop only; does not allocate. */
final class JournalRecorder implements Recorder, SyncProgress {
    private final Journal journal;
    private final JournalAppender appender;
    private final FenceLog fenceLog;
    private final AppendedPosition appended;
    private final TokenCeiling ceiling;
    private final RecordValues values = new RecordValues();

    JournalRecorder(final Journal journal, final AppendedPosition appended, final TokenCeiling ceiling) {
        this.ceiling = ceiling;
        this.journal = journal;
        this.appended = appended;
        appender = journal.appender();
        fenceLog = journal.fenceLog();
    }

    @Override
    public void onDutyCycle(final long epochNs) {
        appender.timestampNs(epochNs);
        appender.prefetch();
    }

    @Override
    public long generation() {
        return appender.generation();
    }

    @Override
    public long position() {
        return appender.position();
    }

    @Override
    public long lastLocator() {
        return appender.lastLocator();
    }

    @Override
    public boolean hasRoom(final int length) {
        return appender.hasRoom(length);
    }

    @Override
    public boolean hasRoomForFence() {
        return appender.hasRoomForFence();
    }

    @Override
    public boolean hasRoomForTrim() {
        return journal.hasRoomForTrim();
    }

    @Override
    public int recordsMax() {
        return appender.recordsMax();
    }

    @Override
    public long appendAccepted(final WriteRequest write) {
        return appender.appendAccepted(
                write.handle(),
                write.token(),
                write.sequence(),
                write.payloadCrc(),
                write.payloadBuffer(),
                write.payloadOffset(),
                write.payloadLength());
    }

    @Override
    public Room roomForBatch(final int count, final int payloadLength) {
        // Read first: a disk that has space again has a segment by then.
        final boolean isDiskFull = journal.isDiskFull();
        if (appender.hasRoomForBatch(count, payloadLength)) {
            return Room.AVAILABLE;
        }
        return isDiskFull ? Room.NONE : Room.SOON;
    }

    @Override
    public long snapshotReserveLength() {
        return journal.snapshotReserveLength();
    }

    @Override
    public Room roomInReserve(final int count, final int payloadLength) {
        if (journal.hasRoomForChunks(count, payloadLength)) {
            return Room.AVAILABLE;
        }
        return journal.requestRoomForChunks() ? Room.SOON : Room.NONE;
    }

    @Override
    public long appendBatch(final BatchHeader batch, final AppendRecords records) {
        appender.beginBatch(batch.count(), batch.payloadLength(), batch.flags());
        for (long sequence = batch.sequence(); records.next(); sequence++) {
            appender.appendInBatch(
                    batch.handle(),
                    batch.token(),
                    sequence,
                    records.payloadCrc(),
                    records.buffer(),
                    records.payloadOffset(),
                    records.payloadLength());
        }
        return appender.position();
    }

    @Override
    public long appendTrimmed(final int handle, final long token, final long offsetBefore) {
        return appender.appendTrimmed(handle, token, offsetBefore);
    }

    @Override
    public void appendFenceRaised(final int handle, final OpenRequest open) {
        appender.appendFenceRaised(values.of(handle, open));
    }

    @Override
    public void appendFenceRaised(final int handle, final OpenRequest open, final SessionIdentity identity) {
        appender.appendFenceRaised(values.of(handle, open, identity));
    }

    @Override
    public void appendReopened(final int handle, final OpenRequest open, final SessionIdentity identity) {
        appender.appendRefused(values.reopened(handle, open, identity));
    }

    @Override
    public long logFence(final int handle, final OpenRequest open) {
        ceiling.onRaised(open.token());
        return fenceLog.append(
                handle,
                open.token(),
                open.clientId(),
                open.seal(),
                open.nameBuffer(),
                open.nameOffset(),
                open.nameLength());
    }

    @Override
    public void reclaim(final int handle, final long token) {
        appender.appendFenceReclaimed(handle, token);
        fenceLog.appendReclaim(handle, token);
    }

    @Override
    public long requestFenceSync() {
        return fenceLog.appendedOffset();
    }

    @Override
    public long offsetToAwait(final long token, final long fenceOffset) {
        return ceiling.offsetToAwait(token, fenceOffset);
    }

    @Override
    public void appendRefused(final RefusedRequest refused) {
        appender.appendRefused(values.of(refused));
    }

    @Override
    public void requestSync(final long position) {
        appended.publish(position);
    }

    @Override
    public long syncedPosition() {
        return journal.syncedPosition();
    }

    @Override
    public long fenceOffsetSynced() {
        return fenceLog.syncedOffset();
    }
}
