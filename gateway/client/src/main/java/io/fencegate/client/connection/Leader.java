package io.fencegate.client.connection;

import io.fencegate.core.access.HolderIdentity;
import java.util.HexFormat;
import java.util.Objects;

/**
 * The current leader of an election.
 *
 * @param clientId the leader's client id
 * @param token the fencing token of its tenure
 * @param identity the leader's label and principal, if known; {@code equals} ignores it
 */
public record Leader(long clientId, long token, HolderIdentity identity) {
    /**
     * Creates a value whose holder has no known identity.
     *
     * @param clientId the leader's client id
     * @param token the fencing token of its tenure
     */
    public Leader(final long clientId, final long token) {
        this(clientId, token, HolderIdentity.UNKNOWN);
    }

    @Override
    public boolean equals(final Object other) {
        return other instanceof Leader that && clientId == that.clientId && token == that.token;
    }

    @Override
    public int hashCode() {
        return Objects.hash(clientId, token);
    }

    @Override
    public String toString() {
        return "Leader[clientId=" + HexFormat.of().toHexDigits(clientId) + ", token=" + token + ", identity=" + identity
                + "]";
    }
}
