package io.fencegate.benchmarks.peers.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.app.Fencegate;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.measure.Outcome;
import io.fencegate.benchmarks.peers.DurabilityClass;
import io.fencegate.benchmarks.peers.PeerSystem;
import io.fencegate.benchmarks.peers.PeersSize;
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
import io.fencegate.benchmarks.testbed.Installation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A peer that breaks: its row says how, and the later jobs are still measured. */
@Tag("system")
@Timeout(value = 300, unit = TimeUnit.SECONDS)
class BrokenPeersTest {
    private static final Libraries OF_THIS_TEST = peer -> System.getProperty("java.class.path");

    @TempDir
    Path directory;

    @Test
    @Tag("full")
    void aServerThatDiesFailsItsJob() throws Exception {
        assertFailed(rows(FakePeer.Dying.class, "write").getFirst(), "the server is gone");
    }

    @Test
    @Tag("full")
    void aStaleWriteFailsItsJobAndTheNextIsMeasured() throws Exception {
        final List<Measure> rows = rows(FakePeer.Lying.class, "async", "connect");
        assertFailed(rows.getFirst(), "a pipelined write under a stale token was accepted");
        assertFalse(rows.getLast().figures().isEmpty(), rows::toString);
    }

    @Test
    @Tag("full")
    void aRepeatedTokenFailsItsJob() throws Exception {
        assertFailed(
                rows(FakePeer.Repeating.class, "cycle").getFirst(), "a later grant is not higher: grant=2 before=2");
    }

    private List<Measure> rows(final Class<?> adapter, final String... jobs) throws Exception {
        final PeerSystem peer = new PeerSystem(
                "redis",
                "Fake",
                adapter.getName(),
                new JavaServer(OF_THIS_TEST, "redis", FakeServer.class.getName()),
                Set.of(DurabilityClass.PAGE_CACHE));
        final PeersSize blocks = new PeersSize(List.of(peer.name()), 64, 2, TimeUnit.MILLISECONDS.toNanos(20));
        final JobsSize size = new JobsSize(
                List.of(jobs), List.of("laptop"), List.of(Transport.IPC), blocks, 0, Duration.ZERO, List.of());
        final Installation installation =
                new Installation(Programs.ownJava(Fencegate.class), Programs.ofMachine(), OF_THIS_TEST);
        final List<Measure> rows = new JobsBenchmark(installation, size, List.of(peer))
                .run(new Run(directory, Effort.SMOKE, Idling.YIELD, Results.NONE, () -> false, what -> {}));
        nothingIsLeft();
        return rows;
    }

    private static void assertFailed(final Measure row, final String why) {
        assertEquals(Outcome.FAILED, row.outcome(), row::toString);
        assertTrue(row.notes().getFirst().contains(why), row::toString);
    }

    private void nothingIsLeft() throws IOException {
        try (Stream<Path> left = Files.list(directory)) {
            assertEquals(List.of(), left.toList());
        }
        assertFalse(ProcessHandle.current()
                .descendants()
                .anyMatch(process -> process.info().commandLine().orElse("").contains("benchmarks.peers.fake")));
    }
}
