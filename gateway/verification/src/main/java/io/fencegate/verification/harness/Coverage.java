package io.fencegate.verification.harness;

import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Counts what a run has exercised, so that one that did nothing cannot pass for a test. Thread-safe.
 *
 * @param <E> the cases, whose {@code toString} is their name in a summary
 */
public final class Coverage<E extends Enum<E>> {
    private final AtomicLongArray counts;

    /** Starts every case at 0. */
    public Coverage(final Class<E> cases) {
        counts = new AtomicLongArray(cases.getEnumConstants().length);
    }

    /** Counts a case once. */
    public void add(final E met) {
        add(met, 1);
    }

    /** Counts a case several times. */
    public void add(final E met, final long times) {
        counts.addAndGet(met.ordinal(), times);
    }

    /** Returns how often a case was met. */
    public long count(final E met) {
        return counts.get(met.ordinal());
    }

    /** Returns those of the cases that were never met. */
    public List<E> missing(final Set<E> required) {
        return required.stream().filter(each -> count(each) == 0).toList();
    }

    /** Appends the counts of some cases to a line of output, and returns that line. */
    public ResultLine appendTo(final ResultLine line, final Set<E> cases) {
        cases.forEach(each -> line.with(each.toString(), count(each)));
        return line;
    }
}
