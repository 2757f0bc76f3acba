package io.fencegate.sequencer.counters;

import io.fencegate.cluster.maintenance.MaintenanceCounters;
import io.fencegate.core.grant.LeaseLimit;
import org.agrona.DirectBuffer;

/**
 * The type IDs and key layout of a sequencer node's counters. Any process on the host can read them from the counters
 * file of the node's media driver. The service's counters are updated about once a millisecond. All are freed when the
 * node stops.
 * <pre>
 *   key of each counter:
 *   0            4            8
 *  +------------+------------+   code for REFUSALS:        the LeaseVerdict's code
 *  |  memberId  |    code    |        for LIMIT:           the LeaseLimit's code
 *  +------------+------------+        for KEY_FINGERPRINT: 0 for the newest key, 1 for the older one
 *                                     otherwise:           0
 * </pre>
 *
 * <p>The node's state, role and commit position are Aeron's own counters (types 200, 201, 203 and 239).
 */
public final class SequencerCountersDescriptor {
    /** The log position, in bytes, up to which the node has applied entries. */
    public static final int POSITION_APPLIED_TYPE_ID = 5200;

    /** Live leases. */
    public static final int LEASES_TYPE_ID = 5201;

    /** Waiters in all queues. */
    public static final int WAITERS_TYPE_ID = 5202;

    /** Clients that the lease table tracks. */
    public static final int CLIENTS_TYPE_ID = 5203;

    /** Active watches. */
    public static final int WATCHES_TYPE_ID = 5204;

    /** Lease events in the log so far. */
    public static final int LEASE_EVENTS_TYPE_ID = 5205;

    /** Responses that could not be sent. */
    public static final int EGRESS_FAILURES_TYPE_ID = 5206;

    /** How often a watcher fell behind. */
    public static final int WATCHES_DROPPED_TYPE_ID = 5207;

    /** Refusals with the verdict that the key's code identifies. */
    public static final int REFUSALS_TYPE_ID = 5208;

    /** The current value of the lease table limit or session limit that the key's code identifies. */
    public static final int LIMIT_TYPE_ID = 5209;

    /** The 64-bit fingerprint of a live key, which does not reveal the key; 0 if there is none. */
    public static final int KEY_FINGERPRINT_TYPE_ID = 5210;

    /** 1 once the cluster is bootstrapped; 0 until then, while commands are refused. */
    public static final int BOOTSTRAPPED_TYPE_ID = 5211;

    /** Bootstrap entries that were ignored because an earlier one was in the log. */
    public static final int BOOTSTRAPS_IGNORED_TYPE_ID = 5212;

    /** Changes to the live keys so far. */
    public static final int KEYS_REVISION_TYPE_ID = 5213;
    /** Open sessions. */
    public static final int SESSIONS_TYPE_ID = 5220;

    /** Clients refused because of the session limit. */
    public static final int SESSIONS_REFUSED_TYPE_ID = 5221;

    /** Clients refused because their login was missing or failed. */
    public static final int LOGINS_REFUSED_TYPE_ID = 5222;

    /** The node's readiness code. The maintenance thread writes it, so it is available even when the service is not. */
    public static final int READINESS_TYPE_ID = MaintenanceCounters.READINESS_TYPE_ID;

    /** The log position of this node's newest snapshot, or -1 if it has none. */
    public static final int SNAPSHOT_POSITION_TYPE_ID = MaintenanceCounters.SNAPSHOT_POSITION_TYPE_ID;

    /** Snapshots that this node requested as leader and that did not complete. */
    public static final int SNAPSHOTS_FAILED_TYPE_ID = MaintenanceCounters.SNAPSHOTS_FAILED_TYPE_ID;

    /** The position at which this node's log starts. Earlier entries have been purged. */
    public static final int LOG_START_TYPE_ID = MaintenanceCounters.LOG_START_TYPE_ID;

    /** Members that are not silent, including this one. */
    public static final int ACTIVE_MEMBERS_TYPE_ID = MaintenanceCounters.ACTIVE_MEMBERS_TYPE_ID;

    /** Errors in the node's components since it started, excluding warnings. Its listener receives the details. */
    public static final int ERRORS_TYPE_ID = MaintenanceCounters.ERRORS_TYPE_ID;

    /** Status messages that did not come from another member of this cluster. */
    public static final int FOREIGN_STATUSES_TYPE_ID = MaintenanceCounters.FOREIGN_STATUSES_TYPE_ID;

    /** The cluster's feature level. */
    public static final int FEATURE_LEVEL_TYPE_ID = 5224;

    /** Milliseconds of log time for which grants are still withheld, or 0. */
    public static final int GRANTS_WITHHELD_TYPE_ID = 5225;

    /** The size of the cluster. */
    public static final int MEMBERS_TYPE_ID = MaintenanceCounters.MEMBERS_TYPE_ID;

    /** The length of the longest queue. */
    public static final int WAITERS_PER_RESOURCE_TYPE_ID = 5227;

    /** The number of watches in the session that has the most. */
    public static final int WATCHES_PER_SESSION_TYPE_ID = 5228;

    /** Access rules. */
    public static final int ACCESS_RULES_TYPE_ID = 5229;

    /** Journals in the registry. */
    public static final int JOURNALS_TYPE_ID = 5230;

    /** The offset of the member ID in a key. */
    static final int MEMBER_ID_OFFSET = MaintenanceCounters.MEMBER_ID_OFFSET;

    /** The offset of the code in a key. */
    static final int CODE_OFFSET = MEMBER_ID_OFFSET + Integer.BYTES;

    /** The length of a key in bytes. */
    static final int KEY_LENGTH = MaintenanceCounters.KEY_LENGTH;

    /** The code of this node's session limit. The other limit codes are those of {@link LeaseLimit}. */
    public static final int SESSIONS_LIMIT_CODE = 0;

    private SequencerCountersDescriptor() {}

    /** Returns whether a type ID belongs to a sequencer counter. */
    public static boolean isType(final int typeId) {
        return typeId >= POSITION_APPLIED_TYPE_ID && typeId <= JOURNALS_TYPE_ID;
    }

    /** Returns the member ID in a counter's key. */
    public static int memberId(final DirectBuffer key) {
        return key.getInt(MEMBER_ID_OFFSET);
    }

    /** Returns the code in a counter's key, or 0 if its type has no codes. */
    public static int code(final DirectBuffer key) {
        return key.getInt(CODE_OFFSET);
    }
}
