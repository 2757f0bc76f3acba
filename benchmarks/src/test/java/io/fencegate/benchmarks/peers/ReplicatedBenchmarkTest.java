package io.fencegate.benchmarks.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.app.Fencegate;
import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.measure.Outcome;
import io.fencegate.benchmarks.peers.client.MembersPeer;
import io.fencegate.benchmarks.peers.server.FencegateCluster;
import io.fencegate.benchmarks.peers.server.Libraries;
import io.fencegate.benchmarks.peers.server.PeerCluster;
import io.fencegate.benchmarks.peers.server.Programs;
import io.fencegate.benchmarks.peers.server.ServerGroup;
import io.fencegate.benchmarks.run.Effort;
import io.fencegate.benchmarks.run.Idling;
import io.fencegate.benchmarks.run.Results;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.run.Scratch;
import io.fencegate.benchmarks.testbed.Installation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The comparison of clusters, with real members. No figure is asserted. */
@Timeout(value = 300, unit = TimeUnit.SECONDS)
class ReplicatedBenchmarkTest {
    private static final Libraries NONE = peer -> null;
    private static final List<ReplicatedSystem> UNINSTALLED = ReplicatedSystem.all(new Programs(List.of()), NONE);

    @TempDir
    Path directory;

    @Test
    @Tag("full")
    void measuresAgainstTheEchoingCluster() throws Exception {
        final List<Measure> rows = rows(UNINSTALLED.subList(0, 1), NONE);
        assertEquals(
                List.of(Goal.atLeast(0.7), Goal.atMost(1.3)),
                rows.stream().map(Measure::goal).toList(),
                rows::toString);
        assertJudged(rows);
    }

    @Test
    @Tag("full")
    void measuresBothWorkloadsAgainstAClusterThatFences() throws Exception {
        final PeerCluster gateway = new PeerCluster() {
            @Override
            public String missing() {
                return null;
            }

            @Override
            public ServerGroup start(final Scratch scratch) throws IOException {
                return new FencegateCluster(launcher()).start(scratch.directory());
            }
        };
        final List<Measure> rows = rows(
                List.of(new ReplicatedSystem(
                        "twin", "Twin", gateway, ports -> Programs.ownJava(MembersPeer.class, ports), false)),
                peer -> "installed");
        assertEquals(
                List.of(Goal.atLeast(10), Goal.atMost(0.5)),
                rows.stream().map(Measure::goal).toList(),
                rows::toString);
        assertJudged(rows);
    }

    @Test
    void aClusterThatIsNotInstalledIsSkipped() throws Exception {
        final List<Measure> rows = rows(UNINSTALLED.subList(1, 3), NONE);
        assertEquals(
                List.of(Outcome.SKIPPED, Outcome.SKIPPED),
                rows.stream().map(Measure::outcome).toList());
        assertEquals(
                List.of("no etcd found; install: benchmarks/peers/install etcd"),
                rows.get(0).notes());
    }

    private List<Measure> rows(final List<ReplicatedSystem> systems, final Libraries libraries) throws Exception {
        final PeersSize size = new PeersSize(
                systems.stream().map(ReplicatedSystem::name).toList(), 64, 2, TimeUnit.MILLISECONDS.toNanos(20));
        final Installation installation = new Installation(launcher(), Programs.ofMachine(), libraries);
        return new ReplicatedBenchmark(installation, size, List.of(8, 1), systems)
                .run(new Run(directory, Effort.SMOKE, Idling.YIELD, Results.NONE, () -> false, what -> {}));
    }

    private static List<String> launcher() {
        return Programs.ownJava(Fencegate.class);
    }

    private void assertJudged(final List<Measure> rows) throws IOException {
        rows.forEach(
                row -> assertTrue(row.outcome() == Outcome.MET || row.outcome() == Outcome.NOT_MET, row::toString));
        try (Stream<Path> left = Files.list(directory)) {
            assertEquals(List.of(), left.toList());
        }
    }
}
