package io.fencegate.client.lease;

import io.fencegate.core.access.AccessRule;
import java.util.List;

/**
 * A snapshot of the sequencer's access rules.
 *
 * <p>Immutable and thread-safe.
 *
 * @param revision the number of changes so far; 0 means that there are no rules and everything is allowed
 * @param rules the rules, sorted by principal and prefix
 */
public record AccessRules(long revision, List<AccessRule> rules) {
    /**
     * Copies the rules.
     *
     * @param revision the number of changes so far; 0 means that there are no rules and everything is allowed
     * @param rules the rules, sorted by principal and prefix
     */
    public AccessRules {
        rules = List.copyOf(rules);
    }
}
