package io.fencegate.sequencer.service;

import io.fencegate.core.grant.ResourceName;
import io.fencegate.core.grant.Sealer;
import io.fencegate.core.lease.command.CheckInMac;
import io.fencegate.core.lease.command.DecodedCommand;
import io.fencegate.core.lease.order.TokenSequence;
import io.fencegate.core.registry.CheckIn;
import io.fencegate.core.registry.JournalEntry;
import io.fencegate.core.registry.JournalRegistry;
import io.fencegate.core.registry.Progress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Finds proof in commands that the log was put back to an earlier state: a token that this log has never issued, or a
 * check-in that it lacks. Only what the seal key authenticates counts. It changes no replicated state, so it needs no
 * feature level.
 *
 * <p>Runs on the service thread.
 */
final class RollbackDetector {
    /** A holder returns within its TTL, so only the latest elections matter. */
    private static final int GAPS_MAX = 64;

    private final Deque<Gap> gaps = new ArrayDeque<>();
    private final Map<JournalEntry, Long> firstReported = new HashMap<>();
    private final TokenSequence tokens;
    private final JournalRegistry registry;
    private final Sealer sealer;
    private final BooleanSupplier isRebuilding;
    private final Consumer<RollbackEvidence> listener;

    /** The tokens that an election has skipped. A log that was put back skips what it had issued in its last term. */
    private record Gap(long from, long until) {}

    /** While {@code isRebuilding}, the holders of an earlier sequencer are expected, and prove nothing. */
    RollbackDetector(
            final TokenSequence tokens,
            final JournalRegistry registry,
            final Sealer sealer,
            final BooleanSupplier isRebuilding,
            final Consumer<RollbackEvidence> listener) {
        this.tokens = tokens;
        this.registry = registry;
        this.sealer = sealer;
        this.isRebuilding = isRebuilding;
        this.listener = listener;
    }

    /** Call it once the tokens have entered a term, with what {@link TokenSequence#peek} returned before. */
    void onNewTerm(final long nextBefore) {
        if (nextBefore != TokenSequence.EXHAUSTED && !isRebuilding.getAsBoolean()) {
            if (gaps.size() == GAPS_MAX) {
                gaps.removeFirst();
            }
            gaps.addLast(new Gap(nextBefore, tokens.peek()));
        }
    }

    /** Examines a {@code RaiseFloor}, in which a holder whose lease is unknown presents its seal as the proof. */
    void onRaiseFloor(final DecodedCommand command) {
        if (command.nameLength() > 0
                && command.nameLength() <= ResourceName.LENGTH_MAX
                && wasNeverIssued(command.token())
                && sealer.hasKey()
                && sealer.verifies(
                        command.proof(),
                        command.token(),
                        command.provenClientId(),
                        command.nameBuffer(),
                        command.nameOffset(),
                        command.nameLength())) {
            report("a client holds a sealed ticket that this sequencer has not issued: token=" + command.token());
        }
    }

    /** Examines a check-in before it is applied. */
    void onCheckIn(final CheckIn request, final long mac) {
        final JournalEntry registered = registry.entryContinuedBy(request.journal());
        if (request.kind() != CheckIn.Kind.REPORT
                || registered == null
                || !sealer.hasKey()
                || !CheckInMac.verifies(sealer, mac, request)) {
            return;
        }
        final Progress known = registry.progressOf(registered);
        final long stamps = known.reports().get(request.member()).stamp().count();
        if (stamps > 0 && request.next().count() > stamps + 1) {
            report("a gateway has made check-ins that this sequencer has forgotten: partition="
                    + request.journal().partition());
        } else if (hasNewFence(request, known) && wasNeverIssued(request.tokenHighest())) {
            report("a gateway has opened a sealed ticket that this sequencer has not issued: token="
                    + request.tokenHighest());
        }
    }

    /**
     * A report may also name a token floor, which need not be a token. That of members is fixed, so it is already in
     * their first report. A single gateway's rises with its token ceiling.
     */
    private boolean hasNewFence(final CheckIn request, final Progress known) {
        final long first = firstReported.computeIfAbsent(request.journal(), journal -> request.tokenHighest());
        return request.journal().isReplicated() && request.tokenHighest() > Math.max(first, known.tokenHighest());
    }

    private boolean wasNeverIssued(final long token) {
        return !isRebuilding.getAsBoolean()
                && !tokens.isExhausted()
                && (token >= tokens.peek() || gaps.stream().anyMatch(gap -> token >= gap.from && token < gap.until));
    }

    private void report(final String finding) {
        listener.accept(new RollbackEvidence(finding, !gaps.isEmpty()));
    }
}
