package io.fencegate.verification.simulator.disk;

import io.fencegate.codecs.JournalLimits;
import io.fencegate.codecs.packed.AppendRecords;
import io.fencegate.core.fence.OpenRequest;
import io.fencegate.core.fence.TokenCeiling;
import io.fencegate.core.fence.WriteRequest;
import io.fencegate.journal.recovery.CeilingRecovery;
import io.fencegate.journal.recovery.Checkpoint;
import io.fencegate.journal.recovery.CheckpointOrder;
import io.fencegate.journal.recovery.CheckpointSteps;
import io.fencegate.journal.recovery.FenceLedger;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.JournalRecovery;
import io.fencegate.journal.recovery.RecordHandler;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.journal.recovery.RecoveryHandler;
import io.fencegate.journal.recovery.RecoveryPlan;
import io.fencegate.journal.recovery.StartOrder;
import io.fencegate.journal.recovery.StartSteps;
import io.fencegate.storage.flow.Recorder;
import io.fencegate.storage.flow.RefusedRequest;
import io.fencegate.storage.flow.SyncProgress;
import io.fencegate.storage.session.BatchHeader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;

/**
 * One run of the gateway as the journal's writer, on the simulated disk: recovers by the rules that ship, begins its
 * generation in the order in which the journal that ships does, appends, and says what is on disk.
 *
 * <p>One thread.
 */
public final class JournalWriter implements Recorder, SyncProgress {
    private static final int BATCHES_PER_SEGMENT = 4;
    private static final long CEILING_IDLE_NS = 2_000_000_000L;

    private final SimulatedDisk disk;
    private final DiskSettings settings;
    private final DiskListener listener;
    private final TokenCeiling ceiling;
    private final List<DiskRecord> records = new ArrayList<>();
    private long generation;
    private long recovered;
    private long position;
    private int crc;
    private long syncedPosition;
    private long syncedOffset;
    private int roomRequests;
    private int stepsToLive = Integer.MAX_VALUE;

    /**
     * A run that has not begun.
     *
     * @param disk that is written
     * @param settings of the disk
     * @param listener of what is written
     */
    public JournalWriter(final SimulatedDisk disk, final DiskSettings settings, final DiskListener listener) {
        this.disk = disk;
        this.settings = settings;
        this.listener = listener;
        ceiling = new TokenCeiling(settings.ceilingHeadroom(), CEILING_IDLE_NS, offset -> disk.witness = offset);
    }

    /**
     * The process will die after so many steps more, each of which leaves something on disk.
     *
     * @param steps from 0
     */
    public void dieAfter(final int steps) {
        stepsToLive = steps;
    }

    private void step() {
        if (stepsToLive-- <= 0) {
            throw new ProcessDiedException();
        }
    }

    /**
     * Recovers what is there, and begins a generation.
     *
     * @param told floor that an operator tells, 0 where nothing was forgotten
     * @param handler is told fences and writes
     * @return the floor
     */
    public long start(final long told, final RecoveryHandler handler) {
        try (FenceLedger ledger = new FenceLedger(disk.journalId)) {
            final RecoveryPlan found = disk.isMade ? recover(ledger, handler) : RecoveryPlan.NEW;
            final long floor = CeilingRecovery.floor(
                    disk.ceiling, disk.witness, found.end().entryOffset());
            final RecoveryPlan plan = found.raisedTo(Math.max(told, floor));
            recovered = plan.position();
            listener.onRecovered(plan.generationNext(), recovered);
            if (disk.startsBatchAt(recovered + 1)) {
                listener.onBatchTorn();
            }
            if (floor > 0) {
                listener.onCeilingApplied(disk.ceiling);
            }
            StartOrder.begin(plan, ledger, new Start());
            disk.ceiling = 0;
            disk.witness = 0;
            return plan.floor();
        }
    }

    private RecoveryPlan recover(final FenceLedger ledger, final RecoveryHandler handler) {
        handler.onRecovering();
        final RecoveryPlan plan = JournalRecovery.recover(
                new DiskEntries(disk), new DiskRecords(disk), disk.journalId, disk.slotPosition, ledger);
        final FenceState resource = new FenceState();
        for (int handle = 0; handle < ledger.size(); handle++) {
            handler.onResource(ledger.read(handle, resource));
        }
        return plan;
    }

    /** Each step leaves something on disk, and may be the last. */
    private final class Start implements StartSteps {
        @Override
        public void syncRecovered(final long ofGeneration) {
            step();
            disk.positionOnDisk = Math.max(disk.positionOnDisk, recovered);
        }

        @Override
        public void replaceFenceLog(final Checkpoint checkpoint, final FenceLedger ledger) {
            step();
            disk.replaceFenceLog(DiskCheckpoint.of(checkpoint, ledger));
            syncedOffset = disk.slotOffset;
        }

        @Override
        public void makeGeneration(final long begins, final long behind, final int behindCrc) {
            generation = begins;
            syncedPosition = behind;
            position = behind;
            crc = behindCrc;
            disk.generations.put(generation, records);
        }

        @Override
        public void appendGenerationStarted(final long floor) {
            final DiskRecord started = next(RecordView.Kind.GENERATION_STARTED);
            started.journalId = disk.journalId;
            started.token = floor;
            append(started);
        }

        @Override
        public void appendFence(final FenceState fence) {
            JournalWriter.this.appendFence(
                    fence.handle(), fence.nameText(), fence.token(), fence.clientId(), fence.seal());
        }

        @Override
        public void appendReclaim(final int handle, final long token) {
            appendReclaimed(handle, token);
        }

        @Override
        public void syncGeneration() {
            step();
            recordsSynced(position);
        }
    }

    private DiskRecord next(final RecordView.Kind kind) {
        return new DiskRecord(kind, generation, position + 1, syncedPosition, crc);
    }

    private void append(final DiskRecord record) {
        step();
        records.add(record.sealed());
        position = record.position;
        crc = record.crc;
    }

    private void appendReclaimed(final int handle, final long token) {
        final DiskRecord record = next(RecordView.Kind.FENCE_RECLAIMED);
        record.handle = handle;
        record.token = token;
        append(record);
        listener.onFenceReclaimed(token);
    }

    private void appendFence(
            final int handle, final String name, final long token, final long clientId, final long seal) {
        final DiskRecord record = next(RecordView.Kind.FENCE_RAISED);
        record.handle = handle;
        record.name = name;
        record.token = token;
        record.clientId = clientId;
        record.seal = seal;
        append(record);
    }

    // ---- the line ---------------------------------------------------------------------------------------------------

    @Override
    public void onDutyCycle(final long epochNs) {
        // Times of records decide nothing.
    }

    @Override
    public long generation() {
        return generation;
    }

    @Override
    public long position() {
        return position;
    }

    @Override
    public long lastLocator() {
        return position;
    }

    @Override
    public boolean hasRoom(final int length) {
        return position - recovered < settings.recordsMax();
    }

    @Override
    public boolean hasRoomForFence() {
        return position - recovered < 2 * settings.recordsMax();
    }

    @Override
    public int recordsMax() {
        return Integer.MAX_VALUE;
    }

    @Override
    public long appendAccepted(final WriteRequest write) {
        final DiskRecord record = nextWrite(write.handle(), write.token(), write.sequence(), write.payloadCrc());
        return appendWrite(record, write.payloadBuffer(), write.payloadOffset(), write.payloadLength());
    }

    /** Now and then a batch has to wait, as for the next segment. */
    @Override
    public Room roomForBatch(final int count, final int payloadLength) {
        return position - recovered + count > settings.recordsMax() ? Room.NONE : roomInReserve(count, payloadLength);
    }

    /** Snapshots get the first half of the room that fences have. */
    @Override
    public long snapshotReserveLength() {
        final long records = settings.recordsMax() + settings.recordsMax() / 2 - (position - recovered);
        return Math.max(0, records) * JournalLimits.APPENDED_FIXED_LENGTH;
    }

    @Override
    public Room roomInReserve(final int count, final int payloadLength) {
        return ++roomRequests % BATCHES_PER_SEGMENT == 0 ? Room.SOON : Room.AVAILABLE;
    }

    @Override
    public long appendBatch(final BatchHeader batch, final AppendRecords parts) {
        for (int index = 0; parts.next(); index++) {
            final DiskRecord record =
                    nextWrite(batch.handle(), batch.token(), batch.sequence() + index, parts.payloadCrc());
            record.batchIndex = index;
            record.batchCount = batch.count();
            record.flags = batch.flags();
            appendWrite(record, parts.buffer(), parts.payloadOffset(), parts.payloadLength());
        }
        return position;
    }

    private DiskRecord nextWrite(final int handle, final long token, final long sequence, final int payloadCrc) {
        final DiskRecord record = next(RecordView.Kind.WRITE_ACCEPTED);
        record.handle = handle;
        record.token = token;
        record.sequence = sequence;
        record.payloadCrc = payloadCrc;
        return record;
    }

    private long appendWrite(final DiskRecord record, final DirectBuffer buffer, final int offset, final int length) {
        record.payload = new byte[length];
        buffer.getBytes(offset, record.payload);
        append(record);
        listener.onAppended(record.handle, record.token, record.sequence, record.payloadCrc, generation, position);
        return position;
    }

    @Override
    public long appendTrimmed(final int handle, final long token, final long offsetBefore) {
        final DiskRecord record = next(RecordView.Kind.RESOURCE_TRIMMED);
        record.handle = handle;
        record.token = token;
        record.offsetTrimmed = offsetBefore;
        append(record);
        listener.onTrimmed(handle, token, offsetBefore);
        return position;
    }

    /** Reads the records after position {@code after}, up to position {@code last}. */
    public void read(final long after, final long last, final RecordHandler handler) {
        if (after < recovered) {
            JournalContents.read(disk, record -> {
                if (record.position() > after && record.position() <= last) {
                    handler.onRecord(record);
                }
            });
            return;
        }
        final RecordView view = new RecordView();
        for (final DiskRecord record : records.subList((int) (after - recovered), (int) (last - recovered))) {
            record.fill(view);
            handler.onRecord(view);
        }
    }

    @Override
    public void appendFenceRaised(final int handle, final OpenRequest open) {
        appendFence(handle, nameOf(open), open.token(), open.clientId(), open.seal());
        listener.onFenceRaised(nameOf(open), open.token(), open.clientId(), generation, position);
    }

    @Override
    public long logFence(final int handle, final OpenRequest open) {
        step();
        ceiling.onRaised(open.token());
        disk.entries.add(new DiskEntry(handle, nameOf(open), open.token(), open.clientId(), open.seal(), syncedOffset));
        return disk.endOffset();
    }

    /** Asked by the line only where the holder of the fence opens again. */
    @Override
    public void reclaim(final int handle, final long token) {
        appendReclaimed(handle, token);
        step();
        disk.entries.add(new DiskEntry(handle, DiskEntry.RECLAIM, token, 0, 0, syncedOffset));
    }

    @Override
    public long requestFenceSync() {
        listener.onOpenTaken();
        return disk.endOffset();
    }

    @Override
    public long offsetToAwait(final long token, final long fenceOffset) {
        return ceiling.offsetToAwait(token, fenceOffset);
    }

    @Override
    public void appendRefused(final RefusedRequest refused) {
        final DiskRecord record = next(RecordView.Kind.REQUEST_REFUSED);
        record.handle = refused.handle();
        record.token = refused.token();
        record.sequence = refused.sequence();
        record.clientId = refused.clientId();
        record.verdictCode = refused.verdict().code();
        final DirectBuffer name = refused.name();
        record.name = name.getStringWithoutLengthUtf8(0, name.capacity());
        append(record);
    }

    private static String nameOf(final OpenRequest open) {
        final byte[] bytes = new byte[open.nameLength()];
        open.nameBuffer().getBytes(open.nameOffset(), bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }

    @Override
    public void requestSync(final long wanted) {
        // The sync agent of this run looks for itself.
    }

    @Override
    public long syncedPosition() {
        return syncedPosition;
    }

    @Override
    public long fenceOffsetSynced() {
        return syncedOffset;
    }

    // ---- the agents that seal segments and write checkpoints --------------------------------------------------------

    /**
     * A segment that was left is synced, whatever the level; and a checkpoint tells of it.
     *
     * @param segmentEnd position of its last record or one of its last batch, not below the synced position
     */
    public void checkpoint(final long segmentEnd) {
        step();
        recordsSynced(batchEnd(segmentEnd));
        try (FenceLedger ledger = new FenceLedger(disk.journalId)) {
            CheckpointOrder.advance(
                    new DiskEntries(disk),
                    new DiskRecords(disk),
                    disk.journalId,
                    disk.slotPosition,
                    ledger,
                    new Replacement());
        }
    }

    private long batchEnd(final long inBatch) {
        final DiskRecord record = records.get((int) (inBatch - recovered - 1));
        return inBatch + record.batchCount - 1 - record.batchIndex;
    }

    /** Each step leaves something on disk, and may be the last. */
    private final class Replacement implements CheckpointSteps {
        @Override
        public void put(final long fenceLog, final Checkpoint checkpoint, final FenceLedger ledger) {
            step();
            disk.checkpoint = DiskCheckpoint.of(checkpoint, ledger);
            disk.entries.subList(0, disk.firstEntry()).forEach(entry -> checkCovered(entry, ledger));
        }

        /** Recovery skips the entry from now on. Clients would notice only after a rare sequence of further faults. */
        private static void checkCovered(final DiskEntry entry, final FenceLedger ledger) {
            final FenceState fence = entry.handle < ledger.size() ? ledger.read(entry.handle, new FenceState()) : null;
            if (fence == null || entry.token > Math.max(fence.token(), fence.reclaimedToken())) {
                throw new IllegalStateException("a checkpoint skips a fence log entry that it does not cover: handle="
                        + entry.handle + " token=" + entry.token);
            }
        }

        @Override
        public void removeBelow(final long fenceLog) {
            step();
            // What the checkpoint tells is on disk, also where the fence log was not synced yet.
            for (int i = 0; disk.fileOf(i) < fenceLog; i++) {
                if (disk.offsetOf(i) >= syncedOffset && !disk.entries.get(i).isReclaim()) {
                    listener.onFenceSynced(disk.entries.get(i).name, disk.entries.get(i).token);
                }
            }
            disk.removeFilesBelow(fenceLog);
        }
    }

    // ---- the sync agent ---------------------------------------------------------------------------------------------

    /** Where the fence log ends. @return its offset, to be synced */
    public long fenceOffset() {
        return disk.endOffset();
    }

    /** Whether there is something to sync. @return true if so */
    public boolean isSyncDue() {
        if (settings.ceilingHeadroom() > 0) {
            return ceiling.isSyncAwaited(syncedOffset);
        }
        return disk.endOffset() > syncedOffset || settings.isSyncedFirst() && position > syncedPosition;
    }

    /** Returns the ceiling to store after the next sync, or {@link TokenCeiling#UNCHANGED}. */
    public long beginCeilingChange(final long nowNs) {
        return ceiling.beginChange(disk.endOffset(), nowNs);
    }

    /** Completes a change of the ceiling. */
    public void storeCeiling(final long token) {
        disk.ceiling = token;
        listener.onCeilingStored(token);
        ceiling.onStored(token);
    }

    /**
     * A sync is done that was begun before.
     *
     * @param offset of the fence log's end when it began
     * @param upTo position of the last record when it began
     */
    public void synced(final long offset, final long upTo) {
        if (offset > syncedOffset) {
            disk.entriesSynced(offset);
            for (int i = 0; disk.offsetOf(i) < offset; i++) {
                final DiskEntry entry = disk.entries.get(i);
                if (disk.offsetOf(i) >= syncedOffset && !entry.isReclaim()) {
                    listener.onFenceSynced(entry.name, entry.token);
                }
            }
            syncedOffset = offset;
        }
        if (settings.isSyncedFirst() && upTo > syncedPosition) {
            recordsSynced(upTo);
        }
    }

    private void recordsSynced(final long upTo) {
        disk.recordsSynced(upTo);
        syncedPosition = upTo;
        listener.onSynced(upTo);
    }
}
