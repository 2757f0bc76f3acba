package io.fencegate.client.connection;

import io.fencegate.core.access.HolderIdentity;
import java.util.HexFormat;

/**
 * The current leader of an election.
 *
 * @param clientId the leader's client id
 * @param token the fencing token of its tenure
 * @param identity the leader's label and principal, if known
 */
public record Leader(long clientId, long token, HolderIdentity identity) {

    @Override
    public String toString() {
        return "Leader[clientId=" + HexFormat.of().toHexDigits(clientId) + ", token=" + token + ", identity=" + identity
                + "]";
    }
}
