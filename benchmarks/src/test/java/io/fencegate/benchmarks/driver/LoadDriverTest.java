package io.fencegate.benchmarks.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

/** In a world whose clock only the loop moves on, every message is charged what it waited, and no run flatters itself. */
class LoadDriverTest {
    private static final long MS = 1_000_000;
    private static final long RATE = 10_000;

    @Test
    void aStallIsChargedToEveryMessageThatShouldHaveBeenSentDuringIt() throws Exception {
        final ScriptedSystem subject = new ScriptedSystem(1);
        subject.stallFromNs = 100 * MS;
        subject.stallToNs = 400 * MS;
        final Block result = open(subject, RATE, 1_000 * MS);
        assertEquals(10_000, result.exchanges());
        assertEquals(10_000, result.histogram().getTotalCount());
        // Due at 100.0, 100.1 … 399.9 ms, answered at 400: those due more than 50 ms before that waited more than 50
        // ms.
        assertEquals(RATE * 0.250, above(result.histogram(), 50 * MS), 25);
        assertEquals(RATE * 0.300, above(result.histogram(), 2 * ScriptedSystem.SERVICE_NS), 30);
        assertEquals(300 * MS, result.histogram().getMaxValue(), MS);
        assertEquals(Optional.empty(), result.missed(RATE));
    }

    @Test
    void aStallIsChargedToThoseTooThatAFullWindowKeptFromBeingSent() throws Exception {
        final ScriptedSystem subject = new ScriptedSystem(1);
        subject.windowMax = 8;
        subject.stallFromNs = 100 * MS;
        subject.stallToNs = 400 * MS;
        final Block result = open(subject, RATE, 1_000 * MS);
        assertEquals(10_000, result.histogram().getTotalCount());
        assertEquals(RATE * 0.250, above(result.histogram(), 50 * MS), 30);
        assertEquals(300 * MS, result.behindMaxNs(), 2 * MS);
    }

    @Test
    void aClosedLoopSeesTheSameStallOnce() throws Exception {
        final ScriptedSystem subject = new ScriptedSystem(1);
        subject.stallFromNs = 100 * MS;
        subject.stallToNs = 400 * MS;
        final LoadDriver loop = driver(subject, Pace.BACK_TO_BACK, () -> false);
        loop.run(Long.MAX_VALUE, 1_000 * MS);
        assertEquals(1, above(loop.result().histogram(), 50 * MS));
    }

    @Test
    void aRateThatWasNotHeldIsSaid() throws Exception {
        final ScriptedSystem slow = new ScriptedSystem(1);
        slow.windowMax = 1;
        // One at a time, each two steps of a microsecond at best: half a million a second, not ten.
        final Block result = open(slow, 10_000_000, 10 * MS);
        assertEquals(100_000, result.histogram().getTotalCount());
        assertTrue(
                result.missed(10_000_000).orElseThrow().startsWith("the rate was missed: stated=10000000/s achieved="));
        assertTrue(result.rate() < 1_100_000, () -> "rate=" + result.rate());
    }

    @Test
    void aSenderThatFellFarBehindHasMissedItsRateThoughItCaughtUp() throws Exception {
        final ScriptedSystem subject = new ScriptedSystem(1);
        subject.windowMax = 8;
        subject.stallFromNs = 100 * MS;
        subject.stallToNs = 700 * MS;
        final Block result = open(subject, RATE, 2_000 * MS);
        assertEquals(RATE, result.rate(), RATE / 100);
        assertTrue(result.missed(RATE).orElseThrow().contains("missed for a while"));
    }

    @Test
    void aWrongAnswerEndsTheRun() throws Exception {
        final ScriptedSystem subject = new ScriptedSystem(1);
        subject.wrongResponseAt = 17;
        assertThrows(WrongResponseException.class, () -> open(subject, RATE, 1_000 * MS));
        final ScriptedSystem other = new ScriptedSystem(1);
        other.wrongResponseAt = 17;
        final LoadDriver loop = driver(other, Pace.BACK_TO_BACK, () -> false);
        assertThrows(WrongResponseException.class, () -> loop.run(100, Long.MAX_VALUE));
    }

    @Test
    void aSubjectThatFallsSilentEndsTheRun() throws Exception {
        final ScriptedSystem subject = new ScriptedSystem(1);
        subject.stepNs = MS;
        subject.stallFromNs = 100 * MS;
        final Exception silent = assertThrows(WrongResponseException.class, () -> open(subject, 100, 1_000 * MS));
        assertTrue(silent.getMessage().contains("no response"), silent::getMessage);
    }

    @Test
    void writersTakeTurns() throws Exception {
        final ScriptedSystem subject = new ScriptedSystem(3);
        final Block result = open(subject, 1_000, 7 * MS);
        assertEquals(List.of(0, 1, 2, 0, 1, 2, 0), subject.offers);
        assertEquals(7, result.histogram().getTotalCount());
    }

    @Test
    void everyWriterOfAClosedLoopHasOneMessageUnderWay() throws Exception {
        final ScriptedSystem subject = new ScriptedSystem(3);
        final LoadDriver loop = driver(subject, Pace.BACK_TO_BACK, () -> false);
        loop.run(6, Long.MAX_VALUE);
        assertEquals(List.of(0, 1, 2, 0, 1, 2), subject.offers);
        assertEquals(6, loop.result().histogram().getTotalCount());
        assertEquals(
                ScriptedSystem.SERVICE_NS, loop.result().histogram().getMaxValue(), ScriptedSystem.SERVICE_NS / 100);
    }

    @Test
    void aStoppedRunHasWhatItHas() throws Exception {
        final ScriptedSystem subject = new ScriptedSystem(1);
        final AtomicInteger asked = new AtomicInteger();
        final LoadDriver loop = driver(subject, new Pace.Open(RATE), () -> asked.incrementAndGet() > 4);
        loop.run(Long.MAX_VALUE, 10_000 * MS);
        // Asked every 100 ms of the loop's own time.
        assertEquals(4_000, loop.result().exchanges(), 50);
        assertEquals(loop.result().exchanges(), loop.result().histogram().getTotalCount());
    }

    @Test
    void aClosedLoopChargesTheWaitForRoomToTheMessageThatWaited() throws Exception {
        final ScriptedSystem subject = new ScriptedSystem(1);
        subject.windowMax = 1;
        final LoadDriver loop = driver(subject, new Pace.Closed(2, 0), () -> false);
        loop.run(2, Long.MAX_VALUE);
        assertEquals(2 * ScriptedSystem.SERVICE_NS, loop.result().nanosAt(100), 10);
    }

    @Test
    void aSystemThatTakesNothingEndsTheRun() {
        final ScriptedSystem subject = new ScriptedSystem(1);
        subject.stepNs = MS;
        subject.windowMax = 0;
        assertThrows(
                WrongResponseException.class,
                () -> driver(subject, Pace.BACK_TO_BACK, () -> false).run(1, MS));
    }

    @Test
    void aSaturatedBlockCountsItsMessagesWithoutItsRunIn() throws Exception {
        final ScriptedSystem subject = new ScriptedSystem(1);
        subject.windowMax = 10;
        final Block block = driver(subject, new Pace.Saturating(), () -> false).block(1_000, Long.MAX_VALUE);
        assertEquals(1_100, subject.offers.size());
        assertEquals(1_000, block.exchanges());
        assertEquals(100 * ScriptedSystem.SERVICE_NS, block.elapsedNs());
    }

    @Test
    void aTimedCallReportsItsOwnLatencyAtItsPace() throws Exception {
        final Block block = BlockingCalls.timedDriver(() -> 7, 1_000).block(5, Long.MAX_VALUE);
        assertEquals(5, block.histogram().getCountAtValue(7));
        assertTrue(block.elapsedNs() >= 5 * MS);
        assertEquals(block, Block.ofWords(block.toWords()));
    }

    @Test
    void aRunAllocatesNothingAtAnyPace() throws Exception {
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        for (final Pace pace : List.of(new Pace.Closed(8, 0), new Pace.Open(1e7), new Pace.Saturating())) {
            final LoadDriver driver = new LoadDriver(new Immediate(), pace);
            driver.run(100, 1_000 * MS);
            final long before = threads.getCurrentThreadAllocatedBytes();
            driver.run(100_000, 60_000 * MS);
            final long bytes = threads.getCurrentThreadAllocatedBytes() - before;
            // The JVM allocates a few objects once, when it resolves a constant or compiles a method.
            assertTrue(bytes < 10_000, () -> pace + " bytes=" + bytes);
        }
    }

    /** Responds in the next poll. */
    private static final class Immediate implements SystemUnderTest {
        private int pending;

        @Override
        public boolean offer(final int writer) {
            pending++;
            return true;
        }

        @Override
        public int poll(final Responses responses) {
            final int count = pending;
            for (; pending > 0; pending--) {
                responses.onResponse(0);
            }
            return count;
        }
    }

    private static Block open(final ScriptedSystem subject, final double rate, final long durationNs) throws Exception {
        final LoadDriver loop = driver(subject, new Pace.Open(rate), () -> false);
        loop.run(Long.MAX_VALUE, durationNs);
        return loop.result();
    }

    private static LoadDriver driver(final ScriptedSystem subject, final Pace pace, final BooleanSupplier stopped) {
        return new LoadDriver(subject, pace, subject::idle, stopped, subject::nanoTime);
    }

    private static long above(final Histogram histogram, final long thresholdNs) {
        return histogram.getTotalCount() - histogram.getCountBetweenValues(0, thresholdNs);
    }
}
