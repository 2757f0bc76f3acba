package io.fencegate.core.grant;

import java.util.HexFormat;

/**
 * The right to write to a resource until a higher token is opened at its gateway. The sequencer issues it, and it
 * contains everything that the gateway checks. {@link Ticket} is its text form.
 *
 * <p>Immutable and thread-safe.
 *
 * @param resource the resource name
 * @param token the fencing token
 * @param clientId the holder's client ID
 * @param ttlMs the lease's TTL in milliseconds
 * @param seal the grant's MAC, or 0 if the sequencer has no seal key
 */
public record Grant(String resource, long token, long clientId, long ttlMs, long seal) {
    /**
     * Validates the grant.
     *
     * @param resource the resource name
     * @param token the fencing token
     * @param clientId the holder's client ID
     * @param ttlMs the lease's TTL in milliseconds
     * @param seal the grant's MAC, or 0 if the sequencer has no seal key
     * @throws IllegalArgumentException if the name or token is invalid, or the TTL is not positive
     */
    public Grant {
        if (!ResourceName.isValid(resource)) {
            throw new IllegalArgumentException("invalid resource name: " + ResourceName.RULE);
        }
        if (Issuer.isMark(seal) ? token <= 0 : !Token.isValid(token)) {
            throw new IllegalArgumentException("invalid token: token=" + token + "; a token is positive"
                    + (Issuer.isMark(seal) ? "" : " and has a serial of at least 1"));
        }
        if (ttlMs <= 0) {
            throw new IllegalArgumentException("the TTL must be positive: ttlMs=" + ttlMs);
        }
    }

    /**
     * Applies a renewal, which may carry a new seal after a key rotation.
     *
     * @param other any grant
     * @return {@code other} if it has the same resource, token and holder; otherwise this grant
     */
    public Grant renewedBy(final Grant other) {
        return other.token == token && other.clientId == clientId && other.resource.equals(resource) ? other : this;
    }

    /** {@return a description that omits the seal and is safe to log} */
    @Override
    public String toString() {
        return "Grant[resource=" + resource + ", token="
                + (Issuer.isMark(seal) ? Long.toString(token) : Token.describe(token)) + ", clientId="
                + HexFormat.of().toHexDigits(clientId) + ", ttlMs=" + ttlMs + "]";
    }
}
