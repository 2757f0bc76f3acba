package io.fencegate.sequencer.counters;

import io.fencegate.cluster.maintenance.MaintenanceCounters;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The counters of a sequencer node's service. Any process on the host can read them from the counters file of the
 * node's media driver. They are updated about once a millisecond, and freed when the node stops.
 * <pre>
 *   key of each counter:
 *   0            4            8
 *  +------------+------------+   code for REFUSALS:        the LeaseVerdict's code
 *  |  memberId  |    code    |        for LIMIT:           the LeaseLimit's code
 *  +------------+------------+        for KEY_FINGERPRINT: 0 for the newest key, 1 for the older one
 *                                     otherwise:           0
 * </pre>
 *
 * <p>The node's state, role and commit position are Aeron's own counters (types 200, 201, 203 and 239). The type IDs
 * of {@link MaintenanceCounters} lie between these.
 */
public enum SequencerCounter {
    /** The log position, in bytes, up to which the node has applied entries. */
    POSITION_APPLIED(5200, "positionApplied"),
    /** Live leases. */
    LEASES(5201, "leases"),
    /** Waiters in all queues. */
    WAITERS(5202, "waiters"),
    /** Clients that the lease table tracks. */
    CLIENTS(5203, "clients"),
    /** Active watches. */
    WATCHES(5204, "watches"),
    /** The length of the longest queue. */
    WAITERS_PER_RESOURCE(5227, "waitersPerResource"),
    /** The number of watches in the session that has the most. */
    WATCHES_PER_SESSION(5228, "watchesPerSession"),
    /** Access rules. */
    ACCESS_RULES(5229, "accessRules"),
    /** Journals in the registry. */
    JOURNALS(5230, "journals"),
    /** Lease events in the log so far. */
    LEASE_EVENTS(5205, "leaseEvents"),
    /** Responses that could not be sent. */
    EGRESS_FAILURES(5206, "egressFailures"),
    /** How often a watcher fell behind. */
    WATCHES_DROPPED(5207, "watchesDropped"),
    /** 1 once the cluster is bootstrapped; 0 until then, while commands are refused. */
    BOOTSTRAPPED(5211, "founded"),
    /** Bootstrap entries that were ignored because an earlier one was in the log. */
    BOOTSTRAPS_IGNORED(5212, "foundingsIgnored"),
    /** Open sessions. */
    SESSIONS(5220, "sessions"),
    /** Clients refused because of the session limit. */
    SESSIONS_REFUSED(5221, "sessionsRefused"),
    /** Clients refused because their login was missing or failed. */
    LOGINS_REFUSED(5222, "loginsRefused"),
    /** Changes to the live keys so far. */
    KEYS_REVISION(5213, "keysRevision"),
    /** The cluster's feature level. */
    FEATURE_LEVEL(5224, "featureLevel"),
    /** Milliseconds of log time for which grants are still withheld, or 0. */
    GRANTS_WITHHELD(5225, "grantsWithheldMs");

    /** Refusals with the verdict that the key's code identifies. */
    public static final int REFUSALS_TYPE_ID = 5208;

    /** The current value of the lease table limit or session limit that the key's code identifies. */
    public static final int LIMIT_TYPE_ID = 5209;

    /** The 64-bit fingerprint of a live key, which does not reveal the key; 0 if there is none. */
    public static final int KEY_FINGERPRINT_TYPE_ID = 5210;

    /** The code of this node's session limit. The other limit codes are those of the lease table's limits. */
    public static final int SESSIONS_LIMIT_CODE = 0;

    /** The offset of the code in a key. */
    public static final int CODE_OFFSET = MaintenanceCounters.MEMBER_ID_OFFSET + Integer.BYTES;

    private final int typeId;
    private final String field;

    SequencerCounter(final int typeId, final String field) {
        this.typeId = typeId;
        this.field = field;
    }

    /** Returns the counter with this type ID, unless that is another component's or has codes. */
    public static Optional<SequencerCounter> ofType(final int typeId) {
        return Stream.of(values()).filter(counter -> counter.typeId == typeId).findFirst();
    }

    /** {@return the type ID in the counters file} */
    public int typeId() {
        return typeId;
    }

    /** {@return the name in {@code fencegate stat}} */
    public String field() {
        return field;
    }
}
