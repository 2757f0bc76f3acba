package io.fencegate.client.session.writer;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.session.CallTimes;
import io.fencegate.codecs.WireLimits;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.PayloadCrc;
import io.fencegate.core.grant.Verdict;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** A writer's offsets, batches and trims, across refusals, lost sessions and gateways without offsets. */
class WriterOffsetsTest {
    private static final long TOKEN = 7;
    private static final long BASE = 40;
    private static final String DELETION = "-";

    private final FakePort port = new FakePort();
    private final WriterSessions group = new WriterSessions();
    private final WriterSession writer = new WriterSession(
            new Grant("orders", TOKEN, 11, 20_000, 0),
            new WindowPool(8, 1024),
            new CallTimes(1_000, 100, 10, 80),
            10_000,
            bound -> 0);
    private long nowNs = 1;

    @Test
    void offsetsContinueThoseOfEarlierHoldersAndRestartAfterADeletion() {
        open(BASE);
        assertEquals(new ResourceTail(port.identity, BASE, 4, 99), writer.tail());
        write("a");
        writer.offerDeletion(port);
        write("b");
        accept(1, 2, 3);
        assertEquals(List.of("1 ACCEPTED @40", "2 ACCEPTED @-1", "3 ACCEPTED @0"), outcomes());
        assertEquals(1, writer.offsetNext());
        assertEquals(BASE, writer.tail().offsetNext());
    }

    @Test
    void writesThatAReopenFindsGetTheOffsetsOfTheirOwnIncarnation() {
        open(BASE);
        write("a");
        writer.offerDeletion(port);
        write("b");
        write("c");
        reconnect(-2, "a", DELETION, "b");
        accept(4);
        assertEquals(List.of("1 ACCEPTED @40", "2 ACCEPTED @-1", "3 ACCEPTED @0", "4 ACCEPTED @1"), outcomes());
    }

    @Test
    void aFirstOpenThatFindsForeignWritesStillGivesTheNextOffset() {
        group.add(writer, nowNs);
        writer.allowWriteWithOpen(Marks.NONE);
        assertEquals(1, write("mine"));
        work();
        answerOpen(-2, "a", DELETION, "b");
        assertEquals(StopReason.FOREIGN_WRITES, writer.life().stopReason());
        assertEquals(1, writer.offsetNext());
    }

    @Test
    void aDeletedResourceHasNoLastRecord() {
        open(BASE);
        writer.offerDeletion(port);
        reconnect(-1, DELETION);
        assertEquals(new ResourceTail(port.identity, 0, 0, 0), writer.tail());
    }

    @Test
    void aBatchHasOneOutcomeAndTakesASequenceForEachRecord() {
        open(BASE);
        assertEquals(3, writer.offer(port, batch("a", "b", "c")));
        assertEquals(4, write("d"));
        assertEquals(List.of("1=[a, b, c] if=-1", "4=d"), port.takeSent());
        assertFalse(writer.onAccepted(1, Verdict.ACCEPTED, 1, 1), "a batch is accepted with its last sequence");
        accept(3, 4);
        assertEquals(List.of("3 ACCEPTED @42", "4 ACCEPTED @43"), outcomes());
        reconnect(BASE, "a", "b", "c", "d");
        assertEquals(WriterState.OPEN, writer.life().state(), "the running CRC matches");
    }

    @Test
    void afterALostSessionOnlyTheBatchesThatAreMissingAreSentAgain() {
        open(BASE);
        writer.offer(port, batch("a", "b").ifNext(BASE));
        writer.offer(port, batch("c", "", "d").ifNext(BASE + 2));
        reconnect(BASE, "a", "b");
        assertEquals(List.of("2 ACCEPTED @41"), outcomes());
        assertEquals(List.of("3=[c, , d] if=42"), port.takeSent());
    }

    @Test
    void aPartOfABatchIsForeign() {
        open(BASE);
        writer.offer(port, batch("a", "b", "c"));
        reconnect(BASE, "a", "b");
        assertEquals(StopReason.FOREIGN_WRITES, writer.life().stopReason());
    }

    @Test
    void aBatchInAnotherOrderIsForeign() {
        open(BASE);
        writer.offer(port, batch("a", "b", "c"));
        reconnect(BASE, "b", "a", "c");
        assertEquals(StopReason.FOREIGN_WRITES, writer.life().stopReason());
    }

    @Test
    void aTimedOutBatchIsResolvedByAReopen() {
        open(BASE);
        writer.offer(port, batch("a", "b", "c"));
        writer.giveUp();
        assertEquals(List.of("3 TIMED_OUT null"), outcomes());
        writer.reopen();
        reconnect(BASE, "a", "b", "c");
        assertEquals(BASE + 3, writer.offsetNext());
        assertEquals(4, write("d"));
    }

    @Test
    void allRecordsOfAnUnansweredBatchAreInDoubtOnceTheWriterIsFenced() {
        open(BASE);
        write("a");
        accept(1);
        writer.offer(port, batch("b", "c", "d"));
        fenceAtReopen();
        assertEquals(List.of("1 ACCEPTED @40", "4 IN_DOUBT STALE_TOKEN"), outcomes());
        assertEquals(2, writer.life().doubtFirst());
        assertEquals(4, writer.life().doubtLast());
    }

    @Test
    void aMismatchReportsTheNextOffsetAndFreesTheSequences() {
        open(BASE);
        writer.offer(port, batch("a", "b").ifNext(0));
        write("c");
        assertTrue(writer.onRefused(1, Verdict.OFFSET_MISMATCH, 0, 0, BASE));
        assertTrue(writer.onRefused(3, Verdict.SEQUENCE_GAP, 0, 0, 1));
        assertEquals(BASE, writer.window().sequenceExpected());
        assertEquals(List.of("2 REFUSED OFFSET_MISMATCH", "3 REFUSED SEQUENCE_GAP"), outcomes());
        assertEquals(1, write("d"));
        accept(1);
        assertEquals(List.of("1 ACCEPTED @40"), outcomes());
    }

    @Test
    void anEvictedBatchIsSentAgainWhole() {
        open(BASE);
        writer.offer(port, batch("a", "b"));
        writer.onRefused(1, Verdict.OVERLOADED, 0, 0, 0);
        work();
        assertEquals(List.of("1=[a, b] if=-1", "1=[a, b] if=-1"), port.takeSent());
    }

    @Test
    void aBatchBeyondALimitIsRefusedBeforeAnythingIsSent() {
        port.payloadLengthMax = WireLimits.PAYLOAD_LENGTH_MAX;
        open(BASE);
        final byte[] longest = new byte[WireLimits.PAYLOAD_LENGTH_MAX];
        final List<byte[]> full = new ArrayList<>(Collections.nCopies(16, longest));
        final List<byte[]> overfull = new ArrayList<>(full);
        overfull.add(new byte[1]);
        assertEquals(OfferCode.TOO_LARGE, writer.offer(port, Batch.of(overfull)));
        assertEquals(OfferCode.TOO_LARGE, writer.offer(port, Batch.of(List.of(new byte[longest.length + 1]))));
        assertEquals(
                OfferCode.TOO_LARGE, writer.offer(port, Batch.of(Collections.nCopies(Integer.MAX_VALUE, new byte[0]))));
        assertThrows(IllegalArgumentException.class, () -> writer.offer(port, batch()));
        assertEquals(List.of(), port.takeSent());

        assertEquals(16, writer.offer(port, Batch.of(full)));
        assertEquals(32, writer.offer(port, Batch.of(full)));
        assertEquals(OfferCode.BACK_PRESSURED, writer.offer(port, Batch.of(full)));
        assertEquals(1032, writer.offer(port, Batch.of(Collections.nCopies(1000, new byte[1]))));
        accept(16);
        assertEquals(1048, writer.offer(port, Batch.of(full)));
    }

    @Test
    void aWithdrawnBatchFreesAllItsSequences() {
        open(BASE);
        port.isFull = true;
        writer.offer(port, batch("a", "b", "c"));
        assertTrue(writer.withdraw());
        port.isFull = false;
        assertEquals(1, write("d"));
        assertEquals(List.of("1=d"), port.takeSent());
    }

    @Test
    void aTrimIsAloneOnTheWire() {
        open(BASE);
        write("a");
        writer.offer(port, new Trim(41));
        write("b");
        work();
        assertEquals(List.of("1=a"), port.takeSent());
        accept(1);
        work();
        assertEquals(List.of("trim before=41 after=1"), port.takeSent());
        answerTrim(Verdict.ACCEPTED);
        assertEquals(List.of("2=b"), port.takeSent());
        assertEquals(List.of("1 ACCEPTED @40", "trim ACCEPTED @-1"), outcomes());
    }

    @Test
    void aTrimAfterARefusedWriteIsNeverSent() {
        open(BASE);
        write("a");
        writer.offer(port, new Trim(41));
        writer.onRefused(1, Verdict.STORAGE_FULL, 0, 0, 0);
        work();
        assertEquals(List.of("1=a"), port.takeSent());
        assertEquals(List.of("1 REFUSED STORAGE_FULL", "trim REFUSED SEQUENCE_GAP"), outcomes());
    }

    @Test
    void aRefusedTrimDoesNotStopLaterWrites() {
        open(BASE);
        writer.offer(port, new Trim(99));
        write("a");
        answerTrim(Verdict.OFFSET_MISMATCH);
        assertEquals(List.of("trim REFUSED OFFSET_MISMATCH"), outcomes());
        assertEquals(List.of("trim before=99 after=0", "1=a"), port.takeSent());
    }

    @Test
    void anUnansweredTrimEndsTheSessionAndIsSentAgain() {
        open(BASE);
        writer.offer(port, new Trim(5));
        assertFalse(writer.withdraw());
        work();
        work();
        assertEquals(List.of("trim before=5 after=0", "lost timedOut=write"), port.takeSent());
        reconnect(BASE);
        assertEquals(List.of("trim before=5 after=0"), port.takeSent());
        assertEquals(List.of(), outcomes());
    }

    @Test
    void anUnansweredTrimIsInDoubtOnceTheWriterIsFenced() {
        open(BASE);
        writer.offer(port, new Trim(5));
        write("a");
        fenceAtReopen();
        assertEquals(List.of("trim IN_DOUBT STALE_TOKEN", "1 REFUSED STALE_TOKEN"), outcomes());
    }

    @Test
    void aTrimWithAFencedTokenStopsTheWriter() {
        open(BASE);
        writer.offer(port, new Trim(5));
        answerTrim(Verdict.STALE_TOKEN);
        assertEquals(List.of("trim REFUSED STALE_TOKEN"), outcomes());
        assertEquals(StopReason.FENCED, writer.life().stopReason());
    }

    @Test
    void aTrimThatARestartMayHaveLostIsRepeatedBeforeAnyWrite() {
        open(BASE);
        writer.offer(port, new Trim(5));
        answerTrim(Verdict.ACCEPTED);
        reconnect(BASE);
        assertEquals(List.of(), port.takeSent(), "the same generation still has it");

        port.identity = new GatewayIdentity(42, 2);
        reconnect(BASE);
        write("a");
        assertEquals(List.of("trim before=5 after=0"), port.takeSent());
        answerTrim(Verdict.ACCEPTED);
        assertEquals(List.of("1=a"), port.takeSent());
        assertEquals(List.of("trim ACCEPTED @-1"), outcomes());

        port.identity = new GatewayIdentity(42, 3);
        reconnect(BASE, "a");
        assertEquals(List.of(), port.takeSent(), "a later write has survived, so the trim has");
    }

    @Test
    void withoutOffsetsWritesWorkAndEachNewRequestAsksAgain() {
        open(WriterSession.NO_OFFSETS);
        write("a");
        accept(1);
        assertEquals(List.of("1 ACCEPTED @-1"), outcomes());
        assertNull(writer.tail());
        port.takeSent();

        for (final Request request : List.of(batch("b", "c"), new Trim(0))) {
            writer.offer(port, request);
            work();
            answerOpen(WriterSession.NO_OFFSETS, "a");
            assertEquals(List.of("open"), port.takeSent());
        }
        assertEquals(List.of("3 REFUSED UNSUPPORTED", "trim REFUSED UNSUPPORTED"), outcomes());

        writer.offer(port, batch("b"));
        work();
        answerOpen(BASE, "a");
        accept(2);
        assertEquals(List.of("open", "2=[b] if=-1"), port.takeSent());
        assertEquals(List.of("2 ACCEPTED @41"), outcomes());
    }

    private void open(final long offsetBase) {
        group.add(writer, nowNs);
        work();
        answerOpen(offsetBase);
        port.takeSent();
    }

    /** Starts a new session, whose open finds the given records under this token. */
    private void reconnect(final long offsetBase, final String... stored) {
        port.begin();
        work();
        port.takeSent();
        answerOpen(offsetBase, stored);
    }

    private void answerOpen(final long offsetBase, final String... stored) {
        int crc = 0;
        for (final String payload : stored) {
            final int payloadCrc = new PayloadCrc().compute(bufferOf(payload), 0, payload.length());
            crc = PayloadCrc.fold(crc, payload.equals(DELETION) ? PayloadCrc.DELETION : payloadCrc);
        }
        final int count = stored.length;
        final Opened found = new Opened(3, TOKEN, count, crc, count == 0 ? TOKEN - 1 : TOKEN, count, 4, 99 + count);
        writer.onOpened(port.openId, found, offsetBase);
        group.work(nowNs, port);
    }

    private void fenceAtReopen() {
        port.begin();
        work();
        writer.onOpenRefused(port.openId, Verdict.STALE_TOKEN, TOKEN + 1, 12, 0);
    }

    private void answerTrim(final Verdict verdict) {
        writer.onTrimmed(port.trimId, verdict, 0, 0, BASE);
        group.work(nowNs, port);
    }

    /** Runs duty cycles, and lets any backoff pass. Two calls without a response exceed the attempt timeout. */
    private void work() {
        group.work(nowNs, port);
        nowNs += 90;
        group.work(nowNs, port);
    }

    private long write(final String payload) {
        return writer.offer(port, bufferOf(payload), 0, payload.length());
    }

    private void accept(final long... sequences) {
        for (final long sequence : sequences) {
            assertTrue(writer.onAccepted(sequence, Verdict.ACCEPTED, 4, 99 + sequence));
        }
    }

    private static UnsafeBuffer bufferOf(final String payload) {
        return new UnsafeBuffer(payload.getBytes(US_ASCII));
    }

    private static Batch batch(final String... payloads) {
        return Batch.of(
                Arrays.stream(payloads).map(text -> text.getBytes(US_ASCII)).toList());
    }

    private List<String> outcomes() {
        final List<String> outcomes = new ArrayList<>();
        final WriteWindow window = writer.window();
        while (window.hasAnswer()) {
            outcomes.add((window.request() instanceof Trim ? "trim" : window.sequence()) + " " + window.outcome() + " "
                    + (window.outcome() == WriteOutcome.ACCEPTED ? "@" + window.offset() : window.verdict()));
            window.remove();
        }
        return outcomes;
    }
}
