package io.fencegate.core.registry;

/**
 * The response to a {@link CheckIn}: what the sequencer knows after it. Immutable.
 *
 * @param outcome of the request
 * @param known the entry that shares names with the request's partition, or null
 * @param progress of that entry
 * @param token the sequencer's next token, or the one issued for {@link CheckIn.Kind#FLOOR}; 0 if none is left
 * @param nowMs the log's timestamp, to compare with {@link Report#seenMs}
 * @param hasForgotten whether an operator has ever removed an entry, so that a missing one does not show a rebuild
 */
public record Standing(
        RegistryOutcome outcome, JournalEntry known, Progress progress, long token, long nowMs, boolean hasForgotten) {}
