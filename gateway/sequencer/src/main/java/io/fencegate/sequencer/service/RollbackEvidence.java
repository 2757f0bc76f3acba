package io.fencegate.sequencer.service;

/**
 * Proof that the sequencer has lost a part of its log. Immutable.
 *
 * @param finding what was presented, for the operator
 * @param isAfterElection false if the log has had one leader only, so that it is new and not an earlier state
 */
public record RollbackEvidence(String finding, boolean isAfterElection) {}
