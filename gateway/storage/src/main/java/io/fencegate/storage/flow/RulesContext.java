package io.fencegate.storage.flow;

import io.fencegate.core.fence.FenceTable;
import io.fencegate.core.fence.GatewayScope;
import io.fencegate.core.grant.Sealer;

/**
 * The state and collaborators with which {@link ServingRules} decides requests.
 *
 * @param fences the fence table, rebuilt from the journal
 * @param sealer verifies opens
 * @param recorder appends the decisions to the journal
 * @param synced how much of that is durable
 * @param isDurableOnceSynced whether a record must be synced before a response reports it
 * @param scope the token issuer and the partition that the gateway serves
 */
public record RulesContext(
        FenceTable fences,
        Sealer sealer,
        Recorder recorder,
        SyncProgress synced,
        boolean isDurableOnceSynced,
        GatewayScope scope) {}
