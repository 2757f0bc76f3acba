package io.fencegate.assembly.start;

import io.fencegate.journal.Floor;
import java.util.List;

/** The result of {@link StartRules#decide}. A directory is named by its index in {@link StartFacts#directories}. */
public sealed interface StartDecision {
    /** The rules need a response of the sequencer. Add it to the facts, and decide again. */
    enum Ask implements StartDecision {
        /** Compare each directory with the registry, by {@code CheckInRules}. */
        OBJECTIONS,
        /** Look up the partition's highest reported fence and registered floor. */
        REGISTERED,
        /** Get a floor above every token that was issued. */
        NEW_FLOOR
    }

    /** A single gateway serves from its journal. Floor 0 is remembered for its check-in. */
    record Serve(Floor floor) implements StartDecision {}

    /** The copy of a restore drill serves reads without a check. */
    record Drill(Floor floor) implements StartDecision {}

    /** The journal cannot be read. The server rebuilds a checkpoint, copies a peer's journal, or names the damage. */
    record LeaveToServer(Floor floor) implements StartDecision {}

    /**
     * {@code gateway} has no journal. With a floor it registers a new one, unless the registry has another. Without one,
     * a member copies its peers' journal, and a single gateway stops.
     */
    record Register(Floor floor) implements StartDecision {}

    /**
     * {@code up} has no journal. With a floor it creates one, and without one it stops.
     *
     * @param setsAside whether what is left of the members' directories is moved away first
     */
    record Create(Floor floor, boolean setsAside) implements StartDecision {}

    /** The members join their cluster. Those that were rolled back copy their data from the others before they vote. */
    record Join(Floor floor, List<Integer> rolledBack) implements StartDecision {}

    /** One member's journal becomes the first one of a new cluster. Then read the directories, and decide again. */
    record Refound(int source, Floor floor) implements StartDecision {}

    /** The gateway does not start. */
    sealed interface Refused extends StartDecision {}

    /** A single gateway's journal is a copy, and the operator has given no floor. The original may have newer fences. */
    record CopyWithoutFloor() implements Refused {}

    /** The floor is below a fence in the journal, so it is not above the fences that may be lost. */
    record FloorBelowOwnFence(int directory, Floor floor) implements Refused {}

    /** The floor is below a fence that the partition has reported to the sequencer. */
    record FloorBelowReportedFence(int directory, Floor floor) implements Refused {}

    /** The floor is above the one that a member's journal enforces. Only a new cluster takes a floor. */
    record FloorForOneMember(int directory, long token) implements Refused {}

    /** The directory does not hold the current state of the registered journal. Its objection says why. */
    record Objected(int directory) implements Refused {}

    /** Too few members are current to repair the others, so acknowledged writes may be missing. */
    record LostMajority(int unusable) implements Refused {}

    /** A new cluster is needed, but no member has a journal to start it from. */
    record NoReadableJournal() implements Refused {}
}
