package io.fencegate.verification.checker.model;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.app.cli.CommandException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** The model accepts every legal history, and rejects each kind of wrong one. */
class ResourceModelTest {
    private static final StoredRecord FIRST = new StoredRecord(1, 3, 100);
    private static final StoredRecord IN_DOUBT = new StoredRecord(1, 4, 101);
    private static final StoredRecord REFUSED = new StoredRecord(2, 6, 102);
    private static final StoredRecord DELETION = new StoredRecord(2, 7, StoredRecord.DELETION);
    private static final StoredRecord LAST = new StoredRecord(3, 9, 103);

    private final ResourceModel model = new ResourceModel("orders");

    @BeforeEach
    void write() {
        add(FIRST).onAcknowledged(FIRST.position());
        add(IN_DOUBT);
        add(REFUSED).onAbsent();
        add(DELETION).onAcknowledged(DELETION.position());
        add(LAST).onAcknowledged(LAST.position());
    }

    @Test
    void aWriteInDoubtAndTrimmedRecordsMayBeMissing() {
        assertDoesNotThrow(history(1, FIRST, IN_DOUBT, DELETION, LAST));
        assertDoesNotThrow(history(1, FIRST, DELETION, LAST));
        assertDoesNotThrow(history(8, LAST));
    }

    @Test
    void anAcknowledgedRecordMustBeThere() {
        assertRejected("lacks", history(1, DELETION, LAST));
        assertRejected("lacks", history(1, FIRST, LAST));
        assertRejected("lacks", history(1, FIRST, DELETION));
    }

    @Test
    void aRefusedRepeatedMovedOrChangedRecordMustNot() {
        assertRejected("not written", history(1, FIRST, REFUSED, DELETION, LAST));
        assertRejected("not written", history(1, FIRST, FIRST, DELETION, LAST));
        assertRejected("not written", history(8, new StoredRecord(3, 10, 103)));
        assertRejected("not written", history(8, new StoredRecord(3, 9, 104)));
    }

    @Test
    void aReadFindsTheLastRecordOrNothingAfterADeletion() {
        assertDoesNotThrow(() -> model.checkLast("it", Optional.of(LAST), 9));
        assertDoesNotThrow(() -> model.checkLast("it", Optional.empty(), 8));
        assertDoesNotThrow(() -> model.checkLast("it", Optional.of(IN_DOUBT), 5));
        assertRejected("reads", () -> model.checkLast("it", Optional.empty(), 9));
        assertRejected("reads", () -> model.checkLast("it", Optional.of(FIRST), 8));
        assertRejected("reads", () -> model.checkLast("it", Optional.of(FIRST), 2));
    }

    @Test
    void aRestoreDropsLaterWrites() {
        model.truncate(8);

        assertDoesNotThrow(history(1, FIRST, DELETION));
        assertRejected("not written", history(1, FIRST, DELETION, LAST));
    }

    @Test
    void offsetsCountTheWritesSinceTheLastDeletion() {
        final ResourceModel counted = new ResourceModel("counted");
        final Write first = counted.add(FIRST.token(), FIRST.content());
        first.onAcknowledged(FIRST.position());
        first.onOffset(0);
        counted.add(IN_DOUBT.token(), IN_DOUBT.content());
        final Write last = counted.add(LAST.token(), LAST.content());
        last.onAcknowledged(LAST.position());

        last.onOffset(2);
        assertDoesNotThrow(() -> counted.checkOffsets("it", List.of(at(1, IN_DOUBT), at(2, LAST))));
        assertRejected("has offset 1", () -> counted.checkOffsets("it", List.of(at(1, LAST))));
        last.onOffset(3);
        assertRejected("instead of 1 to 2", () -> counted.checkOffsets("it", List.of()));

        counted.add(DELETION.token(), DELETION.content()).onAcknowledged(10);
        last.onOffset(1);
        final Write again = counted.add(4, 104);
        again.onAcknowledged(11);
        again.onOffset(2);
        assertRejected("instead of 0 to 0", () -> counted.checkOffsets("it", List.of()));
    }

    private static OffsetRecord at(final long offset, final StoredRecord record) {
        return new OffsetRecord(offset, record, false, true);
    }

    private Write add(final StoredRecord record) {
        return model.add(record.token(), record.content());
    }

    private Executable history(final long from, final StoredRecord... records) {
        return () -> model.checkHistory("it", List.of(records), from, Long.MAX_VALUE);
    }

    private static void assertRejected(final String reason, final Executable check) {
        final String message = assertThrows(CommandException.class, check).getMessage();
        assertTrue(message.contains(reason), message);
    }
}
