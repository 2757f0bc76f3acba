package io.fencegate.benchmarks.throughput;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.benchmarks.driver.Block;
import io.fencegate.benchmarks.driver.WrongResponseException;
import io.fencegate.benchmarks.local.InProcessDriver;
import io.fencegate.benchmarks.local.InProcessGateway;
import io.fencegate.benchmarks.local.SystemConfig;
import io.fencegate.benchmarks.local.WriteStream;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.measure.Outcome;
import io.fencegate.benchmarks.run.DiskSpace;
import io.fencegate.benchmarks.run.Effort;
import io.fencegate.benchmarks.run.Idling;
import io.fencegate.benchmarks.run.Results;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.throughput.SyncBaseline.Forcing;
import io.fencegate.codecs.JournalLimits;
import io.fencegate.core.grant.Verdict;
import io.fencegate.storage.durability.Durability;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The benchmarks of throughput and of disk tell only of what ran, refuse a disk without room, and leave nothing. */
@Tag("system")
@Timeout(60)
class ThroughputBenchmarksTest {
    private static final int LENGTH = 64;

    @TempDir
    Path directory;

    @Test
    void aDiskWithoutRoomFailsTheRowsAndNothingIsWritten() throws Exception {
        final DiskSpace full = new DiskSpace(path -> 1_000);
        final List<Measure> rows = new ThroughputBenchmark(full).run(run(Effort.QUICK, false));
        rows.forEach(row -> assertFailedForRoom(row));
        assertEquals(2, rows.size());
        final List<Measure> disk = new DiskBenchmark(full, Forcing.DATA).run(run(Effort.QUICK, false));
        disk.forEach(row -> assertFailedForRoom(row));
        assertEquals(2, disk.size());
        assertNothingLeft();
    }

    private static void assertFailedForRoom(final Measure row) {
        assertEquals(Outcome.FAILED, row.outcome());
        assertTrue(row.figures().isEmpty());
        assertTrue(row.notes().get(0).contains("free=1000"), row.notes()::toString);
        assertTrue(row.notes().get(0).contains("needed="), row.notes()::toString);
    }

    @Test
    void roomIsAskedForWhatTheJournalWillHold() throws IOException {
        assertTrue(DiskSpace.journaled(1_000, LENGTH) >= 1_000L * (JournalLimits.ACCEPTED_FIXED_LENGTH + LENGTH));
        final DiskSpace just = new DiskSpace(path -> 1L << 30);
        assertTrue(just.lacks(directory, 512L << 20).isEmpty());
        assertTrue(just.lacks(directory, (512L << 20) + 1).isPresent());
    }

    @Test
    void aBlockOfTheGatewayWritesAllThatItCountsAndIsGone() throws Exception {
        try (InProcessDriver driver = InProcessDriver.waking()) {
            final ThroughputBenchmark.Size size = new ThroughputBenchmark.Size(LENGTH, 0, 1, 2_000);
            final SystemConfig config = config(driver, Durability.PROCESS, 1);
            final Block flow = ThroughputBenchmark.subject(config, size, () -> {}, () -> false);
            assertEquals(2_000, flow.exchanges());
            final Block stopped = ThroughputBenchmark.subject(config, size, () -> {}, () -> true);
            assertTrue(stopped.exchanges() < 2_000, "writes=" + stopped.exchanges());
        }
        assertNothingLeft();
    }

    @Test
    void aStoppedRunIsNotJudged() throws Exception {
        final List<Measure> rows = new ThroughputBenchmark().run(run(Effort.SMOKE, true));
        assertEquals(
                List.of(Outcome.PARTIAL), rows.stream().map(Measure::outcome).toList());
        assertNothingLeft();
    }

    @Test
    void everyWriterHasOneWriteUnderWayAndAnswersWaitForSyncs() throws Exception {
        try (InProcessDriver driver = InProcessDriver.waking();
                InProcessGateway gateway = InProcessGateway.withOneSession(config(driver, Durability.DISK, 5))) {

            final SyncedBlock flow = DiskBenchmark.block(gateway, Idling.YIELD, 4);
            assertEquals(5 * 4, flow.block().exchanges());
            assertEquals(flow.block().exchanges(), flow.block().histogram().getTotalCount());
            assertTrue(flow.syncs() >= 4, "one writer's writes cannot share a sync: syncs=" + flow.syncs());
            // A writer that gets its responses sooner writes more. The run-in adds a tenth.
            assertEquals(
                    2 + 5 * 4,
                    gateway.streams().stream()
                            .mapToLong(WriteStream::acknowledged)
                            .sum());
            gateway.streams().forEach(stream -> assertTrue(stream.acknowledged() >= 1));
            gateway.verify();
        }
    }

    @Test
    void aBlockWithoutSyncsIsVoid() throws Exception {
        try (InProcessDriver driver = InProcessDriver.waking();
                InProcessGateway gateway = InProcessGateway.withOneSession(config(driver, Durability.PROCESS, 1))) {

            assertThrows(WrongResponseException.class, () -> DiskBenchmark.block(gateway, Idling.YIELD, 2));

            final WriteStream stream = gateway.streams().get(0);
            final long last = stream.acknowledged();
            assertThrows(WrongResponseException.class, () -> stream.onAccepted(last, Verdict.ACCEPTED, 1, 1_000));
            assertThrows(WrongResponseException.class, () -> stream.onAccepted(last + 1, Verdict.ACCEPTED, 1, 1_000));
            assertTrue(stream.offer(0));
            assertThrows(WrongResponseException.class, () -> stream.onAccepted(last + 1, Verdict.DUPLICATE, 1, 1_000));
            assertThrows(WrongResponseException.class, () -> stream.onAccepted(last + 1, Verdict.ACCEPTED, 2, 1_000));
            assertThrows(WrongResponseException.class, () -> stream.onAccepted(last + 1, Verdict.ACCEPTED, 1, 1));
            assertEquals(last, stream.acknowledged());
        }
    }

    @Test
    void threadsSpinOnlyWhereEachHasACore() {
        final int cores = Runtime.getRuntime().availableProcessors();
        assertEquals(Idling.YIELD, Idling.SPIN.forThreads(cores + 1));
        assertEquals(Idling.SPIN, Idling.SPIN.forThreads(cores));
        assertEquals(Idling.YIELD, Idling.YIELD.forThreads(cores));
    }

    private SystemConfig config(final InProcessDriver driver, final Durability durability, final int writers) {
        return SystemConfig.of(driver, directory, LENGTH, Idling.YIELD).withWriters(writers, durability);
    }

    private Run run(final Effort effort, final boolean isStopped) {
        return new Run(directory, effort, Idling.YIELD, Results.NONE, () -> isStopped, what -> {});
    }

    private void assertNothingLeft() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            assertFalse(files.findAny().isPresent());
        }
    }
}
