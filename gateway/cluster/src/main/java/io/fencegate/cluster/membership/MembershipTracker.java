package io.fencegate.cluster.membership;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.IntStream;

/**
 * Decides from the other members' statuses whether this member may vote, whether it must copy the log first, and how
 * much of the log may be purged.
 *
 * <p>A member without a log must not vote: with another such member, it could elect a leader that lacks committed
 * entries. The rules are therefore:
 * <ul>
 * <li>Members without a log bootstrap a cluster only if all of them report an empty directory and the same list of
 * incarnations. These initial incarnations identify the cluster. A wiped member has a new incarnation, which is not
 * among them.
 * <li>A member starts once a majority has the same initial incarnations. A directory belongs to only one cluster.
 * <li>Any other member without a log copies the leader's. It copies as much as every other member had recorded after
 * learning of the loss, so nothing that it once acknowledged is missing. It starts at a term no lower than any in which
 * another member was a candidate, so it never votes twice in one term.
 * </ul>
 *
 * <p>The caller passes in the time, from a monotonic clock. Not thread-safe.
 */
public final class MembershipTracker {
    /** The next step of a member that has not started Raft. */
    public enum Step {
        /** Wait for other members. */
        WAIT,
        /** Wait for a snapshot that can be copied. */
        AWAIT_SEED,
        /** Join the bootstrap of a new cluster. */
        BOOTSTRAP,
        /** Copy the log. */
        SEED,
        /** Take part in elections. */
        START,
        /** Stop: the directory belongs to another cluster, or this node requires no login but another does. */
        REFUSE,
        /** Stop: the others have purged log that this directory lacks. */
        OUTDATED
    }

    /**
     * A step and its reason.
     *
     * @param initialIncarnations the cluster's initial incarnations, if the step needs them
     * @param message a one-line message for the operator, or an empty string
     */
    public record Decision(Step step, List<Long> initialIncarnations, String message) {}

    /**
     * What a reseeding member must reach before it votes.
     *
     * @param logEnd the log position to copy up to
     * @param candidateTermId the highest term in which it must not vote
     */
    public record SeedGoal(long logEnd, long candidateTermId) {}

    /** Ends the message of a node that has no log budget, and so does not replace its directory by itself. */
    public static final String MOVE_AWAY =
            "; move the directory away so that the node copies the log from the other members";

    private static final int NO_MEMBER = -1;

    private final String role;
    private final int memberId;
    private final int members;
    private final long silenceMs;
    private final long logBudget;
    private final MemberStatus[] statuses;
    private final long[] receivedMs;

    /**
     * Creates a tracker that has received no status yet.
     *
     * @param role the prefix of the settings that messages name
     * @param members the size of the cluster
     * @param silenceMs the time without a status after which a member counts as silent
     * @param logBudget the bytes of log kept for a silent or lagging member; 0 for no limit
     */
    public MembershipTracker(
            final String role, final int memberId, final int members, final long silenceMs, final long logBudget) {
        this.logBudget = logBudget;
        this.role = role;
        this.memberId = memberId;
        this.members = members;
        this.silenceMs = silenceMs;
        statuses = new MemberStatus[members];
        receivedMs = new long[members];
    }

    /** Records a status from another member. */
    public void onStatus(final long nowMs, final MemberStatus status) {
        statuses[status.memberId()] = status;
        receivedMs[status.memberId()] = nowMs;
    }

    /** Returns each member's last known incarnation, or 0 if there is none. The argument is this member's own. */
    public List<Long> knownIncarnations(final long incarnation) {
        return IntStream.range(0, members)
                .mapToObj(i -> i == memberId ? incarnation : statuses[i] == null ? 0L : statuses[i].incarnation())
                .toList();
    }

    /** Returns the number of members that are not silent, including this one. */
    public int activeMembers(final long nowMs) {
        return 1 + (int) others().filter(i -> isActive(i, nowMs)).count();
    }

    /** Returns the number of other members of this cluster that are not silent and have started Raft. */
    public long runningPeers(final long nowMs, final List<Long> initialIncarnations) {
        return peers(nowMs, initialIncarnations)
                .filter(i -> statuses[i].log().committed() != LogPositions.NONE)
                .count();
    }

    /** Returns false while any other member is silent, has no log or belongs to another cluster. */
    public boolean isComplete(final long nowMs, final List<Long> initialIncarnations) {
        return others().allMatch(i -> isPeer(i, nowMs, initialIncarnations));
    }

    /** Returns whether another member is not silent, and has a directory that belongs to this cluster. */
    public boolean isPeer(final int member, final long nowMs, final List<Long> initialIncarnations) {
        return isActive(member, nowMs) && belongsTo(member, initialIncarnations);
    }

    /** Returns the next step for this member, which has not started Raft. {@code own} is its status. */
    public Decision decide(final long nowMs, final MemberStatus own) {
        return own.state() == DirectoryState.MEMBER ? decideMember(nowMs, own) : decideEmpty(nowMs, own);
    }

    /**
     * Returns the position below which this member may purge its log. That is the lowest second-newest snapshot of all
     * members. A log that exceeds its budget is purged down to the budget, but not past this member's second-newest
     * snapshot or that of a majority.
     *
     * @param nowMs the current time
     * @param own this member's status
     * @return the position, or {@link LogPositions#NONE} if nothing may be purged
     */
    public long purgeLimit(final long nowMs, final MemberStatus own) {
        final long limitOfAll = snapshotSecondOf(members, nowMs, own);
        if (logBudget == 0 || own.log().end() - own.log().start() <= logBudget) {
            return limitOfAll;
        }
        return Math.max(limitOfAll, Math.min(own.log().end() - logBudget, snapshotSecondOf(majority(), nowMs, own)));
    }

    /**
     * Checks whether a running member has to replace its log with a copy.
     *
     * @param nowMs the current time
     * @param own this member's status
     * @return a one-line message if another member has purged log that this one lacks, and the others that are up and
     *     current form a majority of the cluster; otherwise an empty string
     */
    public String outdated(final long nowMs, final MemberStatus own) {
        final int purger = purgedPast(nowMs, own);
        return purger != NO_MEMBER && canCopy(nowMs, own, purger) ? outdatedMessage(own, purger) : "";
    }

    /** Returns the highest commit position that an active peer has reported, or {@link LogPositions#NONE}. */
    public long committed(final long nowMs, final List<Long> initialIncarnations) {
        long committed = LogPositions.NONE;
        for (int member = 0; member < statuses.length; member++) {
            if (member != memberId && isPeer(member, nowMs, initialIncarnations)) {
                committed = Math.max(committed, statuses[member].log().committed());
            }
        }
        return committed;
    }

    /** Returns whether an active member has no log, and so needs a snapshot to copy. */
    public boolean isSeedWanted(final long nowMs) {
        return others().anyMatch(i -> isActive(i, nowMs) && statuses[i].state() != DirectoryState.MEMBER);
    }

    /**
     * Returns what this member's log copy must reach, or null until every other member has reported that it knows this
     * member's incarnation.
     */
    public SeedGoal seedGoal(final long incarnation) {
        if (!others().allMatch(i -> knows(i, incarnation))) {
            return null;
        }
        final long logEnd = others().filter(i -> statuses[i].state() == DirectoryState.MEMBER)
                .mapToLong(i -> statuses[i].log().end())
                .reduce(LogPositions.NONE, Math::max);
        final long term = others().mapToLong(i -> statuses[i].candidateTermId()).reduce(-1, Math::max);
        return new SeedGoal(logEnd, term);
    }

    /**
     * Returns the comma-separated IDs of the members that have not reported that they know this member's incarnation.
     */
    public String unaware(final long incarnation) {
        final StringJoiner ids = new StringJoiner(",");
        others().filter(i -> !knows(i, incarnation)).forEach(i -> ids.add(Integer.toString(i)));
        return ids.toString();
    }

    /**
     * Checks whether this member requires no login although another does. As leader it would then admit every client.
     *
     * @param own this member's status
     * @return a one-line message if so; otherwise an empty string
     */
    public String loginMismatch(final long nowMs, final MemberStatus own) {
        final StringJoiner stricter = new StringJoiner(",");
        if (!own.isLoginRequired()) {
            others().filter(i -> isActive(i, nowMs)
                            && statuses[i].isLoginRequired()
                            && !isForeign(statuses[i], own.initialIncarnations()))
                    .forEach(i -> stricter.add(Integer.toString(i)));
        }
        return stricter.length() == 0
                ? ""
                : "does not require a login, but other members do: members=" + stricter + "; set " + role
                        + ".credentials.file on this node too";
    }

    /** Returns whether a status comes from a member of a cluster with other initial incarnations. */
    public static boolean isForeign(final MemberStatus status, final List<Long> initialIncarnations) {
        return status.state() == DirectoryState.MEMBER
                && !status.initialIncarnations().equals(initialIncarnations);
    }

    private Decision decideMember(final long nowMs, final MemberStatus own) {
        final List<Long> initialIncarnations = own.initialIncarnations();
        final String mismatch = loginMismatch(nowMs, own);
        if (!mismatch.isEmpty()) {
            return decision(Step.REFUSE, initialIncarnations, mismatch);
        }
        final int purger = purgedPast(nowMs, own);
        if (purger != NO_MEMBER) {
            // Without a budget only a restored directory can be outdated, and the operator has to know at once.
            return logBudget == 0 || canCopy(nowMs, own, purger)
                    ? decision(Step.OUTDATED, initialIncarnations, outdatedMessage(own, purger))
                    : decision(
                            Step.WAIT,
                            initialIncarnations,
                            "has an outdated log and is waiting for a majority to copy from: "
                                    + describeMembers(nowMs));
        }
        if (1 + countPeers(nowMs, initialIncarnations) >= majority()) {
            return decision(Step.START, initialIncarnations, "");
        }
        final List<Long> others = mostCommonCluster(nowMs, initialIncarnations);
        if (others != null && countPeers(nowMs, others) >= majority()) {
            return decision(
                    Step.REFUSE,
                    initialIncarnations,
                    "has a directory that belongs to another cluster: founders=" + hex(initialIncarnations)
                            + " foundersOfOthers=" + hex(others) + "; check " + role + ".members and --dir");
        }
        return decision(
                Step.WAIT, initialIncarnations, "is waiting for a majority of its cluster: " + describeMembers(nowMs));
    }

    /** Returns the highest second-newest snapshot that this many members, including this one, have reached. */
    private long snapshotSecondOf(final int count, final long nowMs, final MemberStatus own) {
        final long[] ascending = peers(nowMs, own.initialIncarnations())
                .mapToLong(i -> statuses[i].log().snapshotSecond())
                .sorted()
                .toArray();
        final int needed = count - 1;
        if (needed > ascending.length) {
            return LogPositions.NONE;
        }
        final long ownSecond = own.log().snapshotSecond();
        return needed == 0 ? ownSecond : Math.min(ownSecond, ascending[ascending.length - needed]);
    }

    /** Returns a member whose log starts after the end of this one's, or {@link #NO_MEMBER}. */
    private int purgedPast(final long nowMs, final MemberStatus own) {
        return peers(nowMs, own.initialIncarnations())
                .filter(i -> statuses[i].log().start() > Math.max(0, own.log().end()))
                .findFirst()
                .orElse(NO_MEMBER);
    }

    /** Other outdated members do not count: they cannot follow a leader either. */
    private boolean canCopy(final long nowMs, final MemberStatus own, final int purger) {
        final long start = statuses[purger].log().start();
        return peers(nowMs, own.initialIncarnations())
                        .filter(i -> statuses[i].log().end() >= start)
                        .count()
                >= majority();
    }

    private String outdatedMessage(final MemberStatus own, final int purger) {
        final String positions = "logEnd=" + own.log().end() + " logStartOfMember" + purger + "="
                + statuses[purger].log().start();
        return logBudget == 0
                ? "has an outdated directory that lacks log entries it acknowledged: " + positions + MOVE_AWAY
                : "has an outdated directory that lacks log entries the other members have purged: " + positions;
    }

    /** Returns the other members of this cluster that are not silent. */
    private IntStream peers(final long nowMs, final List<Long> initialIncarnations) {
        return others().filter(i -> isPeer(i, nowMs, initialIncarnations));
    }

    private Decision decideEmpty(final long nowMs, final MemberStatus own) {
        final boolean isEmpty = own.state() == DirectoryState.EMPTY;
        for (int i = 0; i < members; i++) {
            if (isEmpty && i != memberId && isActive(i, nowMs) && wasBootstrappedWith(statuses[i], own.incarnation())) {
                return decision(Step.BOOTSTRAP, statuses[i].initialIncarnations(), "");
            }
        }
        final List<Long> known = knownIncarnations(own.incarnation());
        final boolean isUnanimous = isEmpty
                && others().allMatch(i -> isActive(i, nowMs)
                        && statuses[i].state() == DirectoryState.EMPTY
                        && statuses[i].knownIncarnations().equals(known));
        if (isUnanimous) {
            return decision(Step.BOOTSTRAP, known, "");
        }
        final List<Long> initialIncarnations = mostCommonCluster(nowMs, null);
        if (initialIncarnations == null) {
            return decision(
                    Step.WAIT,
                    Membership.noIncarnations(members),
                    "has no log yet, and is waiting to hear from all members: " + describeMembers(nowMs));
        }
        final boolean hasSnapshot = others().anyMatch(i -> isActive(i, nowMs)
                && belongsTo(i, initialIncarnations)
                && statuses[i].log().snapshotNewest() >= 0);
        if (countPeers(nowMs, initialIncarnations) >= majority() && hasSnapshot) {
            return decision(Step.SEED, initialIncarnations, "has no log and is copying it from the leader");
        }
        return decision(
                Step.AWAIT_SEED,
                initialIncarnations,
                "has no log and is waiting for a leader to copy it from: " + describeMembers(nowMs));
    }

    private boolean wasBootstrappedWith(final MemberStatus status, final long incarnation) {
        return status.state() == DirectoryState.MEMBER
                && status.initialIncarnations().get(memberId) == incarnation;
    }

    /** Returns the initial incarnations that most active members report, other than the excluded ones; null if none. */
    private List<Long> mostCommonCluster(final long nowMs, final List<Long> excluded) {
        final Map<List<Long>, Integer> counts = new HashMap<>();
        others().filter(i -> isActive(i, nowMs) && statuses[i].state() == DirectoryState.MEMBER)
                .mapToObj(i -> statuses[i].initialIncarnations())
                .filter(initialIncarnations -> !initialIncarnations.equals(excluded))
                .forEach(initialIncarnations -> counts.merge(initialIncarnations, 1, Integer::sum));
        return counts.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse(null);
    }

    private long countPeers(final long nowMs, final List<Long> initialIncarnations) {
        return peers(nowMs, initialIncarnations).count();
    }

    private boolean belongsTo(final int member, final List<Long> initialIncarnations) {
        return statuses[member].state() == DirectoryState.MEMBER
                && statuses[member].initialIncarnations().equals(initialIncarnations);
    }

    private boolean isActive(final int member, final long nowMs) {
        return statuses[member] != null && nowMs - receivedMs[member] <= silenceMs;
    }

    private boolean knows(final int member, final long incarnation) {
        return statuses[member] != null && statuses[member].knownIncarnations().get(memberId) == incarnation;
    }

    private IntStream others() {
        return IntStream.range(0, members).filter(i -> i != memberId);
    }

    private int majority() {
        return members / 2 + 1;
    }

    private String describeMembers(final long nowMs) {
        final StringJoiner states = new StringJoiner(" ");
        others().forEach(i -> states.add(
                "member" + i + "=" + (isActive(i, nowMs) ? statuses[i].state().name() : "silent")));
        return states.toString();
    }

    private static Decision decision(final Step step, final List<Long> initialIncarnations, final String message) {
        return new Decision(step, initialIncarnations, message);
    }

    private static String hex(final List<Long> incarnations) {
        final StringJoiner text = new StringJoiner(",");
        incarnations.forEach(incarnation -> text.add(Long.toHexString(incarnation)));
        return text.toString();
    }
}
