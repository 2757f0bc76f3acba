package io.fencegate.benchmarks.logs;

import io.fencegate.benchmarks.driver.Block;
import io.fencegate.benchmarks.driver.BlockingCalls;
import io.fencegate.benchmarks.driver.LoadDriver;
import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.peers.load.LogLoad;
import io.fencegate.benchmarks.peers.server.FencegateServer;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.testbed.Testbed;
import io.fencegate.harness.Paired;
import java.io.IOException;
import java.util.List;

/** Reads a resource whose ten records are spread evenly over a long journal, and the same in an otherwise empty one. */
public final class SmallReadBenchmark extends LogBenchmark {
    private static final int RECORDS = 10;

    @Override
    List<Measure> measure(final Run run, final Testbed testbed) throws Exception {
        run.reportProgress("writing the history");
        final LoadDriver crowded = reader(testbed, history(run));
        final LoadDriver empty = reader(testbed, 0);
        run.reportProgress("reading");
        final Paired<Block> pairs =
                rounds(run).compare(() -> crowded.block(blockNs(run)), () -> empty.block(blockNs(run)));
        return List.of(Measure.ratio(
                "",
                "read of 10 records among " + history(run) + ", IPC, polling client, p50",
                Goal.atMost(2),
                pairs,
                Block::p50Us,
                new Measure.Names("long journal", "empty journal"),
                "us"));
    }

    private static LoadDriver reader(final Testbed testbed, final int otherRecords) throws IOException {
        final FencegateServer server = startServer(testbed);
        final LogLoad small = openLog(testbed, server, "small");
        final LogLoad other = openLog(testbed, server, "other");
        for (int i = 0; i < RECORDS; i++) {
            small.append();
            other.fill(otherRecords / RECORDS);
        }
        return BlockingCalls.driver(() -> small.read(RECORDS), 0);
    }
}
