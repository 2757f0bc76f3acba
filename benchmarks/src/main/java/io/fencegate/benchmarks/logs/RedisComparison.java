package io.fencegate.benchmarks.logs;

import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.peers.load.LogLoad;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.run.Transport;
import io.fencegate.harness.Paired;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/**
 * One measure against Redis, with a row for each subject. A block of Redis alternates with one block of every subject.
 *
 * @param what the start of each row's title
 * @param ipc the goal over IPC
 * @param udp the goal over UDP
 * @param unit of a block's value
 */
record RedisComparison(String what, Goal ipc, Goal udp, String unit) {
    /** Measures one block of Fencegate. */
    @FunctionalInterface
    interface Sampler {
        double sample(LogLoad load) throws Exception;
    }

    List<Measure> measure(
            final Run run, final Map<Testbed.LogClient, LogLoad> loads, final Sampler ours, final Callable<Double> redis)
            throws Exception {
        run.reportProgress(what);
        final Callable<List<Double>> round = () -> {
            final List<Double> values = new ArrayList<>();
            for (final LogLoad load : loads.values()) {
                values.add(ours.sample(load));
            }
            return values;
        };
        final Paired<List<Double>> pairs =
                LogBenchmark.turns(run).run(round, () -> Collections.nCopies(loads.size(), redis.call()));
        final List<Measure> rows = new ArrayList<>();
        for (final Testbed.LogClient subject : loads.keySet()) {
            final int index = rows.size();
            rows.add(Measure.ratio(
                    "",
                    what + ", " + subject,
                    subject.transport() == Transport.IPC ? ipc : udp,
                    pairs,
                    values -> values.get(index),
                    new Measure.Names("Fencegate", "Redis"),
                    unit));
        }
        return rows;
    }
}
