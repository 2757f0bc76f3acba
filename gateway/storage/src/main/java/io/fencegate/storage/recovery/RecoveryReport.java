package io.fencegate.storage.recovery;

import io.fencegate.journal.recovery.Cut;

/**
 * The result of a gateway's recovery at start-up.
 *
 * <p>Immutable.
 *
 * @param journalId the journal's random identifier
 * @param generation the generation that this start began, counted from 1
 * @param resources the number of resources that have a fence
 * @param floor the token floor, or 0 if there is none
 * @param checkpointPosition the last position covered by the checkpoint, or 0
 * @param records the number of records replayed after the checkpoint
 * @param elapsedNs the duration of recovery in nanoseconds
 * @param cut the damaged tail that was truncated, or null if there was none
 */
public record RecoveryReport(
        long journalId,
        long generation,
        int resources,
        long floor,
        long checkpointPosition,
        long records,
        long elapsedNs,
        Cut cut) {}
