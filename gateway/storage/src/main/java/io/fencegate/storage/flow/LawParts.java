package io.fencegate.storage.flow;

import io.fencegate.core.fence.FenceTable;
import io.fencegate.core.fence.GatewayScope;
import io.fencegate.core.grant.Sealer;

/**
 * What the law decides with, once recovery is done. Frozen.
 *
 * @param fences rebuilt from the journal
 * @param sealer that verifies opens
 * @param recorder that remembers what was decided
 * @param synced how far that is on disk
 * @param isDurableOnceSynced whether a record must be on disk before an answer tells of it
 * @param scope the tokens and names that the gateway takes
 */
public record LawParts(
        FenceTable fences,
        Sealer sealer,
        Recorder recorder,
        SyncProgress synced,
        boolean isDurableOnceSynced,
        GatewayScope scope) {
    /** Creates the parts of a gateway with {@link GatewayScope#DEFAULT}. */
    public LawParts(
            final FenceTable fences,
            final Sealer sealer,
            final Recorder recorder,
            final SyncProgress synced,
            final boolean isDurableOnceSynced) {
        this(fences, sealer, recorder, synced, isDurableOnceSynced, GatewayScope.DEFAULT);
    }
}
