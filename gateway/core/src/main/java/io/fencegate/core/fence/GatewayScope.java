package io.fencegate.core.fence;

import io.fencegate.core.grant.Partition;
import java.util.Objects;

/**
 * The tokens and names that a gateway accepts. Immutable and thread-safe.
 *
 * @param issuer whose tokens it accepts
 * @param partition which names it serves
 */
public record GatewayScope(IssuerRule issuer, Partition partition) {
    /** The sequencer's tokens, for every name. */
    public static final GatewayScope DEFAULT = new GatewayScope(IssuerRule.SEQUENCER, Partition.WHOLE);

    /** Checks that neither is null. */
    public GatewayScope {
        Objects.requireNonNull(issuer, "issuer");
        Objects.requireNonNull(partition, "partition");
    }
}
