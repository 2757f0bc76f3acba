package io.fencegate.storage.flow;

import io.fencegate.codecs.JournalLimits;
import io.fencegate.codecs.packed.AppendRecords;
import io.fencegate.core.fence.OpenRequest;
import io.fencegate.core.fence.WriteRequest;
import io.fencegate.storage.session.BatchHeader;
import java.util.ArrayList;
import java.util.List;

/** A journal and a fence log in memory that write every effect into a list, and are synced by hand. */
final class MemoryRecorder implements Recorder, SyncProgress {
    private static final int ENTRY_LENGTH = 10;

    final List<String> refusedLabels = new ArrayList<>();

    private final List<String> effects;
    boolean hasRoom = true;
    Room roomForBatch = Room.AVAILABLE;
    boolean hasRoomForFence = true;
    long snapshotReserveLength;
    int recordsMax = Integer.MAX_VALUE;
    long epochNs;
    private long position = 1;
    private long fenceOffset;
    private long syncedPosition = 1;
    private long fenceOffsetSynced;

    MemoryRecorder(final List<String> effects) {
        this.effects = effects;
    }

    void syncRecords() {
        syncedPosition = position;
    }

    void syncFences() {
        fenceOffsetSynced = fenceOffset;
    }

    @Override
    public void onDutyCycle(final long epochNs) {
        this.epochNs = epochNs;
    }

    @Override
    public long generation() {
        return 1;
    }

    @Override
    public long position() {
        return position;
    }

    @Override
    public long lastLocator() {
        return position * 100;
    }

    @Override
    public boolean hasRoom(final int length) {
        return hasRoom;
    }

    @Override
    public boolean hasRoomForFence() {
        return hasRoomForFence;
    }

    @Override
    public int recordsMax() {
        return recordsMax;
    }

    @Override
    public long appendAccepted(final WriteRequest write) {
        effects.add("journal write " + write.sequence());
        return ++position;
    }

    @Override
    public Room roomForBatch(final int count, final int payloadLength) {
        return roomForBatch;
    }

    @Override
    public long snapshotReserveLength() {
        return snapshotReserveLength;
    }

    @Override
    public Room roomInReserve(final int count, final int payloadLength) {
        snapshotReserveLength -= (long) count * JournalLimits.APPENDED_FIXED_LENGTH + payloadLength;
        return Room.AVAILABLE;
    }

    @Override
    public long appendBatch(final BatchHeader batch, final AppendRecords records) {
        final List<String> payloads = new ArrayList<>();
        while (records.next()) {
            payloads.add(
                    records.buffer().getStringWithoutLengthAscii(records.payloadOffset(), records.payloadLength()));
        }
        effects.add("journal batch " + batch.sequence() + " " + payloads);
        position += payloads.size();
        return position;
    }

    @Override
    public long appendTrimmed(final int handle, final long token, final long offsetBefore) {
        effects.add("journal trim " + offsetBefore);
        return ++position;
    }

    @Override
    public void appendFenceRaised(final int handle, final OpenRequest open) {
        effects.add("journal fence " + open.token());
        position++;
    }

    @Override
    public long logFence(final int handle, final OpenRequest open) {
        effects.add("log fence " + open.token());
        fenceOffset += ENTRY_LENGTH;
        return fenceOffset;
    }

    @Override
    public void reclaim(final int handle, final long token) {
        effects.add("reclaim " + token);
        position++;
        fenceOffset += ENTRY_LENGTH;
    }

    @Override
    public long requestFenceSync() {
        return fenceOffset;
    }

    @Override
    public void appendRefused(final RefusedRequest refused) {
        refusedLabels.add(
                refused.label().getStringWithoutLengthUtf8(0, refused.label().capacity()));
        effects.add("journal refusal " + refused.verdict() + " " + refused.token() + " of " + refused.clientId()
                + " fence " + refused.fenceToken() + " omitted " + refused.omitted() + " name "
                + refused.name().getStringWithoutLengthUtf8(0, refused.name().capacity()));
        position++;
    }

    @Override
    public void requestSync(final long wanted) {
        if (wanted > syncedPosition) {
            effects.add("want " + wanted);
        }
    }

    @Override
    public long syncedPosition() {
        return syncedPosition;
    }

    @Override
    public long fenceOffsetSynced() {
        return fenceOffsetSynced;
    }
}
