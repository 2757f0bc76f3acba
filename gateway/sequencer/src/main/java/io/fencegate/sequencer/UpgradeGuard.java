package io.fencegate.sequencer;

import io.fencegate.core.access.Principal;
import io.fencegate.core.access.RuleSet;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.core.login.Credentials;
import io.fencegate.sequencer.bootstrap.FeatureLevel;
import io.fencegate.sequencer.counters.OperatorState;
import io.fencegate.sequencer.counters.SequencerCounters;

/**
 * Holds back the feature level at which gateways enforce the rules, while that would shut out a principal with a prefix
 * in the credentials file. In 0.5.0 that prefix gave it reads and writes without a rule.
 *
 * <p>Runs on the maintenance thread.
 */
final class UpgradeGuard {
    private final Credentials credentials;
    private final SequencerCounters counters;
    private CredentialBook checkedBook;
    private OperatorState checkedState;
    private boolean isSafe;

    UpgradeGuard(final Credentials credentials, final SequencerCounters counters) {
        this.credentials = credentials;
        this.counters = counters;
    }

    /** Returns the level to propose, given the one that all members support. */
    int limit(final int supported) {
        final boolean startsRules =
                supported >= FeatureLevel.GATEWAY_RULES && counters.featureLevel() < FeatureLevel.GATEWAY_RULES;
        return !startsRules || keepsAccess() ? supported : FeatureLevel.GATEWAY_RULES - 1;
    }

    private boolean keepsAccess() {
        final CredentialBook book = credentials.book();
        // A replay passes through earlier rules.
        final OperatorState state = counters.rules().hasStarted() ? counters.operatorState() : null;
        if (book != checkedBook || state != checkedState) {
            checkedBook = book;
            checkedState = state;
            final RuleSet rules = state == null ? null : RuleSet.upgraded(state.rules());
            isSafe = book.names().stream()
                    .map(Principal::new)
                    .filter(principal -> !book.prefix(principal).isEmpty())
                    .noneMatch(principal -> rules == null || rules.excludes(principal, book.prefix(principal)));
        }
        return isSafe;
    }
}
