package io.fencegate.assembly.start;

import java.util.Set;

/**
 * What a data directory holds, and the shape that a command asks for. With partitions, there is one for each.
 *
 * @param kind the gateway that is to start in it
 * @param contents what it holds, apart from the counts
 */
public record LayoutFacts(Kind kind, Set<Content> contents, Count partitions, Count members, Count sequencerNodes) {

    /** A kind of gateway. */
    public enum Kind {
        NONE,
        SINGLE,
        REPLICATED
    }

    /** Something in the directory that only one kind of gateway, or no server, can use. */
    public enum Content {
        /** The plan of a {@code journal split} that has begun to retire the journals. */
        SPLIT_PLAN,
        /** A {@code journal import} into a member that is to start, which has not finished. */
        PARTIAL_IMPORT,
        /** The journal of a single gateway that is not retired. */
        SINGLE_JOURNAL,
        /** The journal of any member. */
        MEMBER_JOURNAL,
        /** The partition has no directory although the deployment has served, and there is no floor to replace it. */
        LOST_PARTITION
    }

    /**
     * A number of servers.
     *
     * @param stored with which the directory was created, or 0 if it does not say
     * @param asked that the command runs here, or 0 if it runs only a part of them, or none
     */
    public record Count(int stored, int asked) {
        public static final Count NONE = new Count(0, 0);

        boolean differs() {
            return stored != 0 && asked != 0 && stored != asked;
        }
    }

    /** The result of {@link StartRules#decide(LayoutFacts)}. */
    public enum Decision {
        FITS,
        REFUSE_UNFINISHED_SPLIT,
        REFUSE_PARTITION_COUNT,
        REFUSE_LOST_PARTITION,
        REFUSE_MEMBERS_AS_SINGLE,
        REFUSE_MEMBER_COUNT,
        REFUSE_UNFINISHED_IMPORT,
        REFUSE_SINGLE_AS_MEMBER,
        REFUSE_NODE_COUNT
    }
}
