package io.fencegate.benchmarks.peers.jobs;

import io.fencegate.benchmarks.peers.PeersSize;
import io.fencegate.benchmarks.run.Transport;
import io.fencegate.benchmarks.testbed.Build;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Which jobs are measured, and for how long. Immutable.
 *
 * @param jobs their names
 * @param profiles of Fencegate's servers
 * @param transports of Fencegate's clients
 * @param blocks the peers, the payload length, and the number and length of the blocks that are counted
 * @param starts how often all processes of a job are started; 0 for each job's default
 * @param warmUpMax the longest warm-up of one system
 * @param otherBuilds of Fencegate, which are measured like peers
 */
public record JobsSize(
        List<String> jobs,
        List<String> profiles,
        List<Transport> transports,
        PeersSize blocks,
        int starts,
        Duration warmUpMax,
        List<Build> otherBuilds) {
    private static final int MANY_STARTS = 10;

    /** With the default blocks, a cold start then has 600 cycles. */
    static final int COLD_BLOCK_FACTOR = 6;

    /** Freezes the lists. */
    public JobsSize {
        jobs = List.copyOf(jobs);
        profiles = List.copyOf(profiles);
        transports = List.copyOf(transports);
        otherBuilds = List.copyOf(otherBuilds);
    }

    /** {@return the names of all jobs, in the order of the table} */
    public static List<String> allJobs() {
        return Stream.of(Job.ALL.stream().map(Job::name).toList(), OverheadJobs.NAMES, ClusterBenchmark.jobs())
                .flatMap(List::stream)
                .toList();
    }

    /** {@return the profiles that this machine has the cores for} */
    public static List<String> allProfiles() {
        return Runtime.getRuntime().availableProcessors() < 2 ? List.of("laptop") : List.of("laptop", "pinned");
    }

    int startsOf(final Job job) {
        if (starts > 0) {
            return starts;
        }
        return job.variant() == Job.Variant.WORST_START || job.load().isCold() ? MANY_STARTS : 1;
    }

    Duration warmUpMaxOf(final Job job) {
        return job.load().isCold() ? Duration.ZERO : warmUpMax;
    }

    long blockNsOf(final Job job) {
        return blocks.blockNs() * (job.load().isCold() ? COLD_BLOCK_FACTOR : 1);
    }
}
