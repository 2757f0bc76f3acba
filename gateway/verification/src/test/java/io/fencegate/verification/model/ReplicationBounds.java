package io.fencegate.verification.model;

import java.util.List;
import java.util.stream.Collectors;

/**
 * The bounds of one run of {@code Replication.tla}, which always has three members. Immutable.
 *
 * @param requests what clients may ask for: {@code write}, {@code open}, {@code read}, and {@code round} for a read without an entry
 * @param terms elections
 * @param entries that all leaders together append
 * @param crashes restarts of a member
 * @param wipes lost disks
 */
record ReplicationBounds(List<String> requests, int terms, int entries, int crashes, int wipes) {
    /** Bounds in which clients repeat one write, and no member crashes. */
    static ReplicationBounds ofWrites(final int terms, final int entries, final int wipes) {
        return new ReplicationBounds(List.of("write"), terms, entries, 0, wipes);
    }

    /** Like {@link #ofWrites}, but clients also open, and read without a log entry. */
    static ReplicationBounds ofRounds(final int terms, final int entries, final int wipes) {
        return new ReplicationBounds(List.of("write", "open", "round"), terms, entries, 0, wipes);
    }

    /** TLC's configuration, for the given invariants and with one rule left out. */
    String configuration(final String broken, final String invariants) {
        final String names = requests.stream().map(name -> '"' + name + '"').collect(Collectors.joining(", "));
        return """
                SPECIFICATION Spec
                CHECK_DEADLOCK FALSE
                SYMMETRY Symmetry
                INVARIANTS %s
                CONSTANTS
                    m1 = m1
                    m2 = m2
                    m3 = m3
                    Members = {m1, m2, m3}
                    Requests = {%s}
                    TermMax = %s
                    EntriesMax = %s
                    CrashesMax = %s
                    WipesMax = %s
                    Broken = "%s"
                """.formatted(invariants, names, terms, entries, crashes, wipes, broken);
    }
}
