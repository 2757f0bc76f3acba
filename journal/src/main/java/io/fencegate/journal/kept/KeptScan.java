package io.fencegate.journal.kept;

import io.fencegate.journal.recovery.RecordHandler;
import io.fencegate.journal.recovery.RecordView;

/** Internal: reads every record of the kept files. Stateless. */
public final class KeptScan {
    private KeptScan() {}

    /** Reads and verifies the records as of the last {@link KeptRecords#refresh()}, dead ones too, in any order. */
    public static void forEach(final KeptRecords kept, final RecordHandler handler) {
        final Run run = new Run();
        final RecordView record = new RecordView();
        try (RunReader reader = new RunReader()) {
            for (final KeptFile file : kept.files()) {
                for (int i = 0; i < file.runCount(); i++) {
                    for (long offset = file.run(i, run).offsetFirst(); offset < run.offsetEnd(); offset++) {
                        reader.read(run, offset, record);
                        handler.onRecord(record);
                    }
                }
            }
        }
    }
}
