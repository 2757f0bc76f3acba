package io.fencegate.client.sequencer;

import io.fencegate.codecs.SchemaHistory;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.wire.AcquireDecoder;
import io.fencegate.codecs.wire.DetachEncoder;
import io.fencegate.codecs.wire.DetachedDecoder;
import io.fencegate.codecs.wire.GrantedDecoder;
import io.fencegate.codecs.wire.HolderIdentityDecoder;
import io.fencegate.codecs.wire.IdentifyDecoder;
import io.fencegate.codecs.wire.LeaseRefusedDecoder;
import io.fencegate.codecs.wire.MessageHeaderDecoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.codecs.wire.QueuedDecoder;
import io.fencegate.codecs.wire.RepeatWaitsDecoder;
import java.nio.ByteOrder;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Keeps the repeats of queued acquires out of the sequencer's log, and responds to them with their last {@code Queued}.
 * All messages of one session pass through it.
 *
 * <p>It starts once the leader has responded to a {@code Detach}, because the leader then sends {@code RepeatWaits}
 * whenever the session may have missed the end of a wait. It responds only while the leader shows signs of life, so that
 * a waiter still notices a silent one.
 *
 * <p>Not thread-safe.
 */
public final class RepeatFilter implements CommandSink, EgressHandler {
    /** How often a repeat is sent nevertheless, which updates its queue position. An older leader is asked as often. */
    static final long REFRESH_NS = TimeUnit.MINUTES.toNanos(1);

    private static final long SIGN_OF_LIFE_NS = TimeUnit.MILLISECONDS.toNanos(500);

    // A command starts with its client ID and its request ID, and a response has them the other way round.
    private static final int FIRST_ID = WireLimits.HEADER_LENGTH;
    private static final int SECOND_ID = FIRST_ID + Long.BYTES;
    private static final int IDS_END = SECOND_ID + Long.BYTES;

    /** By client ID, and then by request ID. */
    private final Long2ObjectHashMap<Long2ObjectHashMap<Wait>> waits = new Long2ObjectHashMap<>();

    private final Queue<Wait> responsesDue = new ArrayDeque<>();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final UnsafeBuffer detachNobody = new UnsafeBuffer(new byte[IDS_END]);
    private final UnsafeBuffer view = new UnsafeBuffer();
    private final ExpandableArrayBuffer identify = new ExpandableArrayBuffer();
    private final CommandSink leader;
    private final EgressHandler handler;
    private final NanoClock clock;
    private int identifyLength;
    private long askNs;
    private long aliveUntilNs;
    private boolean hasQueued;
    private boolean isLevelWanted;
    private boolean isEnabled;

    /** A queued acquire. */
    private static final class Wait {
        private final UnsafeBuffer acquire = new UnsafeBuffer();
        private final UnsafeBuffer queued = new UnsafeBuffer();

        /** Whether {@link #queued} is the response to {@link #acquire}, and the wait has not ended. */
        private boolean isQueued;

        private long sentNs;
        private boolean isResponseDue;
    }

    /** Creates a filter that passes commands on to {@code leader}, and responses to {@code handler}. */
    public RepeatFilter(final CommandSink leader, final EgressHandler handler, final NanoClock clock) {
        this.leader = leader;
        this.handler = handler;
        this.clock = clock;
        new DetachEncoder().wrapAndApplyHeader(detachNobody, 0, new MessageHeaderEncoder());
        SchemaHistory.COMMANDS.stamp(detachNobody);
    }

    @Override
    public void onNewEpoch() {
        waits.clear();
        responsesDue.clear();
        identifyLength = 0;
        hasQueued = false;
        isEnabled = false;
        askNs = clock.nanoTime();
        handler.onNewEpoch();
    }

    @Override
    public long offer(final DirectBuffer buffer, final int offset, final int length) {
        if (!isEnabled) {
            askIfDue();
            return leader.offer(buffer, offset, length);
        }
        final int templateId = templateOf(buffer, offset, length);
        if (templateId == IdentifyDecoder.TEMPLATE_ID) {
            // A session keeps only its last one, so it can wait for a command that is really sent.
            identify.putBytes(0, buffer, offset, length);
            identifyLength = length;
            return length;
        }
        if (templateId == DetachEncoder.TEMPLATE_ID) {
            waits.remove(idAt(buffer, offset + FIRST_ID));
        }
        final boolean isAbsorbed = templateId == AcquireDecoder.TEMPLATE_ID && tryAbsorb(buffer, offset, length);
        return isAbsorbed ? length : send(buffer, offset, length);
    }

    /** Returns whether the leader has confirmed feature level 7. From now on it is asked even if nobody waits. */
    boolean checkSharedSessions() {
        isLevelWanted = true;
        return isEnabled;
    }

    private void askIfDue() {
        if ((hasQueued || isLevelWanted)
                && clock.nanoTime() - askNs >= 0
                && leader.offer(detachNobody, 0, IDS_END) > 0) {
            hasQueued = false;
            askNs = clock.nanoTime() + REFRESH_NS;
        }
    }

    private long send(final DirectBuffer buffer, final int offset, final int length) {
        if (identifyLength > 0) {
            final long result = leader.offer(identify, 0, identifyLength);
            if (result <= 0) {
                return result;
            }
            identifyLength = 0;
        }
        return leader.offer(buffer, offset, length);
    }

    private boolean tryAbsorb(final DirectBuffer buffer, final int offset, final int length) {
        final Long2ObjectHashMap<Wait> ofClient = waits.get(idAt(buffer, offset + FIRST_ID));
        final Wait wait = ofClient == null ? null : ofClient.get(idAt(buffer, offset + SECOND_ID));
        if (wait == null) {
            return false;
        }
        view.wrap(buffer, offset, length);
        if (!wait.isQueued || !view.equals(wait.acquire) || clock.nanoTime() - wait.sentNs >= REFRESH_NS) {
            copy(buffer, offset, length, wait.acquire);
            wait.isQueued = false;
            wait.sentNs = clock.nanoTime();
            return false;
        }
        if (!wait.isResponseDue) {
            wait.isResponseDue = true;
            responsesDue.add(wait);
        }
        return true;
    }

    /** Responds to the absorbed repeats, if the leader has sent something lately. Returns the work count. */
    public int poll() {
        final int count = needsSignOfLife() ? 0 : responsesDue.size();
        for (int i = 0; i < count; i++) {
            final Wait wait = responsesDue.remove();
            wait.isResponseDue = false;
            if (wait.isQueued) {
                handler.onMessage(wait.queued, 0, wait.queued.capacity());
            }
        }
        return count;
    }

    /** Returns whether responses wait for any message from the leader. */
    public boolean needsSignOfLife() {
        return !responsesDue.isEmpty() && clock.nanoTime() - aliveUntilNs >= 0;
    }

    @Override
    public void onMessage(final DirectBuffer buffer, final int offset, final int length) {
        final int templateId = templateOf(buffer, offset, length);
        final long requestId = length < IDS_END ? 0 : idAt(buffer, offset + FIRST_ID);
        final long clientId = length < IDS_END ? 0 : idAt(buffer, offset + SECOND_ID);
        switch (templateId) {
            case QueuedDecoder.TEMPLATE_ID -> onQueued(clientId, requestId, buffer, offset, length);
            case GrantedDecoder.TEMPLATE_ID, LeaseRefusedDecoder.TEMPLATE_ID -> onEnded(clientId, requestId);
            case RepeatWaitsDecoder.TEMPLATE_ID -> {
                onRepeatWaits(clientId);
                return;
            }
            case DetachedDecoder.TEMPLATE_ID -> {
                isEnabled = true;
                waits.remove(clientId);
                if (clientId == 0 && requestId == 0) {
                    return;
                }
            }
            default -> {
                // It says nothing about a wait.
            }
        }
        if (!waits.isEmpty() || !responsesDue.isEmpty()) {
            // Nothing may come between an identity and its response.
            aliveUntilNs = clock.nanoTime() + (templateId == HolderIdentityDecoder.TEMPLATE_ID ? 0 : SIGN_OF_LIFE_NS);
        }
        handler.onMessage(buffer, offset, length);
    }

    private void onQueued(
            final long clientId, final long requestId, final DirectBuffer buffer, final int offset, final int length) {
        hasQueued = true;
        if (isEnabled) {
            final Wait wait = waits.computeIfAbsent(clientId, id -> new Long2ObjectHashMap<>())
                    .computeIfAbsent(requestId, id -> new Wait());
            copy(buffer, offset, length, wait.queued);
            wait.isQueued = wait.acquire.capacity() > 0;
        }
    }

    private void onEnded(final long clientId, final long requestId) {
        final Long2ObjectHashMap<Wait> ofClient = waits.get(clientId);
        final Wait wait = ofClient == null ? null : ofClient.remove(requestId);
        if (wait != null) {
            wait.isQueued = false;
            if (ofClient.isEmpty()) {
                waits.remove(clientId);
            }
        }
    }

    private void onRepeatWaits(final long clientId) {
        if (clientId == 0) {
            waits.clear();
        } else {
            waits.remove(clientId);
        }
    }

    /** Returns 0 for a message that is too short to matter here. */
    private int templateOf(final DirectBuffer buffer, final int offset, final int length) {
        if (length < WireLimits.HEADER_LENGTH) {
            return 0;
        }
        final int templateId = header.wrap(buffer, offset).templateId();
        return length >= IDS_END || templateId == HolderIdentityDecoder.TEMPLATE_ID ? templateId : 0;
    }

    private static long idAt(final DirectBuffer buffer, final int index) {
        return buffer.getLong(index, ByteOrder.LITTLE_ENDIAN);
    }

    /** The repeats of a message have the same length, so only the first copy allocates. */
    private static void copy(final DirectBuffer buffer, final int offset, final int length, final UnsafeBuffer target) {
        if (target.capacity() != length) {
            target.wrap(new byte[length]);
        }
        target.putBytes(0, buffer, offset, length);
    }
}
