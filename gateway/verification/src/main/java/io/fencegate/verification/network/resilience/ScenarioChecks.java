package io.fencegate.verification.network.resilience;

import io.fencegate.journal.JournalReport;
import io.fencegate.journal.JournalVerifier;
import io.fencegate.verification.checker.Properties;
import io.fencegate.verification.checker.fact.Findings;
import io.fencegate.verification.checker.fact.Property;
import io.fencegate.verification.harness.client.HistoryRecorder;
import io.fencegate.verification.harness.workload.FinalCheck;
import io.fencegate.verification.history.Event;
import io.fencegate.verification.history.EventKind;
import io.fencegate.verification.history.History;
import io.fencegate.verification.network.resilience.client.RemoteClient;
import io.fencegate.verification.network.resilience.client.Report;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The properties that must hold after every fault: S1 to S6, and what client A must have reported. Not thread-safe. */
final class ScenarioChecks {
    private static final double CPU_SHARE_MAX = 0.6;

    private final List<String> checked = new ArrayList<>();
    private final List<String> broken = new ArrayList<>();
    private final Scenario scenario;

    ScenarioChecks(final Scenario scenario) {
        this.scenario = scenario;
    }

    /** Returns the names of the properties that were checked. */
    List<String> checked() {
        return checked;
    }

    /** Returns the properties that did not hold, each with its details. */
    List<String> broken() {
        return broken;
    }

    /** Checks a scenario that has finished. */
    void checkFinished(final Outcome expected, final Outcome outcome, final History history) {
        check("it ended as it is to: " + expected, outcome == expected, "ended=" + outcome);
        checkOutcomesOfWrites();
        checkHistory(history);
        checkJournals();
        checkLease();
        checkQueue();
        checkWatch();
        checkCalls();
    }

    /** Records that a scenario did not finish. */
    void checkAborted(final String reason) {
        check("everything that was due happened", false, reason);
        checkOutcomesOfWrites();
    }

    /** An outcome that is repeated or out of order is reported as a disorder. */
    private void checkOutcomesOfWrites() {
        final long offered = scenario.count(EventKind.WRITE_CALLED);
        final long ended = scenario.count(EventKind.WRITE_ENDED);
        final List<Report> disorders =
                reportsOf(scenario.a()).filter(report -> report.is("disorder")).toList();
        check(
                "every offered write was told exactly once",
                disorders.isEmpty() && offered == ended,
                "offered=" + offered + " outcomes=" + ended + " disorders=" + disorders);
    }

    private void checkHistory(final History history) {
        final Findings findings = Properties.check(history);
        check(
                "S1 to S6 hold, and the journal has nothing that was told refused",
                findings.violations().isEmpty(),
                findings.violations().toString());
        final List<Property> unchecked = FinalCheck.unchecked(findings);
        check("none of these held because nothing was looked at", unchecked.isEmpty(), unchecked.toString());
    }

    private void checkJournals() {
        final Path current = scenario.deployment().journal();
        checkIntact(scenario.journal());
        if (!scenario.journal().equals(current)) {
            checkIntact(current);
            final List<Event> kept = writesIn(scenario.journal());
            final List<Event> now = writesIn(current);
            check(
                    "nothing was written to a gateway that went back",
                    Set.copyOf(kept).containsAll(now),
                    "kept=" + kept.size() + " now=" + now.size());
        }
    }

    private List<Event> writesIn(final Path journal) {
        return HistoryRecorder.recordsOf(journal, scenario.orders()::equals).stream()
                .filter(event -> event.kind() == EventKind.JOURNALED_WRITE)
                .toList();
    }

    private void checkIntact(final Path journal) {
        final JournalReport report = JournalVerifier.verify(journal);
        check(
                "the journal is intact: every checksum, and its fence log",
                report.isIntact(),
                String.valueOf(report.violation()));
    }

    private void checkLease() {
        final Set<Long> tokens = reportsOf(scenario.a())
                .filter(report -> scenario.orders().equals(report.text("resource"))
                        && report.text("token") != null
                        && !report.is("event"))
                .map(report -> report.number("token"))
                .collect(Collectors.toSet());
        check("A's token never changed", tokens.equals(Set.of(scenario.token())), "tokens=" + tokens);
        final long grants = reportsOf(scenario.b())
                .filter(report -> report.is("event", scenario.orders())
                        && report.text("kind").equals("GRANTED")
                        && report.text("holder").equals(scenario.a().clientId()))
                .count();
        check("A was granted its lease once: it never acquired it again by itself", grants <= 1, "grants=" + grants);
    }

    private void checkQueue() {
        final long ofA = grantedNs(scenario.a());
        final long ofC = grantedNs(scenario.c());
        check(
                "A kept its place in the queue, and got the lease that it waited for before C did",
                ofA != 0 && ofA - scenario.finishedNs() > 0 && (ofC == 0 || ofC - ofA > 0),
                "a=" + ofA + " c=" + ofC);
    }

    private long grantedNs(final RemoteClient client) {
        return client.find(scenario.startedNs(), report -> report.is("granted", scenario.queue()))
                .map(Report::atNs)
                .orElse(0L);
    }

    /** A's watch must report, in order, every event that B's does, unless it reports a gap. */
    private void checkWatch() {
        final List<Long> ofA = revisions(scenario.a());
        final boolean isRising = IntStream.range(1, ofA.size()).allMatch(i -> ofA.get(i) > ofA.get(i - 1));
        final boolean hasGap = reportsOf(scenario.a()).anyMatch(report -> report.is("gap"));
        final List<Long> missed = new ArrayList<>(revisions(scenario.b()));
        missed.removeIf(revision -> ofA.isEmpty() || revision < ofA.get(0) || revision > ofA.get(ofA.size() - 1));
        missed.removeAll(Set.copyOf(ofA));
        check(
                "A's watch told every event, or that it missed some; none twice",
                isRising && (hasGap || missed.isEmpty()),
                "events=" + ofA.size() + " rising=" + isRising + " gap=" + hasGap + " missed=" + missed);
    }

    private List<Long> revisions(final RemoteClient client) {
        return reportsOf(client)
                .filter(report -> report.is("event"))
                .map(report -> report.number("revision"))
                .toList();
    }

    private void checkCalls() {
        final List<Report> thrown = reportsOf(scenario.a())
                .filter(report -> report.is("threw") || report.is("failed") || report.is("watchRefused"))
                .toList();
        check("no call threw: everything was told", thrown.isEmpty(), thrown.toString());
        if (scenario.cpuShare() >= 0) {
            check(
                    "A's process waited, and did not spin",
                    scenario.cpuShare() < CPU_SHARE_MAX,
                    String.format(Locale.ROOT, "cores=%.2f", scenario.cpuShare()));
        }
    }

    private Stream<Report> reportsOf(final RemoteClient client) {
        return client.since(scenario.startedNs());
    }

    private void check(final String name, final boolean holds, final String details) {
        checked.add(name);
        if (!holds) {
            broken.add(name + " [" + details + "]");
        }
    }
}
