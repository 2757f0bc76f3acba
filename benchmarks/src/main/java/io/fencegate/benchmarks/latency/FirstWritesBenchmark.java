package io.fencegate.benchmarks.latency;

import io.fencegate.app.process.ChildProcess;
import io.fencegate.app.process.ServerProcess;
import io.fencegate.assembly.config.Settings;
import io.fencegate.benchmarks.latency.loop.ClosedLoop;
import io.fencegate.benchmarks.latency.loop.SystemUnderTest;
import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.measure.Measure.Names;
import io.fencegate.benchmarks.run.Benchmark;
import io.fencegate.benchmarks.run.Effort;
import io.fencegate.benchmarks.run.RoleProcesses;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.run.Scratch;
import io.fencegate.benchmarks.run.WriteStream;
import io.fencegate.client.FencegateClient;
import io.fencegate.harness.Paired;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ToDoubleFunction;
import org.HdrHistogram.Histogram;

/**
 * The first 10,000 writes that a gateway process serves in its life: warmed up as in the profile {@code server}, against
 * cold. Closed loop over IPC, 64 bytes, every write counted from the very first. What the warm-up costs is the time until the
 * gateway is ready, which is told too.
 *
 * <p>Each block is a gateway process of its own, the shipped role beside a shipped driver, on the journal of the one before
 * it. The client is this process, and warm itself after the blocks that are not counted. The line idles as shipped: it backs off, and so
 * stays awake while one write follows the other.
 */
public final class FirstWritesBenchmark implements Benchmark {
    private static final int WRITES = 10_000;
    private static final int WARMUP = 300_000;
    private static final int RESTS = 20;
    private static final long REST_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final double NANOS_PER_MILLI = 1e6;
    private static final long BLOCK_MAX_NS = TimeUnit.MINUTES.toNanos(1);
    private static final Names NAMES = new Names("warm", "cold");

    private int serial;

    /** What one life of a gateway told. */
    private record Life(double readyMs, double firstNs, Histogram latencies, Histogram rested) {}

    @Override
    public String name() {
        return "first";
    }

    @Override
    public String description() {
        return "latency of a gateway's first 10,000 writes, with and without warm-up";
    }

    @Override
    public List<String> goals() {
        return List.of();
    }

    @Override
    public List<Measure> run(final Run run) throws Exception {
        final boolean isSmoke = run.effort() == Effort.SMOKE;
        final int writes = isSmoke ? WRITES / 100 : WRITES;
        final int warmup = isSmoke ? WARMUP / 100 : WARMUP;
        try (Scratch scratch = run.scratch();
                RoleProcesses roles = new RoleProcesses(scratch.directory())) {
            scratch.include(Path.of(roles.aeronDirectory()));
            final Paired<Life> pairs = run.turns(isSmoke ? 0 : 2, isSmoke ? 1 : 10)
                    .run(() -> life(run, roles, writes, warmup), () -> life(run, roles, writes, 0));
            if (!pairs.isEmpty()) {
                run.results().histogram("first", NAMES.subject(), merged(pairs.subjects()));
                run.results().histogram("first", NAMES.baseline(), merged(pairs.baselines()));
            }
            final String first = "first " + writes + " writes of a gateway, IPC, 64 B, closed loop: ";
            return List.of(
                    row(pairs, "the very first write of a gateway", Life::firstNs, "ns"),
                    row(
                                    pairs,
                                    "its writes after a rest, p50",
                                    life -> life.rested().getValueAtPercentile(50),
                                    "ns")
                            .withNote("what a line that backs off takes to wake up is in both"),
                    row(pairs, first + "mean", life -> life.latencies().getMean(), "ns"),
                    row(pairs, first + "p50", life -> life.latencies().getValueAtPercentile(50), "ns"),
                    row(pairs, first + "p99", life -> life.latencies().getValueAtPercentile(99), "ns"),
                    row(pairs, "start of a gateway process until it is ready", Life::readyMs, "ms")
                            .withNote("gateway.warmup=" + warmup + " against 0"));
        }
    }

    private Life life(final Run run, final RoleProcesses roles, final int writes, final int warmup) {
        run.reportProgress("gateway.warmup=" + warmup);
        final long startNs = System.nanoTime();
        final ServerProcess gateway = roles.gateway(ChildProcess.flags(), "--set", "gateway.warmup=" + warmup);
        final double readyMs = (System.nanoTime() - startNs) / NANOS_PER_MILLI;
        try (FencegateClient client = FencegateClient.connect(WriteStream.pauseTolerant(
                        roles.aeronDirectory(), gateway.endpoint(Settings.CLIENT_GATEWAY_CHANNEL)));
                OneWriter writer = new OneWriter(client, ++serial)) {
            final ClosedLoop loop = new ClosedLoop(run.idling().strategy(), run::isStopped);
            loop.run(writer, 1, BLOCK_MAX_NS);
            final Histogram latencies = loop.result().histogram();
            final double firstNs = latencies.getMaxValue();
            loop.run(writer, writes - 1, BLOCK_MAX_NS);
            latencies.add(loop.result().histogram());
            return new Life(readyMs, firstNs, latencies, rested(loop, writer));
        } finally {
            gateway.process().close();
        }
    }

    /** Writes of which each comes when the line has gone to sleep. */
    private static Histogram rested(final ClosedLoop loop, final OneWriter writer) {
        final Histogram latencies = new Histogram(3);
        for (int i = 0; i < RESTS; i++) {
            LockSupport.parkNanos(REST_NS);
            loop.run(writer, 1, BLOCK_MAX_NS);
            latencies.add(loop.result().histogram());
        }
        return latencies;
    }

    private static Measure row(
            final Paired<Life> pairs, final String what, final ToDoubleFunction<Life> value, final String unit) {
        return Measure.ratio("", what, Goal.reported(), pairs, value, NAMES, unit);
    }

    private static Histogram merged(final List<Life> lives) {
        final Histogram all = lives.get(0).latencies().copy();
        lives.subList(1, lives.size()).forEach(life -> all.add(life.latencies()));
        return all;
    }

    /** A writer at a gateway that runs in a process of its own and is never paused. */
    private static final class OneWriter implements SystemUnderTest {
        private final WriteStream stream;
        private Responses responses;

        private OneWriter(final FencegateClient client, final int serial) {
            stream = new WriteStream(
                    client, "benchmarks/first", serial, RoundTripBenchmark.MESSAGE_LENGTH, () -> responses.onResponse(0));
        }

        @Override
        public int writers() {
            return 1;
        }

        @Override
        public boolean offer(final int writer) {
            return stream.offer();
        }

        @Override
        public int poll(final Responses listener) {
            responses = listener;
            return stream.poll();
        }

        @Override
        public void resume() {
            // It runs all the time.
        }

        @Override
        public void pause() {
            // Its process ends with the block.
        }

        @Override
        public void close() {
            stream.close();
        }
    }
}
