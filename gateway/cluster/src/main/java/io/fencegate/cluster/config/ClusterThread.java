package io.fencegate.cluster.config;

import java.util.List;
import java.util.stream.Stream;

/** The threads of a cluster node, in the order in which cores are assigned: latency-critical threads first. */
public enum ClusterThread {
    /** The Aeron media driver. */
    DRIVER("driver"),
    /** The Aeron archive, which writes the log. */
    ARCHIVE("archive"),
    /** The consensus module, which runs Raft. */
    CONSENSUS("consensus"),
    /** The hosted service. */
    SERVICE("service"),
    /** Membership, snapshots and log purging. */
    MAINTENANCE("upkeep"),
    /** Copies the leader's log to a node that has none. */
    COPY("copy"),
    /** Resolves the members' host names. */
    LOOKUP("lookup");

    /** The labels of all threads, in declaration order. */
    public static final List<String> LABELS =
            Stream.of(values()).map(ClusterThread::label).toList();

    private final String label;

    ClusterThread(final String label) {
        this.label = label;
    }

    /** {@return the name used in settings and thread names} */
    public String label() {
        return label;
    }
}
