package io.fencegate.benchmarks.throughput;

import io.fencegate.benchmarks.driver.LoadDriver;
import io.fencegate.benchmarks.driver.Pace;
import io.fencegate.benchmarks.driver.WrongResponseException;
import io.fencegate.benchmarks.local.InProcessDriver;
import io.fencegate.benchmarks.local.InProcessGateway;
import io.fencegate.benchmarks.local.SystemConfig;
import io.fencegate.benchmarks.measure.Figure;
import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.measure.Measure.Names;
import io.fencegate.benchmarks.run.Benchmark;
import io.fencegate.benchmarks.run.DiskSpace;
import io.fencegate.benchmarks.run.Idling;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.run.Scratch;
import io.fencegate.benchmarks.throughput.SyncBaseline.Forcing;
import io.fencegate.harness.Paired;
import io.fencegate.storage.durability.Durability;
import io.fencegate.storage.eventloop.GatewayCounter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * P7: writes that are on disk when they are acknowledged, against {@link SyncBaseline} on the same disk.
 *
 * <p>One client thread has one writer, and then 64 in one session, each with its own resource and one pending write.
 * The gateway runs in the same process. Its segments are preallocated, and the baseline's file grows. Neither has
 * written its blocks before, so a sync also stores that they are in use.
 *
 * <p>Client, event loop and sync agent are on a write's path. With fewer than three cores they yield, because a
 * spinning thread would keep the sync agent from its core. The syncs are those of the journal's records, as the gateway
 * counts them. Syncs of fences are not on the path.
 */
public final class DiskBenchmark implements Benchmark {
    private static final String ID = "P7";
    private static final Goal LATENCY = Goal.atMost(1.3);
    private static final Goal SHARED_LATENCY = Goal.atMost(3);
    private static final Goal WRITES_PER_SYNC = Goal.atLeast(20);
    private static final int MESSAGE_LENGTH = 64;
    private static final int WRITERS = 64;
    private static final int THREADS = 3;
    private static final long SYNC_COUNTED_MS = 2;
    private static final long BLOCK_NS = TimeUnit.SECONDS.toNanos(2);

    private final DiskSpace diskSpace;
    private final Forcing forcing;

    public DiskBenchmark() {
        this(DiskSpace.ofSystem(), Forcing.DATA);
    }

    DiskBenchmark(final DiskSpace diskSpace, final Forcing forcing) {
        this.diskSpace = diskSpace;
        this.forcing = forcing;
    }

    @Override
    public List<Measure> run(final Run run) throws Exception {
        final Size size = run.byEffort(new Size(0, 2, 20), new Size(1, 10, 200), new Size(3, 20, 500));
        final Optional<String> lack = diskSpace.lacks(run.directory(), size.length());
        if (lack.isPresent()) {
            return List.of(
                    Measure.failed(ID, latencyOf(1), LATENCY, lack.get()),
                    Measure.failed(ID, sharingOf(WRITERS), WRITES_PER_SYNC, lack.get()));
        }
        final Idling idling = run.idling().forThreads(THREADS);
        final List<Measure> rows = new ArrayList<>();
        try (Scratch scratch = run.scratch();
                InProcessDriver driver = InProcessDriver.waking();
                SyncBaseline baseline =
                        new SyncBaseline(scratch.directory().resolve("floor"), MESSAGE_LENGTH, forcing)) {
            for (final int writers : List.of(1, WRITERS)) {
                if (rows.isEmpty() || !run.isStopped()) {
                    run.reportProgress(writers + " writers");
                    final Path directory = scratch.directory().resolve("writers-" + writers);
                    final SystemConfig config = SystemConfig.of(driver, directory, MESSAGE_LENGTH, idling)
                            .withWriters(writers, Durability.DISK);
                    rows.addAll(measure(run, size, config, baseline));
                }
            }
        }
        return rows;
    }

    private static List<Measure> measure(
            final Run run, final Size size, final SystemConfig config, final SyncBaseline baseline) throws Exception {

        final Paired<SyncedBlock> pairs;
        try (InProcessGateway gateway = InProcessGateway.withOneSession(config)) {
            gateway.pause();
            pairs = run.rounds(size.warmups(), size.blocks())
                    .compare(
                            () -> block(gateway, config.idling(), size.writes()),
                            () -> baseline.block(size.writes(), BLOCK_NS));
            gateway.verify();
        }
        final int writers = config.writers();
        final Names lines = new Names("gateway-" + writers + "-writers", "floor-beside-" + writers + "-writers");
        run.save("disk", lines, pairs, synced -> synced.block().histogram());
        final Measure latency = Measure.ratio(
                        ID,
                        latencyOf(writers),
                        writers == 1 ? LATENCY : SHARED_LATENCY,
                        pairs,
                        SyncedBlock::p50,
                        Names.GATEWAY_AND_BASELINE,
                        "ns")
                .withNote("threads " + config.idling() + "; floor: one append and one fdatasync after the other");
        return List.of(latency, sharing(writers, pairs));
    }

    private static Measure sharing(final int writers, final Paired<SyncedBlock> pairs) {
        final Goal goal = writers == 1 ? Goal.reported() : WRITES_PER_SYNC;
        final Supplier<List<Figure>> figures =
                () -> List.of(new Figure("writes per sync", pairs.subject(SyncedBlock::writesPerSync), "writes"));
        return Measure.ofPairs(ID, sharingOf(writers), goal, pairs, figures);
    }

    /** Measures one block in which each writer keeps one write pending. It must have synced at least once. */
    static SyncedBlock block(final InProcessGateway gateway, final Idling idling, final int writesEach)
            throws Exception {
        final LoadDriver driver = idling.driver(gateway, Pace.BACK_TO_BACK, () -> false);
        final long writes = (long) writesEach * gateway.writers();
        gateway.resume();
        driver.runIn(writes, BLOCK_NS);
        final long syncsBefore = syncs(gateway);
        driver.run(writes, BLOCK_NS);
        final long syncs = syncs(gateway) - syncsBefore;
        gateway.pause();
        if (syncs < 1) {
            throw new WrongResponseException("writes were acknowledged without a sync: syncs=" + syncs);
        }
        return new SyncedBlock(driver.result(), syncs);
    }

    /** The gateway lets responses leave before it counts the sync that they waited for. */
    private static long syncs(final InProcessGateway gateway) throws InterruptedException {
        Thread.sleep(SYNC_COUNTED_MS);
        return gateway.counter(GatewayCounter.SYNCS);
    }

    private static String latencyOf(final int writers) {
        return "write on disk when answered, IPC, 64 B, closed loop, " + named(writers) + ": p50";
    }

    private static String sharingOf(final int writers) {
        return "acknowledged writes per sync, " + named(writers);
    }

    private static String named(final int writers) {
        return writers == 1 ? "1 writer" : writers + " writers";
    }

    /** The rounds that are not counted, those that are, and each writer's writes in a block. */
    private record Size(int warmups, int blocks, int writes) {
        /** Bytes of all journals and queues together. */
        long length() {
            final long writers = 2L * (1 + WRITERS);
            return DiskSpace.journaled(writers * (warmups + blocks) * (writes + writes / 10), MESSAGE_LENGTH);
        }
    }
}
