package io.fencegate.benchmarks.epsilon;

import io.fencegate.benchmarks.measure.Figure;
import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;

/**
 * How the writes to a gateway without garbage collection ended. Immutable.
 *
 * @param kind why they ended
 * @param wanted the writes to attempt
 * @param acknowledged the writes with a checked response
 * @param heapAtFirst the heap in use after a tenth of the writes, if it was logged
 * @param heapAtEnd the heap in use at the end, if it was logged
 * @param words the last output of a gateway that died
 */
record EpsilonResult(
        Kind kind, long wanted, long acknowledged, OptionalLong heapAtFirst, OptionalLong heapAtEnd, String words) {
    /** Writes that a gateway must take. */
    static final long GOAL = 50_000_000;

    /** Part of the writes after which warm-up is over. */
    static final int FIRST_PART = 10;

    private static final String ID = "P6";
    private static final String WHAT = "writes to a gateway process under EpsilonGC, heap " + EpsilonGateway.HEAP_MIB
            + " MiB, IPC, 64 B, pipelined";
    private static final double MIB = 1 << 20;

    /** Why no more were written. */
    enum Kind {
        /** All that were wanted are acknowledged. */
        REACHED,
        /** The user stopped the run. */
        STOPPED,
        /** The gateway's heap was full. */
        OUT_OF_MEMORY,
        /** The gateway ended for another reason. */
        DIED
    }

    /** Returns the row of a run that did not start for lack of disk space. */
    static Measure refused(final String reason) {
        return Measure.failed(ID, WHAT, Goal.atLeast(GOAL), reason);
    }

    /** The row: met only if all the writes of the goal were tried and acknowledged. */
    Measure row() {
        final Figure[] figures = figures().toArray(new Figure[0]);
        return switch (kind) {
            case REACHED ->
                wanted >= GOAL
                        ? Measure.value(ID, WHAT, Goal.atLeast(GOAL), figures)
                        : Measure.value(ID, WHAT, Goal.reported(), figures)
                                .withNote(String.format(
                                        Locale.ROOT, "not tried to the goal: tried=%,d goal=%,d", wanted, GOAL));
            case STOPPED ->
                Measure.value(ID, WHAT, Goal.atLeast(GOAL), figures)
                        .partial(String.format(Locale.ROOT, "stopped after writes=%,d of %,d", acknowledged, wanted));
            case OUT_OF_MEMORY ->
                Measure.value(ID, WHAT, Goal.atLeast(GOAL), figures).withNote("the gateway's heap was full: " + words);
            case DIED ->
                Measure.failed(
                        ID, WHAT, Goal.atLeast(GOAL), "the gateway died: answered=" + acknowledged + "; " + words);
        };
    }

    private List<Figure> figures() {
        final List<Figure> figures = new ArrayList<>();
        figures.add(new Figure("acknowledged", acknowledged, "writes"));
        if (heapAtEnd.isPresent()) {
            figures.add(new Figure("heap at the end", heapAtEnd.getAsLong() / MIB, "MiB"));
        }
        final long later = acknowledged - wanted / FIRST_PART;
        if (heapAtEnd.isPresent() && heapAtFirst.isPresent() && later > 0) {
            final double grown = heapAtEnd.getAsLong() - heapAtFirst.getAsLong();
            figures.add(new Figure("heap per million writes after the first tenth", grown / MIB * 1e6 / later, "MiB"));
        }
        return figures;
    }
}
