package io.fencegate.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.recovery.RecordView;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongSupplier;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Neither appending nor reading makes garbage. */
@Tag("system")
@Timeout(600)
class JournalGarbageTest {
    private static final boolean IS_FULL = Boolean.getBoolean("tests.full");
    private static final int OPERATIONS = IS_FULL ? 1_000_000 : 125_000;
    private static final int SEGMENT_LENGTH = (IS_FULL ? 32 : 4) << 20;
    private static final int ROUNDS_MAX = 4;
    private static final int FENCES = 20_000;
    private static final int LOCATORS = 1 << (IS_FULL ? 16 : 13);

    @TempDir
    Path directory;

    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private final UnsafeBuffer payload = new UnsafeBuffer(ByteBuffer.allocateDirect(64));
    private final UnsafeBuffer name = new UnsafeBuffer("orders".getBytes(StandardCharsets.US_ASCII));
    private final long[] locators = new long[LOCATORS];
    private final long[] positions = new long[LOCATORS];
    private final Refusal refusal = new Refusal();
    private final RecordView record = new RecordView();
    private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    private long sequence;

    @Test
    void appendsAndReadsMakeNoGarbage() throws InterruptedException {
        final JournalConfig config = new JournalConfig(directory, SEGMENT_LENGTH, 0, 1 << 20);
        try (Journal journal = Journal.open(config, new JournalFixture());
                StoredRecords stored = journal.openStored();
                AgentRunner tending =
                        new AgentRunner(new SleepingMillisIdleStrategy(1), failures::add, null, new Tending(journal))) {
            AgentRunner.startOnThread(tending);
            raise(journal, 5);
            assertNoGarbage("appends", () -> append(journal));
            assertNoGarbage("reads", () -> read(journal, stored, 1));
            assertTrue(journal.sync() > 2L * OPERATIONS);
            assertTrue(new JournalDirectory(directory).segments(1).size() > 6);
            assertEquals(List.of(), List.copyOf(failures));
        }
        try (JournalReader reader = JournalReader.open(directory)) {
            int polled;
            do {
                polled = reader.poll(this::keepLocator, OPERATIONS);
            } while (polled > 0);
        }
        try (Journal journal = Journal.open(config, new JournalFixture());
                StoredRecords stored = journal.openStored()) {
            assertEquals(2, journal.generation());
            assertNoGarbage("reads in an older generation", () -> read(journal, stored, 1));
        }
    }

    private void keepLocator(final RecordView found) {
        if (found.kind() == RecordView.Kind.WRITE_ACCEPTED) {
            final int index = (int) found.sequence() & LOCATORS - 1;
            locators[index] = found.locator();
            positions[index] = found.position();
        }
    }

    @Test
    void raisingFencesMakesNoGarbage() {
        final JournalConfig config = new JournalConfig(directory, 32 << 20, 0, 16 << 20);
        try (Journal journal = Journal.open(config, new JournalFixture())) {
            assertNoGarbage("raised fences", () -> {
                for (int token = 1; token <= FENCES; token++) {
                    raise(journal, token);
                }
                return -1;
            });
            assertTrue(journal.fenceLog().sync() > (long) FENCES * 64);
        }
    }

    /**
     * The queue keeps one small array behind a weak reference, so a collection that happens to fall into a round makes
     * some bytes of garbage. Garbage per operation makes some in every round.
     */
    private void assertNoGarbage(final String what, final LongSupplier round) {
        long allocated = round.getAsLong();
        for (int i = 0; i < ROUNDS_MAX && allocated != 0; i++) {
            final long before = threads.getCurrentThreadAllocatedBytes();
            round.getAsLong();
            allocated = threads.getCurrentThreadAllocatedBytes() - before;
        }
        assertEquals(0, allocated, "bytes allocated by " + what);
    }

    private long append(final Journal journal) {
        final JournalAppender appender = journal.appender();
        for (int i = 0; i < OPERATIONS; i++) {
            appender.timestampNs(1_800_000_000_000_000_000L + i);
            while (appender.recordsMax() == 0) {
                Thread.onSpinWait();
            }
            if (!appender.hasRoom(payload.capacity())) {
                throw new IllegalStateException("no room");
            }
            if (i % 16 == 0) {
                appender.appendRefused(refusal.request(21, 4, sequence, 9).resource(0, 5));
            } else if (i % 64 == 1) {
                appender.beginBatch(2, 2 * payload.capacity(), 0);
                appender.appendInBatch(0, 5, ++sequence, 77, payload, 0, payload.capacity());
                appender.appendInBatch(0, 5, ++sequence, 77, payload, 0, payload.capacity());
            } else if (i % 64 == 2) {
                appender.appendTrimmed(0, 5, sequence);
            } else {
                appender.appendAccepted(0, 5, ++sequence, 77, payload, 0, payload.capacity());
            }
            locators[i & LOCATORS - 1] = appender.lastLocator();
            positions[i & LOCATORS - 1] = appender.position();
        }
        return -1;
    }

    private long read(final Journal journal, final StoredRecords stored, final long generation) {
        for (int i = 0; i < OPERATIONS; i++) {
            final int index = i * 7919 & LOCATORS - 1;
            if (!journal.reader().read(generation, positions[index], locators[index], record)
                    && !stored.read(generation, positions[index], locators[index], record)) {
                throw new IllegalStateException("no record");
            }
        }
        return -1;
    }

    private void raise(final Journal journal, final long token) {
        if (!journal.appender().hasRoomForFence()) {
            throw new IllegalStateException("no room");
        }
        journal.appender().appendFenceRaised(0, token, 6, 7, name, 0, name.capacity());
        journal.fenceLog().append(0, token, 6, 7, name, 0, name.capacity());
    }

    /** Prepares and seals segments, as agents beside the line do. */
    private record Tending(Journal journal) implements Agent {
        @Override
        public int doWork() {
            return journal.tend(System.nanoTime()) + journal.seal();
        }

        @Override
        public String roleName() {
            return "tending";
        }
    }
}
