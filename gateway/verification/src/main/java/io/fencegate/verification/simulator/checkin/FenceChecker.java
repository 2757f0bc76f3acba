package io.fencegate.verification.simulator.checkin;

import io.fencegate.core.checkin.CheckInState;
import io.fencegate.core.checkin.Intent;
import io.fencegate.core.grant.Token;
import io.fencegate.core.grant.TokenClock;
import io.fencegate.core.lease.order.TokenSequence;
import io.fencegate.core.registry.CheckIn;
import io.fencegate.core.registry.JournalEntry;
import io.fencegate.core.registry.Stamp;
import io.fencegate.core.registry.Standing;
import io.fencegate.verification.checker.fact.Findings;
import io.fencegate.verification.checker.fact.Property;
import io.fencegate.verification.simulator.checkin.CheckInChecker.Call;
import io.fencegate.verification.simulator.environment.FaultCounters;
import io.fencegate.verification.simulator.environment.FaultKind;
import io.fencegate.verification.simulator.gateway.JournalSummary;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Checks S3 across directories. Whenever a gateway is accepted, and whenever it reports, its fence table must refuse the
 * tokens below every reported fence. A new floor must be above every acknowledged one. So a lost fence is found without an
 * old holder that comes back. The exceptions are the numbered cases of {@code CheckIn.tla}.
 *
 * <p>One thread.
 */
final class FenceChecker {
    private static final long STEP = TokenSequence.TERM_OFFSET_STEP;

    private final FaultCounters counters;
    private final Findings findings;
    private final Set<AcknowledgedFence> acknowledged = new LinkedHashSet<>();

    /** For each stamp, the fences that its directory had acknowledged when it was stored. */
    private final Map<Stamp, List<AcknowledgedFence>> stamped = new HashMap<>();

    private final Map<Stamp, JournalSummary> stampedJournals = new HashMap<>();

    /** The fences of the stamps that the sequencer has accepted since it last lost anything. */
    private final Set<AcknowledgedFence> reported = new LinkedHashSet<>();

    private Stamp lastReported = Stamp.NONE;
    private long losses;

    /**
     * What was known when a request was sent.
     *
     * @param losses how often the sequencer had lost acknowledged entries
     */
    record Past(long losses, List<AcknowledgedFence> acknowledged, List<AcknowledgedFence> reported) {}

    FenceChecker(final FaultCounters counters, final Findings findings) {
        this.counters = counters;
        this.findings = findings;
    }

    void onOpened(final SiteDirectory directory, final String resource, final long token) {
        final AcknowledgedFence fence = new AcknowledgedFence(resource, token, directory.floor);
        acknowledged.add(fence);
        directory.fences.add(fence);
    }

    Past onRequest(final SiteDirectory directory, final CheckIn request, final JournalSummary journal) {
        if (request.isReport() && stampedJournals.putIfAbsent(request.next(), journal) == null) {
            stamped.put(
                    request.next(),
                    acknowledged.stream().filter(directory.fences::contains).toList());
        }
        return new Past(losses(), List.copyOf(acknowledged), List.copyOf(reported));
    }

    boolean isIntactSince(final Call call) {
        return call.fences().losses() == losses();
    }

    boolean isReported(final SiteDirectory directory) {
        final JournalSummary journal = stampedJournals.get(lastReported);
        return journal != null
                && directory.fences.stream().allMatch(fence -> journal.refusesBelow(fence.resource(), fence.token()));
    }

    void onAccepted(final Call call, final Standing standing, final JournalSummary journal) {
        final Stamp stamp = standing.progress().reports().get(0).stamp();
        final Set<AcknowledgedFence> required = new LinkedHashSet<>(stamped.getOrDefault(stamp, List.of()));
        if (isIntactSince(call)) {
            required.addAll(call.fences().reported());
        }
        final JournalEntry own = call.request().journal();
        final CheckInState state = call.state();
        final boolean isRegistered =
                standing.known() != null && standing.known().floor() == own.floor();
        final long count = Math.max(state.isOf(own) ? state.confirmed().count() : 0, call.run().countReported);
        final boolean isSequencerBehind = isRegistered && losses() > 0 && stamp.count() < count;
        check(call, required, journal, fence -> {
            final boolean hasHigher = fence.token() <= journal.fenceHighest();
            final boolean isCase3 = isRegistered && isLate(fence, own) && (hasHigher || !stamp.isNone());
            final boolean isCase4 = isRegistered && state.intent() == Intent.INTACT && hasHigher;
            return isCase3 || isCase4 || isSequencerBehind;
        });
        // Cases 1 and 2.
        if (acknowledged.stream().anyMatch(fence -> !journal.refusesBelow(fence.resource(), fence.token()))) {
            counters.count(FaultKind.FENCE_LOSS_UNDETECTABLE);
        }
    }

    void onReported(final Call call, final Standing standing, final JournalSummary journal) {
        findings.check(
                Property.L2,
                standing.token() > call.journal().fenceHighest(),
                () -> "the sequencer's tokens stay below a gateway's fence after its report: next="
                        + Token.describe(standing.token()) + " fence="
                        + Token.describe(call.journal().fenceHighest()));
        lastReported = call.request().next();
        if (isIntactSince(call)) {
            check(
                    call,
                    call.fences().reported(),
                    journal,
                    fence -> isLate(fence, call.request().journal()));
            reported.addAll(stamped.get(lastReported));
        }
    }

    /** Case 2: the sequencer has lost a token, and either nothing shows that, or it is ahead of the clock. */
    void onFloor(final Call look, final Standing standing, final long floor, final long wallClockMs) {
        final long present = TokenClock.START + (wallClockMs - TokenClock.START_MS) * TokenClock.TOKENS_PER_MS;
        final long surviving =
                Math.max(look.journal().fenceHighest(), look.state().tokenKnown() - 1);
        final long registered = standing.known() == null ? 0 : standing.known().floor();
        final long known = Math.max(registered, standing.progress().tokenHighest());
        final long highest = Math.max(Math.max(surviving, look.journal().floor()), known);
        final boolean looksIntact =
                (standing.known() != null || Token.term(standing.token()) >= STEP) && standing.token() > surviving;
        for (final AcknowledgedFence fence : look.fences().acknowledged()) {
            final boolean isHidden = looksIntact ? fence.token() > highest : fence.token() > Math.max(highest, present);
            findings.check(
                    Property.S3,
                    fence.token() <= floor || losses() > 0 && isHidden,
                    () -> "a new floor is below an acknowledged fence: floor=" + Token.describe(floor) + " " + fence);
        }
    }

    /** Case 3: a replaced journal has acknowledged the fence above the new floor. */
    private static boolean isLate(final AcknowledgedFence fence, final JournalEntry own) {
        return fence.journalFloor() < own.floor() && fence.token() > own.floor();
    }

    private void check(
            final Call call,
            final Iterable<AcknowledgedFence> required,
            final JournalSummary journal,
            final Predicate<AcknowledgedFence> isUndetectable) {
        final SiteDirectory directory = call.run().directory;
        for (final AcknowledgedFence fence : required) {
            if (!directory.fences.contains(fence) && isUndetectable.test(fence)) {
                directory.waived.add(fence);
            }
            if (directory.waived.contains(fence)) {
                findings.excused(Property.S3);
                continue;
            }
            findings.check(
                    Property.S3,
                    journal.refusesBelow(fence.resource(), fence.token()),
                    () -> "a gateway is accepted although it lacks a reported fence: " + fence + " sentMs="
                            + call.sentNs() / 1_000_000);
        }
    }

    private long losses() {
        final long lossesNow = counters.of(FaultKind.SUFFIX_LOST)
                + counters.of(FaultKind.AMNESIA)
                + counters.of(FaultKind.SEQUENCER_ROLLED_BACK);
        if (lossesNow != losses) {
            losses = lossesNow;
            reported.clear();
        }
        return losses;
    }
}
