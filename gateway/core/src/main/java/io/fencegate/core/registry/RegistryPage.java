package io.fencegate.core.registry;

import java.util.List;

/**
 * A response of the registry. Immutable.
 *
 * @param outcome of the request
 * @param revision the number of changes so far
 * @param isComplete false if a partition without an entry may have had a journal
 * @param journals a page of the entries; after a change, the stored or conflicting entry, if there is one
 * @param hasMore whether entries follow this page
 */
public record RegistryPage(
        RegistryOutcome outcome, long revision, boolean isComplete, List<JournalEntry> journals, boolean hasMore) {}
