package io.fencegate.storage.flow;

import io.fencegate.storage.session.Session;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/**
 * Keeps bulk writers from building a long queue in front of other clients. A bulk write is read only while the
 * {@link CommitWindow} has room, and its senders take turns for that room. Other requests are always read.
 *
 * <p>Event loop only. It allocates only when more sessions wait than ever before.
 */
public final class BulkWrites {
    /** A write is a bulk write if its session would have more than this pending, were all its requests as long. */
    static final int QUIET_LENGTH_MAX = 4096;

    /** But not if it is at most this long, and the only request of a session that is no bulk writer. */
    static final int LONE_LENGTH_MAX = 32 << 10;

    /** How long a session counts as a bulk writer after its bulk write, and the gateway as shared after another's request. */
    static final long MEMORY_NS = TimeUnit.SECONDS.toNanos(1);

    private final CommitWindow window = new CommitWindow();
    private final Queue<SessionConnection> waiting = new ArrayDeque<>();
    private long nowNs;

    /** The session that may send one bulk write although others wait, or null. */
    private Session turn;

    /** Whether the current poll has left a bulk write unread. */
    private boolean isHeldBack;

    /** The last session that sent a request without being a bulk writer, or null. */
    private Session quiet;

    private long quietNs;

    /** Returns whether a message that carries records may be read now. If not, it is offered again in the session's turn. */
    public boolean mayRead(final Session session, final int length) {
        final int pending = session.responses().size();
        if ((pending + 1L) * length <= QUIET_LENGTH_MAX
                || pending == 0 && length <= LONE_LENGTH_MAX && !session.isBulk(nowNs)) {
            return true;
        }
        session.bulkUntilNs(nowNs + MEMORY_NS);
        // A bulk writer looks quiet until its pipeline has filled.
        quiet = quiet == session ? null : quiet;
        isHeldBack = !hasRoom() || !waiting.isEmpty() && session != turn;
        turn = null;
        return !isHeldBack;
    }

    /** Notes that the session's newest request, of this length, has been decided. */
    public void onRead(final Session session, final int length) {
        window.onRequest(length, session.responses().newestPosition());
    }

    void onDutyCycle(final long timeNs) {
        nowNs = timeNs;
        window.onDutyCycle(timeNs);
    }

    void onDurable(final long position) {
        window.onDurable(position);
    }

    /** Call it after each poll of a connection. */
    void onPolled(final SessionConnection connection, final boolean hasNewResponses) {
        final Session session = connection.session();
        if (hasNewResponses && !session.isBulk(nowNs)) {
            quiet = session;
            quietNs = nowNs;
        }
        if (isHeldBack) {
            isHeldBack = false;
            session.awaitsTurn(true);
            waiting.add(connection);
        }
    }

    /** Returns whether a connection waits, and may be read now. */
    boolean hasTurn() {
        return !waiting.isEmpty() && hasRoom();
    }

    /** Returns the connection that has waited longest, which must be polled next. Requires {@link #hasTurn()}. */
    SessionConnection takeTurn() {
        final SessionConnection next = waiting.remove();
        turn = next.session();
        turn.awaitsTurn(false);
        return next;
    }

    private boolean hasRoom() {
        return window.hasRoom(quiet != null && nowNs - quietNs < MEMORY_NS);
    }

    void onEnd(final SessionConnection connection) {
        if (connection.session().awaitsTurn()) {
            waiting.remove(connection);
        }
    }

    /** The event loop has other rules, and so another journal position. */
    void onNewRules() {
        window.clear();
    }
}
