package io.fencegate.journal.recovery;

/**
 * Public API: a damaged tail that is not part of the journal. Power loss can leave one after the synced position, and a
 * copy of a live journal can end in one.
 *
 * <p>Immutable.
 *
 * @param generation the generation that contains the damage
 * @param file the path of the damaged file
 * @param position the first position discarded
 * @param reason a human-readable description of the damage
 * @param salvaged the number of intact records discarded because they follow the damage
 */
public record Cut(long generation, String file, long position, String reason, long salvaged) {}
