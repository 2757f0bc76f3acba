package io.fencegate.benchmarks.latency;

import io.fencegate.benchmarks.driver.Block;
import io.fencegate.benchmarks.driver.LoadDriver;
import io.fencegate.benchmarks.driver.Pace;
import io.fencegate.benchmarks.driver.SystemUnderTest;
import io.fencegate.benchmarks.latency.system.EchoBaseline;
import io.fencegate.benchmarks.local.InProcessDriver;
import io.fencegate.benchmarks.local.InProcessGateway;
import io.fencegate.benchmarks.local.SystemConfig;
import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.measure.Measure.Names;
import io.fencegate.benchmarks.run.Benchmark;
import io.fencegate.benchmarks.run.Effort;
import io.fencegate.benchmarks.run.Idling;
import io.fencegate.benchmarks.run.PinnedLayout;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.run.Scratch;
import io.fencegate.benchmarks.run.Transport;
import io.fencegate.harness.Paired;
import io.fencegate.storage.Threading;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import org.HdrHistogram.Histogram;

/**
 * P1, P2 and P5: the closed-loop round trip of one writer's 64-byte write with {@code process} durability, against
 * {@link EchoBaseline}. Over IPC it also counts allocation.
 *
 * <p>Two threads work in a block: the client and the server of the measured system. The other system's server sleeps
 * behind a gate. Both use the same {@link InProcessDriver}, idle strategy and directory, and check their responses. In
 * both, a new journal page is paid for by the message that needs it.
 *
 * <p>Allocation is counted on exactly these two threads, from the wake-up to the last response of each counted block.
 * It includes the loop's own, and excludes other threads. Interpreted code allocates more, so the warm-up lasts until a
 * gateway block allocates nothing, up to a limit. Which blocks count is decided before they are measured.
 */
public final class RoundTripBenchmark implements Benchmark {
    /** Bytes of a message. */
    static final int MESSAGE_LENGTH = 64;

    private static final int CORES_SPINNING = 2;
    private static final int WARMUPS_UNTIL_CLEAN_MAX = 20;
    private static final long BLOCK_MAX_NS = TimeUnit.SECONDS.toNanos(1);

    private final Transport transport;
    private final String goal;
    private final double p50RatioMax;
    private final double p99RatioMax;

    private RoundTripBenchmark(
            final Transport transport, final String goal, final double p50RatioMax, final double p99RatioMax) {
        this.transport = transport;
        this.goal = goal;
        this.p50RatioMax = p50RatioMax;
        this.p99RatioMax = p99RatioMax;
    }

    /** Returns the benchmark of P1 and P5. */
    public static RoundTripBenchmark ipc() {
        return new RoundTripBenchmark(Transport.IPC, "P1", 1.15, 1.3);
    }

    /** Returns the benchmark of P2. */
    public static RoundTripBenchmark udp() {
        return new RoundTripBenchmark(Transport.UDP, "P2", 1.10, 1.3);
    }

    @Override
    public List<Measure> run(final Run run) throws Exception {
        run.reportProgress("starting");
        try (Scratch scratch = run.scratch();
                InProcessDriver driver = InProcessDriver.launch(transport)) {
            final SystemConfig config = SystemConfig.of(driver, scratch.directory(), MESSAGE_LENGTH, run.idling());
            try (EchoBaseline baseline = new EchoBaseline(config);
                    InProcessGateway gateway = InProcessGateway.withOwnSessions(config);
                    PinnedLayout layout = new PinnedLayout(run)) {
                driver.take();
                layout.apply(Threading.EVENT_LOOP, EchoBaseline.THREAD_NAME);
                return measure(run, gateway, baseline);
            }
        }
    }

    private List<Measure> measure(final Run run, final InProcessGateway gateway, final EchoBaseline baseline)
            throws Exception {
        final Allocations allocations = new Allocations(gateway.eventLoop());
        warmUp(run, gateway, baseline, allocations);
        final Paired<Counted> pairs = run.rounds(run.byEffort(1, 4, 8), run.byEffort(2, 12, 30))
                .compare(
                        () -> {
                            run.reportProgress("gateway");
                            return block(run, gateway, allocations);
                        },
                        () -> {
                            run.reportProgress("floor");
                            return block(run, baseline, allocations);
                        });
        run.save("round-trip-" + transport, Names.GATEWAY_AND_BASELINE, pairs, Counted::histogram);
        final List<Measure> rows = new ArrayList<>();
        rows.add(row(pairs, "p50", 50, Goal.atMost(p50RatioMax)).withNote(threads(run.idling())));
        rows.add(row(pairs, "p99", 99, Goal.atMost(p99RatioMax)));
        rows.add(row(pairs, "p99.9", 99.9, Goal.reported()));
        if (transport == Transport.IPC) {
            rows.add(allocated(pairs, "the gateway's line", Counted::eventLoopBytes));
            rows.add(allocated(pairs, "the client's thread", Counted::clientBytes));
        }
        return rows;
    }

    /** Runs until a block of the gateway allocates nothing, which shows that its code is compiled. */
    private void warmUp(
            final Run run, final InProcessGateway gateway, final EchoBaseline baseline, final Allocations allocations)
            throws Exception {
        final int blocksMax = run.effort() == Effort.SMOKE ? 1 : WARMUPS_UNTIL_CLEAN_MAX;
        boolean isClean = false;
        for (int i = 0; i < blocksMax && !isClean && !run.isStopped(); i++) {
            run.reportProgress("warming up");
            block(run, baseline, allocations);
            final Counted block = block(run, gateway, allocations);
            isClean = block.eventLoopBytes() == 0 && block.clientBytes() == 0;
        }
    }

    /** A block takes a second at most, and is not cut short when the run is stopped. */
    private Counted block(final Run run, final SystemUnderTest subject, final Allocations allocations)
            throws Exception {
        final LoadDriver driver = run.idling().driver(subject, Pace.BACK_TO_BACK, () -> false);
        final int messages = messages(run);
        subject.resume();
        driver.runIn(messages, BLOCK_MAX_NS);
        allocations.begin();
        driver.run(messages, BLOCK_MAX_NS);
        allocations.end();
        subject.pause();
        final Block block = driver.result();
        return new Counted(block.histogram(), block.exchanges(), allocations.ofOther(), allocations.ofThisThread());
    }

    private Measure row(final Paired<Counted> pairs, final String percentile, final double at, final Goal limit) {
        return Measure.ratio(
                goal,
                "write round trip, " + transport.name() + ", " + MESSAGE_LENGTH + " B, closed loop: " + percentile,
                limit,
                pairs,
                block -> block.histogram().getValueAtPercentile(at),
                Names.GATEWAY_AND_BASELINE,
                "ns");
    }

    private Measure allocated(final Paired<Counted> pairs, final String whose, final ToLongFunction<Counted> bytes) {
        return Allocations.row(
                "bytes allocated per write, " + transport.name() + ", closed loop: " + whose,
                pairs.subjects(),
                pairs.blocksWanted(),
                bytes,
                Counted::messages);
    }

    private String threads(final Idling idling) {
        final String driver = transport == Transport.IPC
                ? "the driver has a thread that sleeps"
                : "the driver works in the client's thread, no third one spins";
        return "idle=" + idling + ", threads=" + CORES_SPINNING + " (client, and line or echo); " + driver;
    }

    private int messages(final Run run) {
        return transport == Transport.IPC ? run.byEffort(2_000, 100_000, 250_000) : run.byEffort(2_000, 20_000, 40_000);
    }

    /** The round trips of a block in nanoseconds, their number, and the bytes that each thread allocated. */
    private record Counted(Histogram histogram, long messages, long eventLoopBytes, long clientBytes) {}
}
