package io.fencegate.storage.line;

import io.fencegate.core.grant.Verdict;
import java.util.List;

/** What a gateway counts in the counters file of its media driver, and how others find it there. Any thread. */
public enum GatewayCounter {
    /** Code of the {@link LineState}. */
    STATE(5100, "state", false, "1 recovering, 2 serving, 3 closed, 4 standing by"),

    /** Sessions, welcomed or not. */
    SESSIONS(5101, "sessions", false, "open sessions, including those still connecting"),

    /** Sessions that were ended because their answers were not taken. */
    SESSIONS_ENDED(5102, "sessionsEnded", true, "sessions closed because the client did not read its responses"),

    /** Syncs that answers waited for: writes by syncs is how many share one. */
    SYNCS(5103, "syncs", true, "journal syncs that responses waited for"),

    /** Looks for the keys of the seals that found none. */
    KEY_FAILURES(5104, "keyFailures", true, "failed attempts to reload the seal keys"),

    /** Position of the journal's last record. */
    JOURNAL_POSITION(5105, "journalPosition", false, "position of the last record"),

    /** Highest position known to be on disk. */
    JOURNAL_SYNCED(5106, "journalSynced", false, "highest position known to be on disk"),

    /** Number of the journal's segment that is being written. */
    JOURNAL_SEGMENT(5107, "journalSegment", false, "number of the segment being written"),

    /** 1 while there is no space for the journal's next segment. */
    DISK_FULL(5108, "diskFull", false, "1 while there is no space for the next segment"),

    /** Bytes that writes may still take before the journal needs another segment. */
    JOURNAL_RESERVE(5109, "journalReserve", false, "bytes left for writes in the allocated segments"),

    /** Answers: a counter for each verdict. */
    ANSWERS(5110, "answers", Verdict.values()),

    /** Bytes of the payloads that were accepted. */
    PAYLOAD_BYTES(5111, "payloadBytes", true, "total payload bytes of accepted writes"),

    /** How often the way to a client became blocked. */
    BACK_PRESSURE(5112, "backPressure", true, "times a client's response channel became blocked"),

    /** Longest turn of the line that had work, in nanoseconds. */
    TURN_LONGEST(5113, "turnLongestNs", false, "longest event loop duty cycle that did work"),

    /** Turns of the line that took longer than {@link #TURN_LONG_NS}. */
    TURNS_LONG(5114, "turnsLong", true, "event loop duty cycles longer than 1 ms"),

    /** Checkpoints that could not be written for now: the next start replays more. */
    CHECKPOINTS_MISSED(5115, "checkpointsMissed", true, "checkpoints that failed and were postponed"),

    /** Replays that are under way. */
    REPLAYS(5116, "replays", false, "replays in progress"),

    /** Replays that were refused, or ended by the gateway before everything was sent: a counter for each verdict. */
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

    /** Sessions that may be welcomed at a time. */
    SESSIONS_MAX(5118, "sessionsMax", false, "limit on established sessions"),

    /** Clients that were sent away before they could say anything, of either kind: those with sessions, and replays. */
    CLIENTS_REFUSED(5119, "clientsRefused", Verdict.SESSION_LIMIT),
    /** The gateway's process. */
    PID(5120, "pid", false, "process id"),
    /** Shows other processes that the event loop runs. */
    HEARTBEAT(5121, "heartbeatMs", false, "time of the event loop's last heartbeat");

    /** What counts as a long turn, in nanoseconds. */
    static final long TURN_LONG_NS = 1_000_000;

    private static final String PREFIX = "fencegate gateway ";
    private static final String VERDICT = "verdict=";

    private final int typeId;
    private final String title;
    private final boolean isRising;
    private final String explanation;
    private final List<Verdict> verdicts;

    GatewayCounter(final int typeId, final String title, final boolean isRising, final String explanation) {
        this.typeId = typeId;
        this.title = title;
        this.isRising = isRising;
        this.explanation = explanation;
        verdicts = List.of();
    }

    GatewayCounter(final int typeId, final String title, final Verdict... verdicts) {
        this.typeId = typeId;
        this.title = title;
        isRising = true;
        explanation = VERDICT;
        this.verdicts = List.of(verdicts);
    }

    /**
     * Finds a counter by its type.
     *
     * @param typeId in the counters file
     * @return the counter, or null if it is not a gateway's
     */
    public static GatewayCounter ofTypeId(final int typeId) {
        final int index = typeId - STATE.typeId;
        return index >= 0 && index < values().length ? values()[index] : null;
    }

    /** Its type in the counters file. @return the type */
    public int typeId() {
        return typeId;
    }

    /** Its name in programs. @return in lowerCamelCase */
    public String title() {
        return title;
    }

    /** Whether it only rises while the gateway runs. @return false for a level */
    public boolean isRising() {
        return isRising;
    }

    /** Verdicts of which each has a counter of its own. @return none where there is one counter */
    public List<Verdict> verdicts() {
        return verdicts;
    }

    /**
     * What of its label tells several counters of one type apart.
     *
     * @param label as found in the counters file
     * @return the verdict's name where it has {@link #verdicts}
     */
    public String member(final String label) {
        return label.substring(label.indexOf(explanation) + explanation.length());
    }

    String label(final String member) {
        return PREFIX + title + ": " + explanation + member;
    }
}
