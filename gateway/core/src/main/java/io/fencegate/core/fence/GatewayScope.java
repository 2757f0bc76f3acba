package io.fencegate.core.fence;

import io.fencegate.core.grant.Partition;
import io.fencegate.core.grant.Sealer;
import io.fencegate.core.registry.BoundFloor;
import java.util.Objects;

/**
 * The tokens and names that a gateway accepts. Immutable and thread-safe.
 *
 * @param issuer whose tokens it accepts
 * @param partition which names it serves
 * @param checksIn whether it checks in. Otherwise the sequencer may not know its floor, and cannot bind seals to that.
 */
public record GatewayScope(IssuerRule issuer, Partition partition, boolean checksIn) {
    /** The sequencer's tokens, for every name. */
    public static final GatewayScope DEFAULT = new GatewayScope(IssuerRule.SEQUENCER, Partition.WHOLE);

    /** Checks that neither is null. */
    public GatewayScope {
        Objects.requireNonNull(issuer, "issuer");
        Objects.requireNonNull(partition, "partition");
    }

    /** Creates the scope of a gateway that does not check in. */
    public GatewayScope(final IssuerRule issuer, final Partition partition) {
        this(issuer, partition, false);
    }

    /** Internal: makes a gateway's sealer expect the seals for its journal, given the floor that the registry gets. */
    public void bindSeals(final Sealer sealer, final long floor) {
        final long bound = BoundFloor.is(floor) ? floor : 0;
        sealer.bind((name, offset, length) -> bound, !checksIn);
    }
}
