package io.fencegate.benchmarks.peers.jobs;

import java.time.Duration;
import java.util.List;

/**
 * What is measured on three hosts. Immutable.
 *
 * @param jobs their names, the peers and the blocks
 * @param links how clients connect
 * @param syncDelays what is added to every sync
 */
public record ClusterSize(JobsSize jobs, List<Link> links, List<Duration> syncDelays) {
    /** How clients connect. Beside Fencegate's UDP, a peer uses TCP without TLS. */
    public enum Link {
        TLS,
        UDP
    }

    boolean has(final String job) {
        return jobs.jobs().contains(job);
    }

    boolean delaysSyncs() {
        return !syncDelays.stream().allMatch(Duration::isZero);
    }

    int starts() {
        return Math.max(1, jobs.starts());
    }

    /** Returns the time for which one system is measured for a row. */
    Duration rowTime() {
        return jobs.blocks().rowTime();
    }
}
