package io.fencegate.core.registry;

/**
 * A request to the registry. Repeating it changes nothing more. Immutable.
 *
 * @param action what to do
 * @param journal to register or forget
 */
public record JournalChange(RegistryAction action, JournalEntry journal) {}
