package io.fencegate.client.connection;

import static io.fencegate.client.connection.Background.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.FencedWriter;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.PolledLog;
import io.fencegate.client.error.HistoryTrimmedException;
import io.fencegate.client.error.OffsetMismatchException;
import io.fencegate.client.error.UnsafeTrimException;
import io.fencegate.client.log.LogState;
import io.fencegate.testkit.EmbeddedFencegate;
import io.fencegate.testkit.FencegateExtension;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A trim by hand must leave a replicated log in a state from which a new standby can start. */
@Tag("distant")
@ExtendWith(FencegateExtension.class)
class ManualTrimTest {
    private final List<String> entries = new ArrayList<>();

    @Test
    void aLogIsTrimmedOnlyAtASnapshotUnlessForced(final FencegateConnection gate) throws Exception {
        final String twoChunks = "b".repeat(40_000);
        final long snapshot;
        try (ReplicatedLog log = gate.log("log", stateOf(new ArrayList<>()));
                HeldLog held = log.takeOver()) {
            held.append("a", twoChunks);
            snapshot = held.snapshot();
            held.append("c");
        }
        try (HeldLock held = gate.mutex("log").acquire()) {
            final long next = held.nextOffset();
            held.trim(0);
            assertEquals(0, safeOffsetOf(held, 1));
            for (long before = snapshot + 1; before <= next; before++) {
                assertEquals(snapshot, safeOffsetOf(held, before));
            }
            assertThrows(OffsetMismatchException.class, () -> held.trim(next + 1));
            assertEquals(0, gate.list("log").get(0).firstOffset());

            held.trim(snapshot);
            held.trim(1);
            assertEquals(snapshot, safeOffsetOf(held, next));
            try (ReplicatedLog standby = gate.log("log", stateOf(entries))) {
                standby.catchUp();
                assertEquals(List.of("a", twoChunks, "c"), entries);
            }

            held.forceTrim(next);
            try (ReplicatedLog standby = gate.log("log", stateOf(new ArrayList<>()))) {
                assertThrows(HistoryTrimmedException.class, standby::catchUp);
            }
        }
    }

    @Test
    void aLogWithoutASnapshotIsNotTrimmed(final FencegateConnection gate) throws Exception {
        try (ReplicatedLog log = gate.log("young", stateOf(entries));
                HeldLog held = log.takeOver()) {
            held.append("a", "b");
        }
        try (HeldLock held = gate.mutex("young").acquire()) {
            assertEquals(0, safeOffsetOf(held, 2));
            assertEquals(0, safeOffsetOf(held, held.nextOffset()));
        }
    }

    private static long safeOffsetOf(final HeldLock held, final long before) {
        return assertThrows(UnsafeTrimException.class, () -> held.trim(before)).safeOffset();
    }

    @Test
    void aQueueIsTrimmedAnywhereEvenByAnInterruptedThread(final FencegateConnection gate) throws Exception {
        for (int tenure = 1; tenure <= 2; tenure++) {
            try (HeldLock held = gate.mutex("queue").acquire()) {
                held.writeAtomic(List.of(bytes("a"), bytes("b")));
                Thread.currentThread().interrupt();
                held.trim(tenure);
                assertTrue(Thread.interrupted());
            }
            assertEquals(tenure, gate.list("queue").get(0).firstOffset());
        }
    }

    @Test
    void aWriterNoticesThatItsResourceHasBecomeALog(final EmbeddedFencegate kit) {
        final Duration minute = Duration.ofMinutes(1);
        try (FencegateClient client = FencegateClient.connect(kit.clientConfig());
                FencedWriter writer =
                        client.open(client.acquire("polled", minute, minute).grant())) {
            writer.write(bytes("a"));
            writer.trim(1);
            writer.delete();
            writer.reopen();
            try (PolledLog log = client.log("polled", stateOf(entries))) {
                log.takeOver(writer);
                log.append(List.of(bytes("b")));
                log.snapshot();
            }
            assertThrows(UnsafeTrimException.class, () -> writer.trim(3));
            writer.forceTrim(3);
            assertEquals(3, client.list("polled").get(0).firstOffset());
        }
    }

    private static LogState stateOf(final List<String> list) {
        return LogState.ofText(list::add, list::stream, list::clear);
    }
}
