package io.fencegate.cluster.maintenance;

import io.aeron.Aeron;
import io.aeron.Counter;
import io.fencegate.cluster.membership.LogPositions;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Publishes the maintenance agent's counters to other processes, in the counters file of the node's media driver.
 *
 * <p>Runs on the maintenance thread.
 */
public final class MaintenanceCounters {
    /** The node's readiness code. The maintenance thread writes it, so it is available even when the service is not. */
    public static final int READINESS_TYPE_ID = 5214;

    /** The log position of this node's newest snapshot, or -1 if it has none. */
    public static final int SNAPSHOT_POSITION_TYPE_ID = 5215;

    /** Snapshots that this node requested as leader and that did not complete. */
    public static final int SNAPSHOTS_FAILED_TYPE_ID = 5216;

    /** The position at which this node's log starts. Earlier entries have been purged. */
    public static final int LOG_START_TYPE_ID = 5217;

    /** Members that are not silent, including this one. */
    public static final int ACTIVE_MEMBERS_TYPE_ID = 5218;

    /** Errors in the node's components since it started, excluding warnings. Its listener receives the details. */
    public static final int ERRORS_TYPE_ID = 5219;

    /** Status messages that did not come from another member of this cluster. */
    public static final int FOREIGN_STATUSES_TYPE_ID = 5223;

    /** The size of the cluster. */
    public static final int MEMBERS_TYPE_ID = 5226;

    /** Datagrams that failed the checks of sealing. */
    public static final int DATAGRAMS_DROPPED_TYPE_ID = 5293;

    /** Log entries with a command or a batch of records that the service has applied. */
    public static final int LOG_ENTRIES_TYPE_ID = 5295;

    /** The offset of the member ID in a key. */
    public static final int MEMBER_ID_OFFSET = 0;

    /** The length of a key in bytes. */
    public static final int KEY_LENGTH = 2 * Integer.BYTES;

    private final String role;
    private final Aeron aeron;
    private final int memberId;
    private final Counter readiness;
    private final Counter snapshotNewest;
    private final Counter snapshotsFailed;
    private final Counter logStart;
    private final Counter activeMembers;
    private final Counter foreignStatuses;
    private final Counter errors;
    private final Counter datagramsDropped;
    private final Counter logEntries;

    MaintenanceCounters(final Aeron aeron, final String role, final int memberId, final int members) {
        this.role = role;
        this.aeron = aeron;
        this.memberId = memberId;
        readiness = add(READINESS_TYPE_ID, "readiness");
        snapshotNewest = add(SNAPSHOT_POSITION_TYPE_ID, "position of the newest snapshot");
        snapshotsFailed = add(SNAPSHOTS_FAILED_TYPE_ID, "snapshots failed");
        logStart = add(LOG_START_TYPE_ID, "start of the log");
        activeMembers = add(ACTIVE_MEMBERS_TYPE_ID, "members heard");
        foreignStatuses = add(FOREIGN_STATUSES_TYPE_ID, "strangers heard");
        errors = add(ERRORS_TYPE_ID, "errors");
        datagramsDropped = add(DATAGRAMS_DROPPED_TYPE_ID, "datagrams dropped");
        logEntries = add(LOG_ENTRIES_TYPE_ID, "log entries");
        add(MEMBERS_TYPE_ID, "members").setRelease(members);
    }

    void publish(final LogPositions log, final long failures, final int activeMemberCount, final long entries) {
        logEntries.setRelease(entries);
        snapshotNewest.setRelease(log.snapshotNewest());
        snapshotsFailed.setRelease(failures);
        logStart.setRelease(log.start());
        activeMembers.setRelease(activeMemberCount);
    }

    void publishErrors(final long errorCount, final long foreignStatusCount, final long droppedCount) {
        errors.setRelease(errorCount);
        foreignStatuses.setRelease(foreignStatusCount);
        datagramsDropped.setRelease(droppedCount);
    }

    boolean isPublished(final NodeState state) {
        return readiness.get() == state.code();
    }

    void publishReadiness(final NodeState state) {
        readiness.setRelease(state.code());
    }

    private Counter add(final int typeId, final String label) {
        final UnsafeBuffer key = new UnsafeBuffer(new byte[KEY_LENGTH]);
        key.putInt(MEMBER_ID_OFFSET, memberId);
        final UnsafeBuffer text = new UnsafeBuffer(new byte[Byte.MAX_VALUE]);
        final int length = text.putStringWithoutLengthAscii(0, role + " " + label + " member=" + memberId);
        return aeron.addCounter(typeId, key, 0, key.capacity(), text, 0, length);
    }
}
