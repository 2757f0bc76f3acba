package io.fencegate.client.session.writer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.fencegate.client.session.CallTimes;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Token;
import io.fencegate.core.grant.Verdict;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A writer whose session was lost while it opened: the gateway may serve that open after all, and later than the next one. */
class LostOpensTest {
    private static final long TOKEN = Token.of(1, 7);
    private static final long CLIENT = 77;
    private static final long PROOF = 1234;
    private static final long PAUSE_NS = 10;

    private final FakePort port = new FakePort();
    private final WriterSession writer = newWriter("orders");
    private long nowNs = 1;

    @ParameterizedTest(
            name = "an open was lost at generation 1; at {0}, {1} s later, another session owns: opens again: {2}")
    @CsvSource({"1, 0, true", "1, 29, true", "1, 30, false", "2, 0, false"})
    void onlyAnOpenThatMayStillBeServedExcusesAnotherOwner(
            final long generation, final int laterS, final boolean opensAgain) {
        work();
        loseSession();
        port.identity = new GatewayIdentity(42, generation);
        port.begin();
        open();
        nowNs += TimeUnit.SECONDS.toNanos(laterS);
        work();
        writer.offer(port, new UnsafeBuffer(new byte[1]), 0, 1);
        work();
        writer.onRefused(1, Verdict.NOT_OWNER, TOKEN, CLIENT, 0);
        assertEquals(opensAgain ? null : StopReason.SUPERSEDED, writer.life().stopReason());
        nowNs += PAUSE_NS;
        port.takeSent();
        work();
        assertEquals(opensAgain ? List.of("open") : List.of(), port.takeSent());
    }

    @ParameterizedTest(name = "after an open was lost, client {0} owns: opens again: {1}")
    @CsvSource({"11, true", "77, false"})
    void anOpenIsNotRefusedForGoodBecauseOfAnOlderOneOfItsOwn(final long owner, final boolean opensAgain) {
        work();
        loseSession();
        port.begin();
        work();
        writer.onOpenRefused(port.openId, Verdict.NOT_OWNER, TOKEN, owner, PROOF);
        assertEquals(opensAgain ? null : StopReason.SUPERSEDED, writer.life().stopReason());
        nowNs += PAUSE_NS;
        port.takeSent();
        work();
        assertEquals(opensAgain ? List.of("open") : List.of(), port.takeSent());
    }

    @ParameterizedTest(
            name = "the session was lost before the first writer was closed: {0}; others came in between: {1}")
    @CsvSource({"true, 0", "true, 2", "false, 0", "false, 2"})
    void theNextWriterWithTheTicketKnowsOfThemToo(final boolean isSessionLost, final int others) {
        final WriterSessions writers = new WriterSessions();
        writers.add(writer, nowNs);
        writers.work(nowNs, port);
        if (isSessionLost) {
            port.number = SessionPort.NONE;
            writers.work(nowNs, port);
        }
        writer.close();
        for (int i = 0; i < others; i++) {
            writers.add(newWriter("invoices/" + i), nowNs);
        }
        final WriterSession next = newWriter("orders");
        writers.add(next, nowNs);
        port.begin();
        next.work(nowNs, port);
        next.onOpenRefused(port.openId, Verdict.NOT_OWNER, TOKEN, 11, PROOF);
        assertNull(next.life().stopReason());
    }

    @Test
    void anOpenBehindWhichAnotherOneWasAnsweredInItsSessionIsNoExcuse() {
        final WriterSessions writers = new WriterSessions();
        writers.add(writer, nowNs);
        writers.work(nowNs, port);
        writer.close();
        final WriterSession next = newWriter("orders");
        writers.add(next, nowNs);
        next.work(nowNs, port);
        next.onOpened(port.openId, new Opened(3, TOKEN, 0, 0, 0, 0, 0, 0), WriterSession.NO_OFFSETS);
        next.offer(port, new UnsafeBuffer(new byte[1]), 0, 1);
        next.work(nowNs, port);
        next.onRefused(1, Verdict.NOT_OWNER, TOKEN, CLIENT, 0);
        assertEquals(StopReason.SUPERSEDED, next.life().stopReason(), "another process has taken the resource");
    }

    private static WriterSession newWriter(final String resource) {
        return new WriterSession(
                new Grant(resource, TOKEN, 11, 20_000, 0),
                new WriteWindow(8, 1024),
                new CallTimes(1_000, 100, PAUSE_NS, 80),
                10_000,
                bound -> 0);
    }

    private void open() {
        work();
        writer.onOpened(port.openId, new Opened(3, TOKEN, 0, 0, 0, 0, 0, 0), WriterSession.NO_OFFSETS);
    }

    private void loseSession() {
        port.number = SessionPort.NONE;
        work();
    }

    private void work() {
        writer.work(nowNs, port);
    }
}
