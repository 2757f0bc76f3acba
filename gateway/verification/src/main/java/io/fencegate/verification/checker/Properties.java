package io.fencegate.verification.checker;

import io.fencegate.verification.checker.fact.Calls;
import io.fencegate.verification.checker.fact.Checker;
import io.fencegate.verification.checker.fact.Findings;
import io.fencegate.verification.checker.fact.HistoryScope;
import io.fencegate.verification.checker.grant.Exclusion;
import io.fencegate.verification.checker.grant.Forgery;
import io.fencegate.verification.checker.grant.GrantOrder;
import io.fencegate.verification.checker.grant.Uniqueness;
import io.fencegate.verification.checker.live.Liveness;
import io.fencegate.verification.checker.log.AppendedRecords;
import io.fencegate.verification.checker.log.AtomicBatches;
import io.fencegate.verification.checker.log.CompleteReads;
import io.fencegate.verification.checker.log.StoredLogs;
import io.fencegate.verification.checker.log.TakeOvers;
import io.fencegate.verification.checker.record.CompleteJournal;
import io.fencegate.verification.checker.record.Durable;
import io.fencegate.verification.checker.record.ExactlyOnce;
import io.fencegate.verification.checker.record.FenceOrder;
import io.fencegate.verification.checker.record.MonotonicResponses;
import io.fencegate.verification.checker.record.ReportedFences;
import io.fencegate.verification.checker.record.SkippedOpens;
import io.fencegate.verification.history.History;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Holds a history to every property that can be checked in one pass over it: the one entry for simulator, system tests and
 * fault lab.
 *
 * <p>Pure functions; any thread.
 */
public final class Properties {
    private Properties() {}

    /**
     * Checks safety.
     *
     * @param history whole
     * @return what is broken, and how much was looked at
     * @throws IllegalArgumentException if a call ends that never began, or begins twice
     */
    public static Findings check(final History history) {
        final Findings findings = new Findings();
        Calls.tell(history, safety(HistoryScope.of(history), findings));
        return findings;
    }

    /**
     * Checks safety, and liveness once faults have stopped.
     *
     * @param history whole
     * @param boundNs within which an answer is due, in nanoseconds, longer than the longest wait that callers ask for
     * @return what is broken, and how much was looked at
     * @throws IllegalArgumentException if a call ends that never began, or begins twice
     */
    public static Findings check(final History history, final long boundNs) {
        return check(history, boundNs, new Findings());
    }

    /** Like {@link #check(History, long)}, but adds to earlier findings, and returns them. */
    public static Findings check(final History history, final long boundNs, final Findings findings) {
        final HistoryScope scope = HistoryScope.of(history);
        final List<Checker> checkers = safety(scope, findings);
        checkers.add(new Liveness(scope, boundNs, findings));
        Calls.tell(history, checkers);
        return findings;
    }

    /**
     * Checks safety for a history of real servers, which has the calls of every client and then the whole journal.
     *
     * @param hasKnownGrants selects the resources for S6, whose holders record the client ID of each acquire
     */
    public static Findings checkComplete(final History history, final Predicate<String> hasKnownGrants) {
        final Findings findings = new Findings();
        final HistoryScope scope = HistoryScope.of(history);
        final List<Checker> checkers = safety(scope, findings);
        checkers.removeIf(Forgery.class::isInstance);
        checkers.add(new CompleteJournal(scope, findings));
        checkers.add(new StoredLogs(findings));
        Calls.tell(history, checkers);

        final History known = new History(history.header());
        history.events().stream()
                .filter(event -> hasKnownGrants.test(event.resource()))
                .forEach(known::add);
        Calls.tell(known, List.of(new Forgery(scope, findings)));
        return findings;
    }

    /** Checks only S2 and one lease at a time, for a history whose gateways do not share one journal. */
    public static Findings checkGrants(final History history, final Findings findings) {
        Calls.tell(history, List.of(new GrantOrder(findings), new Exclusion(HistoryScope.of(history), findings)));
        return findings;
    }

    private static List<Checker> safety(final HistoryScope scope, final Findings findings) {
        final List<Checker> checkers = new ArrayList<>();
        checkers.add(new Uniqueness(scope, findings));
        checkers.add(new GrantOrder(findings));
        checkers.add(new Exclusion(scope, findings));
        checkers.add(new ReportedFences(scope, findings));
        checkers.add(new FenceOrder(scope, findings));
        checkers.add(new SkippedOpens(findings));
        checkers.add(new ExactlyOnce(scope, findings));
        checkers.add(new MonotonicResponses(scope, findings));
        checkers.add(new Durable(scope, findings));
        checkers.add(new Forgery(scope, findings));
        final AppendedRecords appended = new AppendedRecords(scope);
        checkers.add(appended);
        checkers.add(new CompleteReads(appended, findings));
        checkers.add(new TakeOvers(appended, findings));
        checkers.add(new AtomicBatches(appended, findings));
        return checkers;
    }
}
