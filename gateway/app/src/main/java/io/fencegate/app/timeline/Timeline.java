package io.fencegate.app.timeline;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The holders, tenures, writes and refusals to draw. Its size is bounded, whatever the journal's length. */
final class Timeline {
    private static final int LANES_MAX = 400;
    private static final int LANES_ON_SCREEN = 12;
    private static final int RESOURCES_MAX = 400;

    final Names lanes = new Names("(other holders)", LANES_MAX);
    final Names resources = new Names("(other resources)", RESOURCES_MAX);
    final Layer tenures;
    final Layer writes;
    final Layer refusals;
    long firstNs = Long.MAX_VALUE;
    long lastNs = Long.MIN_VALUE;
    long records;
    long positionFirst = 1;
    boolean isDamaged;

    Timeline(final int tenuresMax, final int writesMax, final int refusalsMax) {
        tenures = new Layer(tenuresMax);
        writes = new Layer(writesMax);
        refusals = new Layer(refusalsMax);
    }

    /**
     * Returns the lanes that have an item, in the order of their first one. Among many, the refused ones come first.
     */
    List<Integer> usedLanes() {
        final List<Integer> all = Stream.of(tenures, writes, refusals)
                .flatMap(layer -> layer.items().stream())
                .sorted(Comparator.comparingLong(item -> item.startNs))
                .map(item -> item.lane)
                .distinct()
                .toList();
        return all.size() <= LANES_ON_SCREEN
                ? all
                : Stream.concat(refusals.items().stream().map(item -> item.lane), all.stream())
                        .distinct()
                        .toList();
    }

    /** Returns the warning that a drawing shows if records are missing, or else an empty string. */
    String warning() {
        if (isDamaged) {
            return "Incomplete: the backup is damaged or unfinished.";
        }
        return positionFirst > 1 ? "Incomplete: no records before position " + positionFirst + "." : "";
    }

    boolean isMerged() {
        return tenures.isMerged() || writes.isMerged() || refusals.isMerged();
    }

    static long count(final Layer layer) {
        return layer.items().stream().mapToLong(item -> item.count).sum();
    }
}
