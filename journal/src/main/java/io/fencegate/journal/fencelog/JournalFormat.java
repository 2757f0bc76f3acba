package io.fencegate.journal.fencelog;

import io.fencegate.codecs.JournalLimits;
import io.fencegate.codecs.journal.MessageHeaderDecoder;
import io.fencegate.journal.recovery.JournalForeignException;

/** Checks that a file's format and schema version are ones that this release reads. */
final class JournalFormat {
    private JournalFormat() {}

    static void check(final String file, final int format, final int schemaVersion) {
        if (format > JournalLimits.FORMAT_VERSION || schemaVersion > MessageHeaderDecoder.SCHEMA_VERSION) {
            throw new JournalForeignException(
                    file,
                    "it was written by a newer version: format=" + format + " known=" + JournalLimits.FORMAT_VERSION);
        }
        if (format < JournalLimits.FORMAT_VERSION) {
            throw new JournalForeignException(
                    file,
                    "it was written by an older version: format=" + format + " known=" + JournalLimits.FORMAT_VERSION);
        }
    }
}
