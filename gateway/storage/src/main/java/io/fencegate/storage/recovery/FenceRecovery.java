package io.fencegate.storage.recovery;

import io.fencegate.core.fence.OffHeapFenceTable;
import io.fencegate.core.fence.OpenRequest;
import io.fencegate.core.fence.RecordRef;
import io.fencegate.core.grant.Issuer;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.RecoveryHandler;
import org.agrona.DirectBuffer;

/**
 * Fills the fence table with the fences that recovery finds. Performs no I/O; runs on the thread that opens the
 * journal.
 */
public final class FenceRecovery implements RecoveryHandler {
    private final OpenRequest fence = new OpenRequest();
    private final RecordRef lastRecord = new RecordRef();
    private final OffHeapFenceTable fences;
    private final String directory;
    private final boolean hasKey;
    private final Runnable onStarted;
    private boolean mayExceedLimits;

    /**
     * Creates the handler.
     *
     * @param fences an empty table
     * @param directory the journal directory, for error messages
     * @param hasKey whether sealed fences are allowed: the gateway has a seal key, or an external issuer
     * @param onStarted runs once the journal is locked, before anything is read
     */
    public FenceRecovery(
            final OffHeapFenceTable fences, final String directory, final boolean hasKey, final Runnable onStarted) {
        this.fences = fences;
        this.directory = directory;
        this.hasKey = hasKey;
        this.onStarted = onStarted;
    }

    /** Sets whether the table is enlarged for a journal that exceeds its limits, and returns this handler. */
    public FenceRecovery mayExceedLimits(final boolean isAllowed) {
        mayExceedLimits = isAllowed;
        return this;
    }

    @Override
    public void onRecovering() {
        onStarted.run();
    }

    @Override
    public void onRecovered(final int resources, final long nameBytes) {
        if (mayExceedLimits) {
            fences.reserve(resources, nameBytes);
        } else if (resources > fences.capacity() || nameBytes > fences.nameBytesMax()) {
            throw new FenceLimitsException(directory, resources, nameBytes, fences);
        }
    }

    @Override
    public void onNumbered() {
        fences.isNumbered(true);
    }

    @Override
    public void onResource(final FenceState resource) {
        final int handle = resource.isVacant() ? fences.restoreVacant() : restore(resource);
        if (handle != resource.handle()) {
            throw new IllegalStateException("recovery assigned a different handle to a resource: handle="
                    + resource.handle() + " restored=" + handle);
        }
        fences.assignOffsets(handle, resource.offsetTrimmed(), resource.offsetNext());
        if (resource.isMarkedEmpty()) {
            fences.mark(handle);
        }
        if (resource.reclaimedToken() > 0) {
            fences.restoreReclaimed(handle, resource.reclaimedToken());
        }
    }

    private int restore(final FenceState resource) {
        if (resource.seal() != 0 && !hasKey && !Issuer.isMark(resource.seal())) {
            throw new SealKeyMissingException(directory);
        }
        final DirectBuffer name = resource.name();
        fence.name(name, 0, name.capacity()).grant(resource.token(), resource.clientId(), resource.seal());
        lastRecord.set(resource.lastGeneration(), resource.lastPosition(), resource.lastLocator());
        return fences.restore(
                fence,
                resource.lastToken(),
                resource.lastSequence(),
                resource.lastPayloadCrc(),
                resource.runningCrc(),
                lastRecord);
    }
}
