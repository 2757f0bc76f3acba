package io.fencegate.cluster.aeron;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionFixture;
import io.aeron.cluster.client.ClusterEvent;
import io.fencegate.testsupport.Bytecode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.AgentTerminationException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a node does at a truncation that is reported with the text in Aeron's class file. */
class TruncationDetectorTest {
    private static final long COMMITTED = 1024;

    private final List<String> stops = new ArrayList<>();
    private ElectionFixture member;
    private TruncationDetector detector;

    @BeforeEach
    void start(@TempDir final Path directory) throws IOException {
        member = new ElectionFixture(directory);
        member.context().errorHandler(error -> {}).commitPositionCounter().set(COMMITTED);
        detector = new TruncationDetector(
                member.context(), message -> stops.add("restart"), message -> stops.add("outdated"));
    }

    @AfterEach
    void stop() {
        member.close();
    }

    @Test
    void aeronReportsATruncationToTheErrorHandler() {
        assertTrue(
                Bytecode.of("io.aeron.cluster.Election", "onTruncateLogEntry").contains("ClusterEvent"));
        assertTrue(Bytecode.of("io.aeron.cluster.Election", "handleError").contains("CountedErrorHandler.onError"));
    }

    @Test
    void theNodeCarriesOnIfOnlyUncommittedEntriesAreRemoved() {
        detector.onError(truncationTo(COMMITTED));

        assertEquals(List.of(), stops);
    }

    @Test
    void theNodeRestartsIfCommittedEntriesAreRemoved() {
        assertThrows(AgentTerminationException.class, () -> detector.onError(truncationTo(COMMITTED - 32)));

        assertEquals(List.of("restart"), stops);
    }

    @Test
    void theDirectoryIsOutdatedIfItsSnapshotIncludesThem() {
        member.context().recordingLog().appendSnapshot(1, 0, 0, COMMITTED, 0, ConsensusModule.Configuration.SERVICE_ID);

        assertThrows(AgentTerminationException.class, () -> detector.onError(truncationTo(COMMITTED - 32)));

        assertEquals(List.of("outdated"), stops);
    }

    private static ClusterEvent truncationTo(final long position) {
        return new ClusterEvent(Bytecode.text("io.aeron.cluster.Election", "Truncating Cluster Log", position));
    }
}
