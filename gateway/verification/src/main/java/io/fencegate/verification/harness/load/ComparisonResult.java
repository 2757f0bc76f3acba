package io.fencegate.verification.harness.load;

import io.fencegate.verification.harness.ResultLine;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/**
 * How a journal compares with its gateway's responses.
 *
 * @param records the journal's records
 * @param acknowledged the acknowledged writes
 * @param lost those of them that the journal lacks
 * @param repeated the writes that are stored twice
 * @param altered the writes that are stored although they were refused, or not as they were sent or acknowledged
 * @param inDoubt the writes without an outcome
 * @param fencesLost the acknowledged fences that the journal lacks
 * @param first the first violation, or null
 */
public record ComparisonResult(
        long records,
        long acknowledged,
        long lost,
        long repeated,
        long altered,
        long inDoubt,
        long fencesLost,
        String first) {
    /** Nothing was written yet. */
    public static final ComparisonResult NOTHING = new ComparisonResult(0, 0, 0, 0, 0, 0, 0, null);

    /** Returns the sum with another journal's result. */
    public ComparisonResult plus(final ComparisonResult other) {
        return new ComparisonResult(
                records + other.records,
                acknowledged + other.acknowledged,
                lost + other.lost,
                repeated + other.repeated,
                altered + other.altered,
                inDoubt + other.inDoubt,
                fencesLost + other.fencesLost,
                first == null ? other.first : first);
    }

    /** Returns this result with a violation that was found elsewhere. */
    public ComparisonResult broken(final String problem) {
        return plus(new ComparisonResult(0, 0, 0, 0, 0, 0, 0, problem));
    }

    /** Appends the counts to a line of output, and returns that line. */
    public ResultLine appendTo(final ResultLine line) {
        return line.with("records", records)
                .with("acknowledged", acknowledged)
                .with("lost", lost)
                .with("repeated", repeated)
                .with("altered", altered)
                .with("inDoubt", inDoubt)
                .with("fencesLost", fencesLost);
    }

    /** Returns whether there is no violation. */
    public boolean isKept() {
        return first == null;
    }

    /** Returns the first violation, if there is one. Only then is the journal asked for, which must be kept. */
    public List<String> violations(final Supplier<Path> keptJournal) {
        return isKept() ? List.of() : List.of(first + "; see: fencegate audit " + keptJournal.get());
    }
}
