package io.fencegate.core.access;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * One revision of the sequencer's access rules, as a gateway enforces it. Without rules, everything is allowed.
 *
 * <p>Immutable and thread-safe.
 */
public final class RuleSet {
    /** For a gateway without a sequencer, or with one below feature level 8. */
    public static final RuleSet NONE = new RuleSet(-1, List.of());

    private final long revision;
    private final Map<String, List<AccessRule>> byPrincipal;

    public RuleSet(final long revision, final List<AccessRule> rules) {
        this.revision = revision;
        byPrincipal = rules.stream().collect(Collectors.groupingBy(AccessRule::principal));
    }

    /** Returns what the rules of a sequencer below feature level 8 become at that level. */
    public static RuleSet upgraded(final List<AccessRule> rules) {
        return new RuleSet(0, rules.stream().map(AccessRule::upgraded).toList());
    }

    /** Returns whether a principal may neither read nor write any name. */
    public boolean excludes(final Principal principal, final NamePrefix limit) {
        return DataRights.NONE.includes(rightsOf(principal, limit));
    }

    /** Returns the number of changes to the rules, or -1 for {@link #NONE}. */
    public long revision() {
        return revision;
    }

    /**
     * Returns what a principal may read and write.
     *
     * @param limit its prefix in the credentials file, which narrows the rules for a shorter prefix
     */
    public DataRights rightsOf(final Principal principal, final NamePrefix limit) {
        if (byPrincipal.isEmpty()) {
            return DataRights.within(limit);
        }
        final List<AccessRule> rules = new ArrayList<>(byPrincipal.getOrDefault(principal.name(), List.of()));
        rules.addAll(byPrincipal.getOrDefault(AccessRule.EVERYBODY, List.of()));
        rules.removeIf(rule -> !Right.READ.isGivenBy(rule.rights()));
        rules.replaceAll(rule -> limit.text().startsWith(rule.prefix())
                ? new AccessRule(rule.principal(), limit.text(), rule.rights())
                : rule);
        return new DataRights(rules);
    }
}
