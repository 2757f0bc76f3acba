package io.fencegate.assembly.config;

/** The number of nodes in a sequencer or gateway cluster. It is odd, so that one side of a split is a majority. */
public enum ClusterSize {
    /** Tolerates no failed node. */
    ONE(1),
    /** Tolerates one failed node. */
    THREE(3),
    /** Tolerates two failed nodes. */
    FIVE(5);

    private final int count;

    ClusterSize(final int count) {
        this.count = count;
    }

    public int count() {
        return count;
    }

    /** Parses 1, 3 or 5. */
    static ClusterSize read(final String text) {
        for (final ClusterSize value : values()) {
            if (Integer.toString(value.count).equals(text)) {
                return value;
            }
        }
        throw new IllegalArgumentException("expected 1, 3 or 5");
    }
}
