package io.fencegate.storage.trunk;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.logbuffer.Header;
import io.fencegate.codecs.WireLimits;
import io.fencegate.core.grant.Verdict;
import io.fencegate.storage.session.AccessChanges;
import io.fencegate.storage.session.SessionEnd;
import io.fencegate.storage.session.SessionLimits;
import io.fencegate.storage.transport.FrameReader;
import io.fencegate.transport.trunk.TrunkProtocol;
import io.fencegate.transport.trunk.TrunkPublisher;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * One proxy's connection: passes its frames to their streams. A frame that breaks the protocol ends its stream, or the
 * trunk if it belongs to none.
 *
 * <p>The admission agent creates it, and then only the agent that serves it uses it. It allocates only for new streams.
 */
public final class Trunk extends FrameReader {
    private static final int FRAGMENTS_PER_CYCLE = 128;

    /** Bounds how long logins delay the established sessions. */
    private static final int STREAMS_PER_CYCLE = 16;

    /** How long a proxy may be silent, and a login may take. */
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);

    final TrunkPublisher publisher;
    final SendTurns turns;
    final StreamLogins logins;
    final SessionLimits limits;

    private final Long2ObjectHashMap<TrunkStream> streams = new Long2ObjectHashMap<>();
    private final Set<TrunkStream> loggingIn = new LinkedHashSet<>();
    private final Queue<TrunkStream> scheduled = new ArrayDeque<>();
    private final UnsafeBuffer message = new UnsafeBuffer(new byte[WireLimits.MESSAGE_LENGTH_MAX]);
    private final Image requests;
    private final ExclusivePublication responses;
    private Trunks all;
    private Owner owner;
    private final AccessChanges accessChanges = new AccessChanges();

    /** The tag of the message that is being assembled, or 0. */
    private long messageTag;

    private int messageLength;
    private long streamIdLast;
    private long nowNs;
    private long heardNs;
    private boolean wasServing;
    private boolean isStateDue;
    private SessionEnd end;

    /** The agent that serves a trunk. */
    public interface Owner {
        /** A stream has its session. The owner sets its {@link TrunkStream#onChange}, and ends it in the end. */
        void onSession(TrunkStream stream);

        /** The trunk itself has published frames, which the media driver should send. */
        void onSent();

        /** The trunk and all of its streams have ended. */
        void onEnd(SessionEnd reason);
    }

    public Trunk(
            final Image requests,
            final ExclusivePublication responses,
            final StreamLogins logins,
            final SessionLimits limits) {
        super(requests);
        this.requests = requests;
        this.responses = responses;
        this.logins = logins;
        this.limits = limits;
        publisher = new TrunkPublisher(responses);
        turns = new SendTurns(() -> publisher.room() > 0);
    }

    String address() {
        return requests.sourceIdentity();
    }

    /** Returns whether a new client's requests are those of a trunk. */
    public static boolean isTrunk(final Image requests) {
        return requests.initialTermId() == TrunkProtocol.INITIAL_TERM_ID;
    }

    void start(final Trunks trunks, final Owner agent, final long startNs) {
        all = trunks;
        owner = agent;
        heardNs = startNs;
    }

    int doWork(final long cycleNs, final boolean isServing) {
        nowNs = cycleNs;
        turns.onDutyCycle();
        final long position = responses.position();
        int work = end == null ? poll(FRAGMENTS_PER_CYCLE) : 0;
        if ((isStateDue || isServing != wasServing) && trySend(TrunkProtocol.STATE, 0, isServing ? 1 : 0)) {
            isStateDue = false;
            wasServing = isServing;
        }
        for (int left = Math.min(scheduled.size(), STREAMS_PER_CYCLE); left > 0; left--) {
            final TrunkStream stream = scheduled.remove();
            if (stream.advance(nowNs)) {
                stream.isScheduled = false;
                work++;
            } else {
                scheduled.add(stream);
            }
        }
        if (responses.position() != position) {
            owner.onSent();
            work++;
        }
        return work;
    }

    @Override
    protected Action onFrame(final DirectBuffer buffer, final int offset, final int length, final Header header) {
        heardNs = nowNs;
        final long tag = header.reservedValue();
        if (end != null || all.pool.isExhausted() && TrunkProtocol.type(tag) == TrunkProtocol.MESSAGE) {
            return Action.ABORT;
        }
        final boolean isBegin = (header.flags() & FrameDescriptor.BEGIN_FRAG_FLAG) != 0;
        final boolean isEnd = (header.flags() & FrameDescriptor.END_FRAG_FLAG) != 0;
        if (messageTag != (isBegin ? 0 : tag) || tag == 0 || length > message.capacity() - messageLength) {
            onBroken();
        } else if (isBegin && isEnd) {
            dispatch(tag, buffer, offset, length);
        } else {
            message.putBytes(messageLength, buffer, offset, length);
            messageLength += length;
            messageTag = tag;
            if (isEnd) {
                dispatch(tag, message, 0, messageLength);
                messageLength = 0;
                messageTag = 0;
            }
        }
        return Action.CONTINUE;
    }

    private void dispatch(final long tag, final DirectBuffer buffer, final int offset, final int length) {
        final int type = TrunkProtocol.type(tag);
        final long id = TrunkProtocol.streamId(tag);
        if (type == TrunkProtocol.PING) {
            isStateDue = true;
            return;
        }
        if (type == TrunkProtocol.MESSAGE && id > streamIdLast) {
            open(id);
        }
        final TrunkStream stream = streams.get(id);
        if (stream == null) {
            // The frame has crossed the gateway's close.
            return;
        }
        switch (type) {
            case TrunkProtocol.MESSAGE -> stream.onMessage(buffer, offset, length);
            case TrunkProtocol.CREDIT -> stream.onCredit(TrunkProtocol.value(buffer, offset, length));
            case TrunkProtocol.CLOSE -> stream.onClose();
            default -> stream.disconnect();
        }
    }

    private void open(final long id) {
        streamIdLast = id;
        if (all.tryAddStream()) {
            final TrunkStream stream = new TrunkStream(id, this, all.pool, nowNs);
            streams.put(id, stream);
            loggingIn.add(stream);
        } else {
            // Under back pressure the client times out instead.
            trySend(TrunkProtocol.CLOSE, id, Verdict.SESSION_LIMIT.code());
        }
    }

    int pendingLogins() {
        return loggingIn.size();
    }

    /** It does not wait until the close is sent, because the other end may not be reading. */
    void evictOldestLogin() {
        if (!loggingIn.isEmpty()) {
            final TrunkStream oldest = loggingIn.iterator().next();
            if (oldest.isScheduled) {
                scheduled.remove(oldest);
            }
            oldest.discard();
            remove(oldest);
            trySend(TrunkProtocol.CLOSE, oldest.id, Verdict.SESSION_LIMIT.code());
        }
    }

    @Override
    protected void onBroken() {
        disconnect(SessionEnd.FRAMES_BROKEN);
    }

    /** Applies timeouts and changed rights. Returns true if the trunk has ended, and has told its owner. */
    boolean tryEnd() {
        if (requests.isClosed()) {
            disconnect(SessionEnd.CLIENT_GONE);
        } else if (nowNs - heardNs > TIMEOUT_NS) {
            disconnect(SessionEnd.SILENT);
        }
        if (accessChanges.poll(logins.credentials())) {
            streams.values().forEach(TrunkStream::disconnectIfWithdrawn);
        }
        if (!loggingIn.isEmpty()) {
            loggingIn.stream()
                    .takeWhile(stream -> nowNs - stream.openedNs > TIMEOUT_NS)
                    .forEach(TrunkStream::disconnect);
        }
        // A session that has not ended may still publish.
        final boolean hasEnded = end != null && streams.isEmpty();
        if (hasEnded) {
            owner.onEnd(end);
        }
        return hasEnded;
    }

    /** Ends the streams with long queues, or without a login, that were not read since a time. Clients send again. */
    void disconnectStalled(final long sinceNs) {
        streams.values().forEach(stream -> stream.disconnectIfStalledSince(sinceNs));
    }

    long nowNs() {
        return nowNs;
    }

    private void disconnect(final SessionEnd reason) {
        if (end == null) {
            end = reason;
            streams.values().forEach(TrunkStream::disconnect);
        }
    }

    /** Call it after the agent has ended all sessions. */
    void close() {
        owner.onEnd(SessionEnd.GATEWAY_CLOSED);
    }

    /** Returns false if the frame must be offered again. */
    boolean trySend(final int type, final long streamId, final int value) {
        return end != null || publisher.offerControl(type, streamId, value) > 0;
    }

    void schedule(final TrunkStream stream) {
        if (!stream.isScheduled) {
            stream.isScheduled = true;
            scheduled.add(stream);
        }
    }

    void onAdmitted(final TrunkStream stream) {
        loggingIn.remove(stream);
        owner.onSession(stream);
    }

    void remove(final TrunkStream stream) {
        loggingIn.remove(stream);
        streams.remove(stream.id);
        all.onStreamRemoved();
    }
}
