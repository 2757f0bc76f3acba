package io.fencegate.benchmarks.peers.jobs;

import static io.fencegate.benchmarks.measure.Goal.atLeast;
import static io.fencegate.benchmarks.measure.Goal.atMost;
import static io.fencegate.benchmarks.measure.Goal.reported;

import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.peers.Metric;
import java.util.List;

/**
 * A timed load on three hosts. Immutable.
 *
 * @param commits the goal for the number of commits that one of Fencegate's calls or cycles awaits
 */
record ClusterJob(String name, JobLoad load, Metric metric, Goals goals, Goal commits) {
    static final String IDLE = "idle-replicated";
    static final String COST = "cost-replicated";

    /** The jobs of new processes. */
    static final List<ClusterJob> COLD = List.of(
            p50("everyday", JobLoad.EVERYDAY, new Goals(atMost(0.8), atMost(0.8), atMost(0.6)), reported()),
            p50("everyday-update", JobLoad.EVERYDAY_UPDATE, Goals.below(0.8, 1.05), atMost(3)));

    /** The latencies that follow the warm-up. */
    static final List<ClusterJob> LATENCIES = List.of(
            p50("write", JobLoad.WRITE, Goals.below(0.7, 0.7), atMost(1)),
            p50("read", JobLoad.READ, Goals.below(1, 1), atMost(0)),
            p50("single-call", JobLoad.SINGLE_CALL_FEW, new Goals(reported(), reported(), atMost(0.5)), reported()),
            p50("cycle", JobLoad.CYCLE, new Goals(atMost(0.8), atMost(1), atMost(0.9)), atMost(3)),
            p50("update", JobLoad.UPDATE, Goals.below(0.8, 1.05), atMost(3)),
            p50("no-wait", JobLoad.NO_WAIT, Goals.below(0.5, 0.7), atMost(2)),
            p50("new-cycle", JobLoad.NEW_CYCLE, Goals.NONE, reported()),
            p50("new-update", JobLoad.NEW_UPDATE, Goals.NONE, reported()),
            p50("new-no-wait", JobLoad.NEW_NO_WAIT, Goals.NONE, reported()));

    /** These come last, because they leave snapshots and write-back behind. */
    static final List<ClusterJob> RATES = List.of(
            rate("async", JobLoad.ASYNC_DEEP, new Goals(atLeast(30), atLeast(20), atLeast(20))),
            rate("large", JobLoad.LARGE, new Goals(atLeast(1.2), atLeast(1.2), atLeast(1.2))));

    /** One large write of each thread alone, or a full pipeline, can take as long as an ordinary block. */
    private static final int RATE_BLOCK_FACTOR = 3;

    /** The goals for Fencegate's figure divided by ZooKeeper's: over TLS, over TLS with delayed syncs, and over UDP. */
    record Goals(Goal tls, Goal tlsDelayed, Goal udp) {
        static final Goals NONE = new Goals(reported(), reported(), reported());

        static Goals below(final double ratio, final double delayedRatio) {
            return new Goals(atMost(ratio), atMost(delayedRatio), atMost(delayedRatio));
        }

        Goal of(final Clusters.Turn turn) {
            if (turn.client().link() == ClusterSize.Link.UDP) {
                return udp;
            }
            return turn.delay().isZero() ? tls : tlsDelayed;
        }
    }

    private static ClusterJob p50(final String name, final JobLoad load, final Goals goals, final Goal commits) {
        return new ClusterJob(name + "-replicated", load, Metric.P50, goals, commits);
    }

    private static ClusterJob rate(final String name, final JobLoad load, final Goals goals) {
        return new ClusterJob(name + "-replicated", load, Metric.RATE, goals, reported());
    }

    /** The rows of a cold job share the cycles for which a cluster counts as new. */
    long blockNs(final ClusterSize size) {
        final long blockNs = size.jobs().blocks().blockNs();
        if (load.isCold()) {
            return blockNs
                    * JobsSize.COLD_BLOCK_FACTOR
                    / (size.links().size() * size.syncDelays().size());
        }
        return metric == Metric.RATE ? blockNs * RATE_BLOCK_FACTOR : blockNs;
    }
}
