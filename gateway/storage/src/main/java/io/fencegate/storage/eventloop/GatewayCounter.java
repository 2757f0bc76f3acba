package io.fencegate.storage.eventloop;

import io.fencegate.core.grant.Verdict;
import java.util.List;

/**
 * The counters that a gateway keeps in its media driver's counters file, with their type IDs and labels. Any thread.
 */
public enum GatewayCounter {
    /** Code of the {@link EventLoopState}. */
    STATE(5100, "state", false, "1 recovering, 2 serving, 3 closed, 4 standing by"),

    /** Open sessions, including those that are not established yet. */
    SESSIONS(5101, "sessions", false, "open sessions, including those still connecting"),

    /** Sessions that were ended because the client did not read its responses. */
    SESSIONS_ENDED(5102, "sessionsEnded", true, "sessions closed because the client did not read its responses"),

    /** Journal syncs that responses waited for. Writes divided by syncs is the average batch size. */
    SYNCS(5103, "syncs", true, "journal syncs that responses waited for"),

    /** Reloads of the seal keys that yielded no key. */
    KEY_FAILURES(5104, "keyFailures", true, "failed attempts to reload the seal keys"),

    /** Position of the journal's last record. */
    JOURNAL_POSITION(5105, "journalPosition", false, "position of the last record"),

    /** Highest position known to be on disk. */
    JOURNAL_SYNCED(5106, "journalSynced", false, "highest position known to be on disk"),

    /** Number of the journal's segment that is being written. */
    JOURNAL_SEGMENT(5107, "journalSegment", false, "number of the segment being written"),

    /** 1 while there is no space for the journal's next segment. */
    DISK_FULL(5108, "diskFull", false, "1 while there is no space for the next segment"),

    /** Bytes left for writes before the journal needs another segment. */
    JOURNAL_RESERVE(5109, "journalReserve", false, "bytes left for writes in the allocated segments"),

    /** Responses, with one counter per verdict. */
    RESPONSES(5110, "answers", Verdict.values()),

    /** Bytes of the payloads that were accepted. */
    PAYLOAD_BYTES(5111, "payloadBytes", true, "total payload bytes of accepted writes"),

    /** Times that a client's response channel became back-pressured. */
    BACK_PRESSURE(5112, "backPressure", true, "times a client's response channel became blocked"),

    /** The longest duty cycle that did work, in nanoseconds. */
    TURN_LONGEST(5113, "turnLongestNs", false, "longest event loop duty cycle that did work"),

    /** Duty cycles that took longer than {@link #LONG_CYCLE_NS}. */
    TURNS_LONG(5114, "turnsLong", true, "event loop duty cycles longer than 1 ms"),

    /** Checkpoints that failed and were postponed, so that the next recovery replays more. */
    CHECKPOINTS_MISSED(5115, "checkpointsMissed", true, "checkpoints that failed and were postponed"),

    /** Replays in progress. */
    REPLAYS(5116, "replays", false, "replays in progress"),

    /** Replays that were refused or ended early by the gateway, with one counter per verdict. */
    REPLAYS_REFUSED(
            5117,
            "replaysRefused",
            Verdict.SESSION_LIMIT,
            Verdict.NOT_ALLOWED,
            Verdict.MALFORMED,
            Verdict.UNKNOWN_RESOURCE,
            Verdict.NO_RECORD,
            Verdict.TRIMMED,
            Verdict.CORRUPT_PAYLOAD,
            Verdict.OVERLOADED,
            Verdict.RECOVERING,
            Verdict.WRONG_PARTITION),

    /** The limit on established sessions. */
    SESSIONS_MAX(5118, "sessionsMax", false, "limit on established sessions"),

    /** Clients, for sessions or replays, that were rejected before any of their requests was read. */
    CLIENTS_REFUSED(5119, "clientsRefused", Verdict.SESSION_LIMIT),
    /** The gateway's process ID. */
    PID(5120, "pid", false, "process id"),
    /** Shows other processes that the event loop runs. */
    HEARTBEAT(5121, "heartbeatMs", false, "time of the event loop's last heartbeat"),

    /** Bytes in the journal's kept files, which retention cannot remove. */
    KEPT_BYTES(5122, "keptBytes", false, "bytes of records that are kept beyond the retained history"),

    /** The retention limit in bytes, or 0 if there is none. */
    RETAIN_BYTES(5123, "retainBytes", false, "limit on the retained history, or 0"),

    /** Resources whose fences cannot be reclaimed. */
    FENCES(5124, "fences", false, "resources whose fences cannot be reclaimed"),

    /** The limit on resources; for a member, the lowest of its cluster. */
    FENCES_MAX(5125, "fencesMax", false, "limit on resources"),

    /** The total length of the names of {@link #FENCES}. */
    NAME_BYTES(5126, "nameBytes", false, "length of the names that cannot be reclaimed"),

    /** The limit on the total length of names; for a member, the lowest of its cluster. */
    NAME_BYTES_MAX(5127, "nameBytesMax", false, "limit on the length of all names"),
    /** Replays that do not follow. */
    REPLAYS_BOUNDED(5128, "replaysBounded", false, "replays that do not follow"),
    /** The limit on {@link #REPLAYS_BOUNDED}. */
    REPLAYS_BOUNDED_MAX(5129, "replaysBoundedMax", false, "limit on replays that do not follow"),
    /** Replays that follow. */
    REPLAYS_FOLLOWING(5130, "replaysFollowing", false, "replays that follow"),
    /** Connections for fetches. */
    READERS(5131, "readers", false, "connections for fetches"),
    /** The limit on {@link #READERS}, and on {@link #REPLAYS_FOLLOWING}. */
    READERS_MAX(5132, "readersMax", false, "limit on connections for fetches, and on replays that follow"),
    /** Sessions of the proxies' Java clients, which {@link #SESSIONS} leaves out. */
    SESSIONS_RELAYED(5133, "sessionsRelayed", false, "sessions of the proxies' Java clients"),
    /** The limit on {@link #SESSIONS_RELAYED}, which follows the heap's size. */
    SESSIONS_RELAYED_MAX(5134, "sessionsRelayedMax", false, "limit on sessions of the proxies' Java clients");

    static final long LONG_CYCLE_NS = 1_000_000;

    private static final String PREFIX = "fencegate gateway ";
    private static final String VERDICT = "verdict=";

    private final int typeId;
    private final String title;
    private final boolean isRising;
    private final String description;
    private final List<Verdict> verdicts;

    GatewayCounter(final int typeId, final String title, final boolean isRising, final String description) {
        this.typeId = typeId;
        this.title = title;
        this.isRising = isRising;
        this.description = description;
        verdicts = List.of();
    }

    GatewayCounter(final int typeId, final String title, final Verdict... verdicts) {
        this.typeId = typeId;
        this.title = title;
        isRising = true;
        description = VERDICT;
        this.verdicts = List.of(verdicts);
    }

    /** Returns the counter with this type ID, or null if it is not a gateway's. */
    public static GatewayCounter ofTypeId(final int typeId) {
        final int index = typeId - STATE.typeId;
        return index >= 0 && index < values().length ? values()[index] : null;
    }

    /** Returns the type ID in the counters file. */
    public int typeId() {
        return typeId;
    }

    /** Returns the name for machine-readable output, in lowerCamelCase. */
    public String title() {
        return title;
    }

    /** Returns true for a counter that only increases while the gateway runs, and false for a gauge. */
    public boolean isRising() {
        return isRising;
    }

    /** Returns the verdicts that each have their own counter, or an empty list if there is a single counter. */
    public List<Verdict> verdicts() {
        return verdicts;
    }

    /** Extracts the verdict's name from a label in the counters file, for a counter that has {@link #verdicts}. */
    public String member(final String label) {
        return label.substring(label.indexOf(description) + description.length());
    }

    String label(final String member) {
        return PREFIX + title + ": " + description + member;
    }
}
