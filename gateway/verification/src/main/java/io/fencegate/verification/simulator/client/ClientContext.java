package io.fencegate.verification.simulator.client;

import io.fencegate.client.session.CallTimes;
import io.fencegate.verification.history.History;
import io.fencegate.verification.simulator.environment.Actor;
import io.fencegate.verification.simulator.environment.FaultCounters;
import io.fencegate.verification.simulator.environment.Network;
import io.fencegate.verification.simulator.environment.Scheduler;
import java.util.List;

/**
 * What the clients of a run share. Immutable.
 *
 * @param scheduler of the run
 * @param network of the run
 * @param nodes of the sequencer
 * @param gateways the single gateway, or the members of a replicated one
 * @param history that calls are written into
 * @param counters of what went wrong
 * @param times of calls
 * @param writeTimeoutNs how long a writer tries to settle its writes
 * @param responsesPendingMax the gateway's limit for a session
 * @param hasLogs whether clients ask for offsets, and take resources over
 * @param hasCheckIns whether the gateway checks in, so that seals may be bound to its floor
 * @param measuresLinks whether timers count from the last progress, and allow for the link's delay
 */
public record ClientContext(
        Scheduler scheduler,
        Network network,
        List<? extends Actor> nodes,
        List<? extends Actor> gateways,
        History history,
        FaultCounters counters,
        CallTimes times,
        long writeTimeoutNs,
        int responsesPendingMax,
        boolean hasLogs,
        boolean hasCheckIns,
        boolean measuresLinks) {}
