package io.fencegate.sequencer;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The threads of a sequencer node in the order that cores are assigned, latency-critical threads first. */
public enum NodeThread {
    /** The Aeron media driver, which sends and receives messages. */
    DRIVER,
    /** The Aeron archive, which writes the log. */
    ARCHIVE,
    /** The consensus module, which runs Raft. */
    CONSENSUS,
    /** The lease state machine. */
    SERVICE,
    /** Maintenance: snapshots, log purging and credential reloads. */
    UPKEEP,
    /** Copies the leader's log to a node that has none. */
    COPY,
    /** Resolves the members' host names. */
    LOOKUP;

    /** The {@linkplain #label() labels} of all threads, in declaration order. */
    public static final List<String> LABELS =
            Stream.of(values()).map(NodeThread::label).toList();

    /** {@return the lower-case name used in settings} */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /**
     * Returns the thread's name, which fits the 15 characters shown by {@code top -H}.
     *
     * @param memberId the node's member ID
     * @return a name such as {@code seq-0-driver}
     */
    public String nameOf(final int memberId) {
        return "seq-" + memberId + "-" + label();
    }
}
