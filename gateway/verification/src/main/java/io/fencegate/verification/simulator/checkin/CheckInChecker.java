package io.fencegate.verification.simulator.checkin;

import io.fencegate.core.checkin.CheckInSession;
import io.fencegate.core.checkin.CheckInSession.Phase;
import io.fencegate.core.checkin.CheckInState;
import io.fencegate.core.checkin.Intent;
import io.fencegate.core.checkin.Objection;
import io.fencegate.core.registry.CheckIn;
import io.fencegate.core.registry.JournalEntry;
import io.fencegate.core.registry.Report;
import io.fencegate.core.registry.Standing;
import io.fencegate.verification.checker.fact.Findings;
import io.fencegate.verification.simulator.environment.FaultCounters;
import io.fencegate.verification.simulator.environment.FaultKind;
import io.fencegate.verification.simulator.environment.Scheduler;
import io.fencegate.verification.simulator.gateway.JournalSummary;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Checks who is accepted and who is refused, with the properties of {@code CheckIn.tla}. {@link FenceChecker} checks S3.
 *
 * <ul>
 *   <li>The only directory is never refused.
 *   <li>A refusal that says that fences may be missing ends only with a new floor, or with {@code --floor 0}.
 *   <li>A start does not displace a server that checks in, unless {@code init} has said so.
 *   <li>Of two copies, only one goes on reporting.
 * </ul>
 *
 * <p>A response may be old, so a call is compared only with what had been observed before it was sent. One thread.
 */
public final class CheckInChecker {
    private static final long NEVER = Long.MAX_VALUE;
    private static final long SILENCE_NS = 6_000_000_000L;

    /** Two late check-ins of a killed server, after the one that was seen first, look like a live one's. */
    private static final int CHECK_INS_OF_LIVE = 3;

    private final Scheduler scheduler;
    private final FaultCounters counters;
    private final FenceChecker fences;
    private final EarlierTickets tickets;
    private final List<Run> runs = new ArrayList<>();
    private boolean hasDirectoryFaults;
    private String violation;

    /** One run of a gateway's process. */
    static final class Run {
        final SiteDirectory directory;

        /** The count of its last stamp that the sequencer has accepted. */
        long countReported;

        private final long place;
        private final Set<Long> foreignCheckInsMs = new HashSet<>();
        private boolean hasEnded;
        private Call reported;
        private long reportedNs;
        private long displacedNs = NEVER;

        private Run(final SiteDirectory directory, final long place) {
            this.directory = directory;
            this.place = place;
        }
    }

    /**
     * A request, and what was known when it was sent.
     *
     * @param state in the directory
     * @param journal of the directory
     * @param fences what gateways had acknowledged and reported
     */
    record Call(
            Run run,
            CheckIn request,
            long sentNs,
            CheckInState state,
            JournalSummary journal,
            FenceChecker.Past fences) {}

    /** Creates a checker that reads the sequencer's faults from the counters, and adds S3 to the findings. */
    public CheckInChecker(final Scheduler scheduler, final FaultCounters counters, final Findings findings) {
        this.scheduler = scheduler;
        this.counters = counters;
        fences = new FenceChecker(counters, findings);
        tickets = new EarlierTickets(findings);
    }

    EarlierTickets tickets() {
        return tickets;
    }

    /** {@return a description of the first violation of another property than S3, or null} */
    public String violation() {
        return violation;
    }

    /** From now on there may be a reason for a refusal. */
    public void onDirectoryFault() {
        hasDirectoryFaults = true;
    }

    /** {@return whether every fence that a directory's gateway has acknowledged is covered by the last report} */
    public boolean isReported(final SiteDirectory directory) {
        return fences.isReported(directory);
    }

    Run onStart(final SiteDirectory directory, final long place) {
        final Run run = new Run(directory, place);
        runs.add(run);
        return run;
    }

    void onEnd(final Run run) {
        run.hasEnded = true;
    }

    void onOpened(final SiteDirectory directory, final String resource, final long token) {
        fences.onOpened(directory, resource, token);
    }

    void onDeclaredIntact(final SiteDirectory directory) {
        if (directory.refusedAs == Objection.ROLLED_BACK) {
            directory.refusedAs = null;
        }
    }

    void onServing(final Run run) {
        if (run.directory.refusedAs != null) {
            report("a refused directory is accepted again without a new floor: refusal=" + run.directory.refusedAs);
        }
    }

    Call onRequest(final Run run, final CheckIn request, final JournalSummary journal) {
        return new Call(
                run,
                request,
                scheduler.nowNs(),
                run.directory.state,
                journal,
                fences.onRequest(run.directory, request, journal));
    }

    void onFloor(final Call look, final Standing standing, final long floor) {
        fences.onFloor(
                look, standing, floor, scheduler.wallClockMs() - (scheduler.nowNs() - look.sentNs()) / 1_000_000 - 1);
        look.run().directory.refusedAs = null;
    }

    /** Called after the session has taken the response. */
    void onResponse(
            final Call call, final Standing standing, final CheckInSession session, final JournalSummary journal) {
        final Run run = call.run();
        final Report last = standing.progress().reports().get(0);
        if (last.place() != run.place) {
            run.foreignCheckInsMs.add(last.seenMs());
        }
        if (call.request().isReport() && !standing.outcome().isRefusal()) {
            fences.onReported(call, standing, journal);
            run.countReported = call.request().next().count();
            if (session.phase() == Phase.REPORTING) {
                onReporting(call);
            }
        } else if (session.phase() == Phase.REFUSED) {
            onRefused(run, session.refusal().objection());
        } else if (session.phase() == Phase.ACCEPTED) {
            onServing(run);
            fences.onAccepted(call, standing, journal);
            checkDisplaced(call, standing, last);
        }
    }

    private void onRefused(final Run run, final Objection objection) {
        if (objection != Objection.OVERLAP) {
            counters.count(FaultKind.valueOf("REFUSED_" + objection));
        }
        if (objection != Objection.IN_USE && objection != Objection.UNREGISTERED) {
            run.directory.refusedAs = objection;
        }
        final boolean looksAlive = objection == Objection.IN_USE && run.foreignCheckInsMs.size() >= CHECK_INS_OF_LIVE;
        if (looksAlive) {
            // The operator's floor then leaves earlier states of the journal behind.
            onDirectoryFault();
        } else if (!hasDirectoryFaults) {
            report("the only directory is refused: refusal=" + objection);
        }
    }

    private void checkDisplaced(final Call call, final Standing standing, final Report last) {
        final JournalEntry own = call.request().journal();
        final boolean wasRegistered =
                call.state().isOf(own) && !call.state().confirmed().isNone();
        final boolean mayReplace = standing.known() != null
                && standing.known().floor() < own.floor()
                && (wasRegistered || call.state().intent() == Intent.REPLACE);
        if (mayReplace || call.run().countReported > 0) {
            return;
        }
        for (final Run other : runs) {
            if (!other.hasEnded
                    && other.place == last.place()
                    && other != call.run()
                    && hasReportedBefore(other, call)
                    && scheduler.nowNs() - other.reported.sentNs() < SILENCE_NS) {
                report("a start displaces a server that checks in: location=" + own.location());
            }
        }
    }

    private void onReporting(final Call call) {
        final Run run = call.run();
        if (hasReportedBefore(run, call) && run.displacedNs < call.sentNs()) {
            report("two copies go on reporting: location="
                    + call.request().journal().location());
        }
        for (final Run other : runs) {
            if (other != run && hasReportedBefore(other, call)) {
                other.displacedNs = Math.min(other.displacedNs, scheduler.nowNs());
            }
        }
        if (!hasReportedBefore(run, call)) {
            run.displacedNs = NEVER;
        }
        run.reported = call;
        run.reportedNs = scheduler.nowNs();
    }

    /** Returns whether a run's last report preceded a call, and the sequencer has lost nothing since. */
    private boolean hasReportedBefore(final Run run, final Call call) {
        return run.reported != null && run.reportedNs < call.sentNs() && fences.isIntactSince(run.reported);
    }

    void report(final String description) {
        if (violation == null) {
            violation = description + " atMs=" + scheduler.nowNs() / 1_000_000;
        }
    }
}
