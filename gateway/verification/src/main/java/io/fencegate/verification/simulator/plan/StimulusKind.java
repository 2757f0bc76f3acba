package io.fencegate.verification.simulator.plan;

/** What the plan of a simulation may hold. Immutable; any thread. */
public enum StimulusKind {
    /** A client asks for a lease. */
    ACQUIRE(false, 30),
    /** A client gives its lease back. */
    RELEASE(false, 6),
    /** A client gives up waiting. */
    CANCEL(false, 3),
    /** A client writes some records. */
    WRITE(false, 50),
    /** A client reads the last record. */
    READ(false, 8),
    /** An operator ends whichever lease there is. */
    REVOKE(true, 3),
    /** A client goes on with another one's ticket. */
    SHARE_TICKET(true, 3),
    /** An intruder says again what it overheard. */
    REPLAY(true, 4),
    /** An intruder opens with a seal of its own making, or with another client's. */
    FORGE(true, 4),
    /** A client's process dies; another one takes its place. */
    CRASH_CLIENT(true, 4),
    /** A client stands still. */
    PAUSE_CLIENT(true, 8),
    /** The gateway stands still. */
    PAUSE_GATEWAY(true, 3),
    /** A node of the sequencer stands still. */
    PAUSE_NODE(true, 4),
    /** The gateway is killed between two turns. */
    KILL_GATEWAY(true, 4),
    /** The gateway is killed in the middle of its work, or of its next start. */
    KILL_GATEWAY_MIDWAY(true, 4),
    /** The gateway's machine loses power. */
    POWER_LOSS(true, 4),
    /** A node of the sequencer is killed. */
    KILL_NODE(true, 4),
    /** The sequencer's leader changes. */
    CHANGE_TERM(true, 4),
    /** The sequencer loses what it acknowledged last. */
    LOSE_SUFFIX(true, 3),
    /** The sequencer loses everything. */
    AMNESIA(true, 2),
    /** The sequencer takes a snapshot. */
    SNAPSHOT(false, 3),
    /** One way is cut. */
    CUT(true, 6),
    /** A process is cut off. */
    CUT_OFF(true, 4),
    /** A way limps. */
    LIMP(true, 4),
    /** A client loses its sessions, though everybody lives. */
    BREAK_CONNECTION(true, 4),
    /** The clock of a node, a client or the gateway jumps. */
    JUMP_CLOCK(true, 6),
    /** An operator goes one step on with the replacement of the seals' key. */
    ROTATE_KEY(true, 5),
    /** An operator raises the floor of the tokens, or a client tries to with a false proof. Drawn by itself. */
    RAISE_FLOOR(false, 0),
    /** An operator changes a limit of the sequencer, or asks for the limits first. Drawn by itself. */
    CHANGE_LIMIT(false, 0),
    /** The gateway's directory is copied. Drawn by itself. */
    BACK_UP(false, 0),
    /** The gateway's directory is lost, or the last copy of it takes its place. Drawn by itself. */
    LOSE_DIRECTORY(true, 0),
    /** A new process writes under the ticket of a paused or cut-off holder with pending writes. Drawn by itself. */
    TAKE_OVER(false, 0),
    /** A host registers a new journal with the sequencer, or repeats a request. Drawn by itself. */
    INIT(false, 0),

    // Only ReplicatedPlans draws the following kinds.

    /** Every client writes and reads every resource, several times in quick succession. */
    BURST(false, 0),
    /** The gateway's members take a snapshot, and purge their logs. */
    SNAPSHOT_MEMBERS(false, 0),
    /** All members are killed, or lose power. */
    KILL_MEMBERS(false, 0),
    /** The leader is cut off from the other members, but not from clients. */
    ISOLATE_LEADER(false, 0),
    /** The leader receives from the other members, but cannot send to them. */
    MUTE_LEADER(false, 0),
    /** The winner of the next election is muted, and the previous partition ends. */
    MUTE_SUCCESSOR(false, 0),
    /** Random links between members are cut. */
    SPLIT_MEMBERS(false, 0),
    /** The log applies back pressure to the leader. */
    STALL_LOG(false, 0),
    /** The leader's syncs become slow, or those of all members. */
    SLOW_DISK(false, 0),
    /** The leader loses its session with the log. */
    LOSE_LOG_SESSION(false, 0),
    /** The disk of one member, or of all, fills up. */
    FILL_DISK(false, 0),
    /** A follower's volume is copied, and put back later, when only it and the leader have the latest entries. */
    ROLL_BACK_MEMBER(false, 0),

    // Only LogPlans draws the following kinds.

    /** The holders of a resource append a batch. */
    APPEND(false, 0),
    /** They append a batch that needs several entries of a replicated log. */
    APPEND_LONG(false, 0),
    /** They trim it. */
    TRIM(false, 0),
    /** They write a snapshot of it. */
    SNAPSHOT_LOG(false, 0),
    /** They delete it. */
    DELETE(false, 0),
    /** A client follows a resource as a standby. */
    FOLLOW(false, 0),
    /** A client reads a resource from some offset. */
    READ_FROM(false, 0),
    /** The members, which have started with a journal that is not numbered, all report that they know offsets. */
    UPGRADE_MEMBERS(false, 0),

    // Only RollbackPlans and MemberRollbackPlans draw the following kinds.

    /** A client acquires a resource, which the others release. */
    HAND_OVER(false, 0),
    /** The gateway stops cleanly, and starts again. */
    STOP_GATEWAY(false, 0),
    /** A gateway is cut off from the sequencer, but not from clients. */
    CUT_CHECK_INS(false, 0),
    /** The sequencer's volumes are saved in a snapshot. */
    SAVE_SEQUENCER(false, 0),
    /** The sequencer's volumes are put back to their last snapshot. */
    ROLL_BACK_SEQUENCER(false, 0),
    /** The sequencer loses everything, and starts with a grant delay above the TTL. */
    REBUILD_SEQUENCER(false, 0),
    /** The directory of the gateway, or those of most members, are put back to snapshots. */
    ROLL_BACK(false, 0),
    /** A gateway starts on the other host, on a copy of the directory or of a snapshot. */
    COPY_DIRECTORY(false, 0),
    /** A gateway starts on the other host, on whatever directory it has. Members start on a replaced cluster's. */
    RESURRECT(false, 0),
    /** A backup, or an empty journal, is restored on either host. A member's journal starts a new cluster. */
    RESTORE(false, 0),
    /** A gateway is restarted with {@code --floor 0}. */
    DECLARE_INTACT(false, 0),
    /** The sequencer and the journal are lost, and the first backup is restored from a read-only copy. */
    RESTORE_ALL(false, 0),

    /** The sequencer is retired, and continues with 1, 3 or 5 nodes. Only ResizePlans draws it. */
    RESIZE(false, 0),
    /** An operator raises the token floor to the present time in the clock range. Only ResizePlans draws it. */
    RAISE_TO_CLOCK(false, 0),

    /** A client locks, writes a little and unlocks, with a settled release if it can. Only SettledPlans draws it. */
    LOCK(false, 0);

    private final boolean isFault;
    private final int weight;

    StimulusKind(final boolean isFault, final int weight) {
        this.isFault = isFault;
        this.weight = weight;
    }

    /** Whether it belongs to what a swarm may leave out. @return false for plain work */
    public boolean isFault() {
        return isFault;
    }

    int weight() {
        return weight;
    }
}
