package io.fencegate.storage.flow;

import io.fencegate.codecs.WireTemplates;
import io.fencegate.core.fence.OpenRequest;
import io.fencegate.core.fence.WriteRequest;
import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.SessionState;
import org.agrona.DirectBuffer;

/**
 * Handles decoded requests, on the event loop. Arguments are not validated yet, and buffers and request objects are
 * valid only during the call.
 *
 * <p>The session has room for one response. A hello, open, write, trim, read, malformed message or last part of a
 * batch always queues one, and a run one for each of its writes; the other requests do so only if they are refused.
 */
public interface RequestHandler {
    /**
     * Handles a client's first request, which establishes its session.
     *
     * @param protocolVersion the newest wire version that the client knows
     */
    void onHello(Session session, long correlationId, long clientId, int protocolVersion);

    /** Handles a client's label. By default it is refused as malformed, as the first release does. */
    default void onIdentify(final Session session, final DirectBuffer buffer, final int offset, final int length) {
        onMalformed(session, 0, WireTemplates.IDENTIFY);
    }

    /**
     * Handles the description of the write that will follow the next open. By default an established session stores it
     * in {@link Session#pendingWrite()}, and any other is refused as malformed.
     */
    default void onPendingWrite(
            final Session session,
            final long token,
            final long sequence,
            final int payloadLength,
            final int payloadCrc) {
        if (session.state() == SessionState.ACTIVE) {
            session.pendingWrite().set(token, sequence, payloadLength, payloadCrc);
        } else {
            onMalformed(session, 0, WireTemplates.PENDING_WRITE);
        }
    }

    /** Handles an open, which raises a resource's fence. */
    void onOpen(Session session, long correlationId, OpenRequest open);

    /**
     * Handles an open that brings its token's first batch. By default it is refused as malformed. The caller must end
     * its poll, because {@link GatewayRules#recordsMax()} may have fallen by more than one.
     */
    default void onOpenAndWrite(
            final Session session, final long correlationId, final OpenRequest open, final AppendRequest batch) {
        onMalformed(session, 0, WireTemplates.OPEN_AND_WRITE);
    }

    /**
     * Handles a write. If its payload is longer than any that can be accepted, the buffer holds only its first part.
     */
    void onWrite(Session session, WriteRequest write);

    /** Handles a client's permission to accept several writes in one response. By default it is refused as malformed. */
    default void onUseWriteRuns(final Session session) {
        onMalformed(session, 0, WireTemplates.USE_WRITE_RUNS);
    }

    /**
     * Handles several writes, each as {@link #onWrite} does. By default they are refused as one malformed request. {@link
     * GatewayRules#recordsMax()} may fall by one for each response that this queues.
     *
     * @return false if the rest has to wait for room, and the run must be passed again before any later request
     */
    default boolean onWriteRun(final Session session, final WriteRunRequest run) {
        onMalformed(session, 0, WireTemplates.WRITE_RUN);
        return true;
    }

    /** Handles a client's request for the responses that carry offsets. By default it is refused as malformed. */
    default void onUseOffsets(final Session session) {
        onMalformed(session, 0, WireTemplates.USE_OFFSETS);
    }

    /**
     * Handles one part of a batch. By default it is refused as malformed. If the batch {@linkplain
     * AppendRequest#isLongerThanRecord() is long}, the caller must end its poll, because {@link
     * GatewayRules#recordsMax()} may have fallen by more than one.
     *
     * @return false if the part has to wait for memory or space, and must be passed again before any later request
     */
    default boolean onAppend(final Session session, final AppendRequest part) {
        onMalformed(session, 0, WireTemplates.APPEND);
        return true;
    }

    /** Handles a trim. By default it is refused as malformed. */
    default void onTrim(final Session session, final TrimRequest trim) {
        onMalformed(session, 0, WireTemplates.TRIM);
    }

    /**
     * Handles a holder's notice that it no longer uses a resource that it opened with this token. By default it does
     * nothing.
     */
    default void onClose(final Session session, final int handle, final long token) {
        // Only a handler that reclaims fences needs to know.
    }

    /**
     * Handles a request to keep the fence with this token from being reclaimed. By default it is refused as malformed.
     */
    default void onPin(final Session session, final long token) {
        onMalformed(session, 0, WireTemplates.PIN);
    }

    /** Handles a read of a resource's last record. Only the name in {@code read} is set. */
    void onRead(Session session, long correlationId, OpenRequest read);

    /** Handles a read of a resource's last record by its handle. */
    void onReadByHandle(Session session, long correlationId, int handle);

    /**
     * Handles a message that cannot be decoded, or is not allowed in the session's state.
     *
     * @param correlationId the message's correlation ID, or 0 if it was not read
     * @param templateId the message's template ID, or 0 if it was not read
     */
    void onMalformed(Session session, long correlationId, int templateId);

    /** Handles a keep-alive. */
    void onKeepAlive(Session session);

    /** Handles a client's request to end its session. */
    void onGoodbye(Session session);
}
