package io.fencegate.benchmarks.peers.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.app.Fencegate;
import io.fencegate.benchmarks.driver.Block;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.measure.Outcome;
import io.fencegate.benchmarks.peers.DurabilityClass;
import io.fencegate.benchmarks.peers.PeerSystem;
import io.fencegate.benchmarks.peers.PeersSize;
import io.fencegate.benchmarks.peers.WarmUp;
import io.fencegate.benchmarks.peers.client.MeasuredSystem.Sample;
import io.fencegate.benchmarks.peers.fake.FakePeer;
import io.fencegate.benchmarks.peers.fake.FakeServer;
import io.fencegate.benchmarks.peers.server.JavaServer;
import io.fencegate.benchmarks.peers.server.Libraries;
import io.fencegate.benchmarks.peers.server.Programs;
import io.fencegate.benchmarks.run.Effort;
import io.fencegate.benchmarks.run.Idling;
import io.fencegate.benchmarks.run.Results;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.run.Transport;
import io.fencegate.benchmarks.testbed.Build;
import io.fencegate.benchmarks.testbed.Installation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Whole jobs: how they are warmed up, judged and skipped, and a short run with real processes. */
class JobsBenchmarkTest {
    private static final long HALF_SECOND_NS = 500_000_000;

    @TempDir
    private Path directory;

    @Test
    void aJobWithoutAnInstalledPeerIsSkipped() throws Exception {
        final Installation none = new Installation(List.of(), new Programs(List.of(directory)), peer -> null);
        final List<Measure> rows = rows(new JobsBenchmark(none, size(List.of("valkey"), "cycle", "contended-synced")));
        rows.forEach(row -> assertEquals(Outcome.SKIPPED, row.outcome()));
        assertEquals(
                List.of(
                        List.of("no valkey-server found; install: benchmarks/peers/install valkey"),
                        List.of("it needs one of the peers [etcd, zookeeper]")),
                rows.stream().map(Measure::notes).toList());
    }

    @Test
    void aWarmUpNeedsEnoughOperationsAndIdleCompilers() {
        final WarmUp warmUp = new WarmUp(Duration.ofMinutes(1));
        warmUp.onBlock(block(1_000, 100), 0);
        warmUp.onBlock(block(1_000, 100), 0);
        assertFalse(warmUp.isSettled());
        warmUp.onBlock(block(1_000, 20_000), HALF_SECOND_NS / 2);
        warmUp.onBlock(block(1_000, 20_000), 0);
        assertEquals(HALF_SECOND_NS, warmUp.nextBlockNs());
        warmUp.onBlock(block(1_000, 20_000), 0);
        assertEquals(0, warmUp.nextBlockNs());
        assertEquals("2.5 s", warmUp.toString());
    }

    @Test
    void aWarmUpThatRunsOutOfTimeSaysSo() {
        final WarmUp warmUp = new WarmUp(Duration.ofNanos(HALF_SECOND_NS));
        warmUp.onBlock(block(1_000, 20_000), HALF_SECOND_NS);
        assertEquals(0, warmUp.nextBlockNs());
        assertEquals("0.5 s (JIT not settled)", warmUp.toString());
    }

    @Test
    void oneSlowStartMissesTheGoal() {
        final Measure row = row("starts", "laptop", 1_000, 20_000, 1_000).measure(3, 1);
        assertEquals(Outcome.NOT_MET, row.outcome());
        assertEquals(0.4, row.figures().get(0).spread().median(), 0.01);
        assertEquals(
                Outcome.MET, row("starts", "laptop", 1_000, 1_000).measure(2, 1).outcome());
    }

    @Test
    void missingStartsAreNotJudged() {
        assertEquals(
                Outcome.PARTIAL, row("starts", "laptop", 1_000).measure(10, 1).outcome());
    }

    @Test
    void eachProfileHasItsGoal() {
        assertEquals(Outcome.MET, row("paced", "laptop", 10_000).measure(1, 1).outcome());
        assertEquals(
                Outcome.NOT_MET, row("paced", "pinned", 10_000).measure(1, 1).outcome());
    }

    @Test
    @Tag("full")
    @Timeout(300)
    void jobsRunAgainstAServerInItsOwnProcess() throws Exception {
        final Libraries own = peer -> System.getProperty("java.class.path");
        final PeerSystem fake = new PeerSystem(
                "redis",
                "Fake",
                FakePeer.Good.class.getName(),
                new JavaServer(own, "redis", FakeServer.class.getName()),
                Set.of(DurabilityClass.PAGE_CACHE));
        final List<Measure> rows = rows(new JobsBenchmark(
                new Installation(Programs.ownJava(Fencegate.class), Programs.ofMachine(), own),
                size(List.of("redis"), "cycle", "async", "threads", "connect", "cli", "idle"),
                List.of(fake)));
        assertEquals(4 + 2 + 1 + 2 + 4 + 1, rows.size(), rows::toString);
        for (final Measure row : rows) {
            assertTrue(List.of(Outcome.MET, Outcome.NOT_MET).contains(row.outcome()), row::toString);
        }
        try (Stream<Path> left = Files.list(directory)) {
            assertEquals(List.of(), left.toList());
        }
    }

    @Test
    @Tag("full")
    @Timeout(300)
    void anotherBuildGetsARowForEachTransport() throws Exception {
        final List<String> launcher = Programs.ownJava(Fencegate.class);
        final Build other = new Build("Other", launcher, Programs.OWN_CLASS_PATH);
        final List<Measure> rows = rows(new JobsBenchmark(
                new Installation(launcher, Programs.ofMachine(), peer -> null),
                size(List.of(), List.of(other), "async")));
        assertEquals(
                List.of("laptop IPC rate against Other", "laptop UDP rate against Other"),
                rows.stream()
                        .filter(row -> List.of(Outcome.MET, Outcome.NOT_MET).contains(row.outcome()))
                        .map(row -> row.what().split("; ")[1])
                        .toList(),
                rows::toString);
    }

    private List<Measure> rows(final JobsBenchmark benchmark) throws Exception {
        return benchmark.run(new Run(directory, Effort.SMOKE, Idling.YIELD, Results.NONE, () -> false, what -> {}));
    }

    private static JobsSize size(final List<String> peers, final String... jobs) {
        return size(peers, List.of(), jobs);
    }

    private static JobsSize size(final List<String> peers, final List<Build> others, final String... jobs) {
        final PeersSize blocks = new PeersSize(peers, 64, 1, 20_000_000);
        return new JobsSize(
                List.of(jobs),
                List.of("laptop"),
                List.of(Transport.values()),
                blocks,
                0,
                Duration.ofMillis(20),
                others);
    }

    /** The peer takes 50 µs in each start. */
    private static JobRow row(final String name, final String profile, final long... startsNs) {
        final Job job = Job.ALL.stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseThrow();
        return new JobRow(
                job,
                job.targets().get(0),
                profile,
                LongStream.of(startsNs).mapToObj(JobsBenchmarkTest::result).toList(),
                LongStream.of(startsNs).mapToObj(own -> result(50_000)).toList());
    }

    private static JobRun.Result result(final long latencyNs) {
        return new JobRun.Result("P", "1", new WarmUp(Duration.ZERO), List.of(new Sample(block(latencyNs, 1), 0, 0)));
    }

    private static Block block(final long latencyNs, final long count) {
        final Histogram histogram = Block.emptyHistogram();
        histogram.recordValueWithCount(latencyNs, count);
        return new Block(HALF_SECOND_NS, histogram);
    }
}
