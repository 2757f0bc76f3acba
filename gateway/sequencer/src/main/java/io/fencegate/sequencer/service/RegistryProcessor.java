package io.fencegate.sequencer.service;

import io.aeron.cluster.service.ClientSession;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.lease.order.TokenSequence;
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

    RegistryProcessor(final FeatureLevel features, final TokenSequence tokens, final ResponseRouter responses) {
        this.features = features;
        this.tokens = tokens;
        this.responses = responses;
    }

    JournalRegistry registry() {
        return registry;
    }

    /** Returns whether the feature level allows the registry. Until then it is empty. */
    boolean isEnabled() {
        return features.level() >= FeatureLevel.JOURNAL_REGISTRY;
    }

    /**
     * Called when the log enables the registry. Tokens granted so far may have gone to gateways that had no way to
     * register. That does not apply in the cluster's first term, whose leader has had the registry from the start.
     */
    void onEnabled(final boolean hasGranted) {
        if (hasGranted && tokens.leadershipTermId() > 0) {
            registry.onGap();
        }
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
