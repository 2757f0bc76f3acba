package io.fencegate.storage.eventloop;

import io.fencegate.core.fence.FenceTable;
import io.fencegate.core.fence.OpenRequest;
import io.fencegate.journal.RaisedFence;
import io.fencegate.journal.Refusal;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.storage.flow.RefusedRequest;
import io.fencegate.storage.session.SessionIdentity;
import org.agrona.DirectBuffer;

/**
 * Converts the fencing rules' decisions to the values of journal records. A result is valid until the next call.
 *
 * <p>One thread; does not allocate.
 */
public final class RecordValues {
    private final RaisedFence fence = new RaisedFence();
    private final Refusal refusal = new Refusal();

    /** Describes a raised fence without a label or principal. */
    public RaisedFence of(final int handle, final OpenRequest open) {
        return fence.grant(handle, open.token(), open.clientId(), open.seal())
                .name(open.nameBuffer(), open.nameOffset(), open.nameLength());
    }

    /** Describes a raised fence, with the identity of the session that sent the open. */
    public RaisedFence of(final int handle, final OpenRequest open, final SessionIdentity identity) {
        return of(handle, open).identity(identity.label(), identity.principal());
    }

    /** Describes a reopen. It has the layout of a refusal, which the members of every release can apply. */
    public Refusal reopened(final int handle, final OpenRequest open, final SessionIdentity identity) {
        return refusal.request(RecordView.REOPENED_VERDICT_CODE, open.token(), 0, open.clientId())
                .resource(handle, open.token())
                .identity(identity.label(), identity.principal());
    }

    /** Describes a refusal. */
    public Refusal of(final RefusedRequest refused) {
        refusal.request(refused.verdict().code(), refused.token(), refused.sequence(), refused.clientId())
                .identity(refused.label(), refused.principal());
        if (refused.handle() == FenceTable.NO_HANDLE) {
            final DirectBuffer name = refused.name();
            refusal.name(name, 0, name.capacity());
        } else {
            refusal.resource(refused.handle(), refused.fenceToken());
        }
        return refusal.omitted(refused.omitted()).payload(refused.payloadLength(), refused.payloadCrc());
    }
}
