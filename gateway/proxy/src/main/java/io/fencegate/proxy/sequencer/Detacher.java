package io.fencegate.proxy.sequencer;

import io.fencegate.client.sequencer.CommandSink;
import io.fencegate.core.grant.LeaseVerdict;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;

/**
 * Sends {@code Detach} for a client that has left a wait or a watch behind, so that the sequencer skips the wait and
 * ends the watch.
 */
final class Detacher {
    static final long REPEAT_NS = TimeUnit.SECONDS.toNanos(1);

    /** Detaching it makes the leader queue the session's responses. */
    private static final long NO_CLIENT = 0;

    private static final int IN_FLIGHT_MAX = 256;

    /** The number of waits and watches of each client ID, in all streams. */
    private final Map<Long, Integer> subscriptions = new HashMap<>();

    /** The clients to detach once they have no other subscription. */
    private final Set<Long> deferred = new HashSet<>();

    private final Set<Long> unsent = new LinkedHashSet<>();

    /** When each client's command was sent, oldest first. */
    private final Map<Long, Long> inFlight = new LinkedHashMap<>();

    private final long requestId = ThreadLocalRandom.current().nextLong() | 1;
    private long queryPauseNs;
    private long queryDueNs;
    private boolean isQueryAnswered;

    void onSubscribed(final long clientId) {
        subscriptions.merge(clientId, 1, Integer::sum);
        if (unsent.remove(clientId) || inFlight.remove(clientId) != null) {
            deferred.add(clientId);
        }
    }

    /** {@code isAbandoned} says that the sequencer may still have the wait or watch. */
    void onUnsubscribed(final long clientId, final boolean isAbandoned) {
        if (isAbandoned) {
            deferred.add(clientId);
        }
        final boolean isLast = subscriptions.compute(clientId, (id, count) -> count == 1 ? null : count - 1) == null;
        if (isLast && deferred.remove(clientId)) {
            unsent.add(clientId);
        }
    }

    void onNewEpoch(final long nowNs) {
        unsent.addAll(inFlight.keySet());
        inFlight.clear();
        isQueryAnswered = false;
        queryPauseNs = REPEAT_NS;
        queryDueNs = nowNs;
    }

    /** The end of the previous session has detached all of its clients. */
    void onNewSession() {
        deferred.clear();
        unsent.clear();
        inFlight.clear();
    }

    /** Sends the commands that are due, and returns their number. */
    int send(final CommandSink sink, final long nowNs) {
        int count = 0;
        if (!isQueryAnswered && nowNs >= queryDueNs && trySend(sink, NO_CLIENT)) {
            // The sequencer counts each refusal, so it is asked less and less often.
            queryDueNs = nowNs + queryPauseNs;
            queryPauseNs *= 2;
            count++;
        }
        while (!inFlight.isEmpty() && nowNs - inFlight.values().iterator().next() >= REPEAT_NS) {
            final Long clientId = inFlight.keySet().iterator().next();
            inFlight.remove(clientId);
            unsent.add(clientId);
        }
        for (; !unsent.isEmpty() && inFlight.size() < IN_FLIGHT_MAX; count++) {
            final Long clientId = unsent.iterator().next();
            if (!trySend(sink, clientId)) {
                break;
            }
            unsent.remove(clientId);
            inFlight.put(clientId, nowNs);
        }
        return count;
    }

    private boolean trySend(final CommandSink sink, final long clientId) {
        final DirectBuffer command = Messages.detach(clientId, requestId);
        return sink.offer(command, 0, command.capacity()) > 0;
    }

    /** Takes a response that belongs to no client's request. */
    void onResponse(final Request.Key key, final DirectBuffer response) {
        if (key.requestId() != requestId) {
            return;
        }
        final LeaseVerdict verdict = Messages.verdict(response);
        if (verdict != LeaseVerdict.MALFORMED && verdict != LeaseVerdict.NOT_FOUNDED) {
            isQueryAnswered = true;
            inFlight.remove(key.clientId());
        }
    }

    /** Whether the current leader has accepted a {@code Detach}. */
    boolean isConfirmed() {
        return isQueryAnswered;
    }
}
