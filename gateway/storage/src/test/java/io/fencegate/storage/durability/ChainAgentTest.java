package io.fencegate.storage.durability;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.fencegate.core.fence.OffHeapFenceTable;
import io.fencegate.journal.Journal;
import io.fencegate.journal.JournalConfig;
import io.fencegate.journal.chain.ChainAudit;
import io.fencegate.journal.chain.ChainCheckpoint;
import io.fencegate.journal.chain.ChainFiles;
import io.fencegate.journal.chain.ChainReport;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.recovery.JournalForeignException;
import io.fencegate.storage.recovery.FenceRecovery;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A gateway publishes a checkpoint of each minute's synced records. */
class ChainAgentTest implements CheckpointCounters {
    private static final long MINUTE_MS = ChainAgent.INTERVAL_MS;

    @TempDir
    private Path directory;

    private final List<Throwable> errors = new ArrayList<>();
    private final UnsafeBuffer name = new UnsafeBuffer(new byte[] {'a'});
    private final OffHeapFenceTable fences = new OffHeapFenceTable(8, 1024, 1024, 1);
    private final long startMs = (System.currentTimeMillis() / MINUTE_MS + 1) * MINUTE_MS;
    private long nowMs = startMs + ChainAgent.DELAY_MS;
    private long sequence;
    private Journal journal;
    private ChainAgent agent;

    @BeforeEach
    void start() {
        final JournalConfig config = new JournalConfig(directory, 1 << 20, 0, 64 << 10);
        journal = Journal.open(config, new FenceRecovery(fences, directory.toString(), false, () -> {}));
        journal.appender().appendFenceRaised(0, 1, 1, 0, name, 0, name.capacity());
        final CheckpointAgent checkpoints = new CheckpointAgent(journal, config, this, Assertions::fail, () -> 0);
        agent = new ChainAgent(journal, directory, checkpoints, errors::add, () -> nowMs);
    }

    @AfterEach
    void stop() {
        CloseHelper.closeAll(journal, fences);
    }

    private long writeAt(final long sinceStartMs) {
        journal.appender().timestampNs(TimeUnit.MILLISECONDS.toNanos(startMs + sinceStartMs));
        return journal.appender().appendAccepted(0, 1, ++sequence, 0, name, 0, 0);
    }

    /** Returns the number of duty cycles that did work. */
    private int workAfterMinute(final int minutes) {
        nowMs = startMs + minutes * MINUTE_MS + ChainAgent.DELAY_MS;
        final SealingAgent sealing = new SealingAgent(journal, agent::positionToSync);
        int cycles = 0;
        while (agent.doWork() + sealing.doWork() > 0) {
            cycles++;
        }
        return cycles;
    }

    private long published() {
        return new ChainFiles(directory)
                .published()
                .map(ChainCheckpoint::positionLast)
                .orElse(0L);
    }

    @Test
    void aCheckpointEndsWithItsMinute() {
        final long last = writeAt(MINUTE_MS - 1);
        final long next = writeAt(MINUTE_MS);
        assertEquals(0, workAfterMinute(0));

        workAfterMinute(1);
        assertEquals(last, published());
        workAfterMinute(2);
        assertEquals(next, published());
        assertInstanceOf(
                ChainReport.Same.class,
                ChainAudit.verify(
                        directory, new ChainFiles(directory).published().orElseThrow(), false));
        assertEquals(0, workAfterMinute(3), "an idle journal costs nothing");
    }

    @Test
    void recordsThatPowerLossCanUndoAreNotHashed() {
        final long last = writeAt(0);
        nowMs += MINUTE_MS;

        assertEquals(0, agent.doWork());
        assertEquals(last, agent.positionToSync());
        journal.sync();
        assertEquals(1, agent.doWork());
        assertEquals(last, published());
    }

    @Test
    void aRecordFromTheFutureWaitsOneMinute() {
        final long last = writeAt(TimeUnit.DAYS.toMillis(1));
        workAfterMinute(1);
        assertEquals(last - 1, published());
        workAfterMinute(2);
        assertEquals(last, published());
    }

    @Test
    void aFailureIsReportedAndRetriedAMinuteLater() throws IOException {
        final Path obstacle =
                Files.createDirectories(new ChainFiles(directory).nodes().resolve("obstacle"));
        final long last = writeAt(0);
        workAfterMinute(1);
        assertEquals(1, errors.size());

        Files.delete(obstacle);
        Files.delete(obstacle.getParent());
        assertEquals(0, workAfterMinute(1));
        workAfterMinute(2);
        assertEquals(last, published());
    }

    @Test
    void anUnreadableStartOfHistoryDoesNotStopTheGateway() throws IOException {
        Files.write(new JournalDirectory(directory).trimmed(1), new byte[4096]);
        writeAt(0);
        workAfterMinute(1);

        assertEquals(1, errors.size());
        assertInstanceOf(JournalForeignException.class, errors.getFirst());
    }

    @Override
    public void countMissedCheckpoint() {
        Assertions.fail("a checkpoint was missed");
    }

    @Override
    public void kept(final long keptLength, final long retainedLength) {
        assertEquals(0, keptLength);
    }
}
