package io.fencegate.proxy.sequencer;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Decides which command is sent next. Streams take turns, and those with a renewal go first. Each stream's commands keep
 * their order, because the sequencer might take one that was overtaken for a late repeat.
 */
final class SendQueue {
    /** The limit on a session's commands in flight. */
    static final int WINDOW = 512;

    /** That limit until the first {@code Detach}, before which the leader drops the responses that its publication has no room for. */
    static final int SMALL_WINDOW = 160;

    /** The limit for one stream. It is below the 256 responses that the sequencer caches for a client. */
    static final int STREAM_WINDOW = 128;

    /** One of so many turns goes to a stream without a renewal, so that none starves. */
    private static final int TURNS_PER_ROUND = 4;

    private final Set<ClientStream> renewing = new LinkedHashSet<>();
    private final Set<ClientStream> others = new LinkedHashSet<>();
    private final Set<Request> inFlight = new LinkedHashSet<>();
    private final Backlog backlog;
    private long turns;
    private int unsentCount;

    SendQueue(final Backlog backlog) {
        this.backlog = backlog;
    }

    /** Queues a request, unless it is queued or in flight. */
    void add(final Request request) {
        final ClientStream stream = request.owner;
        if (request.sender == null && stream.unsent.add(request)) {
            stream.unsentRenewals += request.isRenewal() ? 1 : 0;
            unsentCount++;
            backlog.add(request);
            schedule(stream);
        }
    }

    /** Returns the request to send now, or null. */
    Request peek(final int window) {
        final boolean isOthersTurn = !others.isEmpty() && (renewing.isEmpty() || turns % TURNS_PER_ROUND == 0);
        final Set<ClientStream> streams = isOthersTurn ? others : renewing;
        return streams.isEmpty() || inFlight.size() >= window
                ? null
                : streams.iterator().next().unsent.iterator().next();
    }

    void onSent(final Request request, final long nowNs) {
        final ClientStream stream = request.owner;
        turns++;
        renewing.remove(stream);
        others.remove(stream);
        stream.inFlight++;
        request.sender = stream;
        request.sinceNs = nowNs;
        request.wasSent = true;
        inFlight.add(request);
        removeUnsent(request);
    }

    /** Takes a request out of its owner's queue, if it is there. */
    void removeUnsent(final Request request) {
        final ClientStream stream = request.owner;
        if (stream.unsent.remove(request)) {
            stream.unsentRenewals -= request.isRenewal() ? 1 : 0;
            unsentCount--;
            backlog.remove(request);
            schedule(stream);
            stream.onRoom();
        }
    }

    /** Takes a request out of the queue and the window. */
    void remove(final Request request) {
        removeUnsent(request);
        if (inFlight.remove(request)) {
            request.sender.inFlight--;
            schedule(request.sender);
            request.sender = null;
        }
    }

    /** Returns the request that has been in flight the longest, or null. */
    Request oldestInFlight() {
        return inFlight.isEmpty() ? null : inFlight.iterator().next();
    }

    int unsentCount() {
        return unsentCount;
    }

    boolean isEmpty() {
        return inFlight.isEmpty() && renewing.isEmpty() && others.isEmpty();
    }

    private void schedule(final ClientStream stream) {
        final boolean maySend = !stream.unsent.isEmpty() && stream.inFlight < STREAM_WINDOW;
        setMember(renewing, stream, maySend && stream.unsentRenewals > 0);
        setMember(others, stream, maySend && stream.unsentRenewals == 0);
    }

    private static void setMember(final Set<ClientStream> streams, final ClientStream stream, final boolean isMember) {
        if (isMember) {
            streams.add(stream);
        } else {
            streams.remove(stream);
        }
    }
}
