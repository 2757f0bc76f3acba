package io.fencegate.sequencer.counters;

import io.fencegate.cluster.maintenance.MaintenanceCounters;
import io.fencegate.core.grant.LeaseLimit;
import org.agrona.DirectBuffer;

/**
 * The counters of a sequencer's node in the counters file of its media driver, where any process on the machine can read
 * them: the type of each, and its key. They are written about once a millisecond, and freed when the node ends.
 *
 * <pre>
 *   key of each counter:
 *   0            4            8
 *  +------------+------------+
 *  |  memberId  |    code    |   code: of REFUSALS the LeaseVerdict's code, of LIMIT the LeaseLimit's code,
 *  +------------+------------+         of KEY_FINGERPRINT 0 the newest key, 1 the older one; else 0
 * </pre>
 *
 * <p>State, role and commit position of the node are Aeron's own (types 200, 201, 203, 239). Constants; any thread.
 */
public final class SequencerCountersDescriptor {
    /** How much of the log the node has applied: a position, in bytes. */
    public static final int POSITION_APPLIED_TYPE_ID = 5200;

    /** Live leases. */
    public static final int LEASES_TYPE_ID = 5201;

    /** Waits in all queues. */
    public static final int WAITERS_TYPE_ID = 5202;

    /** Clients remembered. */
    public static final int CLIENTS_TYPE_ID = 5203;

    /** Watches that stand. */
    public static final int WATCHES_TYPE_ID = 5204;

    /** Lease events in the log so far. */
    public static final int LEASE_EVENTS_TYPE_ID = 5205;

    /** Answers whose client could not be reached. */
    public static final int EGRESS_FAILURES_TYPE_ID = 5206;

    /** How often a watcher did not keep up. */
    public static final int WATCHES_DROPPED_TYPE_ID = 5207;

    /** Refusals by one rule; the code says which. */
    public static final int REFUSALS_TYPE_ID = 5208;

    /** A limit of the lease table as it is now, or of the sessions; the code says which. */
    public static final int LIMIT_TYPE_ID = 5209;

    /** Fingerprint of a live key: 64 bits that name it without showing it; 0 where there is none. */
    public static final int KEY_FINGERPRINT_TYPE_ID = 5210;

    /** 1 once the cluster is founded, 0 while commands are refused. */
    public static final int FOUNDED_TYPE_ID = 5211;

    /** Foundings behind the first one. */
    public static final int FOUNDINGS_IGNORED_TYPE_ID = 5212;

    /** Changes of the live keys so far. */
    public static final int KEYS_REVISION_TYPE_ID = 5213;
    /** Sessions that are open. */
    public static final int SESSIONS_TYPE_ID = 5220;

    /** Clients that were not let in because as many sessions were open as may. */
    public static final int SESSIONS_REFUSED_TYPE_ID = 5221;

    /** Clients that were not let in because they did not log in as they should. */
    public static final int LOGINS_REFUSED_TYPE_ID = 5222;

    /** The code of the node's readiness; written by its upkeep, so that it is there when the service is not. */
    public static final int READINESS_TYPE_ID = MaintenanceCounters.READINESS_TYPE_ID;

    /** Position of the newest snapshot of this node, -1 if it has none. */
    public static final int SNAPSHOT_POSITION_TYPE_ID = MaintenanceCounters.SNAPSHOT_POSITION_TYPE_ID;

    /** Snapshots that this node asked for as a leader and did not get. */
    public static final int SNAPSHOTS_FAILED_TYPE_ID = MaintenanceCounters.SNAPSHOTS_FAILED_TYPE_ID;

    /** Where the log of this node starts: what is below has been purged. */
    public static final int LOG_START_TYPE_ID = MaintenanceCounters.LOG_START_TYPE_ID;

    /** Members that this node hears, itself included. */
    public static final int MEMBERS_HEARD_TYPE_ID = MaintenanceCounters.MEMBERS_HEARD_TYPE_ID;

    /** Errors of the node's parts since its start, without warnings; what they were, the node says. */
    public static final int ERRORS_TYPE_ID = MaintenanceCounters.ERRORS_TYPE_ID;

    /** Messages on the members' stream that were of no member of this cluster. */
    public static final int STRANGERS_HEARD_TYPE_ID = MaintenanceCounters.STRANGERS_HEARD_TYPE_ID;

    /** The cluster's feature level. */
    public static final int FEATURE_LEVEL_TYPE_ID = 5224;

    /** Offset of the member's id in a key. */
    public static final int MEMBER_ID_OFFSET = MaintenanceCounters.MEMBER_ID_OFFSET;

    /** Offset of the code in a key. */
    public static final int CODE_OFFSET = MEMBER_ID_OFFSET + Integer.BYTES;

    /** Length of a key, in bytes. */
    public static final int KEY_LENGTH = MaintenanceCounters.KEY_LENGTH;

    /** Code of the limit of sessions open at once, which is this node's own; all others are a {@link LeaseLimit}'s. */
    public static final int SESSIONS_LIMIT_CODE = 0;

    private SequencerCountersDescriptor() {}

    /**
     * Whether a counter is one of these.
     *
     * @param typeId of the counter
     * @return true for the types of this descriptor
     */
    public static boolean isType(final int typeId) {
        return typeId >= POSITION_APPLIED_TYPE_ID && typeId <= FEATURE_LEVEL_TYPE_ID;
    }

    /**
     * Which node counts.
     *
     * @param key of one of these counters
     * @return the member's id, from 0
     */
    public static int memberId(final DirectBuffer key) {
        return key.getInt(MEMBER_ID_OFFSET);
    }

    /**
     * What is counted, where the type alone does not say it.
     *
     * @param key of one of these counters
     * @return the code, 0 where the type says it all
     */
    public static int code(final DirectBuffer key) {
        return key.getInt(CODE_OFFSET);
    }
}
