package io.fencegate.core.checkin;

import io.fencegate.core.registry.BoundFloor;
import io.fencegate.core.registry.JournalEntry;
import io.fencegate.core.registry.RegistryOutcome;
import io.fencegate.core.registry.Report;
import io.fencegate.core.registry.Stamp;
import io.fencegate.core.registry.Standing;
import java.util.function.LongSupplier;

/**
 * Decides whether a server's directory holds the current state of the registered journal. {@code CheckIn.tla} models
 * the rules.
 *
 * <p>Deterministic. An instance makes one decision.
 */
public final class CheckInRules {
    private final Server server;
    private final CheckInState state;
    private final Standing standing;
    private final LongSupplier fenceHighest;
    private final JournalEntry known;
    private final JournalEntry own;
    private final Refusal earlier;
    private final Stamp confirmed;
    private final Stamp pending;

    private CheckInRules(
            final Server server, final CheckInState state, final Standing standing, final LongSupplier fenceHighest) {
        this.server = server;
        this.state = state;
        this.standing = standing;
        this.fenceHighest = fenceHighest;
        known = standing.known();
        own = isFirstToNameFloor() ? withFloor(server.journal(), server.storedFloor()) : entryOf(server, state, known);
        earlier = state.refusalAt(own.floor());
        confirmed = state.isOf(own) ? state.confirmed() : Stamp.NONE;
        pending = state.isOf(own) ? state.pending() : Stamp.NONE;
    }

    /**
     * Compares a directory with the registry.
     *
     * @param standing the response to any check-in for the server's partition
     * @param fenceHighest returns the journal's highest fence. It may be slow, and is called only if that matters.
     */
    public static Decision decide(
            final Server server, final CheckInState state, final Standing standing, final LongSupplier fenceHighest) {
        return new CheckInRules(server, state, standing, fenceHighest).decide();
    }

    /**
     * Returns a server's journal as the registry should know it. A member's copy does not say which floor an operator
     * gave, so it is enough that it enforces the registered one.
     *
     * @param known the registry's entry, or null
     */
    public static JournalEntry entryOf(final Server server, final CheckInState state, final JournalEntry known) {
        final JournalEntry journal = server.journal();
        if (server.role() == Server.Role.SINGLE) {
            return journal;
        }
        // The sequencer must learn a bound floor from any member, or its seals would not verify.
        long floor = BoundFloor.is(server.storedFloor()) ? server.storedFloor() : journal.floor();
        if (state.journalId() == journal.journalId() && state.floor() <= server.storedFloor()) {
            floor = Math.max(floor, state.floor());
        }
        if (known != null && known.journalId() == journal.journalId() && known.floor() <= server.storedFloor()) {
            floor = Math.max(floor, known.floor());
        }
        return withFloor(journal, floor);
    }

    /**
     * Returns whether a member has stored a floor that no sequencer has confirmed, and its cluster has since reported a
     * lower one. With that floor, it would look like its own cluster's successor.
     */
    static boolean hasLostFirstReport(final Server server, final CheckInState state, final Standing standing) {
        final JournalEntry known = standing.known();
        return known != null
                && standing.progress().hasReports()
                && state.confirmed().isNone()
                && state.refusal() == null
                && known.journalId() == server.journal().journalId()
                && known.floor() < state.floor()
                && server.journal().isSameCluster(known)
                && entryOf(server, state.withoutJournal(), known).floor()
                        < entryOf(server, state, known).floor();
    }

    private static JournalEntry withFloor(final JournalEntry journal, final long floor) {
        return new JournalEntry(journal.partition(), journal.journalId(), floor, journal.members(), journal.location());
    }

    /**
     * Returns whether a journal has nothing to do with the registered one. Earlier releases let several gateways share a
     * sequencer without being partitions, and all but one of those serve without check-ins.
     *
     * @param known the registry's entry, or null
     */
    public static boolean isIndependent(final JournalEntry own, final CheckInState state, final JournalEntry known) {
        if (state.intent() == Intent.INDEPENDENT) {
            return known == null || known.journalId() != own.journalId();
        }
        return known != null
                && known.journalId() != own.journalId()
                && !own.isSameCluster(known)
                && state.journalId() != own.journalId()
                && state.intent() != Intent.REPLACE
                && state.refusal() == null;
    }

    /**
     * A member with a new copy may be the first to report to a rebuilt sequencer. With too low a floor, the other members
     * would look like successors, and the directories of a replaced cluster like members.
     */
    private boolean isFirstToNameFloor() {
        final JournalEntry journal = server.journal();
        return server.role() == Server.Role.MEMBER
                && state.journalId() != journal.journalId()
                && state.refusal() == null
                && server.storedFloor() > journal.floor()
                && (known == null || known.journalId() == journal.journalId() && journal.isSameCluster(known))
                && !standing.progress().hasReports();
    }

    private Decision decide() {
        if (known == null) {
            return isStillRefused() ? new Decision.Refused(earlier) : accept(confirmed, false, false);
        }
        if (isOverlap()) {
            return refuse(Objection.OVERLAP);
        }
        if (own.floor() > known.floor()) {
            return asSuccessor();
        }
        if (own.floor() == known.floor() && own.journalId() == known.journalId()) {
            return asRegistered();
        }
        // Member 0 has registered a journal, and has then dropped it for another member's.
        final boolean isChosenByCluster = own.floor() == known.floor()
                && own.isSameCluster(known)
                && !standing.progress().hasReports();
        return isChosenByCluster && earlier == null ? accept(confirmed, true, false) : refuse(Objection.TAKEN);
    }

    /** An empty registry may be that of a rebuilt sequencer, which does not know why the journal was refused. */
    private boolean isStillRefused() {
        return earlier != null
                && !isAwaitedInit()
                && !(standing.hasForgotten() && earlier.objection().isAboutAnother());
    }

    private boolean isAwaitedInit() {
        return earlier.objection() == Objection.UNREGISTERED && state.intent() == Intent.REPLACE;
    }

    /** The registry's verdict is for the request's floor, which for a member may be below {@code own}'s. */
    private boolean isOverlap() {
        return standing.outcome() == RegistryOutcome.OVERLAP
                && !(own.journalId() == known.journalId()
                        && own.floor() >= known.floor()
                        && own.partition().count() % known.partition().count() == 0);
    }

    private Decision asRegistered() {
        final Stamp reported = reportOf(state.member()).stamp();
        final Stamp ownStamp = reportOf(server.member()).stamp();
        if (state.intent() == Intent.RESEED) {
            return accept(ownStamp, false, !own.isSameCluster(known));
        }
        final boolean isSequencerBehind = reported.count() < confirmed.count();
        if (earlier != null && (isSequencerBehind || !mayLiftRefusal(reported))) {
            return new Decision.Refused(earlier);
        }
        if (isSequencerBehind) {
            return accept(confirmed, false, true);
        }
        if (reported.equals(confirmed) || !pending.isNone() && reported.equals(pending)) {
            final boolean mayLackFences =
                    server.role() == Server.Role.IMPORTED || server.role() == Server.Role.SINGLE && reported.isNone();
            return mayLackFences && !coversFences() ? refuse(Objection.FLOOR_TOO_LOW) : accept(ownStamp, false, true);
        }
        // A member must not forget writes or votes either, whatever the operator says about its fences.
        final boolean isDeclaredIntact = state.intent() == Intent.INTACT && server.role() != Server.Role.MEMBER;
        return isDeclaredIntact && coversFences() ? accept(ownStamp, false, true) : refuse(Objection.ROLLED_BACK);
    }

    /** A sequencer that was rolled back may match a refused directory again, so a match alone lifts little. */
    private boolean mayLiftRefusal(final Stamp reported) {
        return switch (earlier.objection()) {
            case IN_USE, UNREGISTERED -> true;
            case ROLLED_BACK -> state.intent() == Intent.INTACT && !reported.isNone();
            case TAKEN, OVERLAP -> standing.hasForgotten() || server.role() == Server.Role.MEMBER && !state.isOf(own);
            case FLOOR_TOO_LOW -> false;
        };
    }

    private Decision asSuccessor() {
        if (earlier != null && !isAwaitedInit() && earlier.objection() != Objection.IN_USE) {
            return new Decision.Refused(earlier);
        }
        if (server.role() == Server.Role.MEMBER && own.isSameCluster(known)) {
            // Its cluster formed while the sequencer was down. The other members' copies do not name the new floor.
            return coversFences() ? accept(confirmed, true, false) : refuse(Objection.FLOOR_TOO_LOW);
        }
        final Stamp reported = reportOf(state.member()).stamp();
        final boolean wasCurrent = server.role() == Server.Role.SINGLE
                && state.isOf(known)
                && (reported.equals(state.confirmed()) || !reported.isNone() && reported.equals(state.pending()));
        if (!wasCurrent && server.storedFloor() < standing.progress().tokenHighest()) {
            return refuse(Objection.FLOOR_TOO_LOW);
        }
        // With a confirmed stamp, the sequencer has had this journal, and has lost that.
        if (!confirmed.isNone() || state.intent() == Intent.REPLACE) {
            return accept(confirmed, true, false);
        }
        final boolean isSameGateway =
                known.location().isEmpty() || known.location().equals(own.location());
        return isSameGateway || server.isFloorGiven() ? accept(Stamp.NONE, true, true) : refuse(Objection.UNREGISTERED);
    }

    private boolean coversFences() {
        final long reported = standing.progress().tokenHighest();
        // A split's child may lack the name that had its parent's highest token.
        return !own.partition().equals(known.partition())
                || server.storedFloor() >= reported
                || fenceHighest.getAsLong() >= reported;
    }

    private Report reportOf(final int member) {
        return standing.progress().reports().get(member);
    }

    /** A pending stamp stays, because a request with it may still arrive. */
    private Decision accept(final Stamp from, final boolean replaces, final boolean needsSilence) {
        final boolean keepsPending = from.equals(confirmed) && state.member() == server.member();
        final CheckInState continued = new CheckInState(
                own.journalId(),
                own.floor(),
                server.member(),
                from,
                keepsPending ? pending : Stamp.NONE,
                state.tokenKnown(),
                replaces ? Intent.REPLACE : Intent.NONE,
                null);
        return new Decision.Accepted(own, continued, replaces, needsSilence);
    }

    private Decision refuse(final Objection objection) {
        return new Decision.Refused(refusalOf(objection, own, standing));
    }

    static Refusal refusalOf(final Objection objection, final JournalEntry own, final Standing standing) {
        final long floorHighest = Math.max(own.floor(), standing.known().floor());
        final long above = floorHighest == Long.MAX_VALUE ? floorHighest : floorHighest + 1;
        return new Refusal(objection, Math.max(above, standing.progress().tokenHighest()));
    }
}
