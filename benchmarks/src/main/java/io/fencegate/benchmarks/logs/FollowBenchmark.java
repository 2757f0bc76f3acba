package io.fencegate.benchmarks.logs;

import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.peers.client.LoadProcess;
import io.fencegate.benchmarks.peers.load.LogLoad;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.testbed.Testbed;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The time from the start of a write to a follower's handler, against Redis's {@code XADD} and {@code XREAD BLOCK}. */
public final class FollowBenchmark extends LogBenchmark {
    /** One record at a time makes few calls, so the JIT compilers of client and server need this long on two cores. */
    private static final int WARM_UP_MS = 6_000;

    @Override
    List<Measure> measure(final Run run, final Testbed testbed) throws Exception {
        final String missing = RedisComparison.missing(testbed);
        if (missing != null) {
            return List.of(Measure.skipped(
                    "", "latency from write to follower, against Redis XREAD BLOCK", Goal.reported(), missing));
        }
        final LoadProcess redis = RedisComparison.startRedis(testbed);
        final Map<RedisComparison.LogClient, LogLoad> loads =
                RedisComparison.openLogs(testbed, startServer(testbed), subject -> subject);
        final long blockNs = blockNs(run);
        final long warmUpNs = TimeUnit.MILLISECONDS.toNanos(run.byEffort(20, WARM_UP_MS, WARM_UP_MS));
        run.reportProgress("warming up");
        for (final LogLoad load : loads.values()) {
            load.follow(warmUpNs, 0);
        }
        redis.block("follow", warmUpNs, 0);
        final List<Measure> rows = new ArrayList<>();
        for (final int rate : RATES) {
            final String what = "write to follower, p50, " + describeRate(rate);
            rows.addAll(new RedisComparison(what, Goal.atMost(0.25), Goal.atMost(1), "us")
                    .measure(
                            run,
                            loads,
                            load -> load.follow(blockNs, rate).p50Us(),
                            () -> redis.block("follow", blockNs, rate).p50Us()));
        }
        return rows;
    }
}
