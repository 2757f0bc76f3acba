package io.fencegate.replica.state;

import io.fencegate.core.fence.FenceTable;
import io.fencegate.core.fence.OffHeapFenceTable;
import io.fencegate.core.fence.OpenRequest;
import io.fencegate.core.fence.RecordRef;
import io.fencegate.core.grant.Issuer;
import io.fencegate.journal.recovery.RecordView;
import org.agrona.DirectBuffer;

/**
 * The committed state of a member: its journal and the fence table that summarises it. The log carries records that the
 * leader has already decided, so applying one involves no decision and nothing local can change the result.
 *
 * <p>The journal may be ahead of the log, after a restart or a copy. Records that it already has are skipped, and the
 * last of them is compared.
 *
 * <p>An atomic batch is applied only once the log has delivered all of it. If its leader is deposed before that, the
 * next leader continues after the record before it, and every member drops the part at that entry.
 *
 * <p>The service thread; applying does not allocate after warm-up.
 */
public final class ReplicaState {
    private final OpenRequest fence = new OpenRequest();
    private final RecordRef stored = new RecordRef();
    private final PartialBatch partial = new PartialBatch();
    private final OffHeapFenceTable fences;
    private final ReplicaJournal journal;
    private final boolean hasKey;
    private final long journalId;
    private long position;
    private int fingerprint;
    private long logStart;
    private long loggedPosition;
    private int loggedFingerprint;
    private volatile long fenceHighest;

    /**
     * Continues a recovered journal.
     *
     * @param fences recovered from the journal
     * @param journal that takes further records
     * @param end the journal's last record
     * @param hasKey whether this member could verify seals as a leader
     */
    public ReplicaState(
            final OffHeapFenceTable fences, final ReplicaJournal journal, final LogPoint end, final boolean hasKey) {
        this.fences = fences;
        this.journal = journal;
        this.hasKey = hasKey;
        journalId = end.journalId();
        position = end.position();
        fingerprint = end.fingerprint();
        long highest = fences.reclaimedToken();
        for (int handle = 0; handle < fences.size(); handle++) {
            highest = Math.max(highest, fences.token(handle));
        }
        fenceHighest = highest;
    }

    /**
     * Continues the log after a snapshot.
     *
     * @param snapshot what {@link #logged()} returned when it was taken
     */
    public void restore(final LogPoint snapshot) {
        if (snapshot.position() > 0) {
            onBatch(snapshot.journalId(), snapshot.position(), snapshot.fingerprint());
        }
    }

    /**
     * Checks that a committed batch continues the history that this member has.
     *
     * @param batchJournalId the leader's journal
     * @param previousPosition the position of the record before the batch
     * @param previousFingerprint that record's fingerprint
     * @throws UnfitMemberException if this member has another journal
     * @throws DivergedJournalException if it has another history of that journal
     */
    public void onBatch(final long batchJournalId, final long previousPosition, final int previousFingerprint) {
        if (batchJournalId != journalId) {
            throw new UnfitMemberException("this member's journal is not the cluster's: journalId="
                    + Long.toHexString(journalId) + " journalIdOfCluster=" + Long.toHexString(batchJournalId)
                    + "; move the member's directory away, so that it copies the cluster's journal");
        }
        if (partial.count() > 0
                && previousPosition == loggedPosition + partial.count()
                && previousFingerprint == partial.lastFingerprint()) {
            return;
        }
        partial.clear();
        if (loggedPosition != 0 && (previousPosition != loggedPosition || previousFingerprint != loggedFingerprint)) {
            throw DivergedJournalException.ofLog("applied=" + loggedPosition
                    + ", but the log continues after another record at position=" + previousPosition);
        }
        if (previousPosition > position) {
            throw journalDiverged(
                    "positionLast=" + position + ", but the log continues after position=" + previousPosition);
        }
        if (loggedPosition == 0) {
            logStart = previousPosition;
        }
        onLogged(previousPosition, previousFingerprint);
    }

    /**
     * Applies the next record of a committed batch.
     *
     * @param record borrowed; its checksum is its fingerprint
     */
    public void onRecord(final RecordView record) {
        final long expected = loggedPosition + partial.count() + 1;
        if (!record.isIntact() || record.position() != expected) {
            throw new IllegalStateException("the log holds an invalid record: position=" + record.position()
                    + " expected=" + expected + " defect=" + record.defect());
        }
        for (RecordView next = partial.offer(record); next != null; next = partial.poll()) {
            if (next.position() > position) {
                apply(next);
                position = next.position();
                fingerprint = next.crc();
            }
            onLogged(next.position(), next.crc());
        }
    }

    /**
     * Checks the journal of a member that has applied the whole log: a new leader, or a follower that has caught up.
     *
     * @throws DivergedJournalException if the journal has records that the log lacks
     */
    public void checkEndsWithLog() {
        if (loggedPosition != 0 && loggedPosition != position) {
            throw journalDiverged("positionLast=" + position + ", but the log ends at position=" + loggedPosition);
        }
    }

    /** {@return the last record of the journal} */
    public LogPoint end() {
        return new LogPoint(journalId, position, fingerprint);
    }

    /** {@return the last record that the log has delivered, which is the same on all members at one log position} */
    public LogPoint logged() {
        return loggedPosition == 0 ? LogPoint.NONE : new LogPoint(journalId, loggedPosition, loggedFingerprint);
    }

    /** {@return a copy of the records after {@link #logged()}, end to end, that wait for the rest of their batch} */
    public DirectBuffer partialBatch() {
        return partial.copy();
    }

    /** {@return the position of the journal's last record} */
    public long position() {
        return position;
    }

    /** {@return the highest token that has been a fence, reclaimed or not, or 0 if there is none; any thread} */
    public long fenceHighest() {
        return fenceHighest;
    }

    /** {@return the generation of the journal} */
    public long generation() {
        return journal.generation();
    }

    /** {@return the fences as of the journal's last record} */
    public OffHeapFenceTable fences() {
        return fences;
    }

    private void onLogged(final long recordPosition, final int recordFingerprint) {
        if (recordPosition == position && recordFingerprint != fingerprint) {
            throw journalDiverged("they have different records at position=" + position);
        }
        loggedPosition = recordPosition;
        loggedFingerprint = recordFingerprint;
    }

    /** A restart delivers the log from the same start again. */
    private DivergedJournalException journalDiverged(final String detail) {
        return DivergedJournalException.ofJournal(detail, logStart < position ? logStart : 0);
    }

    private void apply(final RecordView record) {
        switch (record.kind()) {
            case WRITE_ACCEPTED -> {
                if (record.batchCount() > 1 && record.batchIndex() == 0) {
                    journal.beginBatch(record.batchCount(), partial.payloadLength());
                }
                final long locator = journal.append(record);
                stored.set(
                        journal.generation(),
                        record.position(),
                        record.isDeletion() ? RecordRef.DELETION_LOCATOR : locator);
                fences.accepted(record.handle(), record.token(), record.sequence(), record.payloadCrc(), stored);
            }
            case FENCE_RAISED -> {
                raise(record);
                journal.append(record);
            }
            case FENCE_RECLAIMED -> {
                fences.reclaim(record.handle());
                journal.append(record);
            }
            case OFFSETS_ASSIGNED -> {
                assignOffsets(record);
                journal.append(record);
            }
            case RESOURCE_TRIMMED -> {
                fences.mark(record.handle());
                journal.append(record);
            }
            case REQUEST_REFUSED, RESOURCE_REOPENED -> journal.append(record);
            default -> throw new IllegalStateException("the log holds an unexpected record: kind=" + record.kind());
        }
    }

    private void assignOffsets(final RecordView record) {
        if (record.isNumbering()) {
            fences.isNumbered(true);
        } else {
            fences.assignOffsets(record.handle(), record.offsetTrimmed(), record.offsetNext());
        }
    }

    private void raise(final RecordView record) {
        fence.name(record.bytes(), 0, record.bytes().capacity());
        fence.grant(record.token(), record.clientId(), record.seal());
        if (record.seal() != 0 && !hasKey && !Issuer.isMark(record.seal())) {
            throw new UnfitMemberException(
                    "the cluster verifies seals, but this member has no key; set seal.key.file as on the others");
        }
        // The leader has admitted the name, whatever this member's limits are.
        if (fences.find(fence) == FenceTable.NO_HANDLE) {
            fences.reserve(record.handle() + 1, fences.usage().nameBytes() + fence.nameLength());
        }
        final int handle = fences.raise(fence, record.handle());
        if (handle != record.handle()) {
            throw new IllegalStateException(
                    "the log assigns a different handle: handle=" + record.handle() + " expected=" + handle);
        }
        if (record.token() > fenceHighest) {
            fenceHighest = record.token();
        }
    }
}
