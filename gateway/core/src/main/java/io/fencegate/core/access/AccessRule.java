package io.fencegate.core.access;

import io.fencegate.core.grant.ResourceName;

/**
 * Public API: the rights of a principal on a resource name prefix. The constructor does not validate; see
 * {@link #isSound}.
 *
 * <p>Immutable and thread-safe.
 *
 * @param principal the principal's name, or {@link #EVERYBODY}
 * @param prefix the resource name prefix; empty for all resources
 * @param rights a bit mask of {@link Right#bit()} values
 */
public record AccessRule(String principal, String prefix, int rights) {
    /** Matches every principal, including anonymous clients. */
    public static final String EVERYBODY = "*";

    /** The requirements for a valid rule, for error messages. */
    public static final String RULE =
            Principal.RULE + ", or * for everybody; the prefix must be empty or the start of a resource name; the "
                    + "operate right requires a named principal and an empty prefix";

    /** {@return whether the rule has at least one right, only known rights, and satisfies {@link #RULE}} */
    public boolean isSound() {
        final boolean isNamed = Principal.isName(principal);
        final boolean mayOperate = isNamed && prefix.isEmpty();
        return (isNamed || EVERYBODY.equals(principal))
                && (prefix.isEmpty() || ResourceName.isValid(prefix))
                && rights > 0
                && rights <= Right.KNOWN
                && (mayOperate || !Right.OPERATE.isIn(rights));
    }

    /**
     * Replaces the rights.
     *
     * @param other the new bit mask
     * @return a rule for the same principal and prefix
     */
    public AccessRule with(final int other) {
        return new AccessRule(principal, prefix, other);
    }

    /**
     * Converts a rule from below feature level 8, where every login could read.
     *
     * @return the same rule, with {@link Right#READ} if it has {@link Right#WATCH} and would not read otherwise
     */
    public AccessRule upgraded() {
        return Right.WATCH.isIn(rights) && !Right.READ.isGivenBy(rights) ? with(rights | Right.READ.bit()) : this;
    }
}
