package io.fencegate.storage.wire;

import static io.fencegate.storage.wire.WireFixture.ALICE;
import static io.fencegate.storage.wire.WireFixture.T1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.fencegate.codecs.FetchModes;
import io.fencegate.codecs.wire.FetchEncoder;
import io.fencegate.core.grant.PayloadCrc;
import io.fencegate.journal.JournalCheckpoint;
import io.fencegate.journal.JournalRetention;
import io.fencegate.storage.replay.ReplayAgent;
import io.fencegate.storage.wire.FetchClient.Response;
import io.fencegate.testsupport.Await;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Fetches and lists over the wire. */
@Tag("system")
class FetchTest {
    private static final Consumer<FetchEncoder> WAITING = fetch -> fetch.waitMs(Integer.MAX_VALUE);

    @TempDir
    Path directory;

    private WireFixture fixture;
    private WireClient alice;
    private FetchClient reader;

    @BeforeEach
    void start() throws Exception {
        fixture = new WireFixture(directory);
        launch();
        alice.open("orders", T1);
        alice.write(0, T1, 1, "a");
        alice.write(0, T1, 2, "bb");
    }

    private void launch() {
        fixture.launch();
        alice = fixture.welcomed(ALICE);
        reader = new FetchClient(fixture.replaying(false));
    }

    @AfterEach
    void stop() {
        CloseHelper.closeAll(alice, reader, fixture);
    }

    @Test
    void aFetchReturnsItsRangeWithinItsLimits() {
        assertEquals("FOUND 0..2 at 0 [a, bb]", reader.fetch("orders", FetchModes.OFFSET_FIRST));
        assertEquals("FOUND 0..2 at 1 [bb]", reader.fetch("orders", 1));
        assertEquals("FOUND 0..2", reader.fetch("orders", FetchModes.OFFSET_NEXT));
        assertEquals("OFFSET_MISMATCH 0..2", reader.fetch("orders", 3));
        assertEquals("FOUND 0..0", reader.fetch("unknown", 0));
        assertEquals(
                "FOUND 0..2 at 0 [a]",
                reader.fetch("orders", 0, fetch -> fetch.lengthMax(0)).text());
        assertEquals(
                "FOUND 0..2",
                reader.fetch("orders", 0, fetch -> fetch.countMax(0)).text());
        assertEquals(
                "FOUND 0..2",
                reader.fetch("orders", 2, fetch -> fetch.waitMs(1)).text());
    }

    @Test
    void aWriteWakesOnlyTheFetchesOfItsResource() {
        for (int i = 0; i < 1_000; i++) {
            reader.send("idle-" + i, 0, WAITING);
        }
        final long ofOrders = reader.send("orders", FetchModes.OFFSET_NEXT, WAITING);
        final long ofNewName = reader.send("stock", 0, WAITING);
        assertEquals("FOUND 0..2", reader.fetch("orders", 2), "all earlier fetches are parked");

        alice.open("stock", T1);
        alice.write(1, T1, 1, "first");
        assertNext(ofNewName, "FOUND 0..1 at 0 [first]");
        alice.write(0, T1, 3, "c");
        assertNext(ofOrders, "FOUND 0..3 at 2 [c]");

        final long ofDeleted = reader.send("orders", 3, WAITING);
        assertEquals("FOUND 0..3", reader.fetch("orders", 3));
        alice.sendWrite(0, T1, 4, new byte[0], PayloadCrc.DELETION);
        assertNext(ofDeleted, "HISTORY_CHANGED 0..0");
    }

    private void assertNext(final long correlationId, final String text) {
        final Response response = reader.next();
        assertEquals(text, response.text());
        assertEquals(correlationId, response.correlationId());
    }

    @Test
    void parkedFetchesAboveTheLimitAreRefusedAndOthersAreNot() {
        for (int i = 0; i <= 16_384; i++) {
            reader.send("orders", 2, WAITING.andThen(fetch -> fetch.flags((short) 0)));
        }
        assertEquals("OVERLOADED 0..0", reader.next().text());
        assertEquals("FOUND 0..2 at 1 [bb]", reader.fetch("orders", 1));
    }

    @Test
    void aCursorContinuesAfterARestartUnlessItsRecordIsLost() {
        final Response seen = reader.fetch("orders", 0, fetch -> {});
        CloseHelper.closeAll(alice, reader);
        fixture.closeGateway();
        launch();
        alice.open("orders", T1);
        alice.write(0, T1, 3, "c");
        final Consumer<FetchEncoder> cursor = fetch -> fetch.incarnation(seen.incarnation())
                .generationLast(seen.generationLast())
                .flags((short) 0);
        assertEquals(
                "FOUND 0..3 at 2 [c]",
                reader.fetch("orders", 2, cursor.andThen(fetch -> fetch.positionLast(seen.positionLast())))
                        .text());
        assertEquals(
                "HISTORY_CHANGED 0..3",
                reader.fetch("orders", 3, cursor.andThen(fetch -> fetch.positionLast(seen.positionLast() + 1)))
                        .text());
    }

    @Test
    void afterRetentionAFetchIsRefusedWithTheFirstOffset() {
        alice.open("busy", T1);
        for (int i = 1; i <= 600; i++) {
            alice.write(1, T1, i, "x".repeat(4_000));
        }
        assertEquals("FOUND 0..2 at 0 [a, bb]", reader.fetch("orders", 0));
        Await.until("retention", () -> {
            JournalCheckpoint.write(fixture.journal(), 0);
            final JournalRetention retention = new JournalRetention(fixture.journal());
            return retention.keepFrom(Long.MAX_VALUE, Long.MAX_VALUE).positionFirst() > 1;
        });
        assertEquals("TRIMMED 1..2", reader.fetch("orders", 0));
        assertEquals("FOUND 1..2 at 1 [bb]", reader.fetch("orders", FetchModes.OFFSET_FIRST));
        assertEquals("FOUND [orders 1..2 2B]", reader.list("o", "", 10));
    }

    @Test
    void aListHasTheResourcesWithRecordsInPages() {
        final List<String> names = List.of("b/2", "b/1", "a", "empty");
        for (int i = 0; i < names.size(); i++) {
            alice.open(names.get(i), T1);
        }
        for (int handle = 1; handle <= 3; handle++) {
            alice.write(handle, T1, 1, "four");
        }
        assertEquals("FOUND [a 0..1 4B, b/1 0..1 4B] more", reader.list("", "", 2));
        assertEquals("FOUND [b/2 0..1 4B, orders 0..2 3B]", reader.list("", "b/1", 2));
        assertEquals("FOUND [b/1 0..1 4B, b/2 0..1 4B]", reader.list("b/", "a", 10));
        assertEquals("FOUND [a 0..1 4B]", reader.list("a", "", 10));
        assertEquals("FOUND []", reader.list("c", "", 10));
    }

    @Test
    void anInvalidRequestEndsOnlyItsConnection() {
        final List<Consumer<FetchEncoder>> faults = List.of(
                fetch -> fetch.recordOffset(-3),
                fetch -> fetch.positionLast(-1),
                fetch -> fetch.countMax(-1),
                fetch -> fetch.flags((short) 4));
        for (final Consumer<FetchEncoder> fault : faults) {
            try (FetchClient other = new FetchClient(fixture.replaying(false))) {
                assertEquals(
                        "RequestRefused MALFORMED",
                        other.fetch("orders", 0, fault).text());
            }
        }
        try (FetchClient other = new FetchClient(fixture.replaying(false))) {
            assertEquals("FOUND 0..2", other.fetch("orders", 2));
            other.wire.send(other.wire.lastSent().length - 1);
            assertEquals("RequestRefused MALFORMED", other.next().text());
        }
        assertEquals("FOUND 0..2", reader.fetch("orders", 2));
    }

    @Test
    void aFetchAllocatesNothing() {
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        final long agent = Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> ReplayAgent.ROLE_NAME.equals(thread.getName()))
                .findFirst()
                .orElseThrow()
                .threadId();
        long least = Long.MAX_VALUE;
        long offset = 2;
        for (int round = 0; round < 10 && least > 0; round++) {
            final long before = threads.getThreadAllocatedBytes(agent);
            for (int i = 0; i < 100; i++) {
                reader.send("orders", offset, WAITING);
                alice.write(0, T1, ++offset, "x");
                assertTrue(reader.next().text().endsWith("[x]"));
            }
            least = Math.min(least, threads.getThreadAllocatedBytes(agent) - before);
        }
        assertEquals(0, least);
    }
}
