package io.fencegate.proxy.sequencer;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * The requests of a session that may still get a response. Each is unsent, in flight or parked. A parked one takes no
 * room in the window, and is sent again only when its client repeats it.
 */
final class RequestTable {
    /** After this long, a command counts as lost. A client repeats it after one second, and again after three. */
    static final long IN_FLIGHT_MAX_NS = TimeUnit.MILLISECONDS.toNanos(2500);

    /** A client has given up a command that it has not repeated for this long. Only watches are not repeated. */
    static final long PARKED_MAX_NS = TimeUnit.MINUTES.toNanos(1);

    private final Map<Request.Key, Request> requests = new HashMap<>();

    /** The parked requests that can expire, oldest first. */
    private final Set<Request> parked = new LinkedHashSet<>();

    private final SendQueue queue;
    private final Detacher detacher;

    RequestTable(final SendQueue queue, final Detacher detacher) {
        this.queue = queue;
        this.detacher = detacher;
    }

    Request find(final Request.Key key) {
        return requests.get(key);
    }

    int size() {
        return requests.size();
    }

    void add(final Request request) {
        requests.put(request.key, request);
        request.owner.requests.add(request);
        queue.add(request);
        if (request.isSubscription()) {
            detacher.onSubscribed(request.key.clientId());
        }
    }

    /**
     * A repeat in a newer stream comes from a client that has reconnected, so the request moves there. One in an older
     * stream is a late copy. A watch that followed it would end with that stream, and its client would not notice.
     */
    void onRepeat(final Request request, final ClientStream stream) {
        if (stream.number < request.owner.number) {
            return;
        }
        if (request.owner != stream) {
            queue.removeUnsent(request);
            request.owner.requests.remove(request);
            request.owner = stream;
            stream.requests.add(request);
        }
        parked.remove(request);
        queue.add(request);
    }

    /** The request has had {@code Queued} or {@code Watching}. */
    void onConfirmed(final Request request, final long nowNs) {
        request.isConfirmed = true;
        park(request, nowNs);
    }

    /** The request has had its last response. */
    void onCompleted(final Request request, final long nowNs) {
        // Responses keep the order of their commands, so those of the earlier ones are lost.
        while (request.sender != null && !request.isSubscription() && queue.oldestInFlight() != request) {
            park(queue.oldestInFlight(), nowNs);
        }
        remove(request, false);
    }

    /** Another command has ended a wait or watch. A repeat that is under way still gets its response. */
    void onCancelled(final Request.Key key) {
        final Request request = requests.get(key);
        if (request != null && request.sender == null && !request.owner.unsent.contains(request)) {
            remove(request, false);
        }
    }

    /** A client may send a release or a cancellation and close at once, so such commands are still sent. */
    void onClosed(final ClientStream stream) {
        for (final Request request : List.copyOf(stream.requests)) {
            final boolean isStillSent = stream.unsent.contains(request) && !request.isAcquire() && !request.isWatch();
            if (request.sender == null && !isStillSent) {
                remove(request, request.wasSent);
            }
        }
    }

    /** Leaves it to the clients to repeat the commands that they still want, in their order. */
    void parkAll(final long nowNs) {
        List.copyOf(requests.values()).forEach(request -> park(request, nowNs));
    }

    void expire(final long nowNs) {
        while (queue.oldestInFlight() != null && nowNs - queue.oldestInFlight().sinceNs >= IN_FLIGHT_MAX_NS) {
            park(queue.oldestInFlight(), nowNs);
        }
        while (!parked.isEmpty() && nowNs - parked.iterator().next().sinceNs >= PARKED_MAX_NS) {
            final Request oldest = parked.iterator().next();
            remove(oldest, oldest.wasSent);
        }
    }

    private void park(final Request request, final long nowNs) {
        queue.remove(request);
        parked.remove(request);
        request.sinceNs = nowNs;
        if (request.owner.isClosed()) {
            remove(request, request.wasSent);
        } else if (!request.isWatch() || !request.isConfirmed) {
            parked.add(request);
        }
    }

    private void remove(final Request request, final boolean isAbandoned) {
        requests.remove(request.key);
        request.owner.requests.remove(request);
        parked.remove(request);
        queue.remove(request);
        if (request.isSubscription()) {
            detacher.onUnsubscribed(request.key.clientId(), isAbandoned);
        }
    }
}
