package io.fencegate.client.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.fencegate.client.FencegateClient;
import io.fencegate.client.LastRecord;
import io.fencegate.client.error.HistoryTrimmedException;
import io.fencegate.client.log.LogState;
import io.fencegate.client.replay.RecordReplay;
import io.fencegate.client.replay.ReplayRange;
import io.fencegate.testkit.EmbeddedFencegate;
import io.fencegate.testkit.FencegateExtension;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A chunk of a snapshot never passes for a record. */
@ExtendWith(FencegateExtension.class)
class LastRecordTest {
    private static final LogState THIRTY_CHUNKS = LogState.ofText(
            text -> {}, () -> Stream.generate(() -> "x".repeat(32_000)).limit(30), () -> {});

    @Test
    void aReadFindsTheRecordBeforeASnapshot(final EmbeddedFencegate kit, final FencegateConnection gate)
            throws Exception {
        try (FencegateClient client = FencegateClient.connect(kit.clientConfig());
                ReplicatedLog log = gate.log("value", THIRTY_CHUNKS);
                HeldLog held = log.takeOver()) {
            assertEquals(Optional.empty(), gate.read("value"));

            final long offset = held.append("old", "new") + 1;
            held.snapshot();
            assertRecord("new", offset, gate.read("value").orElseThrow());
            assertRecord("new", offset, client.read("value"));

            kit.stopGateway();
            kit.startGateway();
            assertRecord("new", offset, gate.read("value").orElseThrow());

            held.snapshotAndTrim();
            assertThrows(HistoryTrimmedException.class, () -> gate.read("value"));
        }
    }

    @Test
    void aHolderFindsNoRecordInAnEmptyLog(final FencegateConnection gate) throws Exception {
        try (ReplicatedLog log = gate.log("empty", THIRTY_CHUNKS)) {
            log.takeOver().close();
        }
        try (HeldLock held = gate.mutex("empty").acquire()) {
            assertEquals(Optional.empty(), held.read());
        }
    }

    @Test
    void aReplayLeavesSnapshotsOut(final EmbeddedFencegate kit, final FencegateConnection gate) throws Exception {
        final List<Long> written = new ArrayList<>();
        try (ReplicatedLog log = gate.log("replayed", THIRTY_CHUNKS);
                HeldLog held = log.takeOver()) {
            written.add(held.append("a"));
            held.snapshot();
            written.add(held.append("b"));
        }
        final List<Long> replayed = new ArrayList<>();
        try (FencegateClient client = FencegateClient.connect(kit.clientConfig());
                RecordReplay replay = client.replay(ReplayRange.of("replayed"))) {
            replay.readAll(record -> replayed.add(record.offset()));
        }
        assertEquals(written, replayed);
    }

    private static void assertRecord(final String text, final long offset, final LastRecord record) {
        assertEquals(text, new String(record.payload(), StandardCharsets.UTF_8));
        assertEquals(offset, record.offset());
    }
}
