package io.fencegate.assembly.restore;

import io.fencegate.client.lease.AccessRules;
import io.fencegate.core.access.AccessRule;
import io.fencegate.core.access.Right;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The changes that give a rebuilt sequencer a backup's access rules. The sequencer takes one rule at a time.
 *
 * @param saved the backup's rules
 * @param live the sequencer's rules
 * @param principal the name of the login that makes the changes; empty if there is none
 */
record AccessPlan(List<AccessRule> saved, AccessRules live, String principal) {
    /** Returns whether the sequencer has exactly the backup's rules. */
    boolean isSame() {
        return live.rules().equals(saved);
    }

    /** Returns whether the sequencer's rules are what these changes leave when they are interrupted, or finished. */
    boolean isPartlyApplied() {
        return live.revision() == live.rules().size()
                && live.rules().stream().allMatch(rule -> saved.contains(rule) || rule.equals(initialRule()));
    }

    /** Returns whether the login is an operator after each change. Without rules, only the first change makes it one. */
    boolean keepsOperator() {
        return !live.rules().isEmpty() || savedOperatorRule().isPresent();
    }

    /** Returns the rules to add, the login's own first. */
    List<AccessRule> additions() {
        final boolean hasInitialRule = live.rules().contains(initialRule());
        return saved.stream()
                .filter(rule -> !live.rules().contains(rule) && !(hasInitialRule && isOwn(rule)))
                .sorted(Comparator.comparing(rule -> !isOwn(rule)))
                .toList();
    }

    /** Returns the rights that {@code sequencer.operator} has given to an operator of the backup, who lacked them. */
    Optional<AccessRule> removal() {
        return savedOperatorRule()
                .filter(own -> own.rights() != Right.ALL && live.rules().contains(initialRule()))
                .map(own -> own.with(Right.ALL & ~own.rights()));
    }

    /** Returns whether the login keeps all rights although it was no operator. It may be the only login that is left. */
    boolean hasNewOperator() {
        return live.rules().contains(initialRule()) && savedOperatorRule().isEmpty();
    }

    private Optional<AccessRule> savedOperatorRule() {
        return saved.stream()
                .filter(rule -> isOwn(rule) && Right.OPERATE.isIn(rule.rights()))
                .findFirst();
    }

    private boolean isOwn(final AccessRule rule) {
        return rule.principal().equals(principal) && rule.prefix().isEmpty();
    }

    private AccessRule initialRule() {
        return new AccessRule(principal, "", Right.ALL);
    }
}
