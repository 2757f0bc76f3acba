package io.fencegate.journal.kept;

import io.fencegate.journal.recovery.RecordView;

/** Internal: reads every record of the kept files. Stateless. */
public final class KeptScan {
    /** Receives kept writes. */
    @FunctionalInterface
    public interface Handler {
        /** Receives one, which is valid only during the call, with its place in its resource. */
        void onWrite(RecordView write, long incarnation, long offset);
    }

    private KeptScan() {}

    /** Reads and verifies the records as of the last {@link KeptRecords#refresh()}, dead ones too, oldest file first. */
    public static void forEach(final KeptRecords kept, final Handler handler) {
        final Run run = new Run();
        final RecordView record = new RecordView();
        try (RunReader reader = new RunReader()) {
            for (final KeptFile file : kept.files()) {
                for (int i = 0; i < file.runCount(); i++) {
                    for (long offset = file.run(i, run).offsetFirst(); offset < run.offsetEnd(); offset++) {
                        reader.read(run, offset, record);
                        handler.onWrite(record, run.incarnation(), offset);
                    }
                }
            }
        }
    }
}
