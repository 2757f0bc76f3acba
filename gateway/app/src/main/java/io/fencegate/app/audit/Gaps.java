package io.fencegate.app.audit;

import io.fencegate.app.cli.ExitCode;
import java.util.EnumSet;
import java.util.Set;

/** Prints the {@link Gap}s of one answer, and gives its exit code. Not thread-safe. */
final class Gaps {
    private final RowPrinter rows;
    private final Set<Gap.Reason> reasons = EnumSet.noneOf(Gap.Reason.class);
    private long unknownFirst;
    private long unknownCount;

    Gaps(final RowPrinter rows) {
        this.rows = rows;
    }

    void report(final Gap gap) {
        rows.add(gap);
        // A query that follows may find unknown senders without end.
        if (reasons.add(gap.reason()) || gap.reason() != Gap.Reason.SENDER_UNKNOWN) {
            rows.printNotice("incomplete: " + gap.message());
        }
    }

    /** Counts a record that is printed without its sender. */
    void onUnknownSender(final long position) {
        unknownFirst = unknownCount++ == 0 ? position : Math.min(unknownFirst, position);
    }

    /** Reports the unknown senders since the last call, if there were any. */
    void reportUnknownSenders() {
        if (unknownCount > 0) {
            report(new Gap(
                    Gap.Reason.SENDER_UNKNOWN,
                    unknownFirst,
                    unknownCount,
                    Gap.NO_TIME,
                    "the sender of some writes is damaged, or an earlier release has removed it"));
            unknownCount = 0;
        }
    }

    ExitCode exitCode() {
        return reasons.isEmpty() ? ExitCode.DONE : ExitCode.REFUSED;
    }
}
