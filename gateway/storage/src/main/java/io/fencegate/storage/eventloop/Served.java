package io.fencegate.storage.eventloop;

import io.fencegate.core.fence.FenceTable;
import io.fencegate.core.fence.GatewayScope;
import io.fencegate.core.fence.TokenCeiling;
import io.fencegate.core.grant.Sealer;
import io.fencegate.journal.Journal;
import io.fencegate.storage.durability.AppendedPosition;
import io.fencegate.storage.durability.Durability;

/**
 * The recovered state with which the event loop starts to serve. After the handover, the event loop owns it.
 *
 * @param fences the fence table, rebuilt from the journal
 * @param sealer verifies opens
 * @param journal the journal, open for appends
 * @param durability the level that a record must reach before a response reports it
 * @param appended publishes the position to sync
 * @param payloadLengthMax the maximum payload length in bytes
 * @param scope the token issuer and the partition that the gateway serves
 * @param ceiling decides which opens need not wait for a sync
 */
public record Served(
        FenceTable fences,
        Sealer sealer,
        Journal journal,
        Durability durability,
        AppendedPosition appended,
        int payloadLengthMax,
        GatewayScope scope,
        TokenCeiling ceiling) {}
