package io.fencegate.cluster.rules;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * How far a node's directory has got, and how far it has seen the other members' get. {@link RollbackRule} compares the
 * two.
 *
 * <p>A stamp is a count, and the nonce of the run that reached it. A directory that was rolled back can reach the same
 * count again, but only in another run.
 *
 * <p>Immutable.
 *
 * @param incarnation the directory's ID
 * @param count rises as the node's log and votes change; 0 until it has taken part in Raft
 * @param runs the latest runs that raised the count, oldest first
 * @param memories of each member, by ID; this node's own is {@link Memory#NONE}
 */
public record Progress(long incarnation, long count, List<Run> runs, List<Memory> memories) {
    /** The runs that are kept. A memory of an earlier one cannot be compared. */
    public static final int RUNS_MAX = 32;

    /** The replaced directories that are remembered of each member. */
    public static final int REPLACED_MAX = 4;

    /**
     * One run of a node, from its launch until it is closed.
     *
     * @param countFirst the first count that it stored
     * @param nonce a random number
     */
    public record Run(long countFirst, long nonce) {}

    /**
     * The last stamp that one member has announced.
     *
     * @param replaced the IDs of that member's earlier directories, oldest first
     */
    public record Memory(long incarnation, long count, long nonce, List<Long> replaced) {
        /** The memory of a member that has announced no stamp. */
        public static final Memory NONE = new Memory(0, 0, 0, List.of());

        /** Copies the list. */
        public Memory {
            replaced = List.copyOf(replaced);
        }
    }

    /** Copies the lists. */
    public Progress {
        runs = List.copyOf(runs);
        memories = List.copyOf(memories);
    }

    /** Returns the progress of a directory that has stored none. */
    public static Progress initial(final long incarnation, final int members) {
        return new Progress(incarnation, 0, List.of(), Collections.nCopies(members, Memory.NONE));
    }

    /** Returns a copy with the next count, reached in the run that has this nonce. */
    public Progress raised(final long nonce) {
        final boolean isSameRun = !runs.isEmpty() && nonce() == nonce;
        return new Progress(
                incarnation, count + 1, isSameRun ? runs : append(runs, new Run(count + 1, nonce), RUNS_MAX), memories);
    }

    /** Returns a copy that remembers another member's announcement, and the directory that it has replaced, if any. */
    Progress with(final int memberId, final Progress announced) {
        final Memory before = memories.get(memberId);
        final boolean isReplacement = before.count() > 0 && before.incarnation() != announced.incarnation;
        final List<Long> replaced =
                isReplacement ? append(before.replaced(), before.incarnation(), REPLACED_MAX) : before.replaced();
        final List<Memory> updated = new ArrayList<>(memories);
        updated.set(memberId, new Memory(announced.incarnation, announced.count, announced.nonce(), replaced));
        return new Progress(incarnation, count, runs, updated);
    }

    private long nonce() {
        return runs.getLast().nonce();
    }

    private static <T> List<T> append(final List<T> list, final T last, final int sizeMax) {
        final List<T> longer = new ArrayList<>(list);
        longer.add(last);
        return longer.subList(Math.max(0, longer.size() - sizeMax), longer.size());
    }
}
