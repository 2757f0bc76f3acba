package io.fencegate.client.connection;

import static io.fencegate.client.connection.Background.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.FencegateClient;
import io.fencegate.client.LogReader;
import io.fencegate.client.error.HistoryTrimmedException;
import io.fencegate.client.log.Bookmark;
import io.fencegate.client.log.LogState;
import io.fencegate.client.log.Offsets;
import io.fencegate.journal.JournalCheckpoint;
import io.fencegate.journal.JournalRetention;
import io.fencegate.testkit.EmbeddedFencegate;
import io.fencegate.testsupport.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A reader that has missed no record goes on, whatever trims and retention have removed. */
@Tag("system")
class RemovedHistoryTest {
    private static EmbeddedFencegate kit;
    private static FencegateConnection gate;

    @BeforeAll
    static void start() {
        kit = EmbeddedFencegate.start();
        gate = kit.connect();
    }

    @AfterAll
    static void stop() {
        kit.close();
    }

    @Test
    void aBookmarkOutlivesItsRecordAndItsGeneration() throws Exception {
        write("queue", "one");
        write("plain", "one");
        final Bookmark queue = end("queue");
        final Bookmark plain = end("plain");
        restart();
        try (HeldLock held = gate.mutex("queue").acquire()) {
            held.write(bytes("two"));
            held.trim(1);
        }
        write("plain", "two");
        restartAndRemoveHistory();
        restartAndRemoveHistory();

        assertEquals(List.of("two"), read("queue", queue));
        assertEquals(List.of("two"), read("plain", plain));
        assertThrows(HistoryTrimmedException.class, () -> read("plain", Bookmark.START));
    }

    @Test
    void aReaderThatLacksOnlyChunksGoesOn() throws Exception {
        final Bookmark behind;
        final Bookmark current;
        try (ReplicatedLog log = gate.log("ledger", largeState(true));
                HeldLog held = log.takeOver()) {
            held.append("one");
            behind = end("ledger");
            held.append("two");
            current = end("ledger");
            assertThrows(IllegalStateException.class, held::snapshot);
            held.snapshotAndTrim();
            held.append("three");
        }
        assertTrue(gate.list("ledger").get(0).firstOffset() > 32, "more chunks than the gateway reads in one step");
        for (int round = 0; round < 3; round++) {
            assertEquals(List.of("three"), read("ledger", current));
            assertEquals(List.of("three"), read("ledger", Bookmark.at(3)));
            assertThrows(HistoryTrimmedException.class, () -> read("ledger", behind));
            if (round < 2) {
                restartAndRemoveHistory();
            }
        }
        try (FencegateClient client = FencegateClient.connect(kit.clientConfig());
                LogReader all = client.read("ledger", current).includeSnapshots();
                LogReader remaining = client.read("ledger", current).includeRemainingSnapshots()) {
            assertThrows(HistoryTrimmedException.class, () -> all.readAll(record -> {}));
            remaining.readAll(record -> {});
            assertEquals(end("ledger"), remaining.bookmark());
        }
    }

    @Test
    void chunksAreNoLag() throws Exception {
        final Semaphore handler = new Semaphore(0);
        try (ReplicatedLog log = gate.log("lag", largeState(false));
                HeldLog held = log.takeOver()) {
            held.append("one");
            held.snapshot();
            held.append("two");
        }
        final Follower follower = gate.follow("lag", 0, record -> handler.acquireUninterruptibly());
        try {
            Await.until(() -> gate.followerLag() == 2);
            handler.release();
            Await.until(() -> gate.followerLag() == 1);
        } finally {
            handler.release(2);
            follower.close();
        }
    }

    /** Its snapshots have about 40 chunks. */
    private static LogState largeState(final boolean failsOnce) {
        final AtomicInteger lines = new AtomicInteger();
        final Supplier<String> line = () -> {
            if (lines.incrementAndGet() == 40 && failsOnce) {
                throw new IllegalStateException("planted");
            }
            return "x".repeat(32_000);
        };
        return LogState.ofText(text -> {}, () -> Stream.generate(line).limit(40), () -> {});
    }

    private static void restart() {
        kit.stopGateway();
        kit.startGateway();
    }

    /** Each run of a gateway starts a segment, so all earlier records can be removed. */
    private static void restartAndRemoveHistory() {
        restart();
        kit.stopGateway();
        JournalCheckpoint.write(kit.journalDirectory(), 0);
        assertTrue(new JournalRetention(kit.journalDirectory())
                        .keepFrom(Long.MAX_VALUE, Long.MAX_VALUE)
                        .segments()
                > 0);
        kit.startGateway();
    }

    private static void write(final String name, final String text) throws InterruptedException {
        try (HeldLock held = gate.mutex(name).acquire()) {
            held.write(bytes(text));
        }
    }

    private static Bookmark end(final String name) {
        return gate.read(name, Bookmark.at(Offsets.NEXT), (record, after) -> {});
    }

    private static List<String> read(final String name, final Bookmark from) {
        final List<String> texts = new ArrayList<>();
        gate.read(name, from, (record, after) -> texts.add(record.text()));
        return texts;
    }
}
