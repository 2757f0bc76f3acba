package io.fencegate.verification.simulator;

import io.fencegate.verification.checker.fact.Findings;
import io.fencegate.verification.history.History;
import io.fencegate.verification.simulator.environment.FaultCounters;
import io.fencegate.verification.simulator.plan.Plan;

/**
 * What was seen of one run.
 *
 * @param plan that was carried out
 * @param history of everything
 * @param faults that happened, by kind
 * @param virtualNs how long the run lived
 * @param broken what must never happen and is no matter of a history: a process that stopped itself, nodes that disagree;
 *     null if nothing did
 * @param findings of the checks that need more than the history, and were made during the run
 */
public record Outcome(
        Plan plan, History history, FaultCounters faults, long virtualNs, String broken, Findings findings) {}
