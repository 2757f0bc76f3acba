package io.fencegate.client;

import static io.fencegate.client.ScriptedReplays.begun;
import static io.fencegate.client.ScriptedReplays.ended;
import static io.fencegate.client.ScriptedReplays.progress;
import static io.fencegate.client.ScriptedReplays.record;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.driver.MediaDriver;
import io.fencegate.client.error.AcknowledgedWritesLostException;
import io.fencegate.client.error.GatewayWentBackException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.replay.RecordReplay;
import io.fencegate.client.replay.ReplayRange;
import io.fencegate.client.replay.ReplayedRecord;
import io.fencegate.core.grant.Verdict;
import io.fencegate.testsupport.Await;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A replay as its client hears it: each record once, over lost connections, restarted gateways and garbage. */
@Tag("system")
class RecordReplayTest {
    private static final int JOURNAL = 42;

    @TempDir
    Path directory;

    private final List<String> told = new ArrayList<>();
    private MediaDriver driver;
    private ScriptedReplays gateway;
    private FencegateClient client;
    private RecordReplay replay;

    @BeforeEach
    void start() {
        driver = TestDriver.launch(directory.resolve("aeron"));
        gateway = new ScriptedReplays(driver.aeronDirectoryName());
        client = FencegateClient.connect(
                TestDriver.config(directory.resolve("aeron")).withReconnect(1_000_000, 10_000_000));
        replay = client.replay(ReplayRange.of("orders"));
    }

    @AfterEach
    void stop() {
        replay.close();
        client.close();
        gateway.close();
        driver.close();
    }

    private void tell(final ReplayedRecord record) {
        told.add(
                record.payload().getStringWithoutLengthAscii(0, record.payload().capacity()));
    }

    private void readOn() {
        Await.until(() -> {
            // Several messages at a time, so that what stands behind a bad one has come too.
            for (int i = 0; i < 10; i++) {
                gateway.work();
            }
            replay.poll(this::tell, 10);
            return replay.isDone();
        });
    }

    @Test
    void aPayloadIsNoViewOfMappedMemory() {
        gateway.script.add(List.of(begun(JOURNAL, 1), record(1), ended(Verdict.FOUND)));
        final List<Boolean> isOnHeap = new ArrayList<>();
        Await.until(() -> {
            gateway.work();
            replay.poll(record -> isOnHeap.add(record.payload().byteArray() != null), 1);
            return replay.isDone();
        });
        assertEquals(List.of(true), isOnHeap);
    }

    @Test
    void goesOnBehindTheLastRecordWhenTheConnectionIsLost() {
        gateway.script.add(List.of(begun(JOURNAL, 1), record(1), record(2)));
        gateway.script.add(List.of(begun(JOURNAL, 2)));
        gateway.script.add(List.of(begun(JOURNAL, 2), record(2), record(3), new byte[9], record(5)));
        gateway.script.add(List.of(ended(Verdict.SESSION_LIMIT)));
        gateway.script.add(List.of(begun(JOURNAL, 2), record(3), record(4), record(5), ended(Verdict.FOUND)));

        readOn();

        assertEquals(List.of("record 1", "record 2", "record 3", "record 4", "record 5"), told);
        assertEquals(List.of(0L, 20L, 20L, 30L, 30L), gateway.asked);
        assertEquals(0, replay.poll(this::tell, 10));
    }

    @Test
    void theLastRecordThatWasToldMayBeTrimmedMeanwhile() {
        gateway.script.add(List.of(begun(JOURNAL, 2), record(1)));
        gateway.script.add(List.of(begun(JOURNAL, 2), ended(Verdict.TRIMMED)));
        gateway.script.add(List.of(begun(JOURNAL, 2), record(2), ended(Verdict.FOUND)));
        readOn();
        assertEquals(List.of("record 1", "record 2"), told);
    }

    @ParameterizedTest(name = "the gateway was started in between: {0}")
    @ValueSource(booleans = {true, false})
    void whatMayBeMissingIsTold(final boolean isRestarted) {
        gateway.script.add(List.of(begun(JOURNAL, 1), record(1)));
        gateway.script.add(List.of(begun(JOURNAL, isRestarted ? 2 : 1), ended(Verdict.TRIMMED)));
        gateway.script.add(List.of(begun(JOURNAL, 1), ended(Verdict.TRIMMED)));
        assertEquals(
                Verdict.TRIMMED,
                assertThrows(RefusedException.class, this::readOn).verdict());
        assertEquals(isRestarted ? 1 : 0, gateway.script.size());
    }

    @Test
    void whoWasServedOnceIsNotRefusedForGoodWhereThereIsNoPlaceNow() {
        gateway.script.add(List.of(begun(JOURNAL, 1)));
        gateway.script.add(List.of(ended(Verdict.SESSION_LIMIT)));
        gateway.script.add(List.of(begun(JOURNAL, 2), record(1), ended(Verdict.FOUND)));
        readOn();
        assertEquals(List.of("record 1"), told);
    }

    @Test
    void recordsThatAreGoneAreMissed() {
        gateway.script.add(List.of(begun(JOURNAL, 1), record(1), record(2)));
        gateway.script.add(List.of(begun(JOURNAL, 2), record(3)));
        assertThrows(AcknowledgedWritesLostException.class, this::readOn);

        replay = client.replay(ReplayRange.of("orders"));
        gateway.script.add(List.of(begun(JOURNAL, 1), record(1), record(2)));
        gateway.script.add(List.of(begun(JOURNAL, 2), ended(Verdict.FOUND)));
        assertThrows(AcknowledgedWritesLostException.class, this::readOn);
    }

    @Test
    void whoFollowsHearsOfACutThatNobodyHasWrittenBehind() {
        replay = client.replay(ReplayRange.of("orders").following());
        gateway.script.add(List.of(begun(JOURNAL, 1), record(1), record(2)));
        gateway.script.add(List.of(begun(JOURNAL, 2)));
        gateway.script.add(List.of(begun(JOURNAL, 2), record(2), record(3), ended(Verdict.FOUND)));
        gateway.script.add(List.of(begun(JOURNAL, 2), record(3), record(4)));
        gateway.script.add(List.of(begun(JOURNAL, 3)));
        gateway.script.add(List.of(begun(JOURNAL, 3), ended(Verdict.FOUND)));
        assertThrows(AcknowledgedWritesLostException.class, this::readOn);
        assertEquals(List.of("record 1", "record 2", "record 3", "record 4"), told);
        assertEquals(List.of(0L, 20L, 20L, 30L, 40L, 40L), gateway.asked);
        assertEquals(List.of(true, true, false, true, true, false), gateway.followed);
    }

    private void readUntil(final int records) {
        Await.until(() -> {
            gateway.work();
            replay.poll(this::tell, 10);
            return told.size() == records;
        });
    }

    /** Scripts a follower that has read up to a position when its gateway restarts and has trimmed up to 98. */
    private void followUntilTrimmed(final long positionRead) {
        replay = client.replay(ReplayRange.of("orders").following());
        gateway.script.add(List.of(begun(JOURNAL, 1), record(1), progress(positionRead, positionRead, 0)));
        gateway.script.add(List.of(begun(JOURNAL, 2)));
        gateway.script.add(List.of(begun(JOURNAL, 2), ended(Verdict.TRIMMED)));
    }

    @Test
    void aFollowerResumesIfRetentionRemovedOnlyWhatItHadRead() {
        followUntilTrimmed(98);
        gateway.script.add(List.of(begun(JOURNAL, 2), progress(98, 100, 1), record(10)));
        readUntil(2);
        assertEquals(List.of("record 1", "record 10"), told);
        assertEquals(List.of(0L, 10L, 10L, 99L), gateway.asked);
    }

    @ParameterizedTest(name = "read up to {0}, and generation {1} was trimmed")
    @CsvSource({"97, 1", "98, 2"})
    void aFollowerEndsIfRetentionRemovedRecordsThatItHadNotRead(final long positionRead, final long generation) {
        followUntilTrimmed(positionRead);
        gateway.script.add(List.of(begun(JOURNAL, 2), progress(98, 100, generation), record(10)));
        assertEquals(
                Verdict.TRIMMED,
                assertThrows(RefusedException.class, this::readOn).verdict());
        assertEquals(List.of("record 1"), told);
    }

    @ParameterizedTest(name = "the restored journal ends at {0}")
    @ValueSource(longs = {5, 9, 50})
    void aFollowerReportsARestoreThatRepeatsTheGeneration(final long positionEnd) {
        replay = client.replay(ReplayRange.of("orders").following());
        gateway.script.add(List.of(begun(JOURNAL, 1), record(1)));
        gateway.script.add(List.of(begun(JOURNAL, 1), progress(positionEnd, positionEnd, 0)));
        assertThrows(AcknowledgedWritesLostException.class, this::readOn);
    }

    @Test
    void aFollowerKeepsTheStartThatTheGatewayChose() {
        replay = client.replay(ReplayRange.of("orders").followingFromLast());
        gateway.script.add(List.of(begun(JOURNAL, 1), progress(25, 25, 0)));
        gateway.script.add(List.of(begun(JOURNAL, 2), progress(0, 40, 0), record(1), record(2), record(3), record(4)));
        readUntil(2);
        assertEquals(List.of("record 3", "record 4"), told);
    }

    @Test
    void offsetsCountUpFromTheOneSentAndMissingHistoryIsRemembered() {
        gateway.script.add(List.of(begun(JOURNAL, 1), ScriptedReplays.offset(-1, true), record(1)));
        gateway.script.add(List.of(
                begun(JOURNAL, 1), ScriptedReplays.offset(40, false), record(1), record(2), ended(Verdict.FOUND)));
        final List<Long> offsets = new ArrayList<>();
        Await.until(() -> {
            gateway.work();
            replay.poll(record -> offsets.add(record.offset()), 1);
            return replay.isDone();
        });
        assertEquals(List.of(-1L, 41L), offsets);
        assertTrue(replay.isHistoryMissing());
    }

    @Test
    void whoIsSentAwayWithMuchUnreadConnectsAgain() {
        gateway.script.add(List.of(begun(JOURNAL, 1), record(1), record(2), record(3), record(4)));
        Await.until(() -> {
            replay.poll(this::tell, 1);
            gateway.work();
            return gateway.script.isEmpty();
        });
        Await.until(gateway::sendAll);
        Await.until(() -> replay.poll(this::tell, 1) > 0 && !told.isEmpty());
        Await.until(gateway::revoke);
        // The client hears of it within some milliseconds, and has never found nothing to read until then.
        final long heardNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(100);
        Await.until(() -> System.nanoTime() - heardNs > 0);
        Await.until(() -> {
            replay.poll(this::tell, 1);
            gateway.script.clear();
            gateway.script.add(List.of(begun(JOURNAL, 1), record(told.size()), ended(Verdict.FOUND)));
            gateway.work();
            return replay.isDone();
        });
        assertEquals("record 1", told.get(0));
    }

    @Test
    void whatFailedOrWasClosedIsNotDoneAndSaysSoAgain() {
        gateway.script.add(List.of(begun(JOURNAL, 1), ended(Verdict.TRIMMED)));
        assertThrows(RefusedException.class, this::readOn);
        assertFalse(replay.isDone());
        assertThrows(RefusedException.class, () -> replay.readAll(this::tell));

        replay = client.replay(ReplayRange.of("orders"));
        replay.close();
        assertFalse(replay.isDone());
        assertThrows(IllegalStateException.class, () -> replay.readAll(this::tell));
    }

    @Test
    void aBlockingReadEndsInItsTimeWhereNothingMoreIsTold() throws Exception {
        final int refusals = 2_000;
        gateway.script.add(List.of(begun(JOURNAL, 1), record(1)));
        for (int i = 0; i < refusals; i++) {
            gateway.script.add(List.of(begun(JOURNAL, 1), record(1), ended(Verdict.OVERLOADED)));
        }
        final AtomicBoolean isOver = new AtomicBoolean();
        try (FencegateClient hasty = FencegateClient.connect(
                        TestDriver.impatient(directory.resolve("aeron")).withReconnect(1_000_000, 50_000_000));
                RecordReplay refused = hasty.replay(ReplayRange.of("orders"))) {
            gateway.mayEnd = refused::isBegun;
            final CompletableFuture<Void> serving = CompletableFuture.runAsync(() -> {
                while (!isOver.get() && !gateway.script.isEmpty()) {
                    gateway.work();
                    Thread.yield();
                }
            });
            assertThrows(NotReachableException.class, () -> refused.readAll(this::tell));
            isOver.set(true);
            serving.get();
        }
        assertEquals(List.of("record 1"), told);
        assertFalse(gateway.script.isEmpty(), "it would have gone on for ever");
    }

    @Test
    void aGatewayThatWentBackIsNoticed() {
        gateway.script.add(List.of(begun(JOURNAL, 2), record(1)));
        gateway.script.add(List.of(begun(JOURNAL, 1), record(1)));
        assertThrows(GatewayWentBackException.class, this::readOn);
    }

    @Test
    void refusalsAndDamageEndIt() {
        gateway.script.add(List.of(ended(Verdict.SESSION_LIMIT)));
        assertEquals(
                Verdict.SESSION_LIMIT,
                assertThrows(RefusedException.class, this::readOn).verdict());

        replay = client.replay(ReplayRange.of("orders").fromPosition(1));
        gateway.script.add(List.of(begun(JOURNAL, 1), ended(Verdict.TRIMMED)));
        final RefusedException trimmed = assertThrows(RefusedException.class, this::readOn);
        assertEquals(Verdict.TRIMMED, trimmed.verdict());
        assertTrue(trimmed.getMessage().contains("positionFirst=99"), trimmed::getMessage);

        replay = client.replay(ReplayRange.of("orders"));
        final byte[] damaged = record(1);
        damaged[damaged.length - 1]++;
        gateway.script.add(List.of(begun(JOURNAL, 1), damaged));
        assertEquals(
                Verdict.CORRUPT_PAYLOAD,
                assertThrows(RefusedException.class, this::readOn).verdict());
        assertEquals(List.of(), told);
    }

    @Test
    void whatAListenerThrowsThePollThrowsAndTheNextRecordIsNotLost() {
        gateway.script.add(List.of(begun(JOURNAL, 1), record(1), record(2), ended(Verdict.FOUND)));
        final IllegalArgumentException thrown = assertThrows(
                IllegalArgumentException.class,
                () -> Await.until(() -> {
                    gateway.work();
                    return replay.poll(
                                    record -> {
                                        throw new IllegalArgumentException("position=" + record.position());
                                    },
                                    10)
                            < 0;
                }));
        assertEquals("position=10", thrown.getMessage());
        assertFalse(replay.isDone());
        readOn();
        assertEquals(List.of("record 2"), told);
    }

    @Test
    void aBlockingReadEndsInItsTimeWhereNobodyReplays() {
        gateway.close();
        try (FencegateClient hasty = FencegateClient.connect(TestDriver.impatient(directory.resolve("aeron")));
                RecordReplay unheard = hasty.replay(ReplayRange.of("orders"))) {
            assertThrows(NotReachableException.class, () -> unheard.readAll(this::tell));
        }
    }

    @Test
    void aRangeIsCheckedWhenItIsMade() {
        final ReplayRange range = ReplayRange.of("orders");
        assertThrows(IllegalArgumentException.class, () -> ReplayRange.of(""));
        assertThrows(IllegalArgumentException.class, () -> range.fromPosition(-1));
        assertThrows(IllegalArgumentException.class, () -> range.fromWrite(7, 0));
        assertThrows(IllegalArgumentException.class, () -> range.fromWrite(-7, 1));
        assertTrue(range.following().fromPosition(3).isFollowing());
    }
}
