package io.fencegate.client.error;

import io.fencegate.core.grant.Verdict;

/**
 * Thrown when the gateway enforces the tokens of another issuer: the sequencer, another lock service, or this one
 * before it was rebuilt. Nothing was written, and no fence was raised.
 */
public final class WrongIssuerException extends RefusedException {
    private static final long serialVersionUID = 1L;

    /** The refused token, which may have no term and serial. */
    private final long token;

    /** The highest token that the gateway has opened. */
    private final long tokenHighest;

    /**
     * Creates the exception.
     *
     * @param resource the resource name
     * @param token the refused token
     * @param tokenHighest the highest token that the gateway has opened, or 0
     */
    public WrongIssuerException(final String resource, final long token, final long tokenHighest) {
        super(Verdict.WRONG_ISSUER, resource, 0, "token=" + token + " tokenHighest=" + tokenHighest);
        this.tokenHighest = tokenHighest;
        this.token = token;
    }

    @Override
    public long token() {
        return token;
    }

    /** {@return the highest token that the gateway has opened, for any resource; a new issuer has to start above it} */
    public long tokenHighest() {
        return tokenHighest;
    }
}
