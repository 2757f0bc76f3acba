package io.fencegate.storage.flow;

import io.fencegate.codecs.WireTemplates;
import io.fencegate.core.fence.OpenRequest;
import io.fencegate.core.fence.WriteRequest;
import io.fencegate.storage.session.Session;
import org.agrona.DirectBuffer;

/**
 * Takes requests as plain values. The session has room for an answer, and every call adds one; {@link #onKeepAlive},
 * {@link #onGoodbye} and {@link #onIdentify} only if they are refused. Called by the line's thread.
 */
public interface RequestHandler {
    /**
     * A client says who it is.
     *
     * @param session that sent it
     * @param correlationId of the message
     * @param clientId of the client
     * @param protocolVersion that the client speaks
     */
    void onHello(Session session, long correlationId, long clientId, int protocolVersion);

    /**
     * A client sends its label. By default it is refused as malformed, as the first release does.
     *
     * @param session that sent it
     * @param buffer that holds the label, borrowed; the label is not checked yet
     * @param offset of its first byte
     * @param length in bytes
     */
    default void onIdentify(final Session session, final DirectBuffer buffer, final int offset, final int length) {
        onMalformed(session, 0, WireTemplates.IDENTIFY);
    }

    /**
     * A holder opens a resource.
     *
     * @param session that sent it
     * @param correlationId of the message
     * @param open borrowed; its values are not checked yet
     */
    void onOpen(Session session, long correlationId, OpenRequest open);

    /**
     * A holder writes.
     *
     * @param session that sent it
     * @param write borrowed; its values are not checked yet. Of a payload longer than any that is accepted, only the
     *     beginning is there
     */
    void onWrite(Session session, WriteRequest write);

    /**
     * A holder no longer uses a resource. This adds no response, and by default does nothing.
     *
     * @param session that opened it
     * @param handle of the resource
     * @param token of that open
     */
    default void onClose(final Session session, final int handle, final long token) {
        // Only a handler that reclaims fences needs to know.
    }

    /**
     * A holder keeps its fence from being reclaimed. This adds no response; by default it is refused as malformed.
     *
     * @param session that sent it
     * @param token of the fence
     */
    default void onPin(final Session session, final long token) {
        onMalformed(session, 0, WireTemplates.PIN);
    }

    /**
     * Somebody reads the last record of a resource.
     *
     * @param session that sent it
     * @param correlationId of the message
     * @param read borrowed; only its name counts, which is not checked yet
     */
    void onRead(Session session, long correlationId, OpenRequest read);

    /**
     * Somebody reads the last record of a resource that was opened, by its handle.
     *
     * @param session that sent it
     * @param correlationId of the message
     * @param handle that is not checked yet
     */
    void onReadByHandle(Session session, long correlationId, int handle);

    /**
     * Bytes that are no request, or come when they may not.
     *
     * @param session that sent them
     * @param correlationId of the message, 0 where it could not be read
     * @param templateId of the message, 0 where it could not be read
     */
    void onMalformed(Session session, long correlationId, int templateId);

    /**
     * The client lives.
     *
     * @param session that sent it
     */
    void onKeepAlive(Session session);

    /**
     * The client leaves.
     *
     * @param session that sent it
     */
    void onGoodbye(Session session);
}
