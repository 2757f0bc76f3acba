package io.fencegate.client.session.writer;

import io.fencegate.core.grant.Grant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Drives the writers of one gateway session. A duty cycle visits only the writers that have something to do, so idle
 * ones cost nothing until the session changes. They then reopen in turn, after the writers that have writes. Writers
 * that find the session full wait in a queue, of which only the head is visited.
 *
 * <p>Only one writer at a time may use a grant, and it inherits the {@link LostOpens} of the earlier ones.
 *
 * <p>Not thread-safe.
 */
public final class WriterSessions {
    private static final int REOPENS_PER_CYCLE = 64;

    /** Each value starts a chain, newest first. */
    private final Long2ObjectHashMap<WriterSession> byToken = new Long2ObjectHashMap<>();

    private final Queue<WriterSession> busy = new ArrayDeque<>();
    private final Queue<WriterSession> awaitingRoom = new ArrayDeque<>();
    private final Queue<WriterSession> awaitingOpen = new ArrayDeque<>();
    private final Queue<WriterSession> awaitingReopen = new ArrayDeque<>();

    /** The lost opens of closed writers, oldest first. The writers are not kept, because their windows are large. */
    private final Map<GrantId, LostOpens> lostOpensOfClosed = new LinkedHashMap<>();

    private long timeNs;
    private long sessionNumber = SessionPort.NONE;
    private int activeCount;
    private int closedInBusyQueue;

    private record GrantId(String resource, long token) {
        GrantId(final Grant grant) {
            this(grant.resource(), grant.token());
        }
    }

    /**
     * Drives a writer until it is closed.
     *
     * @param writer a new writer
     * @param nowNs the time
     * @throws IllegalStateException if another writer uses its grant
     */
    public void add(final WriterSession writer, final long nowNs) {
        checkAlone(writer);
        timeNs = nowNs;
        inheritFromClosed(writer);
        final WriterSession newest = byToken.put(writer.grant().token(), writer);
        writer.nextWithToken = newest;
        for (WriterSession other = newest; other != null; other = other.nextWithToken) {
            if (hasSameResource(other, writer)) {
                writer.inherit(other.lostOpens());
                break;
            }
        }
        writer.group = this;
        activeCount += writer.life().isActive() ? 1 : 0;
        wake(writer);
    }

    private void inheritFromClosed(final WriterSession writer) {
        if (lostOpensOfClosed.isEmpty()) {
            return;
        }
        final LostOpens inherited = lostOpensOfClosed.remove(new GrantId(writer.grant()));
        if (inherited != null) {
            writer.inherit(inherited);
        }
        final Iterator<LostOpens> oldest = lostOpensOfClosed.values().iterator();
        while (oldest.hasNext() && oldest.next().isExpired(timeNs)) {
            oldest.remove();
        }
    }

    /**
     * Checks that a writer may open or reopen its resource.
     *
     * @throws IllegalStateException if another writer uses its grant
     */
    public void checkAlone(final WriterSession writer) {
        final Grant grant = writer.grant();
        for (WriterSession other = byToken.get(grant.token()); other != null; other = other.nextWithToken) {
            if (other != writer && other.life().isActive() && hasSameResource(other, writer)) {
                throw new IllegalStateException("This client already has a writer for this grant: resource="
                        + grant.resource() + " token=" + grant.token() + ". Close it before opening another.");
            }
        }
    }

    private static boolean hasSameResource(final WriterSession one, final WriterSession other) {
        return one.grant().resource().equals(other.grant().resource());
    }

    /** Passes a renewed grant, whose seal may be new, to its writer. */
    public void onRenewed(final Grant grant) {
        for (WriterSession writer = byToken.get(grant.token()); writer != null; writer = writer.nextWithToken) {
            writer.onRenewed(grant);
        }
    }

    /** {@return whether any writer needs a session} */
    public boolean isAnyActive() {
        return activeCount > 0;
    }

    /** {@return whether writers wait for their turn to send} */
    public boolean hasBacklog() {
        return !awaitingRoom.isEmpty() || !awaitingOpen.isEmpty() || !awaitingReopen.isEmpty();
    }

    /** {@return whether no writer has anything to send or to wait for} */
    public boolean isIdle() {
        return busy.isEmpty() && !hasBacklog();
    }

    /** {@return whether no writer has more to do than to open its resource again} */
    public boolean areAllResting() {
        return busy.isEmpty() && awaitingRoom.isEmpty() && awaitingOpen.isEmpty();
    }

    /** Runs one duty cycle, and returns the work count. */
    public int work(final long nowNs, final SessionPort port) {
        timeNs = nowNs;
        if (port.number() != sessionNumber) {
            all().forEach(this::wake);
            sessionNumber = port.number();
        }
        // On a slow link, waiting writes would take all the room for as long as they keep coming.
        int workCount = awaitingRoom.isEmpty() ? 0 : open(awaitingOpen, 1, nowNs, port);
        // A caller waits for a first open, so new writers must not overtake it.
        workCount += sendWaiting(nowNs, port) + open(awaitingOpen, Integer.MAX_VALUE, nowNs, port);
        for (int count = busy.size(); count > 0; count--) {
            final WriterSession writer = busy.remove();
            writer.isInBusyQueue = false;
            workCount += writer.work(nowNs, port);
            requeue(writer, port);
        }
        return workCount + open(awaitingReopen, REOPENS_PER_CYCLE, nowNs, port);
    }

    /** Runs before the busy writers, which would otherwise take all the room that responses have made. */
    private int sendWaiting(final long nowNs, final SessionPort port) {
        int workCount = 0;
        while (!awaitingRoom.isEmpty()) {
            final WriterSession writer = awaitingRoom.element();
            workCount += writer.work(nowNs, port);
            if (writer.onlyNeedsRoom(port)) {
                break;
            }
            awaitingRoom.remove().isInRoomQueue = false;
            requeue(writer, port);
        }
        return workCount;
    }

    private int open(final Queue<WriterSession> queue, final int limit, final long nowNs, final SessionPort port) {
        if (port.number() == SessionPort.NONE && port.refusal() == null) {
            return 0;
        }
        int workCount = 0;
        for (int count = Math.min(limit, queue.size()); count > 0; count--) {
            final WriterSession writer = queue.element();
            workCount += writer.work(nowNs, port);
            if (writer.onlyNeedsOpen(port) && !writer.isBackingOff()) {
                // The session is full, so the others could not open either.
                break;
            }
            queue.remove().isInOpenQueue = false;
            requeue(writer, port);
        }
        return workCount;
    }

    private void requeue(final WriterSession writer, final SessionPort port) {
        if (writer.onlyNeedsOpen(port)) {
            if (!writer.isInOpenQueue) {
                writer.isInOpenQueue = true;
                (writer.life().state() == WriterState.OPENING ? awaitingOpen : awaitingReopen).add(writer);
            }
        } else if (writer.onlyNeedsRoom(port)) {
            if (!writer.isInRoomQueue) {
                writer.isInRoomQueue = true;
                awaitingRoom.add(writer);
            }
        } else if (!writer.isIdle()) {
            wake(writer);
        }
    }

    void wake(final WriterSession writer) {
        if (!writer.isInBusyQueue) {
            writer.advanceTime(timeNs);
            writer.isInBusyQueue = true;
            busy.add(writer);
        }
    }

    void onActivated() {
        activeCount++;
    }

    void onStopped() {
        activeCount--;
    }

    void onClosed(final WriterSession writer, final boolean wasActive) {
        activeCount -= wasActive ? 1 : 0;
        unlink(writer);
        if (writer.hasLostOpens()) {
            lostOpensOfClosed.put(new GrantId(writer.grant()), writer.lostOpens());
        }
        // An owner that polls only its own writers never runs work(), which would drop the closed ones.
        if (writer.isInBusyQueue && ++closedInBusyQueue > busy.size() / 2) {
            busy.removeIf(queued -> queued.life().state() == WriterState.CLOSED);
            closedInBusyQueue = 0;
        }
    }

    private void unlink(final WriterSession writer) {
        final long token = writer.grant().token();
        WriterSession before = byToken.get(token);
        if (before != writer) {
            while (before.nextWithToken != writer) {
                before = before.nextWithToken;
            }
            before.nextWithToken = writer.nextWithToken;
        } else if (writer.nextWithToken == null) {
            byToken.remove(token);
        } else {
            byToken.put(token, writer.nextWithToken);
        }
        writer.nextWithToken = null;
    }

    private List<WriterSession> all() {
        final List<WriterSession> writers = new ArrayList<>(byToken.size());
        for (final WriterSession newest : byToken.values()) {
            for (WriterSession writer = newest; writer != null; writer = writer.nextWithToken) {
                writers.add(writer);
            }
        }
        return writers;
    }

    /** Closes all writers. */
    public void close() {
        all().forEach(WriterSession::close);
    }
}
