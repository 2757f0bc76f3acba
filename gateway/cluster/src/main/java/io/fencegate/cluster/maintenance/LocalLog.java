package io.fencegate.cluster.maintenance;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.NodeStateFile;
import io.aeron.cluster.RecordingLog;
import io.fencegate.cluster.membership.LogPositions;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.agrona.CloseHelper;

/**
 * Reads the extent of this node's log and snapshots from its archive and recording log, and purges them.
 *
 * <p>Runs on the maintenance thread.
 */
final class LocalLog implements AutoCloseable {
    private final File cluster;
    private final AeronArchive archive;
    private NodeStateFile votes;
    private Snapshots snapshots = new Snapshots(LogPositions.NONE, LogPositions.NONE, List.of());
    private long lastTermId = Aeron.NULL_VALUE;
    private long purgedLast = Aeron.NULL_VALUE;
    private RecordingExtent log;
    private RecordingExtent found;

    LocalLog(final File cluster, final AeronArchive archive) {
        this.cluster = cluster;
        this.archive = archive;
    }

    /** Reads the current positions. The commit position is supplied by the caller. */
    LogPositions read(final long committed) {
        if (!new File(cluster, RecordingLog.RECORDING_LOG_FILE_NAME).exists()) {
            return LogPositions.EMPTY;
        }
        try (RecordingLog recordings = new RecordingLog(cluster, false)) {
            snapshots = Snapshots.of(recordings.entries());
            final RecordingLog.Entry term = recordings.findLastTerm();
            lastTermId = term == null ? Aeron.NULL_VALUE : term.leadershipTermId;
            final long recordingId = recordings.findLastTermRecordingId();
            log = recordingId == Aeron.NULL_VALUE ? null : find(recordingId);
        }
        if (log == null) {
            return new LogPositions(
                    LogPositions.NONE, LogPositions.NONE, LogPositions.NONE, snapshots.newest(), snapshots.second());
        }
        final long end = archive.getMaxRecordedPosition(log.id());
        return new LogPositions(log.start(), end, committed, snapshots.newest(), snapshots.second());
    }

    /** Returns the log's last term as of {@link #read}, or -1. */
    long lastTermId() {
        return lastTermId;
    }

    /** Returns the highest term in which this node was a candidate or voted, or -1. */
    long candidateTermId() {
        if (votes == null && new File(cluster, NodeStateFile.FILENAME).exists()) {
            try {
                votes = new NodeStateFile(cluster, false, 0);
            } catch (final IOException unreadable) {
                throw new UncheckedIOException(unreadable);
            }
        }
        return votes == null ? Aeron.NULL_VALUE : votes.candidateTerm().candidateTermId();
    }

    /**
     * Purges whole log segments below a position, and the recordings of snapshots older than the newest two.
     *
     * @return the number of segments and recordings that were purged
     */
    long purge(final long below) {
        long purged = 0;
        if (log != null && below > log.start()) {
            final long base =
                    AeronArchive.segmentFileBasePosition(log.start(), below, log.termLength(), log.segmentLength());
            if (base > log.start()) {
                purged += archive.purgeSegments(log.id(), base);
            }
        }
        // Snapshots are purged oldest first, so the search can stop at the newest one that is already gone.
        final List<Long> outdated = snapshots.outdated();
        int first = outdated.size();
        while (first > 0 && outdated.get(first - 1) != purgedLast && find(outdated.get(first - 1)) != null) {
            first--;
        }
        for (final long old : outdated.subList(first, outdated.size())) {
            archive.purgeRecording(old);
            purgedLast = old;
            purged++;
        }
        return purged;
    }

    @Override
    public void close() {
        CloseHelper.closeAll(votes, archive);
    }

    /** Returns a recording's descriptor, or null if the archive has none with this ID. */
    private RecordingExtent find(final long id) {
        found = null;
        archive.listRecording(
                id,
                (controlSessionId,
                        correlationId,
                        recording,
                        startTimestamp,
                        stopTimestamp,
                        start,
                        stop,
                        initialTermId,
                        segmentFileLength,
                        termBufferLength,
                        mtuLength,
                        sessionId,
                        streamId,
                        strippedChannel,
                        originalChannel,
                        sourceIdentity) -> found = new RecordingExtent(id, start, termBufferLength, segmentFileLength));
        return found;
    }

    /** The fields of a recording's descriptor that purging needs. */
    private record RecordingExtent(long id, long start, int termLength, int segmentLength) {}
}
