package io.fencegate.verification.simulator.environment;

import java.util.EnumSet;
import java.util.Set;

/** What may go wrong. Immutable; any thread. */
public enum FaultKind {
    /** A process stands still. */
    PAUSED("process paused"),
    /** A client is gone. */
    CLIENT_KILLED("client killed"),
    /** The gateway is killed; what it wrote is in the page cache. */
    GATEWAY_KILLED("gateway killed"),
    /** The gateway's machine loses power; what was not synced may be gone. */
    GATEWAY_POWER_LOST("gateway lost power"),
    /** The gateway dies while it starts. */
    GATEWAY_START_BROKEN("gateway died while it started"),
    /** The gateway dies while it writes a checkpoint. */
    CHECKPOINT_BROKEN("gateway died while it wrote a checkpoint"),
    /** A start may have lost fences, and refuses the tokens up to its ceiling. */
    CEILING_APPLIED("token ceiling applied"),
    /** The gateway's directory is gone; an operator tells a floor. */
    DIRECTORY_LOST("gateway's directory lost"),
    /** The gateway's directory is put back to a backup; an operator tells a floor. */
    DIRECTORY_RESTORED("gateway's directory restored from a backup"),
    /** A node of the sequencer is killed. */
    NODE_KILLED("sequencer node killed"),
    /** A node of the sequencer is rebuilt from its snapshot and log. */
    NODE_REBUILT("sequencer node rebuilt from its log"),
    /** Another leader begins a term. */
    TERM_CHANGED("leadership term changed"),
    /** A new leader lacks entries that were acknowledged. */
    SUFFIX_LOST("acknowledged suffix lost"),
    /** The sequencer is rebuilt from nothing. */
    AMNESIA("sequencer lost everything"),
    /** The sequencer raised the floor of its tokens, by a gateway's proof or by an operator's word. */
    FLOOR_RAISED("floor of the tokens raised"),
    /** A client shows the sequencer a proof that no gateway made. */
    FALSE_PROOF("false proof shown"),
    /** A client healed its lease after the sequencer had lost everything. */
    LEASE_HEALED("lease healed by proof"),
    /** A way is cut in one direction. */
    CUT_ONE_WAY("one-way partition"),
    /** A process is cut off from all others. */
    CUT_OFF("two-way partition"),
    /** A way is slow. */
    LIMPED("limping link"),
    /** A writer keeps its session past the attempt timeout, because of progress or the link's delay. */
    ATTEMPT_EXTENDED("attempt extended"),
    /** A clock jumps ahead. */
    CLOCK_AHEAD("clock jumped ahead"),
    /** A clock jumps back. */
    CLOCK_BACK("clock jumped back"),
    /** A message is lost. */
    MESSAGE_LOST("message lost"),
    /** A message arrives twice. */
    MESSAGE_DOUBLED("message doubled"),
    /** A message is held up, and overtaken. */
    MESSAGE_DELAYED("message held up"),
    /** An answer does not leave the sequencer. */
    EGRESS_REFUSED("sequencer answer not sent"),
    /** A connection breaks. */
    CONNECTION_BROKEN("connection broken"),
    /** Somebody opens with a seal of his own making. */
    FORGED_OPEN("forged open"),
    /** Somebody repeats what he overheard. */
    REPLAYED("overheard request replayed"),
    /** A second process writes with the same ticket. */
    TICKET_SHARED("ticket used by two processes"),
    /** The key of the seals gets a successor. */
    KEY_ADDED("key of the seals added"),
    /** The gateway takes the older key of the seals no more. */
    KEY_RETIRED("key of the seals retired"),
    /** An operator sets a limit of the sequencer. */
    LIMIT_SET("limit of the sequencer set"),
    /** The registry refuses a journal, because an acknowledged one has some of its names. */
    JOURNAL_REFUSED("competing journal refused"),
    /** A journal with a higher floor replaces an acknowledged one in the registry. */
    JOURNAL_REPLACED("journal replaced by a higher floor"),
    /** The registry accepts an acknowledged journal again after a leader change. */
    JOURNAL_REPEATED("journal accepted again in a new term"),
    /** A batch is sent in several messages. */
    BATCH_IN_PARTS("batch sent in parts"),
    /** A batch is stored by the open that raises its fence. */
    WRITTEN_WITH_OPEN("batch stored with its open"),
    /** A journal ends inside a batch after a kill or a loss of power. */
    BATCH_TORN("batch torn in a journal"),
    /** A conditional append finds another offset. */
    CONDITION_FAILED("condition failed"),
    /** A holder deletes its resource. */
    RESOURCE_DELETED("resource deleted"),
    /** A reader that has delivered records loses its connection. */
    READER_RECONNECTED("reader reconnected"),
    /** A reader loads a snapshot, because its next record was trimmed. */
    READER_OVERTAKEN("reader loaded a snapshot"),
    /** A reader is refused trimmed records. */
    READER_TRIMMED("reader refused after a trim"),
    /** A reader finds that its records were lost or deleted. */
    READER_HISTORY_CHANGED("reader's history changed"),
    /** A client that has lost its lease goes on as if it had it. */
    ZOMBIE_WROTE("zombie wrote on"),
    /** A member of a replicated gateway wins an election. */
    MEMBER_ELECTED("member elected"),
    /** All members are killed at once. */
    ALL_MEMBERS_KILLED("all members killed"),
    /** A member loses unsynced records with its power. */
    JOURNAL_TAIL_LOST("unsynced journal tail lost"),
    /** A member loses its log and its journal. */
    MEMBER_WIPED("member wiped"),
    /** A member's log and journal are put back to a snapshot. */
    MEMBER_ROLLED_BACK("member rolled back"),
    /** The leader is cut off from the other members. */
    LEADER_ISOLATED("leader isolated"),
    /** The leader cannot send to the other members. */
    LEADER_MUTED("leader muted"),
    /** Random links between members are cut. */
    MEMBERS_SPLIT("links between members cut"),
    /** The log refuses a batch. */
    LOG_BACK_PRESSURE("log back pressure"),
    /** The leader loses its session with the log. */
    LOG_SESSION_LOST("log session lost"),
    /** The leader has no room, because a majority is low on space. */
    MAJORITY_LOW_ON_SPACE("majority low on space"),
    /** A member stops, because it cannot store a committed record. */
    MEMBER_DISK_FULL("member stopped by a full disk"),
    /** Aeron commits by a position reported for an older term's log. */
    COMMITTED_BY_OLD_TERM("commit by an older term's position"),
    /** A member refuses a leader, because it has voted in a later term. */
    OLD_LEADER_REFUSED("old leader refused after a vote"),
    /** A joining follower stores the term of a vote that it refuses, and stays with its leader. */
    FOLLOWED_WITH_LATER_VOTE("leader followed after a refused vote"),
    /** A leader steps down, because a follower has voted in a later term. */
    STEPPED_DOWN_FOR_VOTE("leader stepped down for a vote"),
    /** A leader steps down, because its disk is much slower than a majority's. */
    HANDED_OVER("slow leader handed over"),
    /** Aeron truncates entries that a member has applied. */
    APPLIED_ENTRIES_TRUNCATED("applied entries truncated"),
    /** A member finds that its journal does not match the log. */
    JOURNAL_DIVERGED("journal diverged"),
    /** A member finds that its log contradicts itself. */
    LOG_DIVERGED("log diverged"),
    /** A member purges the start of its log. */
    LOG_PURGED("log purged"),
    /** A member needs entries that are purged. */
    LOG_OUTDATED("log outdated"),
    /** A member copies the leader's snapshot and log. */
    LOG_COPIED("log copied"),
    /** A member copies a peer's journal. */
    JOURNAL_COPIED("journal copied"),
    /** A log entry ends inside an atomic batch. */
    BATCH_SPANS_ENTRIES("batch spans log entries"),
    /** The log continues without the rest of an atomic batch. */
    BATCH_ABANDONED("batch abandoned by a leader"),
    /** A member takes a snapshot while it holds a part of an atomic batch. */
    SNAPSHOT_IN_BATCH("snapshot inside a batch"),
    /** A member counts a resource's records from an incomplete history. */
    PROVISIONAL_OFFSETS("provisional offsets differ"),
    /** A leader's offsets for a resource are acknowledged. */
    OFFSETS_ASSIGNED("offsets assigned"),
    /** The sequencer's volumes are put back to a snapshot. */
    SEQUENCER_ROLLED_BACK("sequencer rolled back"),
    /** The sequencer finds proof of a loss in a ticket. */
    PROVEN_BY_TICKET("sequencer's loss proven by a ticket"),
    /** The sequencer finds proof of a loss in a check-in. */
    PROVEN_BY_CHECK_IN("sequencer's loss proven by a check-in"),
    /** The sequencer stops at a proof of its rollback, and the operator rebuilds it. */
    STOPPED_AT_PROOF("sequencer stopped at a proof"),
    /** The gateway's directory is put back to a snapshot, and nobody gives it a floor. */
    DIRECTORY_ROLLED_BACK("gateway's directory rolled back"),
    /** A gateway starts on a copy of the directory, on another host. */
    DIRECTORY_COPIED("gateway's directory copied"),
    /** A gateway starts on a directory that is no longer in use. */
    DIRECTORY_RESURRECTED("gateway's directory resurrected"),
    /** An operator starts a gateway with {@code --floor 0}. */
    DECLARED_INTACT("directory declared intact"),
    /** A gateway stops, and sends its last report. */
    GATEWAY_STOPPED("gateway stopped cleanly"),
    /** A gateway starts without a response from the sequencer. */
    STARTED_UNCHECKED("gateway started unchecked"),
    /** A gateway that has checked in before does not start, because the sequencer does not respond. */
    START_DEFERRED("gateway waited for the sequencer"),
    /** A check-in finds that the directory lacks reported progress. */
    REFUSED_ROLLED_BACK("refused as ROLLED_BACK"),
    /** A check-in finds another journal. */
    REFUSED_TAKEN("refused as TAKEN"),
    /** A check-in finds that another copy is serving. */
    REFUSED_IN_USE("refused as IN_USE"),
    /** A start would replace the registered journal. */
    REFUSED_UNREGISTERED("refused as UNREGISTERED"),
    /** A check-in finds fences above a replacement's floor. */
    REFUSED_FLOOR_TOO_LOW("refused as FLOOR_TOO_LOW"),
    /** An operator runs {@code init --replace}, as a refusal says. */
    ADVICE_FOLLOWED("init --replace after a refusal"),
    /** A holder acquires its lease again, because the seal was not yet bound to the gateway's floor. */
    SEAL_RETRIED("retry after BAD_SEAL"),
    /** A gateway lacks an acknowledged fence, in one of the cases that no check-in can detect. */
    FENCE_LOSS_UNDETECTABLE("undetectable loss of a fence"),
    /** The directories of most members are put back to snapshots. */
    MAJORITY_ROLLED_BACK("majority rolled back"),
    /** One member's journal starts a new cluster. */
    CLUSTER_REPLACED("cluster replaced"),
    /** The sequencer is rebuilt with a grant delay. */
    GRANTS_DELAYED("rebuild with a grant delay"),
    /** The sequencer is retired, and continues with another number of nodes. */
    SEQUENCER_RESIZED("sequencer continued with another number of nodes"),
    /** It continues with the same number. */
    SEQUENCER_MOVED("sequencer continued with as many nodes"),
    /** Another leader begins a term, after a grant in the clock range. */
    TERM_CHANGED_IN_CLOCK_RANGE("term changed in the clock range"),
    /** A new leader lacks acknowledged entries, after such a grant. */
    SUFFIX_LOST_IN_CLOCK_RANGE("suffix lost in the clock range"),
    /** The sequencer continues in a new log, after such a grant. */
    RESIZED_IN_CLOCK_RANGE("resize in the clock range"),
    /** A lock is delivered without an open. */
    OPEN_SKIPPED("open skipped after a settled release"),
    /** A lock is released with a write that has no response. */
    UNLOCKED_IN_DOUBT("unlock with a write in doubt");

    private final String text;

    FaultKind(final String text) {
        this.text = text;
    }

    /**
     * Returns the kinds that can occur in a run.
     *
     * @param isReplicated whether its gateway is replicated
     * @return a new set
     */
    public static Set<FaultKind> of(final boolean isReplicated) {
        if (!isReplicated) {
            return EnumSet.range(PAUSED, ZOMBIE_WROTE);
        }
        final Set<FaultKind> kinds = EnumSet.complementOf(EnumSet.range(GATEWAY_START_BROKEN, DIRECTORY_RESTORED));
        kinds.remove(LIMIT_SET);
        kinds.remove(FALSE_PROOF);
        kinds.removeAll(EnumSet.range(JOURNAL_REFUSED, JOURNAL_REPEATED));
        kinds.removeAll(EnumSet.range(SEQUENCER_ROLLED_BACK, UNLOCKED_IN_DOUBT));
        return kinds;
    }

    /** Returns a new set of the kinds that matter in a run whose gateway checks in. */
    public static Set<FaultKind> ofRollbacks(final boolean isReplicated) {
        if (isReplicated) {
            final Set<FaultKind> kinds = EnumSet.range(MAJORITY_ROLLED_BACK, GRANTS_DELAYED);
            kinds.addAll(EnumSet.of(MEMBER_ROLLED_BACK, MEMBER_WIPED, DIRECTORY_RESURRECTED, GATEWAY_POWER_LOST));
            kinds.addAll(EnumSet.of(REFUSED_ROLLED_BACK, REFUSED_TAKEN, ADVICE_FOLLOWED, LOG_COPIED));
            return kinds;
        }
        final Set<FaultKind> kinds = EnumSet.range(SEQUENCER_ROLLED_BACK, FENCE_LOSS_UNDETECTABLE);
        kinds.addAll(
                EnumSet.of(GATEWAY_KILLED, GATEWAY_POWER_LOST, CEILING_APPLIED, DIRECTORY_LOST, DIRECTORY_RESTORED));
        kinds.addAll(
                EnumSet.of(NODE_KILLED, SUFFIX_LOST, AMNESIA, FLOOR_RAISED, CUT_OFF, MESSAGE_LOST, MESSAGE_DELAYED));
        kinds.add(TERM_CHANGED_IN_CLOCK_RANGE);
        return kinds;
    }

    /** What it is. @return in words */
    public String text() {
        return text;
    }
}
