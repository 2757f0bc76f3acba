package io.fencegate.app.audit;

import io.fencegate.app.output.Json;
import io.fencegate.core.grant.Verdict;
import io.fencegate.journal.JournalReport;
import io.fencegate.journal.recovery.JournalCorruptException;
import tools.jackson.databind.node.ObjectNode;

/**
 * Formats the result of a journal verification as text or JSON.
 *
 * <p>Thread-safe.
 */
public final class AuditReport {
    private AuditReport() {}

    /** Formats the report as one line. */
    public static String text(final JournalReport report) {
        final StringBuilder text = new StringBuilder(
                report.isIntact() ? "intact: checksums, positions, token order and sequences verified:" : "VIOLATED:");
        if (!report.isIntact()) {
            text.append(" file=").append(report.violation().file());
            text.append(" position=").append(report.violation().position());
            text.append(" reason: ").append(report.violation().reason()).append("; verified up to there:");
        }
        text.append(" records=").append(records(report));
        text.append(" generations=").append(report.generations());
        text.append(" resources=").append(report.resources());
        text.append(" fencesRaised=").append(report.fencesRaised());
        text.append(" writesAccepted=").append(report.writesAccepted());
        report.refusalsByVerdict()
                .forEach((code, count) -> text.append(" refused.")
                        .append(verdict(code))
                        .append('=')
                        .append(count));
        text.append(" syncedPosition=").append(report.syncedPosition());
        if (report.positionFirst() > 1) {
            text.append("; trimmed below position=").append(report.positionFirst());
        }
        if (report.torn() != null) {
            text.append("; this copy has a torn tail: file=")
                    .append(report.torn().file())
                    .append(" reason: ")
                    .append(report.torn().reason());
        }
        return text.toString();
    }

    static ObjectNode json(final JournalReport report) {
        final ObjectNode refusals = Json.object();
        report.refusalsByVerdict().forEach((code, count) -> refusals.put(verdict(code), count));
        final ObjectNode json = Json.object()
                .put("intact", report.isIntact())
                .put("journalId", String.format("%016x", report.journalId()))
                .put("records", records(report))
                .put("generations", report.generations())
                .put("resources", report.resources())
                .put("fencesRaised", report.fencesRaised())
                .put("writesAccepted", report.writesAccepted())
                .set("refused", refusals)
                .put("syncedPosition", report.syncedPosition());
        if (report.positionFirst() > 1) {
            json.put("trimmedBelow", report.positionFirst());
        }
        if (report.torn() != null) {
            json.set(
                    "torn",
                    location(
                            report.torn().file(),
                            report.torn().position(),
                            report.torn().reason()));
        }
        if (!report.isIntact()) {
            final JournalCorruptException violation = report.violation();
            json.set("violation", location(violation.file(), violation.position(), violation.reason()));
        }
        return json;
    }

    /** Returns the number of retained records, whose positions have no gaps. */
    private static long records(final JournalReport report) {
        return Math.max(0, report.positionLast() + 1 - report.positionFirst());
    }

    private static ObjectNode location(final String file, final long position, final String reason) {
        return Json.object().put("file", file).put("position", position).put("reason", reason);
    }

    /** Returns the name of a journaled verdict, or its code if this build does not know it. */
    static String verdict(final int code) {
        final Verdict verdict = Verdict.ofCode(code);
        return verdict == null ? "verdict" + code : verdict.name();
    }
}
