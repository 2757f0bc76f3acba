package io.fencegate.assembly.start;

import io.fencegate.assembly.start.StartDecision.Ask;
import io.fencegate.assembly.start.StartDecision.CopyWithoutFloor;
import io.fencegate.assembly.start.StartDecision.Create;
import io.fencegate.assembly.start.StartDecision.Drill;
import io.fencegate.assembly.start.StartDecision.FloorBelowOwnFence;
import io.fencegate.assembly.start.StartDecision.FloorBelowReportedFence;
import io.fencegate.assembly.start.StartDecision.FloorForOneMember;
import io.fencegate.assembly.start.StartDecision.Join;
import io.fencegate.assembly.start.StartDecision.LeaveToServer;
import io.fencegate.assembly.start.StartDecision.LostMajority;
import io.fencegate.assembly.start.StartDecision.NoReadableJournal;
import io.fencegate.assembly.start.StartDecision.Objected;
import io.fencegate.assembly.start.StartDecision.Refound;
import io.fencegate.assembly.start.StartDecision.Register;
import io.fencegate.assembly.start.StartDecision.Serve;
import io.fencegate.assembly.start.StartFacts.Directory;
import io.fencegate.assembly.start.StartFacts.Journal;
import io.fencegate.assembly.start.StartFacts.Registered;
import io.fencegate.assembly.start.StartFacts.Request;
import io.fencegate.assembly.start.StartFacts.Responses;
import io.fencegate.core.checkin.Objection;
import io.fencegate.core.checkin.TokenFloors;
import io.fencegate.journal.Floor;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Decides whether a gateway may start, and with which token floor. A minority of members that were rolled back is made
 * to copy its data from the others. Whatever else may have lost a fence needs the operator's {@code --floor} or
 * {@code --replace}. In each method, the first rule that applies decides.
 *
 * <p>Deterministic. An instance makes one decision.
 */
final class JournalRules {
    private final Request request;
    private final Floor given;
    private final List<Directory> directories;
    private final Responses responses;

    JournalRules(final StartFacts facts) {
        request = facts.request();
        given = request.floor();
        directories = facts.directories();
        responses = facts.responses();
    }

    StartDecision decide() {
        final List<Integer> founding = indexesOf(directory -> directory.member().isFounding());
        if (request.replaces() && !founding.isEmpty()) {
            return newCluster(founding.getFirst());
        }
        final boolean isIdentified = any(Directory::isIdentified);
        if (!any(Directory::hasJournal) && (!isIdentified || request.replaces())) {
            return request.isUp() ? newJournalOfUp() : new Register(given);
        }
        if (!isIdentified) {
            return new LeaveToServer(given);
        }
        if (any(JournalRules::isDrill)) {
            return new Drill(given);
        }
        return request.isReplicated() ? members() : single(journalOf(0));
    }

    private StartDecision newJournalOfUp() {
        if (request.replaces() && !hasGivenToken()) {
            return withNewFloor(this::create);
        }
        if (!given.isGiven()) {
            return create(given);
        }
        return withRegistered(registered -> {
            if (given.token() < registered.fenceHighest()) {
                return new FloorBelowReportedFence(0, given);
            }
            // A journal replaces another only with a higher floor, which does no harm if nothing was ever fenced.
            return given.token() <= registered.floor() ? withNewFloor(this::create) : create(given);
        });
    }

    private StartDecision create(final Floor floor) {
        return new Create(floor, request.isReplicated() && request.replaces());
    }

    private StartDecision single(final Journal journal) {
        if (request.replaces() && !given.isGiven() && (journal.isCopy() || journal.isCeilingDamaged())) {
            return withNewFloor(Serve::new);
        }
        if (journal.isCopy() && !given.isGiven()) {
            return new CopyWithoutFloor();
        }
        if (journal.isCopy() && hasFenceAbove(0, given)) {
            return new FloorBelowOwnFence(0, given);
        }
        return withObjections(
                objections -> objections.isEmpty() ? new Serve(given) : objectedSingle(objections.get(0)));
    }

    private StartDecision objectedSingle(final Objection objection) {
        // The operator has asked for a floor before, as by a restore, and it has turned out too low.
        final boolean isCompleting = request.isUp() && objection == Objection.FLOOR_TOO_LOW;
        final boolean takesNewFloor =
                !given.isGiven() && (request.replaces() || isCompleting) && objection != Objection.OVERLAP;
        return takesNewFloor ? withNewFloor(Serve::new) : new Objected(0);
    }

    private StartDecision members() {
        return withObjections(objections -> {
            final List<Integer> objected = objections.keySet().stream().sorted().toList();
            final List<Integer> rolledBack = objected.stream()
                    .filter(index -> objections.get(index) == Objection.ROLLED_BACK
                            && directories.get(index).member().hasServed())
                    .toList();
            final List<Integer> refused = objected.stream()
                    .filter(index -> !rolledBack.contains(index))
                    .toList();
            return members(rolledBack, refused);
        });
    }

    private StartDecision members(final List<Integer> rolledBack, final List<Integer> refused) {
        final int unusable = (int) IntStream.range(0, directories.size())
                .filter(index -> rolledBack.contains(index) || !canVote(directories.get(index)))
                .count();
        // A process with one member does not see the others.
        final boolean lacksMajority = directories.size() > 1
                && 2 * unusable > directories.size()
                && any(directory -> directory.member().hasServed());
        if (request.replaces() && (!refused.isEmpty() || lacksMajority || hasGivenToken())) {
            return newClusterFromNewest();
        }
        if (!refused.isEmpty()) {
            return new Objected(refused.getLast());
        }
        if (lacksMajority
                && (!rolledBack.isEmpty() || any(directory -> directory.member().isMarked()))) {
            return new LostMajority(unusable);
        }
        for (final int index : readable()) {
            final long token = Math.max(
                    given.token(),
                    directories.get(index).member().floorPending().getAsLong());
            if (token > journalOf(index).storedFloor()) {
                return new FloorForOneMember(index, token);
            }
        }
        return new Join(given, rolledBack);
    }

    private StartDecision newClusterFromNewest() {
        return readable().stream()
                .max(Comparator.comparing(
                        this::journalOf,
                        Comparator.comparingLong(Journal::storedFloor)
                                .thenComparingLong(journal -> journal.position().getAsLong())))
                .map(this::newCluster)
                .orElseGet(NoReadableJournal::new);
    }

    private StartDecision newCluster(final int source) {
        return hasGivenToken() ? newCluster(source, given) : withNewFloor(floor -> newCluster(source, floor));
    }

    private StartDecision newCluster(final int source, final Floor floor) {
        if (hasFenceAbove(source, floor)) {
            return new FloorBelowOwnFence(source, floor);
        }
        return withRegistered(registered -> floor.token() < registered.fenceHighest()
                ? new FloorBelowReportedFence(source, floor)
                : new Refound(source, floor));
    }

    /** Floor 0 claims that no fence is lost, and not that it is above all of them. */
    private boolean hasFenceAbove(final int index, final Floor floor) {
        return floor.token() > 0
                && floor.token() < directories.get(index).fenceHighest().getAsLong();
    }

    private static boolean canVote(final Directory directory) {
        return directory.journal().isPresent()
                && directory.member().hasLog()
                && !directory.member().isMarked();
    }

    private static boolean isDrill(final Directory directory) {
        return directory
                .journal()
                .filter(journal -> journal.storedFloor() == TokenFloors.UNREACHABLE)
                .isPresent();
    }

    private boolean hasGivenToken() {
        return given.token() > 0;
    }

    private Journal journalOf(final int index) {
        return directories.get(index).journal().orElseThrow();
    }

    private List<Integer> readable() {
        return indexesOf(directory -> directory.journal().isPresent());
    }

    private List<Integer> indexesOf(final Predicate<Directory> condition) {
        return IntStream.range(0, directories.size())
                .filter(index -> condition.test(directories.get(index)))
                .boxed()
                .toList();
    }

    private boolean any(final Predicate<Directory> condition) {
        return directories.stream().anyMatch(condition);
    }

    private StartDecision withObjections(final Function<Map<Integer, Objection>, StartDecision> rule) {
        return responses.objections().map(rule).orElse(Ask.OBJECTIONS);
    }

    private StartDecision withRegistered(final Function<Registered, StartDecision> rule) {
        return responses.registered().map(rule).orElse(Ask.REGISTERED);
    }

    private StartDecision withNewFloor(final Function<Floor, StartDecision> rule) {
        return responses.newFloor().map(rule).orElse(Ask.NEW_FLOOR);
    }
}
