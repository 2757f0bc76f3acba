package io.fencegate.sequencer.counters;

import io.fencegate.cluster.maintenance.ServiceProgress;
import io.fencegate.core.access.RuleSet;
import io.fencegate.core.login.Credentials;

/**
 * Reports a node's access rules to the gateways of its process. It starts once the node has caught up, because a replay
 * passes through earlier rules.
 *
 * <p>Thread-safe.
 */
public final class RuleReporter {
    private volatile RuleSet rules;
    private volatile Credentials receiver;
    private long startPosition = Long.MAX_VALUE;

    /** Called on the service thread. It does nothing unless the rules are another object than before. */
    public void onRules(final RuleSet current) {
        if (current != rules) {
            rules = current;
            report();
        }
    }

    /** Called on the consensus thread. Starts the reports once the lowest position that it was given is applied. */
    public void startAt(final long position, final ServiceProgress progress, final Credentials credentials) {
        if (receiver == null) {
            startPosition = Math.min(startPosition, position);
            if (progress.positionApplied() >= startPosition) {
                receiver = credentials;
                report();
            }
        }
    }

    /** Returns whether the node has caught up since its start. Always false if it requires no logins. */
    public boolean hasStarted() {
        return receiver != null;
    }

    /** Returns whether the log has reached the feature level at which gateways enforce the rules. */
    boolean areEnforced() {
        final RuleSet current = rules;
        return current != null && current != RuleSet.NONE;
    }

    private void report() {
        if (receiver != null && rules != null) {
            receiver.onRules(rules);
        }
    }
}
