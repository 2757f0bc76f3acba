package io.fencegate.cluster.config;

/**
 * The names by which a hosted service appears to operators.
 *
 * @param name used in messages and counter labels, and as the prefix of settings such as {@code sequencer.members}
 * @param threadPrefix starts each thread's name; up to three characters keep it within the 15 that {@code top -H} shows
 */
public record ClusterRole(String name, String threadPrefix) {
    /** {@return a thread's name, such as {@code seq-0-driver}} */
    public String threadName(final int memberId, final ClusterThread thread) {
        return threadPrefix + "-" + memberId + "-" + thread.label();
    }
}
