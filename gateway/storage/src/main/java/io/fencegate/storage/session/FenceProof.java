package io.fencegate.storage.session;

import io.fencegate.core.fence.FenceTable;
import io.fencegate.core.fence.OpenRequest;
import io.fencegate.core.grant.ResourceName;
import io.fencegate.core.grant.Sealer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Adds to a refused open the grant that fences it, and a proof that this grant was opened. The token floor is reported
 * as a grant with clientId 0. Event loop only.
 */
public final class FenceProof {
    private final FenceTable fences;
    private final Sealer sealer;
    private final UnsafeBuffer name = new UnsafeBuffer(new byte[ResourceName.LENGTH_MAX]);

    public FenceProof(final FenceTable fences, final Sealer sealer) {
        this.fences = fences;
        this.sealer = sealer;
    }

    /** Completes the refusal of an open on its arrival. {@code handle} may be {@link FenceTable#NO_HANDLE}. */
    public void addTo(final int handle, final OpenRequest open, final PendingResponse refusal) {
        final long floor = fences.tokenLeast(handle);
        if (handle != FenceTable.NO_HANDLE && fences.token(handle) == floor) {
            addTo(handle, refusal);
        } else {
            refusal.fencedBy(floor, 0, sealer.proof(floor, 0, open.nameBuffer(), open.nameOffset(), open.nameLength()));
        }
    }

    /** Completes the refusal of an open with the resource's fence. */
    void addTo(final int handle, final PendingResponse refusal) {
        final long token = fences.token(handle);
        final long clientId = fences.clientId(handle);
        final int length = fences.copyName(handle, name, 0);
        refusal.fencedBy(token, clientId, sealer.proof(token, clientId, name, 0, length));
    }
}
