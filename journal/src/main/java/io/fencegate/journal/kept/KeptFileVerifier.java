package io.fencegate.journal.kept;

import io.fencegate.journal.recovery.RecordView;
import org.agrona.DirectBuffer;
import org.agrona.checksum.Crc32c;

/** Verifies a whole kept file: its tables, the order of its records, and the checksums of the clients. Stateless. */
final class KeptFileVerifier {
    private KeptFileVerifier() {}

    static void verify(final KeptFile file, final RunReader reader) {
        final Run run = new Run();
        final RecordView record = new RecordView();
        int handle = -1;
        for (int i = 0; i < file.runCount(); i++) {
            if (file.run(i, run).handle() <= handle) {
                throw file.corrupt("the runs of a kept file are out of order: handle=" + run.handle());
            }
            handle = run.handle();
            final long positionLast = verifyRecords(run, reader, record);
            if (!file.findRunEndingAt(positionLast, run) || run.handle() != handle) {
                throw file.corrupt("a kept file does not list a last record: position=" + positionLast);
            }
        }
    }

    /** Returns the position of the run's last record. */
    private static long verifyRecords(final Run run, final RunReader reader, final RecordView record) {
        long position = run.file().item().positionFirst() - 1;
        int batchIndex = 0;
        for (long offset = run.offsetFirst(); offset < run.offsetEnd(); offset++) {
            reader.read(run, offset, record);
            if (record.position() <= position || offset > run.offsetFirst() && record.batchIndex() != batchIndex) {
                throw run.file()
                        .corrupt("S7 is violated, kept records are out of order: position=" + record.position());
            }
            final DirectBuffer payload = record.bytes();
            if (record.payloadCrc() != Crc32c.INSTANCE.compute(payload.addressOffset(), 0, payload.capacity())) {
                throw run.file()
                        .corrupt("S5 is violated, a kept payload does not match the client's checksum: position="
                                + record.position());
            }
            position = record.position();
            batchIndex = record.isBatchEnd() ? 0 : record.batchIndex() + 1;
        }
        return position;
    }
}
