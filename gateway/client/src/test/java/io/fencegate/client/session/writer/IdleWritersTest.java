package io.fencegate.client.session.writer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.session.CallTimes;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Token;
import io.fencegate.core.grant.Verdict;
import io.fencegate.testsupport.Await;
import java.lang.ref.WeakReference;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Writers that a duty cycle skips behave as if it had visited them. */
class IdleWritersTest {
    private static final long CLIENT_ID = 11;
    private static final long BACKOFF_NS = 10;

    private final FakePort port = new FakePort();
    private final WriterSessions writers = new WriterSessions();
    private long nowNs = 1;

    @Test
    void anExpiredLostOpenDoesNotLetAnIdleWriterTakeTheResourceBack() {
        final WriterSession writer = add(1);
        replaceSession();
        completeOpen(writer);

        advance(LostOpens.SERVED_WITHIN_NS);
        refuseWrite(writer, Verdict.NOT_OWNER);

        assertEquals(StopReason.SUPERSEDED, writer.life().stopReason());
    }

    @Test
    void theBackoffOfAnIdleWriterStartsAtTheRefusal() {
        final WriterSession writer = add(1);
        completeOpen(writer);

        advance(1_000_000);
        refuseWrite(writer, Verdict.OVERLOADED);
        port.takeSent();

        advance(BACKOFF_NS - 1);
        assertEquals(List.of(), port.takeSent());
        advance(1);
        assertEquals(List.of("1="), port.takeSent());
    }

    @Test
    void aWriterThatBacksOffDoesNotDelayTheOpensOfOthers() {
        add(1).onOpenRefused(port.openId, Verdict.OVERLOADED, 0, 0, 0);
        advance(0);
        port.isFull = true;
        final WriterSession other = add(2);
        port.isFull = false;

        completeOpen(other);

        assertEquals(WriterState.OPEN, other.life().state());
    }

    @Test
    void aClosedWriterIsFreedWhileItsSuccessorInheritsTheLostOpen() {
        WriterSession closed = add(1);
        replaceSession();
        completeOpen(closed);
        closed.close();
        final WeakReference<WriteWindow> window = new WeakReference<>(closed.window());
        closed = null;

        final WriterSession successor = add(1);
        completeOpen(successor);
        refuseWrite(successor, Verdict.NOT_OWNER);
        assertEquals(WriterState.RESUMING, successor.life().state());

        Await.until(() -> {
            System.gc();
            return window.get() == null;
        });
    }

    private WriterSession add(final int serial) {
        final WriterSession writer = new WriterSession(
                new Grant("orders/" + serial, Token.of(1, serial), CLIENT_ID, 20_000, 0),
                new WriteWindow(8, 1024),
                new CallTimes(1_000, 100, BACKOFF_NS, 80),
                10_000,
                bound -> 0);
        writers.add(writer, nowNs);
        advance(0);
        return writer;
    }

    private void replaceSession() {
        port.begin();
        advance(0);
    }

    private void completeOpen(final WriterSession writer) {
        advance(0);
        writer.onOpened(port.openId, new Opened(3, writer.grant().token(), 0, 0, 0, 0, 0, 0), WriterSession.NO_OFFSETS);
        advance(0);
    }

    /** The response arrives before the next duty cycle, since a poll receives first. */
    private void refuseWrite(final WriterSession writer, final Verdict verdict) {
        assertEquals(1, writer.offer(port, new UnsafeBuffer(new byte[0]), 0, 0));
        assertTrue(writer.onRefused(1, verdict, writer.grant().token(), CLIENT_ID, 0));
    }

    private void advance(final long durationNs) {
        nowNs += durationNs;
        writers.work(nowNs, port);
    }
}
