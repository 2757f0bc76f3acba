package io.fencegate.benchmarks.latency;

import io.aeron.CommonContext;
import io.fencegate.benchmarks.driver.Block;
import io.fencegate.benchmarks.driver.Pace;
import io.fencegate.benchmarks.driver.SystemUnderTest;
import io.fencegate.benchmarks.latency.system.PingClient;
import io.fencegate.benchmarks.local.WriteStream;
import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.peers.server.EchoServer;
import io.fencegate.benchmarks.peers.server.FencegateServer;
import io.fencegate.benchmarks.peers.server.ServerProcess;
import io.fencegate.benchmarks.run.Benchmark;
import io.fencegate.benchmarks.run.PinnedLayout;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.run.Transport;
import io.fencegate.benchmarks.testbed.Installation;
import io.fencegate.benchmarks.testbed.Testbed;
import io.fencegate.harness.Paired;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/**
 * Compares the open-loop tail latency of {@code up --profile pinned} over IPC with that of an {@link EchoServer}. Both
 * spin on the same core, so each is suspended during the other's blocks.
 */
public final class TailBenchmark implements Benchmark {
    /** The higher rate is first, because it warms up faster. */
    private static final List<Long> RATES = List.of(200_000L, 10_000L);

    private static final Goal GOAL = Goal.atMost(3);
    private static final Measure.Names NAMES = new Measure.Names("gateway", "echo");
    private static final int LENGTH = RoundTripBenchmark.MESSAGE_LENGTH;

    /** Both get as long, because a JIT compiler that still runs on the client's core sets the p99 of either. */
    private static final long WARM_UP_BLOCK_MS = 900;

    /** The first rate has had most of the code compiled, so a later one warms up for only this part of the time. */
    private static final int LATER_WARM_UP_PART = 4;

    private final Installation installation;

    /** How much is measured. Two blocks in a row must stay below the client's driver timeout of 5 s. */
    private record Size(int warmUpSeconds, int blocks, long blockMs) {}

    public TailBenchmark(final Installation installation) {
        this.installation = installation;
    }

    @Override
    public List<Measure> run(final Run run) throws Exception {
        if (Runtime.getRuntime().availableProcessors() < 2) {
            return List.of(
                    Measure.skipped("", "tail latency of a pinned server", GOAL, "the pinned profile needs two cores"));
        }
        final String ipc = CommonContext.IPC_CHANNEL;
        final String buffers = CommonContext.generateRandomDirName();
        try (Testbed testbed = new Testbed(installation, run)) {
            testbed.scratch().include(Path.of(buffers));
            final FencegateServer server = testbed.startServer("pinned", false);
            final ServerProcess echoServer = testbed.add(EchoServer.start(testbed.newDirectory(), buffers));
            final SystemUnderTest echo = new PingClient(testbed.add(EchoServer.connect(buffers)), ipc, ipc, LENGTH);
            final SystemUnderTest gateway =
                    testbed.add(WriteStream.leased(testbed.client(server, Transport.IPC), "benchmarks/tail", LENGTH));
            testbed.add(new PinnedLayout(run)).apply();
            final Size size = run.byEffort(new Size(0, 2, 20), new Size(20, 10, 400), new Size(40, 20, 1_000));
            final List<Measure> rows = new ArrayList<>();
            for (final long rate : RATES) {
                run.reportProgress(rate + " writes/s");
                final int seconds = rows.isEmpty() ? size.warmUpSeconds() : size.warmUpSeconds() / LATER_WARM_UP_PART;
                for (int i = 0; i < seconds && !run.isStopped(); i++) {
                    echoServer.whileSuspended(() -> block(run, gateway, rate, WARM_UP_BLOCK_MS));
                    server.whileSuspended(() -> block(run, echo, rate, WARM_UP_BLOCK_MS));
                }
                final Paired<Block> pairs = run.rounds(1, size.blocks())
                        .compare(
                                () -> echoServer.whileSuspended(() -> block(run, gateway, rate, size.blockMs())),
                                () -> server.whileSuspended(() -> block(run, echo, rate, size.blockMs())));
                rows.addAll(rows(run, rate, pairs));
            }
            return rows;
        }
    }

    /** The part that is not counted lets a server that was suspended catch up with its timers. */
    private static Block block(final Run run, final SystemUnderTest subject, final long rate, final long blockMs)
            throws Exception {
        return run.idling()
                .driver(subject, new Pace.Open(rate), () -> false)
                .block(TimeUnit.MILLISECONDS.toNanos(blockMs));
    }

    private static List<Measure> rows(final Run run, final long rate, final Paired<Block> pairs) {
        final Measure p50 = row(rate, pairs, "50", Goal.reported());
        final Measure p99 = row(rate, pairs, "99", GOAL);
        final Measure p999 = row(rate, pairs, "99.9", GOAL);
        if (pairs.isEmpty()) {
            return List.of(p50, p99, p999);
        }
        final String ofGateway = pool(run, rate, NAMES.subject(), pairs.subjects());
        final String ofEcho = pool(run, rate, NAMES.baseline(), pairs.baselines());
        return List.of(p50, p99, p999.withNote(ofGateway).withNote(ofEcho));
    }

    private static Measure row(final long rate, final Paired<Block> pairs, final String at, final Goal goal) {
        return Measure.ratio(
                "",
                "pinned write, IPC, open loop at " + rate + "/s: p" + at,
                goal,
                pairs,
                block -> block.nanosAt(Double.parseDouble(at)),
                NAMES,
                "ns");
    }

    /** Saves and describes the distribution of all blocks, because a median of blocks hides a rare stall. */
    private static String pool(final Run run, final long rate, final String name, final List<Block> blocks) {
        final Histogram all = Run.merge(blocks, Block::histogram);
        run.results().histogram("tail-" + rate, name, all);
        final long missed =
                blocks.stream().filter(block -> block.missed(rate).isPresent()).count();
        return name + ", all blocks: p99Ns=" + all.getValueAtPercentile(99) + " p99.9Ns="
                + all.getValueAtPercentile(99.9) + " maxNs=" + all.getMaxValue() + " blocksBelowRate=" + missed;
    }
}
