package io.fencegate.core.lease.watch;

import io.fencegate.core.access.AccessTable;
import io.fencegate.core.access.Principal;
import io.fencegate.core.access.Right;
import io.fencegate.core.grant.LeaseEventKind;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.lease.command.DecodedCommand;
import io.fencegate.core.lease.command.LiveLimits;
import io.fencegate.core.lease.order.IntrusiveList;
import io.fencegate.core.lease.order.NameOrder;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2LongCounterMap;

/**
 * The watches, each identified by a client ID and a request ID, and the revision of the lease events. The revision
 * counts all events, watched or not, so that a watcher can recognise those that it has already received.
 *
 * <p>Each event is matched against every watch, so the watch limit bounds its cost. Not thread-safe.
 */
public final class WatchTable {
    private final LiveLimits limits;
    private final AccessTable access;
    private final WatchEventSink events;
    private final IntrusiveList<Watch> watches = new IntrusiveList<>();
    private final WatchEvent event = new WatchEvent();
    private final Long2LongCounterMap countsByOwner = new Long2LongCounterMap(0);
    private boolean servesSharedSessions;
    private int mostPerSession;
    private long numberLast;
    private long revision;
    private long eventsSent;

    public WatchTable(final LiveLimits limits, final AccessTable access, final WatchEventSink events) {
        this.access = access;
        this.limits = limits;
        this.events = events;
    }

    /** From now on, the limit of a session applies to each client instead, and a watch may move to an older session. */
    public void enableSharedSessions() {
        servesSharedSessions = true;
        countsByOwner.clear();
        mostPerSession = 0;
        forEach(watch -> count(watch, 1));
    }

    /**
     * Starts a watch. A repeated request moves the existing watch to the request's session. Until sessions are shared,
     * that must not be an older one.
     *
     * @param command its name is the prefix to watch
     * @param sessionId the command's session; session IDs increase
     * @return null on success; otherwise {@code NOT_ALLOWED} (the watch is another principal's),
     *     {@code REQUEST_MISMATCH}, {@code REQUEST_TOO_OLD} or {@code TOO_MANY_WATCHES}
     */
    public LeaseVerdict watch(final DecodedCommand command, final long sessionId) {
        final Watch known = find(command.clientId(), command.requestId());
        if (known != null && !known.principal().equals(command.principal())) {
            return LeaseVerdict.NOT_ALLOWED;
        }
        if (known != null && !NameOrder.isSame(known.prefix(), command)) {
            return LeaseVerdict.REQUEST_MISMATCH;
        }
        if (known != null && sessionId < known.sessionId() && !servesSharedSessions) {
            return LeaseVerdict.REQUEST_TOO_OLD;
        }
        if (!hasRoom(known, ownerOf(command.clientId(), sessionId))) {
            return LeaseVerdict.TOO_MANY_WATCHES;
        }
        final Watch watch = known == null ? add(++numberLast, command, sessionId) : known;
        if (watch.sessionId() != sessionId) {
            move(watch, sessionId);
        }
        events.onWatching(watch, revision);
        return null;
    }

    /** Ends a watch if it exists. Returns false, and keeps the watch, if it is another principal's. */
    public boolean unwatch(final long clientId, final long requestId, final Principal requester) {
        final Watch watch = find(clientId, requestId);
        if (watch != null && !watch.principal().equals(requester)) {
            return false;
        }
        if (watch != null) {
            end(watch);
        }
        return true;
    }

    /** Ends all watches of a closed session. */
    public void endSession(final long sessionId) {
        endIf(watch -> watch.sessionId() == sessionId);
    }

    /** Ends the watches that one client has in a session. */
    public void detach(final long clientId, final long sessionId) {
        if (countsByOwner.containsKey(ownerOf(clientId, sessionId))) {
            endIf(watch -> watch.clientId() == clientId && watch.sessionId() == sessionId);
        }
    }

    private void endIf(final Predicate<Watch> condition) {
        Watch watch = watches.first();
        while (watch != null) {
            final Watch next = watch.next();
            if (condition.test(watch)) {
                end(watch);
            }
            watch = next;
        }
    }

    /** Counts a lease event, and sends it to the matching watches. */
    public void publish(
            final LeaseEventKind kind,
            final long holder,
            final long token,
            final long remainingMs,
            final DirectBuffer name) {
        revision++;
        if (watches.size() == 0) {
            return;
        }
        event.withRevision(revision).withKind(kind, name).withLease(holder, token, remainingMs);
        for (Watch watch = watches.first(); watch != null; watch = watch.next()) {
            if (NameOrder.startsWith(name, watch.prefix()) && (watch.clientId() == holder || seesOthers(watch))) {
                events.onEvent(watch, event);
                eventsSent++;
            }
        }
    }

    private boolean seesOthers(final Watch watch) {
        final DirectBuffer prefix = watch.prefix();
        return !access.governsGateways() || access.allows(watch.principal(), Right.WATCH, prefix, 0, prefix.capacity());
    }

    /** Visits the watches in the order of their creation. */
    public void forEach(final Consumer<Watch> visitor) {
        for (Watch watch = watches.first(); watch != null; watch = watch.next()) {
            visitor.accept(watch);
        }
    }

    /** Returns a watch, or null if there is none. */
    Watch find(final long clientId, final long requestId) {
        for (Watch watch = watches.first(); watch != null; watch = watch.next()) {
            if (watch.requestId() == requestId && watch.clientId() == clientId) {
                return watch;
            }
        }
        return null;
    }

    public int size() {
        return watches.size();
    }

    /** Returns the number of watches of the client or session that has the most. */
    public int mostPerSession() {
        return mostPerSession;
    }

    /** Returns how many events this table has sent to watches, as a measure of work. */
    public long eventsSent() {
        return eventsSent;
    }

    /** Returns the number of lease events so far. */
    public long revision() {
        return revision;
    }

    /** Returns the number of the newest watch, or 0 if there has been none. */
    public long numberLast() {
        return numberLast;
    }

    /**
     * Restores the counters from a snapshot.
     *
     * @throws IllegalStateException if a value is negative, or the table has watches
     */
    public void restore(final long snapshotRevision, final long snapshotNumberLast) {
        if (snapshotRevision < 0 || snapshotNumberLast < 0 || watches.size() > 0) {
            throw new IllegalStateException("invalid watch table state: revision=" + snapshotRevision + " numberLast="
                    + snapshotNumberLast + " watches=" + watches.size());
        }
        revision = snapshotRevision;
        numberLast = snapshotNumberLast;
    }

    /**
     * Restores the next watch from a snapshot.
     *
     * @param command the watch's client ID, request ID and principal, with its prefix as the name
     * @throws IllegalStateException if the watch is a duplicate or out of order
     */
    public void restore(final long number, final DecodedCommand command, final long sessionId) {
        if (find(command.clientId(), command.requestId()) != null) {
            throw new IllegalStateException("duplicate watch: " + command.requestId());
        }
        final long before = watches.size() == 0 ? 0 : watches.last().number();
        if (number <= before || number > numberLast) {
            throw new IllegalStateException(
                    "watch out of order: number=" + number + " before=" + before + " last=" + numberLast);
        }
        add(number, command, sessionId);
    }

    private void move(final Watch watch, final long sessionId) {
        if (servesSharedSessions) {
            events.onWatchDisplaced(watch);
            watch.sessionId(sessionId);
        } else {
            count(watch, -1);
            watch.sessionId(sessionId);
            count(watch, 1);
        }
    }

    /** Returns the ID of whatever {@code watchesPerSession} limits. */
    private long ownerOf(final long clientId, final long sessionId) {
        return servesSharedSessions ? clientId : sessionId;
    }

    /** Returns whether the limits allow an owner a watch: a new one if {@code known} is null, or one that moves. */
    private boolean hasRoom(final Watch known, final long owner) {
        if (known != null && ownerOf(known.clientId(), known.sessionId()) == owner) {
            return true;
        }
        if (known == null && watches.size() >= limits.current().watches()) {
            return false;
        }
        return countsByOwner.get(owner) < limits.current().watchesPerSession();
    }

    private void count(final Watch watch, final int change) {
        final int before = (int) countsByOwner.getAndAdd(ownerOf(watch.clientId(), watch.sessionId()), change);
        if (change > 0) {
            mostPerSession = Math.max(mostPerSession, before + change);
        } else if (before == mostPerSession && !countsByOwner.containsValue(before)) {
            mostPerSession = before - 1;
        }
    }

    private Watch add(final long number, final DecodedCommand command, final long sessionId) {
        final Watch watch = new Watch(
                number,
                command.clientId(),
                command.requestId(),
                command.principal(),
                sessionId,
                NameOrder.copy(command));
        watches.append(watch);
        count(watch, 1);
        return watch;
    }

    private void end(final Watch watch) {
        watches.remove(watch);
        count(watch, -1);
        events.onWatchEnded(watch);
    }
}
