package io.fencegate.verification.history;

import io.fencegate.journal.JournalReader;
import io.fencegate.journal.recovery.RecordHandler;
import io.fencegate.journal.recovery.RecordView;
import java.nio.file.Path;

/** Reads journals as an auditor does, whether or not their gateways run. */
public final class Journals {
    private static final int POLL_LIMIT = 4_096;

    private Journals() {}

    /** Passes every record of a journal to a handler, and returns their number. */
    public static long read(final Path journal, final RecordHandler handler) {
        try (JournalReader reader = JournalReader.open(journal)) {
            long records = 0;
            int polled;
            do {
                polled = reader.poll(handler, POLL_LIMIT);
                records += polled;
            } while (polled > 0);
            return records;
        }
    }

    /** Returns the name of the resource whose fence a record raises. */
    public static String nameOf(final RecordView fence) {
        return fence.bytes().getStringWithoutLengthUtf8(0, fence.bytes().capacity());
    }
}
