package io.fencegate.benchmarks.proxy;

import io.fencegate.benchmarks.driver.WrongResponseException;
import io.fencegate.benchmarks.measure.Figure;
import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.peers.server.FencegateServer;
import io.fencegate.benchmarks.peers.server.Programs;
import io.fencegate.benchmarks.peers.server.RedisServer;
import io.fencegate.benchmarks.peers.server.ServerProcess;
import io.fencegate.benchmarks.run.Benchmark;
import io.fencegate.benchmarks.run.Effort;
import io.fencegate.benchmarks.run.ProgramOutput;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.testbed.Installation;
import io.fencegate.benchmarks.testbed.Testbed;
import io.fencegate.harness.Replies;
import io.fencegate.harness.RespConnection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The packaged proxy beside {@code up --nodes 1}: its speed against Redis, and its memory with many connections. */
public final class ProxyBenchmark implements Benchmark {
    static final int TIMEOUT_MS = 60_000;
    static final long TTL_MS = 3_600_000;

    private static final int HEAP_MB = 512;

    private final Installation installation;

    public ProxyBenchmark(final Installation installation) {
        this.installation = installation;
    }

    @Override
    public List<Measure> run(final Run run) throws Exception {
        try (Testbed testbed = new Testbed(installation, run)) {
            final FencegateServer server = testbed.startServer(Testbed.DEFAULT_PROFILE, false);
            final ServerProcess proxy = testbed.add(server.startProxy(testbed.newDirectory(), "-Xmx" + HEAP_MB + "m"));
            final List<Measure> rows = new ArrayList<>(compare(run, server, proxy));
            rows.add(holdLocks(run, proxy));
            return rows;
        }
    }

    private List<Measure> compare(final Run run, final FencegateServer server, final ServerProcess proxy)
            throws Exception {
        final Programs programs = installation.programs();
        final RedisServer redisServer = new RedisServer(programs, "redis-server");
        final Path program = programs.find("redis-benchmark");
        final String missing = program == null ? "no redis-benchmark found" : redisServer.missing();
        if (missing != null) {
            final String reason = missing + "; install: benchmarks/peers/install redis";
            return List.of(
                    Measure.skipped("", AppendComparison.P50, AppendComparison.P50_GOAL, reason),
                    Measure.skipped("", AppendComparison.RATE, AppendComparison.RATE_GOAL, reason));
        }
        try (Testbed testbed = new Testbed(installation, run)) {
            final ServerProcess redis = testbed.startPeer(redisServer, false);
            return new AppendComparison(run, program, server, proxy, redis).measure();
        }
    }

    /** Each connection takes a lock and appends once. After the measurement, each must still be able to renew. */
    private static Measure holdLocks(final Run run, final ServerProcess proxy) throws Exception {
        final int count = run.effort() == Effort.SMOKE ? 100 : 5_000;
        final String what = String.format(Locale.ROOT, "proxy: heap with %,d connections that each hold a lock", count);
        final Goal goal = Goal.atMost(HEAP_MB);
        final List<RespConnection> connections = new ArrayList<>();
        final List<String> tickets = new ArrayList<>();
        run.reportProgress(what);
        try {
            for (int i = 0; i < count; i++) {
                if (run.isStopped()) {
                    return Measure.skipped("", what, goal, "stopped");
                }
                connections.add(new RespConnection(proxy.port(), TIMEOUT_MS));
                tickets.add(lockAndAppend(connections.get(i), "lock-" + i));
            }
            final Figure heap = megabytes("heap", liveBytes(proxy.handle()));
            for (int i = 0; i < count; i++) {
                connections.get(i).call("FG.RENEW", tickets.get(i));
            }
            return Measure.value("", what, goal, heap, megabytes("resident", residentBytes(proxy.handle())))
                    .withNote("in use after a collection, with -Xmx" + HEAP_MB + "m");
        } finally {
            connections.forEach(RespConnection::close);
        }
    }

    private static String lockAndAppend(final RespConnection connection, final String name) throws IOException {
        final Replies.Lock lock = Replies.lock(connection.call("FG.ACQUIRE", name, TTL_MS));
        if (lock == null
                || !connection.call("FG.APPEND", lock.ticket(), 0, name).equals(0L)) {
            throw new WrongResponseException("a new lock is taken, or has records: resource=" + name);
        }
        return lock.ticket();
    }

    /** A class histogram begins with a full collection, and has the same form with every collector. */
    private static long liveBytes(final ProcessHandle process) throws IOException {
        final Path jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd");
        final ProcessBuilder histogram =
                new ProcessBuilder(jcmd.toString(), Long.toString(process.pid()), "GC.class_histogram");
        return find("Total +\\d+ +(\\d+)", ProgramOutput.of(histogram).text());
    }

    private static long residentBytes(final ProcessHandle process) throws IOException {
        return find("VmRSS:\\s+(\\d+) kB", Files.readString(Path.of("/proc/" + process.pid() + "/status"))) << 10;
    }

    private static long find(final String pattern, final String text) throws IOException {
        final Matcher matcher = Pattern.compile(pattern).matcher(text);
        if (!matcher.find()) {
            throw new IOException("cannot read the proxy's memory use from: " + text.strip());
        }
        return Long.parseLong(matcher.group(1));
    }

    private static Figure megabytes(final String name, final long bytes) {
        return new Figure(name, bytes / (double) (1 << 20), "MB");
    }
}
