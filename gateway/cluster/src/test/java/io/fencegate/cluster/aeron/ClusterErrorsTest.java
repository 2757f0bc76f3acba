package io.fencegate.cluster.aeron;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.cluster.client.ClusterException;
import io.fencegate.testsupport.Bytecode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Aeron still reports a gap in the log, and syncs its files, in the ways that {@link ClusterErrors} recognises. */
class ClusterErrorsTest {
    private static final String SERVICE_AGENT = "io.aeron.cluster.service.ClusteredServiceAgent";

    @Test
    void aLogGapIsRecognised() {
        assertTrue(Bytecode.of(SERVICE_AGENT, "joinActiveLog").contains("ClusterException"));
        assertTrue(ClusterErrors.isLogGap(new ClusterException(Bytecode.text(SERVICE_AGENT, "Cluster log must", 0))));
        assertFalse(ClusterErrors.isLogGap(new ClusterException("another error")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"archive.RecordingWriter", "archive.Catalog", "cluster.RecordingLog", "cluster.NodeStateFile"})
    void aeronSyncsWithTheJdksForceMethods(final String writer) {
        final String code = Bytecode.of("io.aeron." + writer);

        assertTrue(code.contains("FileChannel.force:") || code.contains("MappedByteBuffer.force:"));
    }
}
