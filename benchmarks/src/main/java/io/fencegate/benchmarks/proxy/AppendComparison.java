package io.fencegate.benchmarks.proxy;

import io.fencegate.benchmarks.driver.Block;
import io.fencegate.benchmarks.driver.WrongResponseException;
import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.peers.WarmUp;
import io.fencegate.benchmarks.peers.client.MeasuredSystem;
import io.fencegate.benchmarks.peers.server.FencegateServer;
import io.fencegate.benchmarks.peers.server.ServerProcess;
import io.fencegate.benchmarks.peers.usage.ThreadUsage;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.harness.Paired;
import io.fencegate.harness.Replies;
import io.fencegate.harness.RespConnection;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;

/**
 * Compares appends through the proxy with Redis's token-checking script, both loaded by {@code redis-benchmark}.
 *
 * @param run of the benchmark
 * @param program the path of {@code redis-benchmark}
 * @param server the sequencer and the gateway
 * @param proxy their proxy
 * @param redis the other server
 */
record AppendComparison(Run run, Path program, FencegateServer server, ServerProcess proxy, ServerProcess redis) {
    static final String P50 = "proxy: blocking append, p50";
    static final String RATE = "proxy: appends of 50 connections, 16 in each pipeline";
    static final Goal P50_GOAL = Goal.atMost(1.2);
    static final Goal RATE_GOAL = Goal.atLeast(2);

    /** The script of the peers' jobs, in {@code RedisPeer}. */
    private static final String WRITE = """
            if tonumber(ARGV[1]) < tonumber(redis.call('GET', KEYS[1])) then return 0 end
            redis.call('XADD', KEYS[2], '*', 'v', ARGV[2])
            return 1
            """;

    private static final String PAYLOAD = "x".repeat(64);
    private static final Measure.Names NAMES = new Measure.Names("Fencegate", "Redis");

    /** A block, and the CPU time of its servers divided by its length. */
    private record Sample(Block block, double cores) {}

    List<Measure> measure() throws Exception {
        final WarmUp blockingWarmUp = newWarmUp();
        final Paired<Sample> blocking = compare("blocking", new RedisBenchmark.Load(1, 1), blockingWarmUp);
        final WarmUp pipelinedWarmUp = newWarmUp();
        final Paired<Sample> pipelined = compare("pipelined", new RedisBenchmark.Load(50, 16), pipelinedWarmUp);
        return List.of(
                Measure.ratio("", P50, P50_GOAL, blocking, sample -> sample.block.p50Us(), NAMES, "us")
                        .withNote("redis-benchmark reports latency in steps of 8 us")
                        .withNote(describe(blockingWarmUp, blocking)),
                Measure.ratio(
                        "",
                        "proxy: blocking append, mean time from one to the next",
                        Goal.reported(),
                        blocking,
                        sample -> 1e6 / sample.block.rate(),
                        NAMES,
                        "us"),
                Measure.ratio("", RATE, RATE_GOAL, pipelined, sample -> sample.block.rate(), NAMES, "writes/s")
                        .withNote(describe(pipelinedWarmUp, pipelined)));
    }

    private WarmUp newWarmUp() {
        return new WarmUp(Duration.ofSeconds(run.byEffort(0, 15, 60)));
    }

    private Paired<Sample> compare(final String name, final RedisBenchmark.Load load, final WarmUp warmUp)
            throws Exception {
        run.reportProgress(name + " appends");
        final List<ProcessHandle> ours = List.of(server.handle(), proxy.handle());
        final long blockNs = Duration.ofMillis(run.byEffort(50, 1_000, 2_000)).toNanos();
        try (RespConnection toProxy = new RespConnection(proxy.port(), ProxyBenchmark.TIMEOUT_MS);
                RespConnection toRedis = new RespConnection(redis.port(), ProxyBenchmark.TIMEOUT_MS)) {
            final Replies.Lock lock = Replies.lock(toProxy.call("FG.ACQUIRE", name, ProxyBenchmark.TTL_MS));
            final RedisBenchmark append =
                    new RedisBenchmark(program, load, proxy.port(), List.of("FG.APPEND", lock.ticket(), "*", PAYLOAD));
            final RedisBenchmark script = new RedisBenchmark(program, load, redis.port(), loadScript(toRedis, name));
            final ThreadUsage.Meter meter = new ThreadUsage.Meter(ours);
            while (warmUp.nextBlockNs() > 0 && !run.isStopped()) {
                warmUp.onBlock(append.block(warmUp.nextBlockNs()), meter.read().compilerNs());
            }
            final Callable<Sample> ourTurn = () -> {
                final long before = records(toProxy, name);
                final Sample sample = sample(append, blockNs, ours);
                return checked(sample, records(toProxy, name) - before);
            };
            final Callable<Sample> theirTurn = () -> {
                toRedis.call("DEL", name);
                final Sample sample = sample(script, blockNs, List.of(redis.handle()));
                return checked(sample, (Long) toRedis.call("XLEN", name));
            };
            return run.rounds(run.byEffort(0, 2, 2), run.byEffort(1, 10, 20))
                    .compare(ourTurn, () -> proxy.whileSuspended(() -> server.whileSuspended(theirTurn)));
        }
    }

    /** Prepares Redis as the peers' jobs do, and returns the command that appends to a stream. */
    private static List<String> loadScript(final RespConnection redis, final String stream) throws IOException {
        redis.call("CONFIG", "SET", "auto-aof-rewrite-percentage", 0);
        redis.call("SET", "fence", 1);
        return List.of("EVALSHA", (String) redis.call("SCRIPT", "LOAD", WRITE), "2", "fence", stream, "1", PAYLOAD);
    }

    private static Sample sample(final RedisBenchmark benchmark, final long blockNs, final List<ProcessHandle> servers)
            throws IOException {
        final long cpuNs = MeasuredSystem.cpuNs(servers);
        final Block block = benchmark.block(blockNs);
        return new Sample(block, (MeasuredSystem.cpuNs(servers) - cpuNs) / (double) block.elapsedNs());
    }

    private static long records(final RespConnection proxy, final String name) throws IOException {
        final Replies.Entry last = Replies.entry(proxy.call("FG.GET", name));
        if (last != null && !PAYLOAD.equals(new String(last.payload(), StandardCharsets.US_ASCII))) {
            throw new WrongResponseException("the last record has another payload: offset=" + last.offset());
        }
        return last == null ? 0 : last.offset() + 1;
    }

    private static Sample checked(final Sample sample, final long stored) {
        if (stored != sample.block.exchanges()) {
            throw new WrongResponseException("acknowledged=" + sample.block.exchanges() + " stored=" + stored);
        }
        return sample;
    }

    private static String describe(final WarmUp warmUp, final Paired<Sample> pairs) {
        final String cores = pairs.isEmpty()
                ? ""
                : String.format(
                        Locale.ROOT,
                        "; cores used by proxy and server: %.2f, by Redis: %.2f",
                        pairs.subject(Sample::cores).median(),
                        pairs.baseline(Sample::cores).median());
        return "warm-up: " + warmUp + cores;
    }
}
