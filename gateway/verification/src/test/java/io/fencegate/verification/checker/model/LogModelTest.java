package io.fencegate.verification.checker.model;

import static io.fencegate.verification.checker.model.LogModel.LIVE;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.app.cli.CommandException;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** The model of a kept resource accepts every legal read, and rejects each kind of wrong one. */
class LogModelTest {
    private static final long TOKEN = 7;
    private static final byte[] PAYLOAD = {1};
    private static final long CONTENT = StoredRecord.contentOf(PAYLOAD);

    private final LogModel model = new LogModel("ledger");

    /** Batches of two end at positions 10 and 20. A trim before 1 follows, and then a batch in doubt. */
    @BeforeEach
    void write() {
        for (int batch = 1; batch <= 2; batch++) {
            model.addBatch(TOKEN, List.of(PAYLOAD, PAYLOAD));
            model.onAcknowledged(2L * batch - 1);
            model.onPosition(2L * batch - 1, 10L * batch);
        }
        model.addTrim(1);
        model.onTrimmed();
        model.addBatch(TOKEN, List.of(PAYLOAD, PAYLOAD));
    }

    @Test
    void aBatchInDoubtIsWholeOrAbsent() {
        assertDoesNotThrow(read(1, 4, LIVE));
        assertDoesNotThrow(read(1, 6, LIVE));
        assertRejected("where no batch ends", read(1, 5, LIVE));

        model.onOpened("it", 4);
        assertRejected("after the records that were written", read(1, 6, LIVE));
    }

    @Test
    void exactlyTheUntrimmedRecordsMustBeThere() {
        assertRejected("lacks the acknowledged", read(1, 2, LIVE));
        assertRejected("lacks untrimmed records", read(2, 4, LIVE));
        assertRejected("was trimmed before 1", read(0, 4, LIVE));
    }

    @Test
    void aBackupEndsAtItsPosition() {
        assertDoesNotThrow(read(0, 2, 15));
        assertDoesNotThrow(read(0, 4, 20));
        assertRejected("after the records that were written", read(0, 4, 15));
        assertRejected("lacks the acknowledged", read(0, 2, 20));
        assertRejected("lacks untrimmed records", read(1, 2, 15));

        model.truncate(15);
        assertDoesNotThrow(read(0, 2, LIVE));
        assertRejected("after the records that were written", read(0, 4, LIVE));
    }

    @Test
    void aSnapshotTrimsAtThePreviousOneUnlessTheDiskIsFull() {
        model.onOpened("it", 4);
        for (final long offset : List.of(4L, 6L)) {
            model.addSnapshot(TOKEN, 1, true);
            model.onAcknowledged(offset);
            model.onTrimmed();
            model.addBatch(TOKEN, List.of(PAYLOAD));
            model.onAcknowledged(offset + 1);
        }

        assertDoesNotThrow(() -> model.checkFirst("it", 4, 8));
        assertRejected("lacks untrimmed records", () -> model.checkFirst("it", 6, 8));
        model.onDiskFull();
        assertDoesNotThrow(() -> model.checkFirst("it", 6, 8));
    }

    @Test
    void aRecordOrAStateMustMatch() {
        final long first = LogModel.digest(0, 0, TOKEN, CONTENT);
        final OffsetRecord other = new OffsetRecord(0, new StoredRecord(TOKEN, 0, CONTENT + 1), false, false);

        assertDoesNotThrow(() -> model.checkState("it", 2, LogModel.digest(first, 1, TOKEN, CONTENT)));
        assertRejected("wrong state", () -> model.checkState("it", 2, first));
        assertRejected("where no batch ends", () -> model.checkState("it", 1, first));
        assertRejected("not written", () -> model.checkRecord("it", other));
    }

    private Executable read(final long first, final long next, final long to) {
        final List<OffsetRecord> records = LongStream.range(first, next)
                .mapToObj(
                        offset -> new OffsetRecord(offset, new StoredRecord(TOKEN, 0, CONTENT), false, offset % 2 == 1))
                .toList();
        return () -> model.checkRead("it", records, next, to);
    }

    private static void assertRejected(final String reason, final Executable check) {
        final String message = assertThrows(CommandException.class, check).getMessage();
        assertTrue(message.contains(reason), message);
    }
}
