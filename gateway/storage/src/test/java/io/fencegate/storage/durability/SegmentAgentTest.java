package io.fencegate.storage.durability;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.core.fence.OffHeapFenceTable;
import io.fencegate.journal.Journal;
import io.fencegate.journal.JournalConfig;
import io.fencegate.storage.recovery.FenceRecovery;
import java.nio.file.Path;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When the agent that keeps space ahead of the line may sleep. */
class SegmentAgentTest {
    @TempDir
    Path directory;

    private final OffHeapFenceTable fences = new OffHeapFenceTable(8, 1024, 1024, 1);
    private final UnsafeBuffer name = new UnsafeBuffer(new byte[] {'a'});
    private Journal journal;
    private SegmentAgent agent;

    @AfterEach
    void stop() {
        CloseHelper.closeAll(journal, fences);
    }

    @Test
    void aRecordGivesItWorkAndSoDoesItsSync() {
        start(0);
        assertFalse(hasWorkOnceTended());

        journal.appender().appendFenceRaised(0, 1, 1, 0, name, 0, name.capacity());
        assertTrue(agent.hasWork());
        assertFalse(hasWorkOnceTended());

        journal.sync();
        assertTrue(agent.hasWork());
        assertFalse(hasWorkOnceTended());
    }

    @Test
    void itStaysAwakeWhileWritersLackSpace() {
        start(2 * directory.toFile().getUsableSpace());

        assertTrue(hasWorkOnceTended());
    }

    private void start(final long freeFloorBytes) {
        journal = Journal.open(
                new JournalConfig(directory, 1 << 20, freeFloorBytes, 64 << 10),
                new FenceRecovery(fences, directory.toString(), false, () -> {}));
        agent = new SegmentAgent(journal, (position, synced, segment, reserve, isFull) -> {}, () -> 0);
    }

    private boolean hasWorkOnceTended() {
        while (agent.doWork() > 0) {}
        return agent.hasWork();
    }
}
