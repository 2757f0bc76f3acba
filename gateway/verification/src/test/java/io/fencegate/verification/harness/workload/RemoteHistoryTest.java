package io.fencegate.verification.harness.workload;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Ticket;
import io.fencegate.core.grant.Token;
import io.fencegate.harness.Replies;
import io.fencegate.verification.checker.Properties;
import io.fencegate.verification.checker.fact.Property;
import io.fencegate.verification.checker.fact.Violation;
import io.fencegate.verification.harness.client.Clients;
import io.fencegate.verification.harness.client.HistoryRecorder;
import io.fencegate.verification.history.Event;
import io.fencegate.verification.history.EventKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The checkers see what a faulty proxy would do. Each case begins with a holder that has appended two records. */
class RemoteHistoryTest {
    private static final RemoteHistory.Client CLIENT = new RemoteHistory.Client("remote", "orders");

    private final RemoteHistory history = new RemoteHistory(new Clients().recorder());
    private final List<Event> journal = new ArrayList<>();
    private final List<Long> tokens = new ArrayList<>();
    private Replies.Lock first;

    @BeforeEach
    void appendTwoRecords() {
        history.onStarted(CLIENT);
        first = acquire(1, 0);
        append(first, 0, "ACCEPTED", 0, "a", "b");
        store(first, 1, "a");
        store(first, 2, "b");
    }

    @Test
    void aCorrectTakeOverPasses() {
        final Replies.Lock second = acquire(2, 2);
        history.onRead(CLIENT, List.of(entry(0, "a"), entry(1, "b")));
        history.onTakenOver(CLIENT, second.token());
        append(first, 2, "STALE_TOKEN", Event.NO_OFFSET, "c");
        history.onLast(CLIENT, System.nanoTime(), entry(1, "b"));

        assertEquals(List.of(), violations());
    }

    @Test
    void aTokenThatTwoAcquiresReturn() {
        acquire(1, 2);
        assertViolates(Property.S1);
    }

    @Test
    void anAppendAfterANewerAcquire() {
        acquire(2, 2);
        append(first, 2, "ACCEPTED", 2, "c");
        store(first, 3, "c");
        assertViolates(Property.S3);
    }

    @Test
    void anAcknowledgedAppendThatIsMissing() {
        append(first, 2, "ACCEPTED", 2, "c");
        assertViolates(Property.S5);
    }

    @Test
    void aRepeatThatIsStoredAgain() {
        append(first, 2, "ACCEPTED", 3, "c");
        store(first, 3, "c");
        store(first, 4, "c");
        assertViolates(Property.S5);
    }

    @Test
    void aRefusedAppendThatIsStored() {
        append(first, 2, "STALE_TOKEN", Event.NO_OFFSET, "c");
        store(first, 3, "c");
        assertViolates(Property.REFUSAL);
    }

    @Test
    void aStaleRead() {
        history.onLast(CLIENT, System.nanoTime(), entry(0, "a"));
        assertViolates(Property.S5);
    }

    @Test
    void aReadThatSkipsARecord() {
        history.onRead(CLIENT, List.of(entry(1, "b")));
        assertViolates(Property.S7);
    }

    @Test
    void aTakeOverBeforeTheLastRecord() {
        history.onTakenOver(CLIENT, acquire(2, 0).token());
        assertViolates(Property.S8);
    }

    @Test
    void aRecordThatIsSentAfterASuccessorsTakeOver() {
        final Replies.Lock second = acquire(2, 2);
        history.onRead(CLIENT, List.of(entry(0, "a"), entry(1, "b")));
        history.onTakenOver(CLIENT, second.token());
        append(first, 2, "IN_DOUBT", Event.NO_OFFSET, "c");
        store(first, 3, "c");
        assertViolates(Property.S8);
    }

    /** This keeps the check of a take-over from walking through all later records. */
    @Test
    void aRecordIsAppendedRightAfterItsCall() {
        history.onTakenOver(CLIENT, first.token());
        append(first, 2, "ACCEPTED", 2, "c");
        store(first, 3, "c");

        assertEquals(
                List.of(EventKind.APPENDED, EventKind.APPENDED, EventKind.TAKEN_OVER, EventKind.APPENDED),
                history.merge(journal).events().stream()
                        .map(Event::kind)
                        .filter(kind -> kind == EventKind.APPENDED || kind == EventKind.TAKEN_OVER)
                        .toList());
    }

    @Test
    void aPartOfABatch() {
        append(first, 2, "IN_DOUBT", Event.NO_OFFSET, "c", "d");
        store(first, 3, "c");
        assertViolates(Property.S9);
    }

    @Test
    void writesWithoutSequencesAreFoundByTheirPayloads() {
        writeWithoutSequence(first.token(), "c");
        writeWithoutSequence(0, "stored in doubt");
        writeWithoutSequence(0, "absent in doubt");
        store(first, 3, "c");
        store(first, 4, "stored in doubt");
        assertEquals(List.of(), violations());
    }

    @Test
    void aWriteWithoutASequenceThatIsMissing() {
        writeWithoutSequence(first.token(), "c");
        assertViolates(Property.S5);
    }

    @Test
    void aWriteWithoutASequenceThatIsStoredTwice() {
        writeWithoutSequence(first.token(), "c");
        store(first, 3, "c");
        store(first, 4, "c");
        assertViolates(Property.S5);
    }

    @Test
    void writesWithoutSequencesThatAreStoredInAnotherOrder() {
        writeWithoutSequence(first.token(), "c");
        writeWithoutSequence(first.token(), "d");
        store(first, 3, "d");
        store(first, 4, "c");
        assertViolates(Property.S4);
    }

    private void writeWithoutSequence(final long token, final String text) {
        history.onWritten(CLIENT, System.nanoTime(), token, text.getBytes(US_ASCII));
    }

    private Replies.Lock acquire(final long serial, final long nextOffset) {
        final Grant grant = new Grant(CLIENT.resource(), Token.of(1, serial), 7, 1_000, 0);
        final Replies.Lock lock = new Replies.Lock(Ticket.format(grant), grant.token(), nextOffset);
        tokens.add(lock.token());
        history.onAcquired(CLIENT, System.nanoTime(), lock);
        return lock;
    }

    private void append(
            final Replies.Lock lock,
            final long offset,
            final String outcome,
            final long replied,
            final String... texts) {
        final List<byte[]> batch =
                Stream.of(texts).map(text -> text.getBytes(US_ASCII)).toList();
        history.onAppended(CLIENT, System.nanoTime(), lock, offset, batch, outcome, replied);
    }

    private void store(final Replies.Lock lock, final long sequence, final String text) {
        journal.add(Event.at(0, "gateway", EventKind.JOURNALED_WRITE)
                .resource(CLIENT.resource())
                .token(lock.token())
                .sequence(sequence)
                .crc(HistoryRecorder.crcOf(text.getBytes(US_ASCII)))
                .record(1, journal.size() + 1)
                .build());
    }

    private Replies.Entry entry(final long offset, final String text) {
        return new Replies.Entry(offset, first.token(), text.getBytes(US_ASCII));
    }

    /** The journal, with the fence of each acquire before its token's writes. */
    private List<Event> fenced() {
        final Stream<Event> fences = tokens.stream()
                .map(token -> Event.at(0, "gateway", EventKind.JOURNALED_FENCE)
                        .resource(CLIENT.resource())
                        .clientId(7)
                        .token(token)
                        .build());
        return Stream.concat(fences, journal.stream())
                .sorted(Comparator.comparingLong(Event::token))
                .toList();
    }

    private List<Violation> violations() {
        return Properties.checkComplete(history.merge(fenced()), history::hasKnownGrants)
                .violations();
    }

    private void assertViolates(final Property property) {
        final List<Violation> violations = violations();
        assertTrue(violations.stream().anyMatch(each -> each.property() == property), violations::toString);
    }
}
