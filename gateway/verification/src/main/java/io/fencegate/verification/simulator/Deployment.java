package io.fencegate.verification.simulator;

import io.fencegate.journal.recovery.RecordHandler;
import io.fencegate.verification.simulator.environment.Actor;
import io.fencegate.verification.simulator.gateway.Request;
import io.fencegate.verification.simulator.plan.Stimulus;
import java.util.List;

/** The gateway of a simulation run: a single process, or the members of a replicated one. One thread. */
interface Deployment {
    /** The processes to which clients connect. */
    List<? extends Actor> processes();

    /** The processes' own clients of the sequencer, whose links fail separately. */
    default List<? extends Actor> sequencerClients() {
        return List.of();
    }

    /** Whether a rebuild of the sequencer now would hide no outdated directory. */
    default boolean maySequencerBeLost() {
        return true;
    }

    /** Whether the operator is still giving a new cluster its floor and its first member. */
    default boolean isReplacing() {
        return false;
    }

    /** Starts the gateway for the first time. */
    default void start() {
        processes().forEach(Actor::start);
    }

    /** The process that a fault hits. */
    Actor target(Stimulus stimulus);

    /** Injects a fault that is specific to the gateway. */
    void inject(Stimulus stimulus);

    /** The latest requests, which an eavesdropper may have seen. */
    List<Request> overheard();

    /** Makes the processes read the key file. */
    void lookForKeys();

    /** Ends all faults, and starts the processes that are down. */
    void heal();

    /** Why the run cannot end yet, or null. A reason that remains after faults have stopped is a violation. */
    String unsettled();

    /** What stopped the gateway although it must never happen, or null. */
    String failure();

    /** Reads the whole journal at the end of the run. */
    void readJournal(RecordHandler handler);
}
