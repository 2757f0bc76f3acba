package io.fencegate.benchmarks.peers.jobs;

import io.fencegate.benchmarks.driver.Block;
import io.fencegate.benchmarks.peers.jobs.Clusters.Client;
import io.fencegate.benchmarks.peers.jobs.Clusters.Turn;
import java.io.IOException;
import java.time.Duration;

/**
 * Counts the commits that a job awaits one after the other, in any system. Every sync is delayed by far more than the
 * rest of the job takes, so the count is the number of whole delays in the median latency. One thread.
 */
record AwaitedCommits(Clusters clusters, ClusterResults results) {
    private static final Duration DELAY = Duration.ofMillis(40);
    private static final Duration BLOCK = Duration.ofMillis(1500);

    /** Leaves time for a commit that the job starts but does not await. */
    private static final int RATE = 4;

    /** Call it while the job's clients are connected. */
    void count(final ClusterJob job) throws IOException {
        for (final Client client : clusters.clients()) {
            clusters.begin(new Turn(client, DELAY));
            final Block block = client.system()
                    .measure(job.load().command(), BLOCK.toNanos(), RATE)
                    .block();
            results.add(
                    job.name() + ": commits awaited over " + client.link(),
                    "",
                    job.commits(),
                    client.cluster().name(),
                    Math.floorDiv(block.histogram().getValueAtPercentile(50), DELAY.toNanos()));
        }
    }
}
