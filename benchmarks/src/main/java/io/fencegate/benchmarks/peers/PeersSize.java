package io.fencegate.benchmarks.peers;

import io.fencegate.benchmarks.run.Effort;
import io.fencegate.benchmarks.run.Run;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * How much of what is measured. Immutable.
 *
 * @param names of the peers, in the order of the table
 * @param profiles of Fencegate's servers
 * @param writers how many at a time, one line of the table each
 * @param rates writes a second of each writer, one line each; 0 for back to back
 * @param length bytes of a payload
 * @param warmups rounds that are not counted
 * @param rounds that are
 * @param blockNs how long one block of one system lasts
 * @param isQuickStartsOnly whether peers whose servers take their time to start are left out, and said to be
 */
public record PeersSize(
        List<String> names,
        List<String> profiles,
        List<Integer> writers,
        List<Integer> rates,
        int length,
        int warmups,
        int rounds,
        long blockNs,
        boolean isQuickStartsOnly) {
    /** Shortest payload: it bears two numbers. */
    public static final int LENGTH_MIN = 16;

    /** Longest payload. */
    public static final int LENGTH_MAX = 8192;

    /** Most writers at a time. */
    public static final int WRITERS_MAX = 64;

    private static final int LENGTH = 64;
    private static final int ROUNDS = 10;
    private static final List<Integer> RATES = List.of(0, 200);
    public static final List<String> PROFILES =
            Runtime.getRuntime().availableProcessors() < 2 ? List.of("laptop") : List.of("laptop", "pinned");

    /** A spinning server is stopped for several blocks in a row, which must stay well below Aeron's timeouts. */
    private static final double BLOCK_MAX_SECONDS = 0.5;

    /** Freezes the lists. */
    public PeersSize {
        names = List.copyOf(names);
        writers = List.copyOf(writers);
    }

    /** Returns the names of all peers, in the order of the table. */
    public static List<String> allNames() {
        return PeerSystems.names();
    }

    /** Returns the size for all peers at a run's effort. */
    static PeersSize of(final Run run) {
        return new PeersSize(
                allNames(),
                PROFILES,
                run.effort() == Effort.FULL ? List.of(1, 16) : List.of(1),
                RATES,
                LENGTH,
                run.byEffort(0, 2, 3),
                run.byEffort(2, ROUNDS, ROUNDS),
                TimeUnit.MILLISECONDS.toNanos(run.byEffort(50, 100, 500)),
                run.effort() == Effort.SMOKE);
    }

    /** Returns the size in which the counted blocks of each system and workload add up to {@code seconds}. */
    public static PeersSize of(
            final List<String> names, final List<Integer> writers, final int length, final double seconds) {
        final int rounds = Math.max(ROUNDS, (int) Math.ceil(seconds / BLOCK_MAX_SECONDS));
        final long blockNs = (long) (seconds * TimeUnit.SECONDS.toNanos(1)) / rounds;
        return new PeersSize(names, PROFILES, writers, RATES, length, ROUNDS, rounds, blockNs, false);
    }
}
