package io.fencegate.sequencer.egress;

import io.aeron.cluster.service.ClientSession;
import io.fencegate.codecs.wire.DeniedEncoder;
import io.fencegate.codecs.wire.DescribedEncoder;
import io.fencegate.codecs.wire.DetachedEncoder;
import io.fencegate.codecs.wire.FloorKeptEncoder;
import io.fencegate.codecs.wire.FloorRaisedEncoder;
import io.fencegate.codecs.wire.GrantedEncoder;
import io.fencegate.codecs.wire.KeysEncoder;
import io.fencegate.codecs.wire.LastEndEncoder;
import io.fencegate.codecs.wire.LeaseRefusedEncoder;
import io.fencegate.codecs.wire.LimitsEncoder;
import io.fencegate.codecs.wire.QueuedEncoder;
import io.fencegate.codecs.wire.ReleasedEncoder;
import io.fencegate.codecs.wire.RenewedEncoder;
import io.fencegate.codecs.wire.RevokedEncoder;
import io.fencegate.codecs.wire.UnwatchedEncoder;
import io.fencegate.codecs.wire.WaitCancelledEncoder;
import io.fencegate.core.grant.LastEnd;
import io.fencegate.core.grant.LeaseEnd;
import io.fencegate.core.grant.LeaseLimit;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.grant.Sealer;
import io.fencegate.core.lease.LeaseTable;
import io.fencegate.core.lease.command.DecodedCommand;
import io.fencegate.core.lease.command.LiveLimits;
import io.fencegate.sequencer.bootstrap.SealKeyState;
import java.util.List;
import org.agrona.DirectBuffer;

/**
 * Encodes responses and offers them to a client's session without blocking. Each method returns false if the session is
 * null or did not accept the response; the client then recovers it by repeating its command. That result differs
 * between nodes, so only counters may depend on it.
 *
 * <p>Seals are computed here with the newest key, when a response is sent, and are never stored. Runs on the service
 * thread.
 */
public final class EgressPublisher {
    private final Sealer sealer;
    private final EgressBuffer out = new EgressBuffer();
    private final GrantedEncoder granted = new GrantedEncoder();
    private final QueuedEncoder queued = new QueuedEncoder();
    private final DeniedEncoder denied = new DeniedEncoder();
    private final RenewedEncoder renewed = new RenewedEncoder();
    private final ReleasedEncoder released = new ReleasedEncoder();
    private final LeaseRefusedEncoder refused = new LeaseRefusedEncoder();
    private final WaitCancelledEncoder cancelled = new WaitCancelledEncoder();
    private final RevokedEncoder revoked = new RevokedEncoder();
    private final DescribedEncoder described = new DescribedEncoder();
    private final LastEndEncoder lastEnd = new LastEndEncoder();
    private final UnwatchedEncoder unwatched = new UnwatchedEncoder();
    private final FloorRaisedEncoder floorRaised = new FloorRaisedEncoder();
    private final FloorKeptEncoder floorKept = new FloorKeptEncoder();
    private final DetachedEncoder detached = new DetachedEncoder();
    private final KeysEncoder liveKeys = new KeysEncoder();
    private final LimitsEncoder liveLimits = new LimitsEncoder();

    /** Null below the feature level that has marks. */
    private LeaseTable markedLeases;

    public EgressPublisher(final Sealer sealer) {
        this.sealer = sealer;
    }

    /** From now on the block of each {@code Granted} ends with the lease's mark. Older clients skip it. */
    public void sendMarksOf(final LeaseTable table) {
        markedLeases = table;
    }

    /** Sends a {@code Detached}. */
    public boolean onDetached(final ClientSession session, final long clientId, final long requestId) {
        detached.wrapAndApplyHeader(out.buffer(), 0, out.header())
                .requestId(requestId)
                .clientId(clientId);
        return out.send(session, detached.encodedLength());
    }

    /** Sends a {@code Granted} with the grant's seal. The buffer holds the resource name. */
    public boolean onGranted(
            final ClientSession session,
            final long clientId,
            final long requestId,
            final long token,
            final long ttlMs,
            final long remainingMs,
            final DirectBuffer name,
            final int offset,
            final int length) {
        granted.wrapAndApplyHeader(out.buffer(), 0, out.header())
                .requestId(requestId)
                .clientId(clientId)
                .token(token)
                .seal(sealer.seal(token, clientId, name, offset, length))
                .ttlMs(ttlMs)
                .remainingMs(remainingMs);
        if (markedLeases != null) {
            final long mark = markedLeases.markOf(name, offset, length, token);
            out.buffer().putLong(granted.limit(), mark, GrantedEncoder.BYTE_ORDER);
            out.header().blockLength(GrantedEncoder.BLOCK_LENGTH + Long.BYTES);
            granted.limit(granted.limit() + Long.BYTES);
        }
        return out.send(session, granted.putResource(name, offset, length).encodedLength());
    }

    /** Sends a {@code Queued} with the waiter's position in the queue, from 1. */
    public boolean onQueued(
            final ClientSession session, final long clientId, final long requestId, final int queuePosition) {
        queued.wrapAndApplyHeader(out.buffer(), 0, out.header())
                .requestId(requestId)
                .clientId(clientId)
                .place(queuePosition);
        return out.send(session, queued.encodedLength());
    }

    /** Sends a {@code Denied} with the current holder's client ID, token and remaining lease time. */
    public boolean onDenied(
            final ClientSession session,
            final long clientId,
            final long requestId,
            final long holder,
            final long token,
            final long remainingMs) {
        denied.wrapAndApplyHeader(out.buffer(), 0, out.header())
                .requestId(requestId)
                .clientId(clientId)
                .token(token)
                .remainingMs(remainingMs)
                .holder(holder);
        return out.send(session, denied.encodedLength());
    }

    /** Sends a {@code Renewed} with a new seal for the grant. The buffer holds the resource name. */
    public boolean onRenewed(
            final ClientSession session,
            final long clientId,
            final long requestId,
            final long token,
            final long ttlMs,
            final long remainingMs,
            final DirectBuffer name,
            final int offset,
            final int length) {
        renewed.wrapAndApplyHeader(out.buffer(), 0, out.header())
                .requestId(requestId)
                .clientId(clientId)
                .token(token)
                .seal(sealer.seal(token, clientId, name, offset, length))
                .ttlMs(ttlMs)
                .remainingMs(remainingMs);
        return out.send(session, renewed.encodedLength());
    }

    /** Sends a {@code LastEnd}. */
    public boolean onLastEnd(
            final ClientSession session, final long clientId, final long requestId, final LastEnd end) {
        lastEnd.wrapAndApplyHeader(out.buffer(), 0, out.header())
                .requestId(requestId)
                .clientId(clientId)
                .agoMs(end.agoMs())
                .exact((short) (end.isExact() ? 1 : 0));
        return out.send(session, lastEnd.encodedLength());
    }

    /** Sends a {@code Released}. */
    public boolean onReleased(
            final ClientSession session, final long clientId, final long requestId, final long token) {
        released.wrapAndApplyHeader(out.buffer(), 0, out.header())
                .requestId(requestId)
                .clientId(clientId)
                .token(token);
        return out.send(session, released.encodedLength());
    }

    /** Sends a {@code WaitCancelled}. {@code waitRequestId} identifies the acquire that was waiting. */
    public boolean onCancelled(
            final ClientSession session, final long clientId, final long requestId, final long waitRequestId) {
        cancelled
                .wrapAndApplyHeader(out.buffer(), 0, out.header())
                .requestId(requestId)
                .clientId(clientId)
                .waitRequestId(waitRequestId);
        return out.send(session, cancelled.encodedLength());
    }

    /**
     * Sends a {@code Revoked} to the operator.
     *
     * @param token a new token for the operator, which is sealed
     * @param revokedToken the token of the lease that ended
     * @param revokedHolder the client ID of that lease's holder
     */
    public boolean onRevoked(
            final ClientSession session,
            final long clientId,
            final long requestId,
            final long token,
            final long revokedToken,
            final long revokedHolder,
            final DirectBuffer name,
            final int offset,
            final int length) {
        revoked.wrapAndApplyHeader(out.buffer(), 0, out.header())
                .requestId(requestId)
                .clientId(clientId)
                .token(token)
                .seal(sealer.seal(token, clientId, name, offset, length))
                .revokedToken(revokedToken)
                .revokedHolder(revokedHolder)
                .putResource(name, offset, length);
        return out.send(session, revoked.encodedLength());
    }

    /** Sends a {@code Described}. The holder and token are 0 if the resource is free. */
    public boolean onDescribed(
            final ClientSession session,
            final DecodedCommand command,
            final long holder,
            final long token,
            final long ttlMs,
            final long remainingMs,
            final int waiters) {
        described
                .wrapAndApplyHeader(out.buffer(), 0, out.header())
                .requestId(command.requestId())
                .clientId(command.clientId())
                .holder(holder)
                .token(token)
                .ttlMs(ttlMs)
                .remainingMs(remainingMs)
                .waiters(waiters)
                .putResource(command.nameBuffer(), command.nameOffset(), command.nameLength());
        return out.send(session, described.encodedLength());
    }

    /** Sends an {@code Unwatched}. {@code watchRequestId} identifies the watch that ended. */
    public boolean onUnwatched(
            final ClientSession session, final long clientId, final long requestId, final long watchRequestId) {
        unwatched
                .wrapAndApplyHeader(out.buffer(), 0, out.header())
                .requestId(requestId)
                .clientId(clientId)
                .watchRequestId(watchRequestId);
        return out.send(session, unwatched.encodedLength());
    }

    /** Sends a {@code FloorRaised} with the offset that is added to the leadership term from now on. */
    public boolean onFloorRaised(
            final ClientSession session, final long clientId, final long requestId, final long termOffset) {
        floorRaised
                .wrapAndApplyHeader(out.buffer(), 0, out.header())
                .requestId(requestId)
                .clientId(clientId)
                .termOffset(termOffset);
        return out.send(session, floorRaised.encodedLength());
    }

    /** Sends a {@code FloorKept} with the unchanged term offset. */
    public boolean onFloorKept(
            final ClientSession session, final long clientId, final long requestId, final long termOffset) {
        floorKept
                .wrapAndApplyHeader(out.buffer(), 0, out.header())
                .requestId(requestId)
                .clientId(clientId)
                .termOffset(termOffset);
        return out.send(session, floorKept.encodedLength());
    }

    /** Sends a {@code Keys} with the fingerprints of the live seal keys. */
    public boolean onKeys(
            final ClientSession session, final long clientId, final long requestId, final SealKeyState keys) {
        final List<Long> live = keys.fingerprints();
        liveKeys.wrapAndApplyHeader(out.buffer(), 0, out.header())
                .requestId(requestId)
                .clientId(clientId)
                .revision(keys.revision())
                .newest(live.isEmpty() ? 0 : live.get(0))
                .older(live.size() < 2 ? 0 : live.get(1))
                .retirementPosition(keys.retirementPosition())
                .live((short) live.size());
        return out.send(session, liveKeys.encodedLength());
    }

    /** Sends a {@code Limits} with the lease table's current limits. */
    public boolean onLimits(
            final ClientSession session, final long clientId, final long requestId, final LiveLimits limits) {
        liveLimits
                .wrapAndApplyHeader(out.buffer(), 0, out.header())
                .requestId(requestId)
                .clientId(clientId)
                .revision(limits.revision());
        for (final LeaseLimit limit : LeaseLimit.values()) {
            liveLimits.values(limit.code() - 1, limits.current().valueOf(limit));
        }
        return out.send(session, liveLimits.encodedLength());
    }

    /**
     * Sends a {@code LeaseRefused}.
     *
     * @param currentToken the token of the resource's holder, or 0 if there is none
     * @param currentHolder the client ID of the resource's holder, or 0 if there is none
     * @param end how the requesting client's lease ended
     */
    public boolean onRefused(
            final ClientSession session,
            final long clientId,
            final long requestId,
            final LeaseVerdict verdict,
            final long currentToken,
            final long currentHolder,
            final LeaseEnd end) {
        refused.wrapAndApplyHeader(out.buffer(), 0, out.header())
                .requestId(requestId)
                .clientId(clientId)
                .currentToken(currentToken)
                .currentHolder(currentHolder)
                .verdict((short) verdict.code())
                .reason((short) end.code());
        return out.send(session, refused.encodedLength());
    }
}
