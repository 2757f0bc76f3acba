package io.fencegate.verification.harness.load;

import io.fencegate.verification.harness.ResultLine;

/**
 * What a journal holds of what its gateway had said. Immutable.
 *
 * @param records of the journal
 * @param acknowledged writes of which an answer said that they are kept
 * @param lost of these, those that the journal does not hold
 * @param repeated writes that stand there a second time
 * @param altered writes that stand there otherwise than they were sent or told, or were told refused
 * @param inDoubt writes of which nobody was told what became of them
 * @param fencesLost fences that were told of, and that the journal does not know
 * @param first the first thing that is wrong, in words; null where nothing is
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

    /** Both together. @param other of another journal @return the sum */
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

    /** Something else is wrong than the journal tells. @param words what it is @return this, and not kept */
    public ComparisonResult broken(final String words) {
        return plus(new ComparisonResult(0, 0, 0, 0, 0, 0, 0, words));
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

    /** Whether everything is there that had to survive. @return false if anything at all is wrong */
    public boolean isKept() {
        return first == null;
    }
}
