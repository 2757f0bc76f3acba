package io.fencegate.journal.queue;

/**
 * Identifies a segment. Immutable.
 *
 * @param journalId the journal's random identifier
 * @param generation from 1
 * @param number of the segment within its generation, from 1
 */
public record SegmentId(long journalId, long generation, int number) {}
