package io.fencegate.sequencer.service;

import io.aeron.cluster.service.ClientSession;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.grant.Sealer;
import io.fencegate.core.grant.TokenClock;
import io.fencegate.core.lease.command.CheckInMac;
import io.fencegate.core.lease.order.LogClock;
import io.fencegate.core.lease.order.TokenSequence;
import io.fencegate.core.registry.CheckIn;
import io.fencegate.core.registry.JournalChange;
import io.fencegate.core.registry.JournalRegistry;
import io.fencegate.core.registry.RegistryPage;
import io.fencegate.sequencer.bootstrap.FeatureLevel;
import io.fencegate.sequencer.egress.RegistryPublisher;

/**
 * Handles the commands for the registry of journals, and records when gateways may have run without an entry.
 *
 * <p>Runs on the service thread.
 */
final class RegistryProcessor {
    private final JournalRegistry registry = new JournalRegistry();
    private final RegistryPublisher egress = new RegistryPublisher();
    private final FeatureLevel features;
    private final TokenSequence tokens;
    private final ResponseRouter responses;
    private final Sealer sealer;
    private final LogClock clock;

    RegistryProcessor(
            final FeatureLevel features,
            final TokenSequence tokens,
            final ResponseRouter responses,
            final Sealer sealer,
            final LogClock clock) {
        this.sealer = sealer;
        this.clock = clock;
        this.features = features;
        this.tokens = tokens;
        this.responses = responses;
        sealer.bind(registry::boundFloorOf, false);
    }

    JournalRegistry registry() {
        return registry;
    }

    /** Returns whether the feature level allows the registry. Until then it is empty. */
    boolean isEnabled() {
        return features.level() >= FeatureLevel.JOURNAL_REGISTRY;
    }

    /**
     * Called when the log raises the feature level. Tokens granted before the registry existed may have gone to gateways
     * that had no way to register. That does not apply in the cluster's first term, whose leader has had the registry
     * from the start.
     */
    void onLevelRaised(final int levelBefore, final boolean hasGranted) {
        if (levelBefore < FeatureLevel.JOURNAL_REGISTRY && isEnabled() && hasGranted && tokens.leadershipTermId() > 0) {
            registry.onGap();
        }
        applyLevel();
        onNewTerm(hasGranted);
    }

    /** Tokens of an earlier term may have gone to the gateway of an {@code up} that never registered its journal. */
    void onNewTerm(final boolean hasGranted) {
        if (hasCheckIns() && hasGranted && tokens.leadershipTermId() > 0 && registry.revision() == 0) {
            registry.onGap();
        }
    }

    /** Switches the registry to the rules of the current feature level. */
    void applyLevel() {
        if (hasCheckIns()) {
            registry.enableCheckIns();
        }
    }

    /** Returns whether a journal is registered, and the next token is above the floors of all. */
    boolean areTokensAboveFloors() {
        return !registry.entries().isEmpty()
                && registry.entries().stream().allMatch(journal -> tokens.peek() > journal.floor());
    }

    /** Every server checks in about once a second, so a refusal is not counted among those of lease requests. */
    void checkIn(
            final ClientSession session,
            final long clientId,
            final long requestId,
            final CheckIn request,
            final long mac,
            final boolean isOperator) {
        final boolean hasKey = sealer.hasKey();
        if (request.needsAuthentication() && !(hasKey ? CheckInMac.verifies(sealer, mac, request) : isOperator)) {
            responses.sendRefusal(
                    session, clientId, requestId, hasKey ? LeaseVerdict.BAD_SEAL : LeaseVerdict.NOT_ALLOWED);
            return;
        }
        if (request.tokenRaise() > 0 && (hasKey || request.tokenRaise() < unsealedLimit())) {
            tokens.raiseAbove(request.tokenRaise());
        }
        final long token = request.kind() == CheckIn.Kind.FLOOR ? tokens.next() : tokens.peek();
        responses.onSent(
                egress.send(session, clientId, requestId, registry.checkIn(request, token, clock.timestampMs())));
    }

    void change(
            final ClientSession session,
            final long clientId,
            final long requestId,
            final JournalChange change,
            final boolean isOperator) {
        checkTokenFloor();
        respond(session, clientId, requestId, registry.change(change, isOperator));
    }

    void describe(
            final ClientSession session,
            final long clientId,
            final long requestId,
            final int from,
            final boolean isOperator) {
        checkTokenFloor();
        respond(
                session,
                clientId,
                requestId,
                isOperator ? registry.page(from, RegistryPublisher.ENTRIES_PER_PAGE_MAX) : null);
    }

    /** Without a seal key a token can be forged, so one check-in must not use up the tokens. */
    private long unsealedLimit() {
        return tokens.hasClockRange() ? TokenClock.END : TokenClock.START;
    }

    private boolean hasCheckIns() {
        return features.level() >= FeatureLevel.CHECK_INS;
    }

    /** A raised token floor is what a gateway's fences leave in a sequencer that has lost its state. */
    private void checkTokenFloor() {
        if (tokens.termOffset() > 0) {
            registry.onGap();
        }
    }

    private void respond(
            final ClientSession session, final long clientId, final long requestId, final RegistryPage page) {
        if (page == null) {
            responses.onRefused(session, clientId, requestId, LeaseVerdict.NOT_ALLOWED);
        } else {
            responses.onSent(egress.send(session, clientId, requestId, page));
        }
    }
}
