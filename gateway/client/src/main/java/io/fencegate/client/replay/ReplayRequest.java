package io.fencegate.client.replay;

import io.fencegate.client.error.AcknowledgedWritesLostException;
import io.fencegate.client.error.GatewayWentBackException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.fetch.StreamRequest;
import io.fencegate.client.session.writer.GatewayIdentity;
import io.fencegate.codecs.ReplayModes;
import io.fencegate.codecs.wire.MessageHeaderDecoder;
import io.fencegate.codecs.wire.ReplayEncoder;
import io.fencegate.core.grant.PayloadCrc;
import io.fencegate.core.grant.Verdict;
import java.nio.charset.StandardCharsets;
import org.agrona.DirectBuffer;

/**
 * The state machine of a replay. It decides where each connection resumes, and checks that the gateway still has the last
 * delivered record. It holds one record at a time, so its link must receive one fragment at a time.
 *
 * <p>Used on the client's thread. It does not allocate per record.
 */
final class ReplayRequest extends StreamRequest implements ReplayAdapter.Listener {
    private final ReplayAdapter adapter = new ReplayAdapter(this);
    private final PayloadCrc payloadCrc = new PayloadCrc();
    private final ReplayedRecord last = new ReplayedRecord();
    private final long clientId;
    private final ReplayRange range;
    private final FollowerCursor cursor;

    /** The first retained position, while the replay resumes there because its own start was trimmed; otherwise 0. */
    private long retainedFrom;

    private long positionRequested;
    private long generationDelivered;
    private GatewayIdentity knownIdentity;
    private ReplayedRecord received;
    private RuntimeException failure;
    private int connectionsServed;
    private boolean isLastTrimmed;
    private boolean isCatchingUp;
    private boolean isHistoryMissing;
    private boolean isDone;

    // These describe the current connection.
    private boolean isBegun;
    private boolean isResuming;
    private boolean hasDelivered;
    private boolean isAbandonedWithoutRecord;

    ReplayRequest(final long clientId, final ReplayRange range) {
        this.clientId = clientId;
        this.range = range;
        cursor = new FollowerCursor(range);
    }

    @Override
    protected void encode(final ReplayEncoder request) {
        isResuming = last.position() > 0 && !isLastTrimmed && retainedFrom == 0;
        final ReplayRange remaining = remainingRange();
        positionRequested = remaining.position();
        final int mode = remaining.isFollowing() ? ReplayModes.FOLLOWING_WITH_PROGRESS : ReplayModes.UP_TO_NOW;
        final byte[] name = range.resource().getBytes(StandardCharsets.UTF_8);
        request.clientId(clientId)
                .position(remaining.position())
                .token(remaining.token())
                .sequence(remaining.sequence())
                .following((short) (mode | ReplayModes.WITH_OFFSETS))
                .putResource(name, 0, name.length);
    }

    private ReplayRange remainingRange() {
        if (retainedFrom > 0) {
            return range.withPosition(retainedFrom);
        }
        if (last.position() == 0) {
            return remainingRangeBeforeFirstRecord();
        }
        final ReplayRange remaining = isLastTrimmed
                ? range.fromWrite(last.token(), last.sequence() + 1)
                : range.fromPosition(last.position());
        return isCatchingUp ? remaining.upToNow() : remaining;
    }

    private ReplayRange remainingRangeBeforeFirstRecord() {
        if (cursor.isSet() && (range.position() == 0 || range.startsAtLast())) {
            // Unlike position 0, this makes the gateway report what retention has removed meanwhile.
            return range.withPosition(1);
        }
        return range;
    }

    @Override
    protected boolean onMessage(
            final MessageHeaderDecoder header, final DirectBuffer buffer, final int body, final int bodyLength) {
        return adapter.onMessage(header, buffer, body, bodyLength);
    }

    @Override
    public void onStarted(final long journalId, final long generation) {
        final GatewayIdentity found = new GatewayIdentity(journalId, generation);
        if (knownIdentity != null && !knownIdentity.mayBecome(found)) {
            failure = new GatewayWentBackException(
                    knownIdentity.journalId(), knownIdentity.generation(), journalId, generation);
            return;
        }
        knownIdentity = found;
        onAccepted();
        if (isResuming && range.isFollowing() && !isCatchingUp && generation != generationDelivered) {
            // If the restart truncated the last delivered record, a following replay would not notice until the
            // next write. So check with a bounded replay first.
            isCatchingUp = true;
            abandon("restarted=gateway");
            return;
        }
        isBegun = true;
        hasDelivered = false;
        isAbandonedWithoutRecord = false;
    }

    @Override
    public void onRecord(final ReplayedRecord record, final int crc) {
        if (retainedFrom > 0) {
            failure = refusal(Verdict.TRIMMED, retainedFrom);
            return;
        }
        if (last.position() == 0 && cursor.isBeforeStart(record)) {
            return;
        }
        if (isResuming) {
            isResuming = false;
            generationDelivered = knownIdentity.generation();
            if (!record.isSame(last)) {
                failure = lost(record.token() == last.token() ? record.sequence() : 0);
            }
            return;
        }
        if (!record.isDeletion()
                && payloadCrc.compute(record.payload(), 0, record.payload().capacity()) != crc) {
            failure = new RefusedException(
                    Verdict.CORRUPT_PAYLOAD, range.resource(), 0, "detectedBy=client during=replay");
            return;
        }
        last.identity(record.token(), record.sequence(), record.generation(), record.position());
        hasDelivered = true;
        isLastTrimmed = false;
        generationDelivered = knownIdentity.generation();
        received = record;
    }

    @Override
    public void onProgress(final long position, final long positionEnd, final long generationTrimmed) {
        if (!isBegun) {
            abandon("unexpected=ReplayProgress");
        } else if (isResuming) {
            if (position >= last.position() || positionEnd < last.position()) {
                failure = lost(0);
            }
        } else if (retainedFrom > 0 && !cursor.knows(generationTrimmed)) {
            failure = refusal(Verdict.TRIMMED, retainedFrom);
        } else {
            retainedFrom = 0;
            cursor.advance(knownIdentity.generation(), position, positionEnd);
        }
    }

    @Override
    public void onHistory(final boolean isMissing) {
        isHistoryMissing |= isMissing;
    }

    private RefusedException refusal(final Verdict verdict, final long positionFirst) {
        return new RefusedException(
                verdict, range.resource(), 0, positionFirst == 0 ? "" : "positionFirst=" + positionFirst);
    }

    /** Whether retention has removed only what this follower has read. */
    private boolean mayResumeAt(final long positionFirst) {
        return positionFirst > Math.max(positionRequested, last.position()) && cursor.reaches(positionFirst);
    }

    private AcknowledgedWritesLostException lost(final long sequenceFound) {
        return new AcknowledgedWritesLostException(range.resource(), last.token(), last.sequence(), sequenceFound);
    }

    @Override
    protected void onEnded(final Verdict verdict, final long positionFirst) {
        final boolean isTransient = verdict == Verdict.SESSION_LIMIT || verdict == Verdict.OVERLOADED;
        final boolean isEmpty = verdict == Verdict.NO_RECORD || verdict == Verdict.UNKNOWN_RESOURCE;
        if (isResuming && (verdict == Verdict.FOUND || isEmpty)) {
            failure = lost(0);
        } else if (verdict == Verdict.FOUND && isCatchingUp) {
            isCatchingUp = false;
            reconnect("ended=catchingUp");
        } else if (verdict == Verdict.FOUND) {
            isDone = true;
        } else if (verdict == Verdict.TRIMMED && mayResumeAt(positionFirst)) {
            retainedFrom = positionFirst;
            isCatchingUp = false;
            reconnect("refused=replay verdict=" + verdict);
        } else if (verdict == Verdict.TRIMMED && isResuming && knownIdentity.generation() == generationDelivered) {
            // Retention may have removed only the last delivered record, so ask for the next one. That is unsafe
            // after a gateway restart, which may have truncated the journal.
            isLastTrimmed = true;
            abandon("refused=replay verdict=" + verdict);
        } else if (mayPassElsewhere(verdict)) {
            reconnect("refused=replay verdict=" + verdict);
        } else if (isTransient && (last.position() > 0 || connectionsServed > 0)) {
            abandon("refused=replay verdict=" + verdict);
        } else {
            failure = refusal(verdict, positionFirst);
        }
    }

    @Override
    protected void onUnreadable(final String details) {
        abandon("unreadable=response " + details);
    }

    /** Abandons the connection. If it delivered no record, the backoff and the call timeout are not reset. */
    private void abandon(final String reason) {
        isAbandonedWithoutRecord = !hasDelivered;
        reconnect(reason);
    }

    @Override
    protected boolean onDropped() {
        final boolean hasServed = isBegun && !isAbandonedWithoutRecord;
        connectionsServed += hasServed ? 1 : 0;
        if (retainedFrom == positionRequested) {
            // That attempt has failed, and the next gateway may have another history.
            retainedFrom = 0;
        }
        isBegun = false;
        adapter.reset();
        return hasServed;
    }

    @Override
    protected void fail(final Verdict verdict) {
        failure = refusal(verdict, 0);
    }

    @Override
    protected boolean isEnded() {
        return isDone || failure != null;
    }

    /** Returns the record that has arrived since the last call, or null. */
    ReplayedRecord takeRecord() {
        final ReplayedRecord record = received;
        received = null;
        return record;
    }

    void checkFailure() {
        if (failure != null) {
            throw failure;
        }
    }

    NotReachableException unreachable() {
        return NotReachableException.ofGateway("unreachable=gateway resource=" + range.resource() + outage(), null);
    }

    int connectionsServed() {
        return connectionsServed;
    }

    boolean isDone() {
        return isDone;
    }

    /** Whether the gateway has accepted the request on the current connection. */
    boolean isBegun() {
        return isBegun;
    }

    /** Whether the start is known, which the gateway chooses for {@link ReplayRange#followingFromLast}. */
    boolean hasStart() {
        return positionRequested != ReplayModes.POSITION_LAST
                || !range.isFollowing()
                || cursor.isSet()
                || last.position() > 0;
    }

    boolean isHistoryMissing() {
        return isHistoryMissing;
    }
}
