package io.fencegate.benchmarks.logs;

import io.fencegate.benchmarks.driver.WrongResponseException;
import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.peers.client.LoadProcess;
import io.fencegate.benchmarks.peers.load.RecordCheck;
import io.fencegate.benchmarks.peers.server.FencegateServer;
import io.fencegate.benchmarks.peers.server.Programs;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.run.Transport;
import io.fencegate.benchmarks.testbed.Testbed;
import io.fencegate.client.FencedWriter;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.PolledLog;
import io.fencegate.core.grant.Grant;
import io.fencegate.harness.Paired;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/**
 * The time from a leader's release to its standby's first acknowledged write. Each round starts a {@link StandbyProcess},
 * and compares its first take-over with one after many others. The leader writes for equally long before both.
 */
public final class FirstTakeOverBenchmark extends LogBenchmark {
    private static final String RESOURCE = "book";
    private static final Duration TTL = Duration.ofMinutes(1);

    private record Round(long firstNs, long warmNs) {}

    @Override
    List<Measure> measure(final Run run, final Testbed testbed) throws Exception {
        final FencegateServer server = startServer(testbed);
        final FencegateClient leader = testbed.client(server, Transport.IPC);
        try (FencedWriter writer = PollingLog.open(leader, RESOURCE);
                PolledLog log = leader.log(RESOURCE, new CountingState())) {
            // The first take-over of a new log stores an empty chunk, which no later one does.
            log.takeOver(writer);
        }
        final int count = run.byEffort(1, 10, 20);
        final List<Round> rounds = run.rounds(run.byEffort(0, 1, 3), count)
                .run(List.of(server), _ -> round(run, testbed, server, leader))
                .getFirst();
        final Paired<Long> pairs = new Paired<>(
                rounds.stream().map(Round::firstNs).toList(),
                rounds.stream().map(Round::warmNs).toList(),
                count);
        return List.of(Measure.ratio(
                "",
                "from a release to the standby's first acknowledged write, IPC, polling client",
                Goal.atMost(3),
                pairs,
                elapsedNs -> elapsedNs / 1000.0,
                new Measure.Names("first", "warm"),
                "us"));
    }

    private static Round round(
            final Run run, final Testbed testbed, final FencegateServer server, final FencegateClient leader)
            throws Exception {
        run.reportProgress("taking over");
        final List<String> command = Programs.ownJava(StandbyProcess.class, server.localUrl(), RESOURCE);
        final int tenureMs = run.byEffort(10, 1_500, 3_000);
        try (LoadProcess standby = new LoadProcess(command, testbed.newDirectory())) {
            final long firstNs = handOver(leader, standby, tenureMs);
            for (int i = run.byEffort(1, 500, 2_000); i > 0; i--) {
                handOver(leader, standby, 0);
            }
            return new Round(firstNs, handOver(leader, standby, tenureMs));
        }
    }

    /** Leads until the standby has queued for {@code tenureMs}, with a write every millisecond, and times the take-over. */
    private static long handOver(final FencegateClient leader, final LoadProcess standby, final int tenureMs)
            throws Exception {
        final Grant grant = leader.acquire(RESOURCE, TTL, TTL).grant();
        final FutureTask<String> takeOver = new FutureTask<>(() -> standby.call("campaign"));
        try (FencedWriter writer = leader.open(grant)) {
            Thread.ofPlatform().daemon().start(takeOver);
            while (!takeOver.isDone() && leader.describe(RESOURCE).waiters() == 0) {
                Thread.sleep(1);
            }
            final long endNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(tenureMs);
            do {
                writer.write(RecordCheck.payload(0));
                Thread.sleep(1);
            } while (System.nanoTime() - endNs < 0);
            // With the standby's own record, and without the chunk.
            final long expectedCount = writer.nextOffset();

            // On Linux, all JVMs of a host read the same monotonic clock.
            final long releasedNs = System.nanoTime();
            leader.release(grant);
            final String[] result = takeOver.get().split(" ");
            if (Long.parseLong(result[1]) != expectedCount) {
                throw new WrongResponseException("written=" + expectedCount + " applied=" + result[1]);
            }
            return Long.parseLong(result[0]) - releasedNs;
        }
    }
}
