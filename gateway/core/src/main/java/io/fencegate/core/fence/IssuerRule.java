package io.fencegate.core.fence;

import io.fencegate.core.grant.Issuer;

/**
 * Whose tokens a gateway accepts: the sequencer's, those of the first issuer of a kind, or those of one named issuer.
 *
 * <p>Immutable and thread-safe.
 *
 * @param kind the kind of external issuer, or null for the sequencer
 * @param issuer the only issuer allowed, or null
 */
public record IssuerRule(Issuer.Kind kind, Issuer issuer) {
    /** Only grants of the sequencer. */
    public static final IssuerRule SEQUENCER = new IssuerRule(null, null);

    private static final String SEQUENCER_TEXT = "sequencer";

    /**
     * Checks that the issuer is of the kind.
     *
     * @throws IllegalArgumentException if it is not
     */
    public IssuerRule {
        if (issuer != null && issuer.kind() != kind) {
            throw new IllegalArgumentException("the issuer is of another kind: issuer=" + issuer + " kind=" + kind);
        }
    }

    /**
     * Parses a rule.
     *
     * @param text {@code sequencer}, a kind, or {@code kind:name}
     * @return the rule
     * @throws IllegalArgumentException if the text is invalid
     */
    public static IssuerRule parse(final String text) {
        if (text.equalsIgnoreCase(SEQUENCER_TEXT)) {
            return SEQUENCER;
        }
        final Issuer issuer = text.contains(":") ? Issuer.parse(text) : null;
        return new IssuerRule(issuer == null ? Issuer.Kind.parse(text) : issuer.kind(), issuer);
    }

    /** {@return whether tokens come from outside, so that no sequencer is needed and seals are not checked} */
    public boolean isExternal() {
        return kind != null;
    }

    /**
     * Checks a grant's issuer.
     *
     * @param seal of the grant
     * @return whether a journal may be bound to that issuer
     */
    public boolean allows(final long seal) {
        if (kind == null) {
            return !Issuer.isMark(seal);
        }
        return issuer == null ? Issuer.isMark(seal, kind) : seal == issuer.mark();
    }

    @Override
    public String toString() {
        if (kind == null) {
            return SEQUENCER_TEXT;
        }
        return issuer == null ? kind.toString() : issuer.toString();
    }
}
