package io.fencegate.journal.kept;

import io.fencegate.journal.recovery.RecordView;
import java.io.IOException;
import java.util.function.UnaryOperator;

/** Internal: copies some resources' kept records to another journal. Stateless. */
public final class KeptCopy {
    /** Chooses the resources to copy. */
    @FunctionalInterface
    public interface Selection {
        /** Returns whether the records of a handle's incarnation are wanted. */
        boolean includes(int handle, long incarnation);
    }

    private KeptCopy() {}

    /**
     * Copies file by file, so that the holes between a resource's runs stay between files.
     *
     * @param translation returns a record as the other journal stores it
     */
    public static void run(
            final KeptRecords from,
            final Selection selection,
            final UnaryOperator<RecordView> translation,
            final SurvivorBuffer to)
            throws IOException {
        final Run run = new Run();
        final RecordView record = new RecordView();
        try (RunReader reader = new RunReader()) {
            for (final KeptFile file : from.files()) {
                for (int i = 0; i < file.runCount(); i++) {
                    if (selection.includes(file.run(i, run).handle(), run.incarnation())) {
                        for (long offset = run.offsetFirst(); offset < run.offsetEnd(); offset++) {
                            reader.read(run, offset, record);
                            to.add(translation.apply(record), run.incarnation(), offset);
                        }
                    }
                }
                to.flush();
            }
        }
    }
}
