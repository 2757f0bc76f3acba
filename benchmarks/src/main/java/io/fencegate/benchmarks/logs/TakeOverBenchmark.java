package io.fencegate.benchmarks.logs;

import io.fencegate.benchmarks.driver.Block;
import io.fencegate.benchmarks.driver.BlockingCalls;
import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.peers.server.FencegateServer;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.run.Transport;
import io.fencegate.benchmarks.testbed.Testbed;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.connection.HeldLog;
import io.fencegate.client.connection.ReplicatedLog;
import io.fencegate.harness.Paired;
import java.io.IOException;
import java.util.List;

/** The take-over of a standby that is up to date, on one server with a long history and on one with ten records. */
public final class TakeOverBenchmark extends LogBenchmark {
    private static final String RESOURCE = "ledger";

    @Override
    List<Measure> measure(final Run run, final Testbed testbed) throws Exception {
        run.reportProgress("writing the history");
        final Standby afterMany = new Standby(testbed, history(run));
        final Standby afterTen = new Standby(testbed, 10);
        run.reportProgress("taking over");
        final Paired<Block> pairs =
                rounds(run).compare(() -> afterMany.takeOver(blockNs(run)), () -> afterTen.takeOver(blockNs(run)));
        return List.of(Measure.ratio(
                "",
                "take-over after " + history(run) + " records, IPC, FencegateConnection, p50",
                Goal.atMost(1.5),
                pairs,
                Block::p50Us,
                new Measure.Names("long history", "10 records"),
                "us"));
    }

    /** A server, a standby, and another client that holds the lock between two of the standby's tenures. */
    private static final class Standby {
        private final CountingState state = new CountingState();
        private final FencegateClient predecessor;
        private final ReplicatedLog log;
        private final int records;

        Standby(final Testbed testbed, final int records) throws IOException, InterruptedException {
            this.records = records;
            final FencegateServer server = startServer(testbed);
            openLog(testbed, server, RESOURCE).fill(records);
            predecessor = testbed.client(server, Transport.IPC);
            log = testbed.add(testbed.connect(server, Transport.IPC).log(RESOURCE, state));
            log.catchUp();
        }

        Block takeOver(final long durationNs) throws Exception {
            return BlockingCalls.timedDriver(this::takeOverOnce, 0).block(durationNs);
        }

        private long takeOverOnce() throws InterruptedException {
            PollingLog.open(predecessor, RESOURCE).close();
            final long calledNs = System.nanoTime();
            final HeldLog held = log.takeOver();
            final long elapsedNs = System.nanoTime() - calledNs;
            state.require(log, records);
            held.close();
            return elapsedNs;
        }
    }
}
