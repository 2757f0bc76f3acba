package io.fencegate.client.session.writer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.session.CallTimes;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.PayloadCrc;
import io.fencegate.core.grant.Verdict;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A write that goes with its open is stored once, and is in doubt only if its response was lost. */
class FirstWriteTest {
    private static final long TOKEN = 7;
    private static final long BASE = 40;

    private final FakePort port = new FakePort();
    private final WriterSession writer = new WriterSession(
            new Grant("orders", TOKEN, 11, 20_000, 0),
            new WindowPool(8, 1024),
            new CallTimes(1_000, 100, 10, 80),
            10_000,
            bound -> 0);
    private long nowNs;

    @BeforeEach
    void sendWithTheOpen() {
        writer.allowWriteWithOpen(Marks.NONE);
        assertEquals(1, writer.offer(port, text("a"), 0, 1));
        assertSends("open with 1");
    }

    @Test
    void oneResponseSettlesItAndALaterWriteNeedsNoOpen() {
        writer.onOpenedAndWritten(port.openId, storing("a"), BASE);
        assertEquals("ACCEPTED ACCEPTED @40", outcome());
        assertSends();
        writer.offer(port, text("b"), 0, 1);
        assertSends("2=b");
    }

    @Test
    void laterWritesWaitForTheResponse() {
        assertEquals(2, writer.offer(port, text("b"), 0, 1));
        assertEquals(3, writer.offer(port, text("c"), 0, 1));
        assertSends();
        writer.onOpenedAndWritten(port.openId, storing("a"), BASE);
        assertSends("2=b", "3=c");
    }

    @Test
    void aLaterWriteNeverGoesWithTheOpenThatFollowsALostResponse() {
        writer.offer(port, text("b"), 0, 1);
        loseSession();
        writer.onOpened(port.openId, empty(), BASE);
        assertSends("1=a", "2=b");
    }

    @Test
    void aGatewayThatKeepsNoOwnerIsOpenedAgain() {
        writer.onOpenedAndWritten(port.openId, storing("a"), BASE);
        writer.offer(port, text("b"), 0, 1);
        assertSends("2=b");
        writer.onRefused(2, Verdict.NOT_OPEN, 0, 0, 0);
        assertSends("open");
        writer.onOpened(port.openId, storing("a"), BASE);
        assertSends("2=b");
    }

    @Test
    void theWriterIsSettledOnlyWhileAllItsWritesAreAccepted() {
        assertEquals(Marks.NONE, writer.settledMark());
        writer.onOpenedAndWritten(port.openId, storing("a"), BASE);
        assertEquals(Marks.of(port.identity, true), writer.settledMark());
        writer.offer(port, text("b"), 0, 1);
        assertEquals(Marks.NONE, writer.settledMark());
        writer.onRefused(2, Verdict.STORAGE_FULL, 0, 0, 0);
        assertEquals(Marks.NONE, writer.settledMark());
    }

    @Test
    void afterAPlainResponseItIsSentByItself() {
        writer.onOpened(port.openId, empty(), BASE);
        assertSends("1=a");
    }

    @Test
    void aRefusedOpenLeavesNoDoubt() {
        writer.onOpenRefused(port.openId, Verdict.STALE_TOKEN, 8, 12, 0);
        assertEquals("REFUSED STALE_TOKEN @-1", outcome());
    }

    @Test
    void anEqualRecordOfAReusedTokenIsNotTakenForIt() {
        writer.onOpened(port.openId, storing("a"), BASE);
        assertEquals(WriteOutcome.REFUSED, writer.window().outcome());
    }

    @Test
    void theNextOpenFindsItAfterALostResponse() {
        loseSession();
        writer.onOpened(port.openId, storing("a"), BASE);
        assertEquals("ACCEPTED DUPLICATE @40", outcome());
        assertSends();
    }

    @Test
    void itIsSentAgainAfterALostRequest() {
        loseSession();
        writer.onOpened(port.openId, empty(), BASE);
        assertSends("1=a");
    }

    @Test
    void anotherRecordUnderItsSequenceIsNotTakenForIt() {
        loseSession();
        writer.onOpened(port.openId, storing("x"), BASE);
        assertEquals(WriteOutcome.IN_DOUBT, writer.window().outcome());
    }

    @Test
    void itIsInDoubtIfTheResponseIsLostAndTheHolderFenced() {
        loseSession();
        writer.onOpenRefused(port.openId, Verdict.RECOVERING, 0, 0, 0);
        assertSends("open");
        writer.onOpenRefused(port.openId, Verdict.STALE_TOKEN, 8, 12, 0);
        assertEquals("IN_DOUBT STALE_TOKEN @-1", outcome());
    }

    @Test
    void itIsNotSentAgainToAnotherJournal() {
        port.begin();
        port.identity = new GatewayIdentity(43, 1);
        assertSends();
        assertEquals(WriteOutcome.IN_DOUBT, writer.window().outcome());
    }

    @Test
    void aClosedWriterExpectsNoResponseToIt() {
        writer.close();
        assertTrue(writer.isOver());
    }

    private void loseSession() {
        port.begin();
        assertSends("open");
    }

    private void assertSends(final String... expected) {
        nowNs += 20;
        writer.work(nowNs, port);
        assertEquals(List.of(expected), port.takeSent());
    }

    private String outcome() {
        final WriteWindow window = writer.window();
        assertTrue(window.hasAnswer());
        return window.outcome() + " " + window.verdict() + " @" + window.offset();
    }

    private static Opened empty() {
        return new Opened(0, TOKEN, 0, 0, 0, 0, 0, 0);
    }

    private static Opened storing(final String payload) {
        final int crc = PayloadCrc.fold(0, new PayloadCrc().compute(text(payload), 0, payload.length()));
        return new Opened(0, TOKEN, 1, crc, TOKEN, 1, 1, 99);
    }

    private static UnsafeBuffer text(final String text) {
        return new UnsafeBuffer(text.getBytes(StandardCharsets.US_ASCII));
    }
}
