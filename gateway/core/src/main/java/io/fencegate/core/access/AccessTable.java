package io.fencegate.core.access;

import io.fencegate.core.grant.LeaseVerdict;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.agrona.DirectBuffer;

/**
 * The sequencer's access rules. Each rule gives rights on a name prefix to one principal or to everybody, and whatever
 * no rule allows is denied. A table without rules allows everything. Once there is a rule there is always an operator,
 * so that the rules can still be changed.
 *
 * <p>Deterministic; not thread-safe.
 */
public final class AccessTable {
    /** The maximum number of rules. */
    public static final int RULES_MAX = 1000;

    private final List<AccessRule> rules = new ArrayList<>();
    private final Map<String, PrefixIndex> prefixes = new HashMap<>();
    private long revision;
    private AccessChange lastChange = AccessChange.NONE;
    private boolean governsGateways;

    /** Null until it is needed, and after a change. */
    private RuleSet copy;

    /** Applies feature level 8: rules may have the rights to read and write, and gateways enforce them. */
    public void governGateways() {
        governsGateways = true;
    }

    /** Returns whether {@link #governGateways} was called. */
    public boolean governsGateways() {
        return governsGateways;
    }

    /** Converts the rules from below feature level 8. Call it once, when the log raises the level. */
    public void upgrade() {
        final List<AccessRule> upgraded =
                rules.stream().map(AccessRule::upgraded).toList();
        if (!upgraded.equals(rules)) {
            upgraded.forEach(this::put);
            revision++;
        }
    }

    /** Returns what gateways must enforce, which is the same object until it changes. */
    public RuleSet forGateways() {
        if (!governsGateways) {
            return RuleSet.NONE;
        }
        if (copy == null) {
            copy = new RuleSet(revision, rules);
        }
        return copy;
    }

    /** Returns whether there are no rules, so that everything is allowed. */
    public boolean isUnrestricted() {
        return rules.isEmpty();
    }

    /** Returns the number of changes; 0 before the first rule. */
    public long revision() {
        return revision;
    }

    /** Returns the rules, sorted by principal and prefix. The caller must not modify the list. */
    public List<AccessRule> rules() {
        return rules;
    }

    /** Returns the last change, or {@link AccessChange#NONE}. */
    public AccessChange lastChange() {
        return lastChange;
    }

    /** Returns whether a principal has a right on a resource name or name prefix. Does not allocate. */
    public boolean allows(
            final Principal principal, final Right right, final DirectBuffer name, final int offset, final int length) {
        return isUnrestricted()
                || allows(principal.name(), right, name, offset, length)
                || allows(AccessRule.EVERYBODY, right, name, offset, length);
    }

    /** Returns whether a principal is an operator, or there are no rules. */
    public boolean mayOperate(final Principal principal) {
        return isUnrestricted() || isOperator(principal.name());
    }

    /** Gives the first operator every right. Does nothing if there are rules already. */
    public void bootstrap(final String operator) {
        if (isUnrestricted()) {
            put(new AccessRule(operator, "", Right.ALL));
            revision++;
        }
    }

    /**
     * Applies a change. The first match decides:
     * <ol>
     * <li>{@code BAD_RULE}, also for a right that the feature level lacks;
     * <li>success for a repeat of the last change, even if the requester is no longer an operator;
     * <li>{@code NOT_ALLOWED} if the requester is anonymous or not an operator;
     * <li>{@code REQUEST_MISMATCH};
     * <li>{@code ACCESS_CHANGED} if the expected revision is not the current one;
     * <li>{@code TOO_MANY_RULES};
     * <li>{@code LAST_OPERATOR} if no operator would be left.
     * </ol>
     *
     * <p>A change without effect succeeds and keeps the revision.
     *
     * @return the refusal, or null on success
     */
    public LeaseVerdict change(final AccessChange change, final Principal requester) {
        if (!change.rule().isSound() || !governsGateways && change.rule().rights() > Right.ALL) {
            return LeaseVerdict.BAD_RULE;
        }
        final boolean isRequestOfLast = !lastChange.equals(AccessChange.NONE) && change.isSameRequest(lastChange);
        if (isRequestOfLast && change.equals(lastChange)) {
            return null;
        }
        if (!requester.isNamed() || !mayOperate(requester)) {
            return LeaseVerdict.NOT_ALLOWED;
        }
        if (isRequestOfLast) {
            return LeaseVerdict.REQUEST_MISMATCH;
        }
        if (change.revisionExpected() != revision) {
            return LeaseVerdict.ACCESS_CHANGED;
        }
        return apply(change);
    }

    /** Returns the rights of the rule with exactly this principal and prefix as a bit mask, or 0 if there is none. */
    public int rights(final String principal, final String prefix) {
        final int index = indexOf(principal, prefix);
        return index < 0 ? 0 : rules.get(index).rights();
    }

    /**
     * Restores the revision and the last change from a snapshot.
     *
     * @throws IllegalStateException if the revision is not positive, or the table is not new
     */
    public void restore(final long snapshotRevision, final AccessChange snapshotLast) {
        if (snapshotRevision < 1 || revision != 0 || !rules.isEmpty()) {
            throw new IllegalStateException("invalid access rule revision in the snapshot: revision=" + snapshotRevision
                    + " before=" + revision + " rules=" + rules.size());
        }
        revision = snapshotRevision;
        lastChange = snapshotLast;
    }

    /**
     * Restores the next rule from a snapshot.
     *
     * @throws IllegalStateException if the rule is invalid, out of order or one too many
     */
    public void restore(final AccessRule rule) {
        if (revision == 0 || !rule.isSound() || rules.size() >= RULES_MAX) {
            throw new IllegalStateException("invalid access rule in the snapshot: principal=" + rule.principal()
                    + " prefix=" + rule.prefix() + " rights=" + rule.rights() + " revision=" + revision);
        }
        if (!rules.isEmpty() && compare(rules.get(rules.size() - 1), rule.principal(), rule.prefix()) >= 0) {
            throw new IllegalStateException("access rule out of order in the snapshot: principal=" + rule.principal()
                    + " prefix=" + rule.prefix());
        }
        put(rule);
    }

    private LeaseVerdict apply(final AccessChange change) {
        final AccessRule rule = change.rule();
        final int before = rights(rule.principal(), rule.prefix());
        final int after = change.isAllowed() ? before | rule.rights() : before & ~rule.rights();
        if (before == 0 && after != 0 && rules.size() >= RULES_MAX) {
            return LeaseVerdict.TOO_MANY_RULES;
        }
        put(rule.with(after));
        if (operatorCount() == 0) {
            put(rule.with(before));
            return LeaseVerdict.LAST_OPERATOR;
        }
        if (after != before) {
            revision++;
            lastChange = change;
        }
        return null;
    }

    private void put(final AccessRule rule) {
        copy = null;
        final int index = indexOf(rule.principal(), rule.prefix());
        if (index >= 0 && rule.rights() == 0) {
            rules.remove(index);
        } else if (index >= 0) {
            rules.set(index, rule);
        } else if (rule.rights() != 0) {
            rules.add(-index - 1, rule);
        }
        final List<AccessRule> own = rules.stream()
                .filter(known -> known.principal().equals(rule.principal()))
                .toList();
        if (own.isEmpty()) {
            prefixes.remove(rule.principal());
        } else {
            prefixes.put(rule.principal(), new PrefixIndex(own));
        }
    }

    private int operatorCount() {
        int operators = 0;
        for (final AccessRule rule : rules) {
            operators += Right.OPERATE.isIn(rule.rights()) ? 1 : 0;
        }
        return operators;
    }

    private boolean isOperator(final String principal) {
        return Right.OPERATE.isIn(rights(principal, ""));
    }

    private boolean allows(
            final String principal, final Right right, final DirectBuffer name, final int offset, final int length) {
        final PrefixIndex own = prefixes.get(principal);
        return own != null && right.isIn(own.rights(name, offset, length));
    }

    /** Binary search: returns the rule's index, or {@code -(insertion point) - 1}. */
    private int indexOf(final String principal, final String prefix) {
        int low = 0;
        int high = rules.size() - 1;
        while (low <= high) {
            final int middle = (low + high) >>> 1;
            final int order = compare(rules.get(middle), principal, prefix);
            if (order == 0) {
                return middle;
            }
            low = order < 0 ? middle + 1 : low;
            high = order < 0 ? high : middle - 1;
        }
        return -low - 1;
    }

    private static int compare(final AccessRule rule, final String principal, final String prefix) {
        final int order = rule.principal().compareTo(principal);
        return order != 0 ? order : rule.prefix().compareTo(prefix);
    }
}
