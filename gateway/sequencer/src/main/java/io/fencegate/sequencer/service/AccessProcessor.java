package io.fencegate.sequencer.service;

import io.aeron.cluster.service.ClientSession;
import io.fencegate.core.access.AccessChange;
import io.fencegate.core.access.AccessRule;
import io.fencegate.core.access.AccessTable;
import io.fencegate.core.access.Principal;
import io.fencegate.core.access.Right;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.sequencer.bootstrap.FeatureLevel;
import io.fencegate.sequencer.egress.AccessPublisher;
import org.agrona.collections.LongHashSet;

/**
 * Handles the commands that read and change access rules. Removing a right drops every watch, so each watcher must
 * watch again and is authorized again.
 *
 * <p>Runs on the service thread.
 */
final class AccessProcessor {
    private final AccessPublisher egress = new AccessPublisher();
    private final AccessTable access;
    private final ResponseRouter responses;
    private final WatchRouter watches;
    private final Runnable onChange;

    /** Sessions that have shown the seal key, and so may read the rules. Not replicated: it affects only responses. */
    private final LongHashSet servers = new LongHashSet();

    /** {@code onChange} runs before the response, so that the gateways of this process never lag behind it. */
    AccessProcessor(
            final AccessTable access,
            final ResponseRouter responses,
            final WatchRouter watches,
            final Runnable onChange) {
        this.onChange = onChange;
        this.access = access;
        this.responses = responses;
        this.watches = watches;
    }

    void onLevelRaised(final int before, final int after) {
        if (before < FeatureLevel.GATEWAY_RULES && after >= FeatureLevel.GATEWAY_RULES) {
            access.upgrade();
        }
    }

    void onServerSession(final long sessionId) {
        servers.add(sessionId);
    }

    /** The key that a session has shown may have been retired. */
    void onKeysChanged() {
        servers.clear();
    }

    void onSessionClosed(final long sessionId) {
        servers.remove(sessionId);
    }

    void change(final AccessChange change, final ClientSession session, final Principal principal) {
        final long revisionBefore = access.revision();
        final LeaseVerdict refusal = access.change(change, principal);
        if (refusal != null) {
            responses.onRefused(session, change.clientId(), change.requestId(), refusal);
            return;
        }
        if (access.revision() != revisionBefore) {
            final AccessRule rule = change.rule();
            responses
                    .audit()
                    .onChanged((change.isAllowed() ? "allow " : "forbid ") + rule.principal() + " "
                            + Right.of(rule.rights()) + " on prefix " + rule.prefix());
        }
        if (!change.isAllowed() && access.revision() != revisionBefore) {
            watches.onRightsRemoved();
            responses.onRightsRemoved();
        }
        onChange.run();
        responses.onSent(egress.onChanged(session, change, access));
    }

    void describe(
            final long clientId,
            final long requestId,
            final int from,
            final ClientSession session,
            final Principal principal) {
        if (access.mayOperate(principal) || servers.contains(session.id())) {
            responses.onSent(egress.onPage(session, clientId, requestId, access, from));
        } else {
            responses.onRefused(session, clientId, requestId, LeaseVerdict.NOT_ALLOWED);
        }
    }
}
