package io.fencegate.verification.network.resilience;

import io.fencegate.verification.network.resilience.client.Report;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Summarises what client A reported from the injection of a fault on. */
record ClientTimeline(Scenario scenario) {
    private static final double NS_PER_S = 1e9;

    /** Longer than the time between two undisturbed writes or events. */
    private static final long UNINTERRUPTED_NS = TimeUnit.MILLISECONDS.toNanos(500);

    Outcome outcome() {
        final String stopReason =
                first("stopped").map(report -> report.text("reason")).orElse("");
        if (stopReason.equals("GATEWAY_WENT_BACK")) {
            return Outcome.WENT_BACK;
        }
        if (stopReason.equals("ACKNOWLEDGED_WRITES_LOST")) {
            return Outcome.WRITES_LOST;
        }
        if (first("inDoubt").isPresent()) {
            return Outcome.IN_DOUBT;
        }
        if (first("lost").isPresent()) {
            return Outcome.LEASE_LOST;
        }
        return switch (stopReason) {
            case "" -> scenario.resumedFromNs() == 0 ? Outcome.NONE : Outcome.RESUMED;
            case "TIMED_OUT" -> Outcome.TIMED_OUT;
            default -> Outcome.REFUSED;
        };
    }

    /** Returns each kind of report once, with its count and the seconds from the injection to its first occurrence. */
    List<String> lines() {
        final Map<String, List<Report>> byText = scenario.a()
                .since(scenario.injectedNs())
                .filter(report -> scenario.finishedNs() == 0 || report.atNs() - scenario.finishedNs() < 0)
                .collect(Collectors.groupingBy(this::describe, LinkedHashMap::new, Collectors.toList()));
        byText.remove("");
        final List<String> lines = new ArrayList<>();
        byText.forEach((text, reports) -> lines.add(String.format(
                Locale.ROOT,
                "%s%s +%.2f s",
                text,
                reports.size() > 1 ? " (" + reports.size() + ")" : "",
                (reports.get(0).atNs() - scenario.injectedNs()) / NS_PER_S)));
        if (!scenario.remark().isEmpty()) {
            lines.add(scenario.remark());
        }
        return lines;
    }

    /** Returns how long writes, lease and watch took to resume, or the writer to report a failure. */
    String recoveryTime() {
        if (outcome() != Outcome.RESUMED) {
            return "told "
                    + delay(scenario.a()
                            .find(scenario.injectedNs(), report -> report.is("stopped", scenario.orders())));
        }
        return "writes " + resumption("accepted", scenario.orders(), "connectionLost")
                + ", lease " + resumption("renewed", scenario.orders(), "")
                + ", watch " + resumption("event", scenario.pulse(), "gap");
    }

    /** A report that comes before the interruption was in flight, and does not show a resumption. */
    private String resumption(final String word, final String resource, final String interruption) {
        final long fromNs = scenario.a()
                .find(scenario.resumedFromNs(), report -> report.is(interruption))
                .map(Report::atNs)
                .orElse(scenario.resumedFromNs());
        final Optional<Report> resumed = scenario.a().find(fromNs, report -> report.is(word, resource));
        final boolean isUninterrupted = scenario.isMeasuredFromInjection()
                && resumed.isPresent()
                && resumed.get().atNs() - scenario.resumedFromNs() < UNINTERRUPTED_NS;
        return isUninterrupted ? "went on" : delay(resumed);
    }

    private String delay(final Optional<Report> report) {
        return report.map(found ->
                        String.format(Locale.ROOT, "%.2f s", (found.atNs() - scenario.measuredFromNs()) / NS_PER_S))
                .orElse("never");
    }

    private Optional<Report> first(final String word) {
        return scenario.a().find(scenario.startedNs(), report -> report.is(word, scenario.orders()));
    }

    /** Returns an empty text for a report that the timeline omits. */
    private String describe(final Report report) {
        return switch (report.word()) {
            case "connectionLost" -> "writer: connection lost";
            case "resumed" -> "writer: resumed";
            case "stopped" -> "writer: stopped, " + report.text("reason");
            case "notTaken" -> "offer: not taken, " + report.text("code");
            case "refused" -> "write refused, " + report.text("verdict") + by(report.text("fenceClientId"));
            case "inDoubt" -> "write in doubt" + by(report.text("fenceClientId"));
            case "timedOut" -> "write timed out";
            case "danger" -> "lease: in danger";
            case "unconfirmed" -> "lease: unconfirmed";
            case "lost" -> "lease: lost, " + report.text("end") + by(report.text("currentHolder"));
            case "gap" -> "watch: gap";
            case "watching" -> "watch: resumed";
            case "threw", "failed", "watchRefused" -> report.word() + ": " + report.text("reason");
            case "renewed" -> "lease: renewed";
            case "accepted" -> "writes accepted";
            default -> "";
        };
    }

    private String by(final String clientId) {
        if (clientId.equals(scenario.b().clientId())) {
            return ", by B";
        }
        return clientId.equals("0000000000000000") ? "" : ", by " + clientId;
    }
}
