package io.fencegate.client.sequencer;

import io.fencegate.client.session.keys.LiveKeys;
import io.fencegate.client.session.lease.CommandKind;
import io.fencegate.client.session.lease.HeldLease;
import io.fencegate.client.session.lease.LeaseResponse;
import io.fencegate.client.session.lease.LeaseSession;
import io.fencegate.client.session.lease.LeaseState;
import io.fencegate.client.session.lease.SequencerLimits;
import io.fencegate.codecs.wire.AccessDecoder;
import io.fencegate.codecs.wire.DeniedDecoder;
import io.fencegate.codecs.wire.DescribedDecoder;
import io.fencegate.codecs.wire.FloorKeptDecoder;
import io.fencegate.codecs.wire.FloorRaisedDecoder;
import io.fencegate.codecs.wire.GrantedDecoder;
import io.fencegate.codecs.wire.HolderIdentityDecoder;
import io.fencegate.codecs.wire.InspectedLeasesDecoder;
import io.fencegate.codecs.wire.JournalsDecoder;
import io.fencegate.codecs.wire.KeysDecoder;
import io.fencegate.codecs.wire.LastEndDecoder;
import io.fencegate.codecs.wire.LeaseEventDecoder;
import io.fencegate.codecs.wire.LeaseRefusedDecoder;
import io.fencegate.codecs.wire.LeasesDecoder;
import io.fencegate.codecs.wire.LimitsDecoder;
import io.fencegate.codecs.wire.MessageHeaderDecoder;
import io.fencegate.codecs.wire.QueuedDecoder;
import io.fencegate.codecs.wire.ReleasedDecoder;
import io.fencegate.codecs.wire.RenewedDecoder;
import io.fencegate.codecs.wire.RevokedDecoder;
import io.fencegate.codecs.wire.StandingDecoder;
import io.fencegate.codecs.wire.UnwatchedDecoder;
import io.fencegate.codecs.wire.WaitCancelledDecoder;
import io.fencegate.codecs.wire.WaitersDecoder;
import io.fencegate.codecs.wire.WatchDroppedDecoder;
import io.fencegate.codecs.wire.WatchingDecoder;
import io.fencegate.core.grant.LastEnd;
import io.fencegate.core.grant.LeaseEnd;
import io.fencegate.core.grant.LeaseLimit;
import io.fencegate.core.grant.LeaseVerdict;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Decodes the sequencer's responses. It ignores malformed ones and those for no command in flight; a command without a
 * response is repeated.
 *
 * <p>Used on the client's thread.
 */
public final class EgressAdapter implements EgressHandler {
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final GrantedDecoder granted = new GrantedDecoder();
    private final QueuedDecoder queued = new QueuedDecoder();
    private final DeniedDecoder denied = new DeniedDecoder();
    private final RenewedDecoder renewed = new RenewedDecoder();
    private final LeaseRefusedDecoder refused = new LeaseRefusedDecoder();
    private final ReleasedDecoder released = new ReleasedDecoder();
    private final LeasesDecoder leases = new LeasesDecoder();
    private final WaitCancelledDecoder waitCancelled = new WaitCancelledDecoder();
    private final RevokedDecoder revoked = new RevokedDecoder();
    private final DescribedDecoder described = new DescribedDecoder();
    private final LastEndDecoder lastEnd = new LastEndDecoder();
    private final FloorRaisedDecoder floorRaised = new FloorRaisedDecoder();
    private final FloorKeptDecoder floorKept = new FloorKeptDecoder();
    private final KeysDecoder keys = new KeysDecoder();
    private final LimitsDecoder limits = new LimitsDecoder();
    private final UnsafeBuffer body = new UnsafeBuffer();
    private final NameBounds bounds = new NameBounds();
    private final IdentityAdapter identities = new IdentityAdapter(bounds);
    private final LeaseSession session;
    private final WatchAdapter watches;
    private final AccessAdapter access;
    private final RegistryAdapter registry;
    private final InspectionAdapter inspections;

    /** Creates an adapter that stores responses in the commands of a session. */
    public EgressAdapter(final LeaseSession session) {
        this.session = session;
        this.watches = new WatchAdapter(session, bounds, identities);
        this.access = new AccessAdapter(session, bounds);
        this.registry = new RegistryAdapter(session, bounds);
        this.inspections = new InspectionAdapter(session, bounds, identities);
    }

    @Override
    public void onNewEpoch() {
        session.onNewEpoch();
    }

    /** Decodes one message. It keeps no reference to the bytes. */
    @Override
    public void onMessage(final DirectBuffer buffer, final int offset, final int length) {
        if (length < MessageHeaderDecoder.ENCODED_LENGTH) {
            return;
        }
        header.wrap(buffer, offset);
        final int bodyLength = length - MessageHeaderDecoder.ENCODED_LENGTH;
        if (header.schemaId() == MessageHeaderDecoder.SCHEMA_ID && header.blockLength() <= bodyLength) {
            body.wrap(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH, bodyLength);
            session.onHeard();
            if (header.templateId() == HolderIdentityDecoder.TEMPLATE_ID) {
                identities.onIdentity(body, header.blockLength(), header.version());
            } else {
                dispatch();
                identities.clear();
            }
        }
    }

    private void dispatch() {
        final int blockLength = header.blockLength();
        switch (header.templateId()) {
            case GrantedDecoder.TEMPLATE_ID -> onGranted(blockLength);
            case QueuedDecoder.TEMPLATE_ID -> onQueued(blockLength);
            case DeniedDecoder.TEMPLATE_ID -> onDenied(blockLength);
            case RenewedDecoder.TEMPLATE_ID -> onRenewed(blockLength);
            case LeaseRefusedDecoder.TEMPLATE_ID -> onRefused(blockLength);
            case ReleasedDecoder.TEMPLATE_ID -> onReleased(blockLength);
            case LeasesDecoder.TEMPLATE_ID -> onLeases(blockLength);
            case WaitCancelledDecoder.TEMPLATE_ID -> onWaitCancelled(blockLength);
            case RevokedDecoder.TEMPLATE_ID -> onRevoked(blockLength);
            case DescribedDecoder.TEMPLATE_ID -> onDescribed(blockLength);
            case LastEndDecoder.TEMPLATE_ID -> onLastEnd(blockLength);
            case FloorRaisedDecoder.TEMPLATE_ID -> onFloorRaised(blockLength);
            case FloorKeptDecoder.TEMPLATE_ID -> onFloorKept(blockLength);
            case KeysDecoder.TEMPLATE_ID -> onKeys(blockLength);
            case LimitsDecoder.TEMPLATE_ID -> onLimits(blockLength);
            case WatchingDecoder.TEMPLATE_ID -> watches.onWatching(body, blockLength, header.version());
            case LeaseEventDecoder.TEMPLATE_ID -> watches.onEvent(body, blockLength, header.version());
            case WatchDroppedDecoder.TEMPLATE_ID -> watches.onDropped(body, blockLength, header.version());
            case UnwatchedDecoder.TEMPLATE_ID -> watches.onUnwatched(body, blockLength, header.version());
            case InspectedLeasesDecoder.TEMPLATE_ID -> inspections.onLeases(body, blockLength, header.version());
            case WaitersDecoder.TEMPLATE_ID -> inspections.onWaiters(body, blockLength, header.version());
            case AccessDecoder.TEMPLATE_ID -> access.onAccess(body, blockLength, header.version());
            case JournalsDecoder.TEMPLATE_ID -> registry.onJournals(body, blockLength, header.version());
            case StandingDecoder.TEMPLATE_ID -> registry.onStanding(body, blockLength, header.version());
            default -> {
                // A response of a later protocol version. Its command is repeated, and times out.
            }
        }
    }

    private void onGranted(final int blockLength) {
        if (blockLength < GrantedDecoder.BLOCK_LENGTH) {
            return;
        }
        granted.wrap(body, 0, blockLength, header.version());
        final LeaseResponse response = session.due(CommandKind.ACQUIRE, granted.clientId(), granted.requestId());
        if (response != null) {
            response.onHeld(
                    LeaseVerdict.GRANTED, granted.token(), granted.seal(), granted.ttlMs(), granted.remainingMs());
        }
    }

    private void onQueued(final int blockLength) {
        if (blockLength < QueuedDecoder.BLOCK_LENGTH) {
            return;
        }
        queued.wrap(body, 0, blockLength, header.version());
        final LeaseResponse response = session.due(CommandKind.ACQUIRE, queued.clientId(), queued.requestId());
        if (response != null) {
            response.onQueued(queued.place());
        }
    }

    private void onDenied(final int blockLength) {
        if (blockLength < DeniedDecoder.BLOCK_LENGTH) {
            return;
        }
        denied.wrap(body, 0, blockLength, header.version());
        final LeaseResponse response = session.due(CommandKind.ACQUIRE, denied.clientId(), denied.requestId());
        if (response != null) {
            response.onDenied(denied.token(), denied.holder(), denied.remainingMs());
            response.onHolderIdentity(identities.of(denied.holder()));
        }
    }

    private void onRenewed(final int blockLength) {
        if (blockLength < RenewedDecoder.BLOCK_LENGTH) {
            return;
        }
        renewed.wrap(body, 0, blockLength, header.version());
        final LeaseResponse response = session.due(CommandKind.RENEW, renewed.clientId(), renewed.requestId());
        if (response != null) {
            response.onHeld(
                    LeaseVerdict.RENEWED, renewed.token(), renewed.seal(), renewed.ttlMs(), renewed.remainingMs());
        }
    }

    private void onRefused(final int blockLength) {
        if (blockLength < LeaseRefusedDecoder.BLOCK_LENGTH) {
            return;
        }
        refused.wrap(body, 0, blockLength, header.version());
        final LeaseVerdict verdict = LeaseVerdict.ofCode(refused.verdict());
        final LeaseResponse response =
                verdict == null ? null : session.due(null, refused.clientId(), refused.requestId());
        if (response != null && verdict == LeaseVerdict.NOT_FOUNDED) {
            response.onNotFounded();
        } else if (response != null) {
            final LeaseEnd end = LeaseEnd.ofCode(refused.reason());
            response.onRefused(
                    verdict, refused.currentToken(), refused.currentHolder(), end == null ? LeaseEnd.UNKNOWN : end);
            response.onHolderIdentity(identities.of(refused.currentHolder()));
        }
    }

    private void onReleased(final int blockLength) {
        if (blockLength < ReleasedDecoder.BLOCK_LENGTH) {
            return;
        }
        released.wrap(body, 0, blockLength, header.version());
        final LeaseResponse response = session.due(CommandKind.RELEASE, released.clientId(), released.requestId());
        if (response != null) {
            response.onDone(LeaseVerdict.RELEASED);
        }
    }

    private void onLastEnd(final int blockLength) {
        if (blockLength < LastEndDecoder.BLOCK_LENGTH) {
            return;
        }
        lastEnd.wrap(body, 0, blockLength, header.version());
        final LeaseResponse response =
                session.due(CommandKind.DESCRIBE_LAST_END, lastEnd.clientId(), lastEnd.requestId());
        if (response != null) {
            response.onLastEnd(new LastEnd(lastEnd.agoMs(), lastEnd.exact() == 1));
        }
    }

    private void onLeases(final int blockLength) {
        if (blockLength < LeasesDecoder.BLOCK_LENGTH
                || !bounds.hasWholePage(body, blockLength, LeasesDecoder.LeaseDecoder.sbeBlockLength(), 1, 1)) {
            return;
        }
        leases.wrap(body, 0, blockLength, header.version());
        final LeaseResponse response = session.due(CommandKind.LIST, leases.clientId(), leases.requestId());
        if (response == null) {
            return;
        }
        final boolean hasMore = leases.more() == 1;
        final List<HeldLease> page = new ArrayList<>();
        for (final LeasesDecoder.LeaseDecoder lease : leases.lease()) {
            final long holder = lease.holder();
            final long token = lease.token();
            final long remainingMs = lease.remainingMs();
            final int waiters = lease.waiters();
            page.add(new HeldLease(lease.resource(), holder, token, remainingMs, waiters, identities.of(holder)));
        }
        response.onPage(page, hasMore ? leases.last() : null);
    }

    private void onWaitCancelled(final int blockLength) {
        if (blockLength < WaitCancelledDecoder.BLOCK_LENGTH) {
            return;
        }
        waitCancelled.wrap(body, 0, blockLength, header.version());
        final LeaseResponse response =
                session.due(CommandKind.CANCEL_WAIT, waitCancelled.clientId(), waitCancelled.requestId());
        if (response != null) {
            response.onDone(LeaseVerdict.CANCELLED);
        }
    }

    private void onRevoked(final int blockLength) {
        if (blockLength < RevokedDecoder.BLOCK_LENGTH || !bounds.hasWholeName(body, blockLength)) {
            return;
        }
        revoked.wrap(body, 0, blockLength, header.version());
        final LeaseResponse response = session.due(CommandKind.REVOKE, revoked.clientId(), revoked.requestId());
        if (response != null) {
            final long token = revoked.revokedToken();
            final long holder = revoked.revokedHolder();
            response.onRevoked(
                    revoked.token(),
                    revoked.seal(),
                    new LeaseState(revoked.resource(), holder, token, 0, 0, 0, identities.of(holder)));
        }
    }

    private void onFloorRaised(final int blockLength) {
        if (blockLength < FloorRaisedDecoder.BLOCK_LENGTH) {
            return;
        }
        floorRaised.wrap(body, 0, blockLength, header.version());
        final LeaseResponse response =
                session.due(CommandKind.RAISE_FLOOR, floorRaised.clientId(), floorRaised.requestId());
        if (response != null) {
            response.onFloor(LeaseVerdict.FLOOR_RAISED, floorRaised.termOffset());
        }
    }

    private void onFloorKept(final int blockLength) {
        if (blockLength < FloorKeptDecoder.BLOCK_LENGTH) {
            return;
        }
        floorKept.wrap(body, 0, blockLength, header.version());
        final LeaseResponse response =
                session.due(CommandKind.RAISE_FLOOR, floorKept.clientId(), floorKept.requestId());
        if (response != null) {
            response.onFloor(LeaseVerdict.FLOOR_KEPT, floorKept.termOffset());
        }
    }

    private void onDescribed(final int blockLength) {
        if (blockLength < DescribedDecoder.BLOCK_LENGTH || !bounds.hasWholeName(body, blockLength)) {
            return;
        }
        described.wrap(body, 0, blockLength, header.version());
        LeaseResponse response = session.due(CommandKind.DESCRIBE, described.clientId(), described.requestId());
        if (response == null) {
            response = session.due(CommandKind.SET_GRANT_DELAY, described.clientId(), described.requestId());
        }
        if (response != null) {
            response.onDescribed(new LeaseState(
                    described.resource(),
                    described.holder(),
                    described.token(),
                    described.ttlMs(),
                    described.remainingMs(),
                    described.waiters(),
                    identities.of(described.holder())));
        }
    }

    private void onKeys(final int blockLength) {
        if (blockLength < KeysDecoder.BLOCK_LENGTH) {
            return;
        }
        keys.wrap(body, 0, blockLength, header.version());
        LeaseResponse response = session.due(CommandKind.DESCRIBE_KEYS, keys.clientId(), keys.requestId());
        if (response == null) {
            response = session.due(CommandKind.CHANGE_KEY, keys.clientId(), keys.requestId());
        }
        if (response != null) {
            final List<Long> live = new ArrayList<>(List.of(keys.newest(), keys.older()));
            response.onKeys(new LiveKeys(
                    keys.revision(), live.subList(0, Math.min(live.size(), keys.live())), keys.retirementPosition()));
        }
    }

    private void onLimits(final int blockLength) {
        if (blockLength < LimitsDecoder.BLOCK_LENGTH) {
            return;
        }
        limits.wrap(body, 0, blockLength, header.version());
        LeaseResponse response = session.due(CommandKind.DESCRIBE_LIMITS, limits.clientId(), limits.requestId());
        if (response == null) {
            response = session.due(CommandKind.CHANGE_LIMITS, limits.clientId(), limits.requestId());
        }
        if (response != null) {
            response.onLimits(
                    new SequencerLimits(limits.revision(), LeaseLimit.all(limit -> limits.values(limit.code() - 1))));
        }
    }
}
