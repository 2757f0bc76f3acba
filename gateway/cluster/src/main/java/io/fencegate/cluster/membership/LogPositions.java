package io.fencegate.cluster.membership;

/**
 * The extent of a node's log and snapshots. All values are log positions in bytes, or {@link #NONE}.
 *
 * <p>Immutable.
 *
 * @param start the start of the log; earlier entries have been purged
 * @param end the end of the recorded log, committed or not
 * @param committed the commit position that the node knows of
 * @param snapshotNewest the position of the newest snapshot
 * @param snapshotSecond the position of the second-newest snapshot
 */
public record LogPositions(long start, long end, long committed, long snapshotNewest, long snapshotSecond) {
    /** The value of a position that does not exist. */
    public static final long NONE = -1;

    /** The positions of a node without a log or snapshots. */
    public static final LogPositions EMPTY = new LogPositions(NONE, NONE, NONE, NONE, NONE);
}
