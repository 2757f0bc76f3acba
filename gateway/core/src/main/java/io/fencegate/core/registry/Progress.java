package io.fencegate.core.registry;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * How far a partition's journal has got, as its servers have reported. Immutable.
 *
 * @param reports one for each of {@link #MEMBERS_MAX} members; a single gateway is member 0
 * @param tokenHighest the highest token that this journal, or one that it has replaced, has fenced with
 */
public record Progress(List<Report> reports, long tokenHighest) {
    /** The most members that a gateway has. */
    public static final int MEMBERS_MAX = 5;

    /** Of a partition whose servers have not reported. */
    public static final Progress NONE = new Progress(Collections.nCopies(MEMBERS_MAX, Report.NONE), 0);

    /** Throws {@link IllegalArgumentException} unless there are {@link #MEMBERS_MAX} reports. */
    public Progress {
        if (reports.size() != MEMBERS_MAX) {
            throw new IllegalArgumentException("expected a report for each member: reports=" + reports.size());
        }
        reports = List.copyOf(reports);
    }

    /** {@return whether a server of the registered journal has reported} */
    public boolean hasReports() {
        return !reports.equals(NONE.reports);
    }

    /** Returns the highest position that any server has reported, or 0. */
    public long positionHighest() {
        return reports.stream().mapToLong(Report::position).max().orElse(0);
    }

    Progress with(final int member, final Report report, final long token) {
        final List<Report> changed = new ArrayList<>(reports);
        changed.set(member, report);
        return new Progress(changed, Math.max(tokenHighest, token));
    }

    /** A replacement's servers have not reported, but must still refuse the tokens that were fenced. */
    Progress ofReplacement() {
        return new Progress(NONE.reports, tokenHighest);
    }

    /**
     * A split's child carries its stopped parent's stamps, but may lack the name that had the highest token. That token
     * matters only if the children come from a replacement, whose floor must be above it.
     */
    Progress ofChild(final boolean isReplaced) {
        return new Progress(
                reports.stream()
                        .map(report -> new Report(report.stamp(), report.place(), report.position(), 0))
                        .toList(),
                isReplaced ? tokenHighest : 0);
    }
}
