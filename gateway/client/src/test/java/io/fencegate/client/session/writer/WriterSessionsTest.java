package io.fencegate.client.session.writer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.session.CallTimes;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.PayloadCrc;
import io.fencegate.core.grant.Token;
import io.fencegate.core.grant.Verdict;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Many writers on one session, with borrowed windows. */
class WriterSessionsTest {
    private final FakePort port = new FakePort();
    private WindowPool pool = new WindowPool(32, 1024);
    private final WriterSessions writers = new WriterSessions();

    @Test
    void idleWritersAreNotVisitedAndReopenAfterTheOneThatHasAWrite() {
        final List<WriterSession> all =
                IntStream.rangeClosed(1, 200).mapToObj(this::open).toList();
        assertFalse(all.stream().anyMatch(writer -> writer.isInBusyQueue || writer.isInOpenQueue));

        port.number = SessionPort.NONE;
        writers.work(1, port);
        assertTrue(all.stream().allMatch(writer -> writer.life().state() == WriterState.RESUMING));
        assertFalse(all.stream().anyMatch(writer -> writer.isInBusyQueue), "an outage costs nothing per cycle");

        final WriterSession busy = all.get(100);
        assertTrue(writers.areAllResting());
        offer(busy, "a");
        assertFalse(writers.areAllResting(), "a write needs a session at once");
        port.takeSent();
        final long firstOpenId = port.openId + 1;
        port.begin();
        while (writers.hasBacklog()) {
            writers.work(1, port);
        }
        assertEquals(Collections.nCopies(all.size(), "open"), port.takeSent());
        busy.onOpened(firstOpenId, opened(busy), WriterSession.NO_OFFSETS);
        writers.work(1, port);
        assertEquals(List.of("1=a"), port.takeSent());

        writers.close();
        assertFalse(writers.isAnyActive());
    }

    @Test
    void writersThatFindTheSessionFullAreNotVisitedAndSendInTurn() {
        final List<WriterSession> all =
                IntStream.rangeClosed(1, 3).mapToObj(this::open).toList();
        port.takeSent();
        port.isFull = true;
        offer(all.get(2), "first");
        offer(all.get(0), "second");
        offer(all.get(1), "third");
        writers.work(1, port);
        assertFalse(all.stream().anyMatch(writer -> writer.isInBusyQueue));
        assertTrue(writers.hasBacklog());

        port.isFull = false;
        writers.work(1, port);
        assertEquals(List.of("1=first", "1=second", "1=third"), port.takeSent());
        assertFalse(writers.hasBacklog());
    }

    @Test
    void aNewWriterDoesNotOvertakeAFirstOpenThatWaitsForRoom() {
        port.isFull = true;
        final WriterSession waiting = add(1);
        writers.work(1, port);
        add(2);

        port.isFull = false;
        writers.work(1, port);
        waiting.onOpened(1, opened(waiting), WriterSession.NO_OFFSETS);
        assertEquals(WriterState.OPEN, waiting.life().state());
    }

    @Test
    void aBorrowedWindowGrowsWithItsContentsAndGoesToTheNextWriter() {
        final WriterSession writer = open(1);
        final WriterSession next = open(2);
        assertSame(writer.window(), next.window());
        offer(writer, "x".repeat(90));
        offer(writer, "y".repeat(90));
        assertTrue(writer.onAccepted(1, Verdict.ACCEPTED, 1, 1));
        writer.window().remove();

        port.takeSent();
        port.isFull = true;
        final List<String> expected = new ArrayList<>();
        for (int sequence = 3; sequence <= 33; sequence++) {
            final String payload = sequence + "z".repeat(20);
            assertEquals(sequence, offer(writer, payload));
            writer.window().attach(sequence);
            expected.add(sequence + "=" + payload);
        }
        assertEquals(OfferCode.WINDOW_FULL, offer(writer, ""));
        port.isFull = false;
        writers.work(1, port);
        assertEquals(expected, port.takeSent());

        final WriteWindow borrowed = writer.window();
        for (int sequence = 2; sequence <= 33; sequence++) {
            writer.recycleWindow();
            assertTrue(writer.onAccepted(sequence, Verdict.ACCEPTED, 1, sequence));
            assertEquals(
                    sequence == 2 ? null : (Object) sequence, writer.window().attachment(0));
            writer.window().remove();
        }
        writer.recycleWindow();
        assertNotSame(borrowed, writer.window());
        assertEquals(1, offer(next, "b"));
        assertSame(borrowed, next.window());
    }

    @Test
    void onlyAFewWritersAtATimeHaveLargeWindows() {
        pool = new WindowPool(4, 64, 16, 256);
        final List<WriterSession> large = IntStream.rangeClosed(1, WindowPool.LARGE_WINDOWS_MAX)
                .mapToObj(this::open)
                .toList();
        final WriterSession byCount = open(10);
        final WriterSession byLength = open(11);
        large.forEach(writer -> assertEquals(16, fill(writer, "x")));
        assertEquals(4, fill(byCount, "x"));
        assertEquals(2, fill(byLength, "x".repeat(32)));

        large.get(0).close();
        assertEquals(12, fill(byCount, "x"));
        assertEquals(0, fill(byLength, "x".repeat(32)));
        acceptAll(large.get(1));
        assertEquals(6, fill(byLength, "x".repeat(32)));
        assertEquals(4, fill(large.get(1), "x"));
    }

    @Test
    void aLargeWindowIsKeptForTheNextBurstAndNotLentToOthers() {
        pool = new WindowPool(4, 64, 16, 256);
        final WriterSession bulk = open(1);
        final WriterSession quiet = open(2);
        fill(bulk, "x");
        final WriteWindow large = bulk.window();
        acceptAll(bulk);
        offer(quiet, "x");
        assertNotSame(large, quiet.window());
        offer(bulk, "x");
        assertSame(large, bulk.window());
    }

    @Test
    void aLargeWindowIsResentInOrderFromTheRefusedWrite() {
        pool = new WindowPool(4, 64, 16, 256);
        final WriterSession writer = open(1);
        final List<String> all =
                IntStream.rangeClosed(1, 16).mapToObj(i -> i + "=record " + i).toList();
        all.forEach(write -> offer(writer, write.substring(write.indexOf('=') + 1)));
        for (int sequence = 1; sequence <= 5; sequence++) {
            assertTrue(writer.onAccepted(sequence, Verdict.ACCEPTED, 1, sequence));
        }
        assertTrue(writer.onRefused(6, Verdict.OVERLOADED, 0, 0, 0));
        for (int sequence = 7; sequence <= 16; sequence++) {
            assertTrue(writer.onRefused(sequence, Verdict.SEQUENCE_GAP, 0, 0, 6));
        }
        port.takeSent();
        writers.work(100, port);
        assertEquals(all.subList(5, 16), port.takeSent());
    }

    /** Returns how many writes the window has taken. */
    private int fill(final WriterSession writer, final String payload) {
        int count = 0;
        while (offer(writer, payload) > 0) {
            count++;
        }
        return count;
    }

    private static void acceptAll(final WriterSession writer) {
        while (writer.window().size() > 0) {
            assertTrue(writer.onAccepted(writer.window().sequence(), Verdict.ACCEPTED, 1, 1));
            writer.window().remove();
        }
        writer.recycleWindow();
    }

    @Test
    void onlyADeletionHasTheReservedChecksum() {
        final WriterSession writer = open(1);
        port.isFull = true;
        assertEquals(1, offer(writer, ""));
        assertEquals(0, writer.window().unsentCrc());
        assertTrue(writer.withdraw());

        assertEquals(1, writer.offerDeletion(port));
        assertTrue(PayloadCrc.isDeletion(
                writer.window().unsentCrc(), writer.window().unsentLength()));
    }

    private WriterSession add(final int serial) {
        final Grant grant = new Grant("orders/" + serial, Token.of(1, serial), 11, 20_000, 0);
        final WriterSession writer =
                new WriterSession(grant, pool, new CallTimes(1_000, 100, 10, 80), 10_000, bound -> 0);
        writers.add(writer, 1);
        return writer;
    }

    private WriterSession open(final int serial) {
        final WriterSession writer = add(serial);
        writers.work(1, port);
        writer.onOpened(port.openId, opened(writer), WriterSession.NO_OFFSETS);
        writers.work(1, port);
        return writer;
    }

    private static Opened opened(final WriterSession writer) {
        return new Opened(3, writer.grant().token(), 0, 0, 0, 0, 0, 0);
    }

    private long offer(final WriterSession writer, final String payload) {
        return writer.offer(port, new UnsafeBuffer(payload.getBytes(StandardCharsets.US_ASCII)), 0, payload.length());
    }
}
