package io.fencegate.benchmarks.measure;

import io.fencegate.harness.Paired;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/**
 * One row of the report. Immutable.
 *
 * @param id of its goal, such as {@code P1}, or empty
 * @param what was measured, in a few words
 * @param goal of the first figure
 * @param outcome whether the goal was met, or why it was not evaluated
 * @param figures the one that has the goal, then the absolute values; empty if failed or skipped
 * @param notes what the reader must know about the figures
 */
public record Measure(String id, String what, Goal goal, Outcome outcome, List<Figure> figures, List<String> notes) {
    /** Freezes the lists. */
    public Measure {
        figures = List.copyOf(figures);
        notes = List.copyOf(notes);
    }

    /**
     * Returns the row of a system divided by its baseline. The goal is evaluated only if all blocks were measured.
     *
     * @param value gives the figure of a block
     * @param unit of that figure
     */
    public static <T> Measure ratio(
            final String id,
            final String what,
            final Goal goal,
            final Paired<? extends T> pairs,
            final ToDoubleFunction<? super T> value,
            final Names names,
            final String unit) {
        final Supplier<List<Figure>> figures = () -> List.of(
                new Figure("ratio", pairs.ratio(value), ""),
                new Figure(names.subject(), pairs.subject(value), unit),
                new Figure(names.baseline(), pairs.baseline(value), unit));
        return ofPairs(id, what, goal, pairs, figures);
    }

    /** Returns the row of figures that need at least one pair of blocks. It is partial if pairs are missing. */
    public static Measure ofPairs(
            final String id,
            final String what,
            final Goal goal,
            final Paired<?> pairs,
            final Supplier<List<Figure>> figures) {
        if (pairs.isEmpty()) {
            return withoutBlocks(id, what, goal);
        }
        final Measure row = value(id, what, goal, figures.get().toArray(Figure[]::new));
        return pairs.isComplete()
                ? row
                : row.partial("stopped after blocks=" + pairs.subjects().size() + " of " + pairs.blocksWanted());
    }

    /** Returns the row of a measurement that was stopped before any block counted. */
    public static Measure withoutBlocks(final String id, final String what, final Goal goal) {
        return new Measure(
                id, what, goal, Outcome.PARTIAL, List.of(), List.of("stopped before the first pair of blocks"));
    }

    /** Returns the row of figures without a baseline. The goal applies to the first. */
    public static Measure value(final String id, final String what, final Goal goal, final Figure... figures) {
        return new Measure(id, what, goal, goal.evaluate(figures[0].spread().median()), List.of(figures), List.of());
    }

    /** Returns the row of a measurement that failed. The reason has fields of the form {@code name=value}. */
    public static Measure failed(final String id, final String what, final Goal goal, final String reason) {
        return new Measure(id, what, goal, Outcome.FAILED, List.of(), List.of(reason));
    }

    /** Returns the row of a measurement that cannot run here. The reason says what it needs. */
    public static Measure skipped(final String id, final String what, final Goal goal, final String reason) {
        return new Measure(id, what, goal, Outcome.SKIPPED, List.of(), List.of(reason));
    }

    /** Returns a copy with one more note. */
    public Measure withNote(final String note) {
        final List<String> more = new ArrayList<>(notes);
        more.add(note);
        return new Measure(id, what, goal, outcome, figures, more);
    }

    /** Returns a copy that is marked as incomplete, with a note on what is missing. */
    public Measure partial(final String note) {
        return new Measure(id, what, goal, Outcome.PARTIAL, figures, notes).withNote(note);
    }

    /** The names of a system under test and of its baseline, as the report prints them. */
    public record Names(String subject, String baseline) {
        public static final Names GATEWAY_AND_BASELINE = new Names("gateway", "floor");
    }
}
