package io.fencegate.storage.durability;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.core.fence.OffHeapFenceTable;
import io.fencegate.journal.Journal;
import io.fencegate.journal.JournalConfig;
import io.fencegate.journal.JournalVerifier;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.index.IndexListener;
import io.fencegate.journal.index.JournalIndex;
import io.fencegate.journal.retention.KeptUsage;
import io.fencegate.storage.recovery.FenceRecovery;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LongSummaryStatistics;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The whole journal directory stays near the retention limit plus the live data, however long holders write and trim. */
@Tag("system")
class DiskUseTest implements CheckpointCounters, IndexListener {
    private static final long LIMIT = 24 << 20;
    private static final long SEGMENT_LENGTH = 3 << 19;
    private static final int LOGS = 8;
    private static final int PAYLOAD_LENGTH = 64;
    private static final int RECORDS_PER_ROUND = 500;
    private static final int RECORDS_PER_TRIM = 4 * RECORDS_PER_ROUND;

    /** About as many as fill the limit. */
    private static final int ROUNDS_PER_LIMIT = 360;

    /** The limit is written in two seconds. */
    private static final long ROUND_NS = TimeUnit.SECONDS.toNanos(2) / ROUNDS_PER_LIMIT;

    private final OffHeapFenceTable fences = new OffHeapFenceTable(LOGS, 1024, 1024, 1);
    private final UnsafeBuffer payload = new UnsafeBuffer(new byte[PAYLOAD_LENGTH]);
    private final long[] written = new long[LOGS];
    private final long[] trimmed = new long[LOGS];

    @TempDir
    private Path directory;

    private Journal journal;
    private JournalIndex index;
    private CheckpointAgent agent;
    private long nowNs;

    @AfterEach
    void close() {
        CloseHelper.closeAll(index, journal, fences);
        assertNull(JournalVerifier.verify(directory).violation());
    }

    /** Each log is written half as often as the one before, so the slow ones outlive their segments. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("full")
    void neitherBytesNorFilesAccumulate(final boolean isMember) throws IOException {
        start(isMember);
        for (int round = 1; round <= 4 * ROUNDS_PER_LIMIT; round++) {
            final int log = Math.min(Integer.numberOfTrailingZeros(round), LOGS - 1);
            write(log);
            if (written[log] % RECORDS_PER_TRIM == 0) {
                trim(log, written[log] - RECORDS_PER_ROUND);
            }
            nowNs += ROUND_NS;
            if (round > ROUNDS_PER_LIMIT && round % 4 == 0) {
                assertNearLimit();
            }
            work();
        }
        assertTrue(KeptUsage.total(directory) > 0);
    }

    @Test
    void aTrimFreesKeptDataBelowTheLimitThoughNothingElseIsWritten() {
        start(false);
        for (int round = 0; round < ROUNDS_PER_LIMIT * 5 / 4; round++) {
            write(0);
        }
        nowNs += TimeUnit.MINUTES.toNanos(1);
        work();
        assertEquals(LIMIT / 2, KeptUsage.total(directory), LIMIT / 4.0);

        trim(0, written[0]);
        nowNs += TimeUnit.MINUTES.toNanos(1);
        work();
        assertEquals(0, KeptUsage.total(directory));
    }

    @Test
    void theAgentRestsOnlyWhileRetentionKeepsUp() {
        start(false);
        while (journal.segment() * SEGMENT_LENGTH <= LIMIT / 8) {
            assertFalse(agent.isUrgent());
            write(0);
        }
        assertTrue(agent.isUrgent());
        nowNs += TimeUnit.SECONDS.toNanos(1);
        assertEquals(1, agent.doWork());
        assertTrue(agent.isUrgent(), "a checkpoint frees nothing");
        work();
        assertFalse(agent.isUrgent());
    }

    private void assertNearLimit() throws IOException {
        final long live = IntStream.range(0, LOGS)
                .mapToLong(log -> (written[log] - trimmed[log]) * PAYLOAD_LENGTH)
                .sum();
        final LongSummaryStatistics files;
        try (Stream<Path> paths = Files.walk(directory)) {
            files = paths.filter(Files::isRegularFile)
                    .mapToLong(path -> path.toFile().length())
                    .summaryStatistics();
        }
        assertTrue(files.getSum() <= 1.2 * (LIMIT + live), "files=" + files + " live=" + live);
        assertTrue(files.getSum() >= 0.85 * LIMIT, "history is missing: files=" + files);
        final int segments = new JournalDirectory(directory).segments(1).size();
        assertTrue(files.getCount() <= 3L * segments + 16, "files=" + files + " segments=" + segments);
    }

    private void start(final boolean isMember) {
        final JournalConfig config = new JournalConfig(directory, SEGMENT_LENGTH, 0, 64 << 10)
                .withRetained(LIMIT, JournalConfig.RETAINED_NS_ALL);
        final FenceRecovery recovery = new FenceRecovery(fences, directory.toString(), false, () -> {});
        journal = Journal.open(config, recovery);
        if (isMember) {
            journal.close();
            journal = Journal.resume(config, recovery);
        }
        index = new JournalIndex(journal, directory, 0, this);
        agent = new CheckpointAgent(journal, config, this, Assertions::fail, () -> nowNs);
        for (int log = 0; log < LOGS; log++) {
            journal.appender().appendFenceRaised(log, 1, 1, 0, new UnsafeBuffer(new byte[] {(byte) ('a' + log)}), 0, 1);
            trim(log, 0);
        }
    }

    private void write(final int log) {
        final CRC32C crc = new CRC32C();
        crc.update(payload.byteArray());
        journal.tend(0);
        journal.seal();
        for (int i = 0; i < RECORDS_PER_ROUND; i++) {
            journal.appender().appendAccepted(log, 1, ++written[log], (int) crc.getValue(), payload, 0, PAYLOAD_LENGTH);
        }
    }

    private void trim(final int log, final long before) {
        journal.appender().appendTrimmed(log, 1, before);
        trimmed[log] = before;
    }

    private void work() {
        while (index.advance(journal.position())) {}
        final SealingAgent sealing = new SealingAgent(journal, agent::positionToSync);
        while (agent.doWork() + (sealing.hasWork() ? sealing.doWork() : 0) > 0) {}
        index.refresh();
    }

    @Override
    public void onChange(final int key) {
        // The index has no reader here.
    }

    @Override
    public void onReset() {
        // The index has no reader here.
    }

    @Override
    public void countMissedCheckpoint() {
        Assertions.fail("a checkpoint was missed");
    }

    @Override
    public void kept(final long keptLength, final long retainedLength) {
        assertEquals(LIMIT, retainedLength);
    }
}
