package io.fencegate.storage.durability;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.core.fence.OffHeapFenceTable;
import io.fencegate.journal.Journal;
import io.fencegate.journal.JournalConfig;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.fencelog.FenceLogFiles;
import io.fencegate.storage.recovery.FenceRecovery;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.CRC32C;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A few large records make a checkpoint due, so that a start reads a bounded number of bytes. */
class CheckpointAgentTest {
    private static final int BACKLOG_LENGTH_MAX = 2 << 20;
    private static final int PAYLOAD_LENGTH = 64 << 10;
    private static final int WRITES = 110;

    private final UnsafeBuffer name = new UnsafeBuffer(new byte[] {'a'});
    private final UnsafeBuffer payload = new UnsafeBuffer(new byte[PAYLOAD_LENGTH]);

    private final Counters counters = new Counters();

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({"false, 1", "false, 16", "true, 1", "true, 16"})
    void aStartReadsLittleHoweverLargeTheRecords(final boolean isMember, final long segmentMebibytes) {
        final JournalConfig config = new JournalConfig(directory, segmentMebibytes << 20, 0, 64 << 10);
        try (OffHeapFenceTable fences = newTable();
                Journal journal = Journal.open(config, recovery(fences))) {
            journal.appender().appendFenceRaised(0, 1, 1, 0, name, 0, name.capacity());
        }

        try (OffHeapFenceTable fences = newTable();
                Journal journal = start(config, fences, isMember)) {
            final int checkpoints = writeAndCountCheckpoints(journal, config);
            assertTrue(checkpoints >= 2 && checkpoints <= 4, "checkpoints=" + checkpoints);
        }

        try (OffHeapFenceTable fences = newTable();
                Journal journal = start(config, fences, isMember)) {
            final long records = journal.recovered().records();
            assertTrue(records * PAYLOAD_LENGTH <= BACKLOG_LENGTH_MAX, "records=" + records);
        }
    }

    private int writeAndCountCheckpoints(final Journal journal, final JournalConfig config) {
        final CheckpointAgent agent =
                new CheckpointAgent(journal, config, counters, Assertions::fail, () -> 0, BACKLOG_LENGTH_MAX);
        int checkpoints = 0;
        for (int sequence = 1; sequence <= WRITES; sequence++) {
            write(journal, sequence);
            if (sequence % 10 == 0) {
                journal.sync();
                checkpoints += agent.doWork();
                assertEquals(0, agent.doWork(), "one checkpoint clears the backlog");
            }
        }
        return checkpoints;
    }

    @Test
    void keptDataAboveTheLimitIsPublishedAndNamedOnceAnHour() {
        final JournalConfig config =
                new JournalConfig(directory, 1 << 20, 0, 64 << 10).withRetained(1 << 20, Long.MAX_VALUE);
        final AtomicLong nowNs = new AtomicLong();
        try (OffHeapFenceTable fences = newTable();
                Journal journal = Journal.open(config, recovery(fences))) {
            final CheckpointAgent agent = new CheckpointAgent(journal, config, counters, Assertions::fail, nowNs::get);
            journal.appender().appendFenceRaised(0, 1, 1, 0, name, 0, name.capacity());
            journal.appender().appendTrimmed(0, 1, 0);
            for (int sequence = 1; sequence <= WRITES; sequence++) {
                write(journal, sequence);
            }
            journal.sync();
            assertEquals(0, agent.doWork(), "not within a second of the last checkpoint");
            nowNs.set(TimeUnit.SECONDS.toNanos(1));
            while (agent.doWork() > 0) {}
        }
        assertEquals(1 << 20, counters.retainedLength);
        assertTrue(counters.keptLength > 80 * PAYLOAD_LENGTH, "keptLength=" + counters.keptLength);

        final List<String> warnings = new ArrayList<>();
        final KeptDataMonitor monitor = new KeptDataMonitor(config, counters, warnings::add);
        monitor.update(0);
        monitor.update(KeptDataMonitor.WARNING_INTERVAL_NS - 1);
        assertEquals(1, warnings.size());
        assertTrue(warnings.get(0).matches(".* largest=\\[a \\(\\d{7}\\)]; see fencegate list.*"), warnings::toString);
        monitor.update(KeptDataMonitor.WARNING_INTERVAL_NS);
        new KeptDataMonitor(config.withRetained(1 << 30, Long.MAX_VALUE), counters, warnings::add).update(0);
        assertEquals(2, warnings.size());
    }

    @Test
    void aTrimFreesKeptDataAboveTheLimitThoughNothingElseIsWritten() {
        final JournalConfig config =
                new JournalConfig(directory, 1 << 20, 0, 64 << 10).withRetained(1 << 20, Long.MAX_VALUE);
        final AtomicLong nowNs = new AtomicLong();
        try (OffHeapFenceTable fences = newTable();
                Journal journal = Journal.open(config, recovery(fences))) {
            final CheckpointAgent agent = new CheckpointAgent(journal, config, counters, Assertions::fail, nowNs::get);
            journal.appender().appendFenceRaised(0, 1, 1, 0, name, 0, name.capacity());
            journal.appender().appendTrimmed(0, 1, 0);
            for (int sequence = 1; sequence <= WRITES; sequence++) {
                write(journal, sequence);
            }
            journal.sync();
            nowNs.addAndGet(TimeUnit.MINUTES.toNanos(1));
            while (agent.doWork() > 0) {}
            nowNs.addAndGet(TimeUnit.MINUTES.toNanos(1));
            assertEquals(0, agent.doWork(), "nothing has changed");
            assertTrue(counters.keptLength > counters.retainedLength);

            journal.appender().appendTrimmed(0, 1, WRITES);
            nowNs.addAndGet(TimeUnit.MINUTES.toNanos(1));
            work(agent, journal);
            assertEquals(0, counters.keptLength);
        }
    }

    @Test
    void aTrimOnAFullDiskIsSyncedAndCheckpointedThoughItsSegmentIsNeverFilled() {
        final JournalConfig config = new JournalConfig(directory, 1 << 20, Long.MAX_VALUE >> 1, 64 << 10)
                .withRetained(1 << 30, Long.MAX_VALUE);
        final AtomicLong nowNs = new AtomicLong();
        try (OffHeapFenceTable fences = newTable();
                Journal journal = Journal.open(config, recovery(fences))) {
            final CheckpointAgent agent = new CheckpointAgent(journal, config, counters, Assertions::fail, nowNs::get);
            assertTrue(journal.isDiskFull());
            journal.appender().appendFenceRaised(0, 1, 1, 0, name, 0, name.capacity());
            final long trim = journal.appender().appendTrimmed(0, 1, 0);
            for (int round = 0; round < 2; round++) {
                nowNs.addAndGet(TimeUnit.SECONDS.toNanos(10));
                work(agent, journal);
            }
            try (FenceLogFiles files = FenceLogFiles.open(new JournalDirectory(directory))) {
                assertEquals(trim, files.checkpoint().position());
            }
        }
    }

    private static void work(final CheckpointAgent agent, final Journal journal) {
        final SealingAgent sealing = new SealingAgent(journal, agent::positionToSync);
        while (agent.doWork() + (sealing.hasWork() ? sealing.doWork() : 0) > 0) {}
    }

    private void write(final Journal journal, final int sequence) {
        final CRC32C crc = new CRC32C();
        crc.update(payload.byteArray());
        journal.tend(0);
        journal.seal();
        journal.appender().appendAccepted(0, 1, sequence, (int) crc.getValue(), payload, 0, PAYLOAD_LENGTH);
    }

    private static final class Counters implements CheckpointCounters {
        private long keptLength;
        private long retainedLength;

        @Override
        public void countMissedCheckpoint() {
            Assertions.fail("a checkpoint was missed");
        }

        @Override
        public void kept(final long kept, final long retained) {
            keptLength = kept;
            retainedLength = retained;
        }
    }

    private Journal start(final JournalConfig config, final OffHeapFenceTable fences, final boolean isMember) {
        return isMember ? Journal.resume(config, recovery(fences)) : Journal.open(config, recovery(fences));
    }

    private FenceRecovery recovery(final OffHeapFenceTable fences) {
        return new FenceRecovery(fences, directory.toString(), false, () -> {});
    }

    private static OffHeapFenceTable newTable() {
        return new OffHeapFenceTable(8, 1024, 1024, 1);
    }
}
