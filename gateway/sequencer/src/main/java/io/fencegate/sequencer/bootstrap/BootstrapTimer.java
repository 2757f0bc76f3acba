package io.fencegate.sequencer.bootstrap;

import io.aeron.cluster.service.Cluster;

/**
 * Timers whose IDs carry a value from a node's configuration into the log. Only the leader's timers fire, and every
 * node then receives the ID. These IDs are negative; those of the tick timer are positive.
 * <pre>
 *    63       62         61                                   0
 *   +--------+----------+-------------------------------------+
 *   |   1    |  kind    |  value                              |
 *   +--------+----------+-------------------------------------+
 * </pre>
 *
 * <p>Used on the service thread.
 */
public enum BootstrapTimer {
    /** Carries the upper bits of the first seal key's fingerprint. */
    KEY(0),
    /** Carries the digest of the bootstrap configuration plus the grant delay. Commands are refused until it fires. */
    CONFIG(1);

    static final int VALUE_BITS = 62;

    private static final long VALUE_MASK = ~0L >>> (Long.SIZE - VALUE_BITS);

    private final long idPrefix;

    BootstrapTimer(final long kind) {
        idPrefix = Long.MIN_VALUE | kind << VALUE_BITS;
    }

    /** Returns the kind of a timer, or null if it is not a bootstrap timer. */
    public static BootstrapTimer of(final long timerId) {
        if (timerId >= 0) {
            return null;
        }
        return (timerId & ~VALUE_MASK) == KEY.idPrefix ? KEY : CONFIG;
    }

    /** Returns the timer ID that carries a value's lower 62 bits. */
    long id(final long value) {
        return idPrefix | value & VALUE_MASK;
    }

    /** Returns the value that a timer ID carries. */
    static long value(final long timerId) {
        return timerId & VALUE_MASK;
    }

    static void schedule(final Cluster cluster, final long timerId, final long deadlineMs) {
        while (!cluster.scheduleTimer(timerId, deadlineMs)) {
            cluster.idleStrategy().idle();
        }
    }

    static void cancel(final Cluster cluster, final long timerId) {
        while (!cluster.cancelTimer(timerId)) {
            cluster.idleStrategy().idle();
        }
    }
}
