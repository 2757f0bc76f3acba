package io.fencegate.sequencer;

import io.fencegate.cluster.config.ClusterThread;
import java.util.List;
import java.util.stream.Stream;

/** The threads of a sequencer node in the order that cores are assigned, latency-critical threads first. */
public enum NodeThread {
    /** The Aeron media driver, which sends and receives messages. */
    DRIVER(ClusterThread.DRIVER),
    /** The Aeron archive, which writes the log. */
    ARCHIVE(ClusterThread.ARCHIVE),
    /** The consensus module, which runs Raft. */
    CONSENSUS(ClusterThread.CONSENSUS),
    /** The lease state machine. */
    SERVICE(ClusterThread.SERVICE),
    /** Maintenance: snapshots, log purging and credential reloads. */
    UPKEEP(ClusterThread.MAINTENANCE),
    /** Copies the leader's log to a node that has none. */
    COPY(ClusterThread.COPY),
    /** Resolves the members' host names. */
    LOOKUP(ClusterThread.LOOKUP);

    /** The {@linkplain #label() labels} of all threads, in declaration order. */
    public static final List<String> LABELS =
            Stream.of(values()).map(NodeThread::label).toList();

    private final ClusterThread thread;

    NodeThread(final ClusterThread thread) {
        this.thread = thread;
    }

    static NodeThread of(final ClusterThread thread) {
        return Stream.of(values())
                .filter(candidate -> candidate.thread == thread)
                .findFirst()
                .orElseThrow();
    }

    /** {@return the lower-case name used in settings} */
    public String label() {
        return thread.label();
    }

    /**
     * Returns the thread's name, which fits the 15 characters shown by {@code top -H}.
     *
     * @param memberId the node's member ID
     * @return a name such as {@code seq-0-driver}
     */
    public String nameOf(final int memberId) {
        return SequencerConfig.ROLE.threadName(memberId, thread);
    }
}
