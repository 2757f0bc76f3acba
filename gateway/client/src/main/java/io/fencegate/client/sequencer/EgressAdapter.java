package io.fencegate.client.sequencer;

import io.fencegate.client.session.lease.CommandKind;
import io.fencegate.client.session.lease.LeaseEvent;
import io.fencegate.client.session.lease.LeaseResponse;
import io.fencegate.client.session.lease.LeaseSession;
import io.fencegate.client.session.lease.LeaseState;
import io.fencegate.client.session.lease.WatchSession;
import io.fencegate.codecs.wire.DeniedDecoder;
import io.fencegate.codecs.wire.FloorKeptDecoder;
import io.fencegate.codecs.wire.FloorRaisedDecoder;
import io.fencegate.codecs.wire.GrantedDecoder;
import io.fencegate.codecs.wire.HolderIdentityDecoder;
import io.fencegate.codecs.wire.LeaseEventDecoder;
import io.fencegate.codecs.wire.LeaseRefusedDecoder;
import io.fencegate.codecs.wire.QueuedDecoder;
import io.fencegate.codecs.wire.ReleasedDecoder;
import io.fencegate.codecs.wire.RenewedDecoder;
import io.fencegate.codecs.wire.RevokedDecoder;
import io.fencegate.codecs.wire.UnwatchedDecoder;
import io.fencegate.codecs.wire.WaitCancelledDecoder;
import io.fencegate.codecs.wire.WatchDroppedDecoder;
import io.fencegate.codecs.wire.WatchingDecoder;
import io.fencegate.core.grant.LeaseEnd;
import io.fencegate.core.grant.LeaseEventKind;
import io.fencegate.core.grant.LeaseVerdict;
import org.agrona.DirectBuffer;

/**
 * Decodes the sequencer's messages about leases and watches, and leaves the others to a {@link QueryAdapter}. It ignores
 * malformed ones and those for no command in flight; a command without a response is repeated.
 *
 * <p>Used on the client's thread.
 */
public final class EgressAdapter implements EgressHandler {
    private final GrantedDecoder granted = new GrantedDecoder();
    private final QueuedDecoder queued = new QueuedDecoder();
    private final DeniedDecoder denied = new DeniedDecoder();
    private final RenewedDecoder renewed = new RenewedDecoder();
    private final LeaseRefusedDecoder refused = new LeaseRefusedDecoder();
    private final RevokedDecoder revoked = new RevokedDecoder();
    private final FloorRaisedDecoder floorRaised = new FloorRaisedDecoder();
    private final FloorKeptDecoder floorKept = new FloorKeptDecoder();
    private final WatchingDecoder watching = new WatchingDecoder();
    private final LeaseEventDecoder event = new LeaseEventDecoder();
    private final IdentityAdapter identities = new IdentityAdapter();
    private final LeaseSession session;
    private final EgressMessage message;
    private final QueryAdapter queries;

    /** Creates an adapter that stores responses in the commands of a session. */
    public EgressAdapter(final LeaseSession session) {
        this.session = session;
        this.message = new EgressMessage(session);
        this.queries = new QueryAdapter(message, identities);
    }

    @Override
    public void onNewEpoch() {
        session.onNewEpoch();
    }

    /** Decodes one message. It keeps no reference to the bytes. */
    @Override
    public void onMessage(final DirectBuffer buffer, final int offset, final int length) {
        if (!message.wrap(buffer, offset, length)) {
            return;
        }
        session.onHeard();
        if (message.templateId() == HolderIdentityDecoder.TEMPLATE_ID) {
            identities.onIdentity(message);
        } else {
            dispatch();
            identities.clear();
        }
    }

    private void dispatch() {
        switch (message.templateId()) {
            case GrantedDecoder.TEMPLATE_ID -> onGranted();
            case QueuedDecoder.TEMPLATE_ID -> onQueued();
            case DeniedDecoder.TEMPLATE_ID -> onDenied();
            case RenewedDecoder.TEMPLATE_ID -> onRenewed();
            case LeaseRefusedDecoder.TEMPLATE_ID -> onRefused();
            case ReleasedDecoder.TEMPLATE_ID ->
                onDone(ReleasedDecoder.BLOCK_LENGTH, CommandKind.RELEASE, LeaseVerdict.RELEASED);
            case WaitCancelledDecoder.TEMPLATE_ID ->
                onDone(WaitCancelledDecoder.BLOCK_LENGTH, CommandKind.CANCEL_WAIT, LeaseVerdict.CANCELLED);
            case UnwatchedDecoder.TEMPLATE_ID ->
                onDone(UnwatchedDecoder.BLOCK_LENGTH, CommandKind.UNWATCH, LeaseVerdict.CANCELLED);
            case RevokedDecoder.TEMPLATE_ID -> onRevoked();
            case FloorRaisedDecoder.TEMPLATE_ID -> onFloorRaised();
            case FloorKeptDecoder.TEMPLATE_ID -> onFloorKept();
            case WatchingDecoder.TEMPLATE_ID -> onWatching();
            case LeaseEventDecoder.TEMPLATE_ID -> onEvent();
            case WatchDroppedDecoder.TEMPLATE_ID -> onWatchDropped();
            default -> queries.dispatch();
        }
    }

    private void onGranted() {
        final LeaseResponse response = message.due(GrantedDecoder.BLOCK_LENGTH, CommandKind.ACQUIRE);
        if (response != null) {
            granted.wrap(message.body(), 0, message.blockLength(), message.version());
            response.onHeld(
                    LeaseVerdict.GRANTED, granted.token(), granted.seal(), granted.ttlMs(), granted.remainingMs());
            if (message.blockLength() >= GrantedDecoder.BLOCK_LENGTH + Long.BYTES) {
                response.onMark(message.body().getLong(GrantedDecoder.BLOCK_LENGTH, GrantedDecoder.BYTE_ORDER));
            }
        }
    }

    private void onQueued() {
        final LeaseResponse response = message.due(QueuedDecoder.BLOCK_LENGTH, CommandKind.ACQUIRE);
        if (response != null) {
            queued.wrap(message.body(), 0, message.blockLength(), message.version());
            response.onQueued(queued.place());
        }
    }

    private void onDenied() {
        final LeaseResponse response = message.due(DeniedDecoder.BLOCK_LENGTH, CommandKind.ACQUIRE);
        if (response != null) {
            denied.wrap(message.body(), 0, message.blockLength(), message.version());
            response.onDenied(denied.token(), denied.holder(), denied.remainingMs());
            response.onHolderIdentity(identities.of(denied.holder()));
        }
    }

    private void onRenewed() {
        final LeaseResponse response = message.due(RenewedDecoder.BLOCK_LENGTH, CommandKind.RENEW);
        if (response != null) {
            renewed.wrap(message.body(), 0, message.blockLength(), message.version());
            response.onHeld(
                    LeaseVerdict.RENEWED, renewed.token(), renewed.seal(), renewed.ttlMs(), renewed.remainingMs());
        }
    }

    private void onRefused() {
        refused.wrap(message.body(), 0, message.blockLength(), message.version());
        final LeaseResponse response = message.due(LeaseRefusedDecoder.BLOCK_LENGTH, null);
        final LeaseVerdict verdict = response == null ? null : LeaseVerdict.ofCode(refused.verdict());
        if (verdict == LeaseVerdict.NOT_FOUNDED) {
            response.onNotFounded();
        } else if (verdict != null) {
            final LeaseEnd end = LeaseEnd.ofCode(refused.reason());
            response.onRefused(
                    verdict, refused.currentToken(), refused.currentHolder(), end == null ? LeaseEnd.UNKNOWN : end);
            response.onHolderIdentity(identities.of(refused.currentHolder()));
        }
    }

    private void onDone(final int blockLength, final CommandKind kind, final LeaseVerdict verdict) {
        final LeaseResponse response = message.due(blockLength, kind);
        if (response != null) {
            response.onDone(verdict);
        }
    }

    private void onRevoked() {
        final LeaseResponse response = message.due(RevokedDecoder.BLOCK_LENGTH, CommandKind.REVOKE);
        if (response != null && message.hasWholeNames(1)) {
            revoked.wrap(message.body(), 0, message.blockLength(), message.version());
            final long token = revoked.revokedToken();
            final long holder = revoked.revokedHolder();
            response.onRevoked(
                    revoked.token(),
                    revoked.seal(),
                    new LeaseState(revoked.resource(), holder, token, 0, 0, 0, identities.of(holder)));
        }
    }

    private void onFloorRaised() {
        final LeaseResponse response = message.due(FloorRaisedDecoder.BLOCK_LENGTH, CommandKind.RAISE_FLOOR);
        if (response != null) {
            floorRaised.wrap(message.body(), 0, message.blockLength(), message.version());
            response.onFloor(LeaseVerdict.FLOOR_RAISED, floorRaised.termOffset());
        }
    }

    private void onFloorKept() {
        final LeaseResponse response = message.due(FloorKeptDecoder.BLOCK_LENGTH, CommandKind.RAISE_FLOOR);
        if (response != null) {
            floorKept.wrap(message.body(), 0, message.blockLength(), message.version());
            response.onFloor(LeaseVerdict.FLOOR_KEPT, floorKept.termOffset());
        }
    }

    private void onWatching() {
        final LeaseResponse response = message.due(WatchingDecoder.BLOCK_LENGTH, CommandKind.WATCH);
        if (response != null) {
            watching.wrap(message.body(), 0, message.blockLength(), message.version());
            response.onWatching(watching.revision());
        }
    }

    private void onEvent() {
        event.wrap(message.body(), 0, message.blockLength(), message.version());
        final WatchSession watch = message.watch(LeaseEventDecoder.BLOCK_LENGTH);
        final LeaseEventKind kind = watch == null ? null : LeaseEventKind.ofCode(event.kind());
        if (kind != null && message.hasWholeNames(1)) {
            watch.onEvent(new LeaseEvent(
                    event.revision(),
                    kind,
                    event.resource(),
                    event.holder(),
                    event.token(),
                    event.remainingMs(),
                    identities.of(event.holder())));
        }
    }

    private void onWatchDropped() {
        final WatchSession watch = message.watch(WatchDroppedDecoder.BLOCK_LENGTH);
        if (watch != null) {
            watch.onDisturbed();
        }
    }
}
