package io.fencegate.cluster.maintenance;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.fencegate.cluster.membership.LogPositions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A node's snapshots. One counts only if both its parts are valid: the consensus module's and the service's.
 *
 * <p>Immutable.
 *
 * @param newest the position of the newest, or {@link LogPositions#NONE}
 * @param second the position of the second-newest, or {@link LogPositions#NONE}
 * @param outdated the recording IDs of those that are older than both, oldest first
 */
record Snapshots(long newest, long second, List<Long> outdated) {
    private static final int SERVICE_ID = 0;

    /** The term and position that match the two parts of a snapshot. */
    private record SnapshotId(long leadershipTermId, long logPosition) {
        private static SnapshotId of(final RecordingLog.Entry entry) {
            return new SnapshotId(entry.leadershipTermId, entry.logPosition);
        }
    }

    static Snapshots of(final List<RecordingLog.Entry> entries) {
        // The recording log is never trimmed and grows with every snapshot, so the parts are matched through a set.
        final Set<SnapshotId> serviceParts = entries.stream()
                .filter(entry -> isPart(entry, SERVICE_ID) && entry.isValid)
                .map(SnapshotId::of)
                .collect(Collectors.toSet());
        final List<Long> positions = entries.stream()
                .filter(entry -> isPart(entry, ConsensusModule.Configuration.SERVICE_ID) && entry.isValid)
                .filter(consensusPart -> serviceParts.contains(SnapshotId.of(consensusPart)))
                .map(entry -> entry.logPosition)
                .distinct()
                .sorted(Comparator.reverseOrder())
                .toList();
        final long newest = positions.isEmpty() ? LogPositions.NONE : positions.get(0);
        final long second = positions.size() < 2 ? LogPositions.NONE : positions.get(1);
        final List<Long> outdated = new ArrayList<>();
        for (final RecordingLog.Entry entry : entries) {
            final boolean isSnapshot = entry.type == RecordingLog.ENTRY_TYPE_SNAPSHOT;
            if (isSnapshot && second != LogPositions.NONE && entry.logPosition < second) {
                outdated.add(entry.recordingId);
            }
        }
        return new Snapshots(newest, second, List.copyOf(outdated));
    }

    private static boolean isPart(final RecordingLog.Entry entry, final int serviceId) {
        return entry.type == RecordingLog.ENTRY_TYPE_SNAPSHOT && entry.serviceId == serviceId;
    }
}
