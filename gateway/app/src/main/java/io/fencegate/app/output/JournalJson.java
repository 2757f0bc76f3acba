package io.fencegate.app.output;

import io.fencegate.assembly.registry.EntryText;
import io.fencegate.core.registry.JournalEntry;
import tools.jackson.databind.node.ObjectNode;

/** The JSON form of an entry of the sequencer's registry of journals. */
public final class JournalJson {
    private JournalJson() {}

    public static ObjectNode of(final JournalEntry entry) {
        return Json.object()
                .put("partition", entry.partition().toString())
                .put("journalId", EntryText.idOf(entry.journalId()))
                .setAll(Json.exact("floor", entry.floor()))
                .put("replicated", entry.isReplicated())
                .put("location", entry.location());
    }
}
