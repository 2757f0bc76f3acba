package io.fencegate.storage.line;

import io.fencegate.core.fence.FenceTable;
import io.fencegate.core.fence.GatewayScope;
import io.fencegate.core.grant.Sealer;
import io.fencegate.journal.Journal;
import io.fencegate.storage.durability.AppendedPosition;
import io.fencegate.storage.durability.Durability;

/**
 * What recovery hands to the line: from then on it is the line's.
 *
 * @param fences rebuilt from the journal
 * @param sealer that verifies opens
 * @param journal open for appends
 * @param durability at which answers may leave
 * @param appended tells the sync agent how far the line has come
 * @param payloadLengthMax longest payload that is accepted, in bytes
 * @param scope the tokens and names that the gateway takes
 */
public record Served(
        FenceTable fences,
        Sealer sealer,
        Journal journal,
        Durability durability,
        AppendedPosition appended,
        int payloadLengthMax,
        GatewayScope scope) {
    /** Creates the parts of a gateway with {@link GatewayScope#DEFAULT}. */
    public Served(
            final FenceTable fences,
            final Sealer sealer,
            final Journal journal,
            final Durability durability,
            final AppendedPosition appended,
            final int payloadLengthMax) {
        this(fences, sealer, journal, durability, appended, payloadLengthMax, GatewayScope.DEFAULT);
    }
}
