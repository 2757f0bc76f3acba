package io.fencegate.client.lease;

/**
 * The result of raising the sequencer's token floor.
 *
 * <p>Immutable and thread-safe.
 *
 * @param isRaised false if the next token was already above the requested one
 * @param termOffset the offset added to each token's leadership term, a multiple of 65,536
 */
public record Floor(boolean isRaised, long termOffset) {}
