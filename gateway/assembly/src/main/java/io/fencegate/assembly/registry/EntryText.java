package io.fencegate.assembly.registry;

import io.fencegate.assembly.output.JsonObject;
import io.fencegate.core.registry.JournalEntry;
import java.util.HexFormat;

/** Formats the entries of the registry. */
public final class EntryText {
    private EntryText() {}

    /** Returns an entry as {@code --json} prints it. */
    public static JsonObject toJson(final JournalEntry entry) {
        return new JsonObject()
                .put("partition", entry.partition().toString())
                .put("journalId", idOf(entry.journalId()))
                .putExact("floor", entry.floor())
                .put("replicated", entry.isReplicated())
                .put("location", entry.location());
    }

    /** Returns an entry as {@code name=value} fields on one line. */
    public static String toText(final JournalEntry entry) {
        return "partition=" + entry.partition() + " journalId=" + idOf(entry.journalId()) + " floor=" + entry.floor()
                + " replicated=" + entry.isReplicated() + " location=" + entry.location();
    }

    static String idOf(final long journalId) {
        return HexFormat.of().toHexDigits(journalId);
    }
}
