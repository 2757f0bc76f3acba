package io.fencegate.core.fence;

import io.fencegate.core.grant.Partition;
import java.util.Objects;

/**
 * Which tokens and which names a gateway takes. Immutable and thread-safe.
 *
 * @param issuer whose tokens
 * @param partition which names
 */
public record GatewayScope(IssuerRule issuer, Partition partition) {
    /** The sequencer's tokens, for every name. */
    public static final GatewayScope DEFAULT = new GatewayScope(IssuerRule.SEQUENCER, Partition.WHOLE);

    /** Checks that both are given. */
    public GatewayScope {
        Objects.requireNonNull(issuer, "issuer");
        Objects.requireNonNull(partition, "partition");
    }
}
