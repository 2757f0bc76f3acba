package io.fencegate.core.checkin;

/**
 * A decision that a journal must not serve. It is stored, so it also holds while the sequencer is down or rebuilt.
 * Immutable.
 *
 * @param objection the reason
 * @param floorRequired the lowest operator's floor that makes the journal a new one, to which this does not apply
 */
public record Refusal(Objection objection, long floorRequired) {}
