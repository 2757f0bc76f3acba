package io.fencegate.cluster.aeron;

import io.aeron.Aeron;
import io.aeron.Image;
import io.aeron.cluster.ClusterClientSession;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.NewLeaderEventEncoder;
import io.aeron.cluster.codecs.SessionConnectRequestDecoder;
import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.ControlledFragmentHandler.Action;
import io.aeron.logbuffer.Header;
import java.nio.ByteOrder;
import java.security.SecureRandom;
import java.util.Iterator;
import java.util.function.LongConsumer;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongArrayList;

/**
 * Binds each session to one ingress image, and drops messages that name it on any other. Aeron accepts a session's ID,
 * which is a counter, from every sender.
 *
 * <p>The image is that of the connect request. A client opens another publication for each new leader, without a login.
 * So the leader's {@code NewLeaderEvent}, which only that client receives, has a random key in place of the term. Every
 * Aeron client repeats that value in its messages. The first of them binds the session, and each gets the real term
 * before Aeron reads it.
 *
 * <p>It guards {@code IngressAdapter.onMessage}, and relies on {@code AeronCluster.onNewLeader} not interpreting the
 * term. No upstream issue is known.
 *
 * <p>The consensus thread. It allocates only for a new session or a new term.
 */
public final class SessionBindings implements LongConsumer {
    /** Every ingress message but the connect request begins with the term, or a correlation ID, and the session's ID. */
    private static final int TERM_OFFSET = MessageHeaderDecoder.ENCODED_LENGTH;

    private static final int SESSION_ID_OFFSET = TERM_OFFSET + Long.BYTES;

    /** Keys are above every real term. */
    private static final long KEY_MIN = 1L << 62;

    /** Longer than a login can take. Aeron does not list a session before that has ended. */
    private static final long SWEEP_INTERVAL_MS = 30_000;

    private final Long2ObjectHashMap<Binding> bindings = new Long2ObjectHashMap<>();
    private final LongArrayList unannounced = new LongArrayList();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final NewLeaderEventEncoder event = new NewLeaderEventEncoder();
    private final SecureRandom random = new SecureRandom();
    private final ConsensusSessions sessions;
    private final ControlledFragmentHandler aeron;
    private final Runnable wakeDriver;
    private long term = Aeron.NULL_VALUE;
    private long sweptMs;

    private static final class Binding {
        private final long sessionId;

        /** What the client sends as the term. */
        private final long key;

        /** The image's correlation ID, or {@code NULL_VALUE} until the client has sent its key. */
        private long imageId;

        private boolean isNew = true;

        Binding(final long sessionId, final long key, final long imageId) {
            this.sessionId = sessionId;
            this.key = key;
            this.imageId = imageId;
        }
    }

    /** Starts to filter the ingress. {@code wakeDriver} is called after an event was sent. */
    public SessionBindings(final ConsensusSessions sessions, final Runnable wakeDriver) {
        this.sessions = sessions;
        this.wakeDriver = wakeDriver;
        final ClusterMember[] members = ClusterMember.parse(sessions.context().clusterMembers());
        event.wrapAndApplyHeader(new ExpandableArrayBuffer(), 0, new MessageHeaderEncoder())
                .leaderMemberId(sessions.context().clusterMemberId())
                .ingressEndpoints(ClusterMember.ingressEndpoints(members));
        aeron = sessions.replaceIngress(this::onMessage);
    }

    /** Called at the end of each duty cycle, and so between an election and Aeron's first event for the clients. */
    @Override
    public void accept(final long nowMs) {
        if (!sessions.isLeading()) {
            return;
        }
        final long currentTerm = sessions.context().leadershipTermIdCounter().get();
        if (term != currentTerm) {
            term = currentTerm;
            bindings.clear();
            unannounced.clear();
            sessions.takeLeaderEvents(this::onInherited);
        }
        for (int i = unannounced.size() - 1; i >= 0; i--) {
            final ClusterClientSession session = sessions.find(unannounced.getLong(i));
            if (session == null || tryAnnounce(session)) {
                unannounced.fastUnorderedRemove(i);
            }
        }
        if (nowMs - sweptMs >= SWEEP_INTERVAL_MS) {
            sweptMs = nowMs;
            forgetClosed();
        }
    }

    private void onInherited(final long sessionId) {
        bindings.put(sessionId, new Binding(sessionId, random.nextLong(KEY_MIN, Long.MAX_VALUE), Aeron.NULL_VALUE));
        unannounced.addLong(sessionId);
    }

    private boolean tryAnnounce(final ClusterClientSession session) {
        event.clusterSessionId(session.id()).leadershipTermId(bindings.get(session.id()).key);
        final boolean isSent = session.responsePublication() != null
                && session.responsePublication().offer(event.buffer(), 0, event.limit()) > 0;
        if (isSent) {
            wakeDriver.run();
        }
        return isSent;
    }

    private void forgetClosed() {
        final Iterator<Binding> all = bindings.values().iterator();
        while (all.hasNext()) {
            final Binding binding = all.next();
            if (!binding.isNew && sessions.find(binding.sessionId) == null) {
                all.remove();
            }
            binding.isNew = false;
        }
    }

    private Action onMessage(final DirectBuffer buffer, final int offset, final int length, final Header frame) {
        if (length < SESSION_ID_OFFSET + Long.BYTES) {
            return Action.CONTINUE;
        }
        if (header.wrap(buffer, offset).templateId() == SessionConnectRequestDecoder.TEMPLATE_ID) {
            return onConnect(buffer, offset, length, frame);
        }
        final Binding binding = bindings.get(buffer.getLong(offset + SESSION_ID_OFFSET, ByteOrder.LITTLE_ENDIAN));
        if (binding == null) {
            return Action.CONTINUE;
        }
        final boolean hasKey = buffer.getLong(offset + TERM_OFFSET, ByteOrder.LITTLE_ENDIAN) == binding.key;
        if (hasKey && binding.imageId == Aeron.NULL_VALUE) {
            binding.imageId = imageId(frame);
        }
        if (binding.imageId != imageId(frame)) {
            return Action.CONTINUE;
        }
        if (hasKey && binding.key != term) {
            ((MutableDirectBuffer) buffer).putLong(offset + TERM_OFFSET, term, ByteOrder.LITTLE_ENDIAN);
        }
        return aeron.onFragment(buffer, offset, length, frame);
    }

    /** A follower redirects the client, and uses no ID. */
    private Action onConnect(final DirectBuffer buffer, final int offset, final int length, final Header frame) {
        final long sessionId = sessions.nextSessionId();
        final Action action = aeron.onFragment(buffer, offset, length, frame);
        if (sessions.nextSessionId() != sessionId) {
            bindings.put(sessionId, new Binding(sessionId, term, imageId(frame)));
        }
        return action;
    }

    private static long imageId(final Header frame) {
        return ((Image) frame.context()).correlationId();
    }
}
