package io.fencegate.storage.durability;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.core.fence.OffHeapFenceTable;
import io.fencegate.journal.Journal;
import io.fencegate.journal.JournalConfig;
import io.fencegate.storage.recovery.FenceRecovery;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Assertions;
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
                new CheckpointAgent(journal, config, Assertions::fail, Assertions::fail, () -> 0, BACKLOG_LENGTH_MAX);
        final CRC32C crc = new CRC32C();
        crc.update(payload.byteArray());
        int checkpoints = 0;
        for (int sequence = 1; sequence <= WRITES; sequence++) {
            journal.tend(0);
            journal.seal();
            journal.appender().appendAccepted(0, 1, sequence, (int) crc.getValue(), payload, 0, PAYLOAD_LENGTH);
            if (sequence % 10 == 0) {
                journal.sync();
                checkpoints += agent.doWork();
                assertEquals(0, agent.doWork(), "one checkpoint clears the backlog");
            }
        }
        return checkpoints;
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
