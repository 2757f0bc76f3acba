package io.fencegate.benchmarks.logs;

import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.peers.client.LoadProcess;
import io.fencegate.benchmarks.peers.server.FencegateServer;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.testbed.Testbed;
import java.util.List;

/** Reads a whole log of plain writes, against Redis's {@code XRANGE}. A block is one read. */
public final class CatchUpBenchmark extends LogBenchmark {
    private static final String RESOURCE = "history";

    @Override
    List<Measure> measure(final Run run, final Testbed testbed) throws Exception {
        final String missing = RedisComparison.missing(testbed);
        if (missing != null) {
            return List.of(
                    Measure.skipped("", "read of a million records, against Redis XRANGE", Goal.reported(), missing));
        }
        run.reportProgress("writing the history");
        final int records = run.byEffort(2_500, 1_000_000, 1_000_000);
        final LoadProcess redis = RedisComparison.startRedis(testbed);
        redis.call("fill " + records);
        final FencegateServer server = startServer(testbed);
        openLog(testbed, server, RESOURCE).fill(records);
        return new RedisComparison(
                        "catch-up over " + records + " records", Goal.atLeast(3), Goal.atLeast(1), "records/s")
                .measure(
                        run,
                        RedisComparison.openLogs(testbed, server, subject -> RESOURCE),
                        load -> records * 1e9 / load.read(records),
                        () -> records * 1e9 / Long.parseLong(redis.call("read " + records)));
    }
}
