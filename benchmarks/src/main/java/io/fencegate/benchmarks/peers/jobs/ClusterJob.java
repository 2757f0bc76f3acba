package io.fencegate.benchmarks.peers.jobs;

import static io.fencegate.benchmarks.measure.Goal.atLeast;
import static io.fencegate.benchmarks.measure.Goal.atMost;
import static io.fencegate.benchmarks.measure.Goal.reported;

import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.peers.Metric;
import java.util.List;

/** A timed load on three hosts. Its goals are for Fencegate's figure divided by ZooKeeper's. Immutable. */
record ClusterJob(String name, JobLoad load, Metric metric, Goal tlsGoal, Goal udpGoal) {
    static final String IDLE = "idle-replicated";
    static final String COST = "cost-replicated";
    static final ClusterJob EVERYDAY = p50("everyday-replicated", JobLoad.EVERYDAY, atMost(0.8), atMost(0.6));
    static final ClusterJob WRITE = p50("write-replicated", JobLoad.WRITE, atMost(0.7), atMost(0.7));
    static final ClusterJob SINGLE_CALL =
            p50("single-call-replicated", JobLoad.SINGLE_CALL_FEW, reported(), atMost(0.5));
    static final ClusterJob CYCLE = p50("cycle-replicated", JobLoad.CYCLE, atMost(1), atMost(0.9));
    static final ClusterJob LARGE =
            new ClusterJob("large-replicated", JobLoad.LARGE, Metric.RATE, atLeast(1.2), atLeast(1.2));

    /** The jobs that follow the warm-up. */
    static final List<String> WARM = List.of(WRITE.name, SINGLE_CALL.name, CYCLE.name, COST, LARGE.name);

    /** One large write of each thread alone can take as long as an ordinary block. */
    private static final int LARGE_BLOCK_FACTOR = 3;

    private static ClusterJob p50(final String name, final JobLoad load, final Goal tlsGoal, final Goal udpGoal) {
        return new ClusterJob(name, load, Metric.P50, tlsGoal, udpGoal);
    }

    Goal goal(final ClusterSize.Link link) {
        return link == ClusterSize.Link.TLS ? tlsGoal : udpGoal;
    }

    /** The rows of a cold job share the cycles for which a cluster counts as new. */
    long blockNs(final ClusterSize size) {
        final long blockNs = size.jobs().blocks().blockNs();
        if (load.isCold()) {
            return blockNs
                    * JobsSize.COLD_BLOCK_FACTOR
                    / (size.links().size() * size.syncDelays().size());
        }
        return load == JobLoad.LARGE ? blockNs * LARGE_BLOCK_FACTOR : blockNs;
    }
}
