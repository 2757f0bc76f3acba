package io.fencegate.storage.flow;

import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.SessionEnd;

/**
 * The event loop's duty cycle: polls a few requests of each session, sends the responses that are ready, and ends the
 * sessions that have closed or timed out. A cycle is {@link #startCycle}, {@link #serve} and, when due,
 * {@link #checkSessions}.
 *
 * <p>Event loop only. After warm-up it allocates only when a client connects or leaves.
 */
public final class DutyCycle {
    /** The most active connections that one cycle polls. */
    static final int ACTIVE_POLLS_PER_CYCLE = 64;

    /** The idle connections that one cycle polls, if there are at most {@link #IDLE_MANY}. */
    static final int IDLE_POLLS_PER_CYCLE = 4;

    /**
     * More idle connections than this do not stay in the CPU cache, so an empty poll costs as much as a step of a
     * write.
     */
    static final int IDLE_MANY = 64;

    /** The idle connections that one cycle polls, if there are more than {@link #IDLE_MANY}. */
    static final int IDLE_POLLS_PER_CYCLE_IF_MANY = 1;

    /**
     * With many idle connections, and active ones that send nothing, only one in this many cycles polls an idle one.
     */
    static final int CYCLES_PER_IDLE_POLL = 4;

    /**
     * With many idle connections, a cycle polls one more for this many requests, so that long cycles do not starve
     * them.
     */
    static final int REQUESTS_PER_IDLE_POLL = 8;

    /** A connection becomes idle after this long without a request, unless it has pending responses. */
    public static final long IDLE_AFTER_NS = 10_000_000L;

    /** The most fragments that one cycle reads from one connection. */
    static final int FRAGMENTS_PER_CYCLE = 16;

    /** The interval at which sessions are checked for disconnects and timeouts. */
    static final long SESSION_CHECK_INTERVAL_NS = 1_000_000L;

    /** The most sessions that one cycle checks. */
    static final int SESSION_CHECKS_PER_CYCLE = 64;

    private final ConnectionList connections = new ConnectionList();

    private final BulkWrites bulkWrites = new BulkWrites();
    private final EventLoopCounters counters;

    private GatewayRules rules;
    private int directCount;
    private int activeNext;
    private int idleNext;
    private int idlePollsIfMany;
    private int cyclesWithoutWork;
    private int emptyIdlePolls;
    private int emptyActivePolls;
    private int checkedNext;
    private long nowNs;
    private long checkedNs;

    /**
     * Creates a duty cycle without connections.
     *
     * @param rules the rules until {@link #setRules(GatewayRules, long)} replaces them
     * @param nowNs the time of a monotonic clock
     */
    public DutyCycle(final GatewayRules rules, final EventLoopCounters counters, final long nowNs) {
        this.rules = rules;

        this.counters = counters;
        this.nowNs = nowNs;
        checkedNs = nowNs - SESSION_CHECK_INTERVAL_NS;
    }

    /** Returns the handler of the current rules, to which connections pass their requests. */
    public RequestHandler requests() {
        return rules.requests();
    }

    /** Returns what a connection asks before it passes on a write. */
    public BulkWrites bulkWrites() {
        return bulkWrites;
    }

    /** Replaces the rules. {@code epochNs} is the wall-clock time. */
    public void setRules(final GatewayRules next, final long epochNs) {
        rules = next;
        bulkWrites.onNewRules();
        rules.onTurn(nowNs, epochNs);
    }

    /**
     * Starts a cycle.
     *
     * @param timeNs the monotonic clock's time
     * @param epochNs the wall-clock time, for the records' timestamps
     */
    public void startCycle(final long timeNs, final long epochNs) {
        nowNs = timeNs;
        bulkWrites.onDutyCycle(timeNs);
        rules.onTurn(timeNs, epochNs);
    }

    /** Adds a connection that has a new session, or was parked. */
    public void admit(final SessionConnection connection) {
        connections.add(connection);
        if (!connection.session().isRelayed()) {
            counters.sessions(++directCount);
        }
    }

    /** Handles requests and sends responses. Returns the number of fragments read and responses sent. */
    public int serve() {
        // Respond first, so that those clients can proceed while the idle connections are polled.
        int work = pollActive() + releaseResponses();
        final int fragments = pollIdle();
        if (fragments > 0) {
            work += fragments + releaseResponses();
        }
        work += pollWaiting();
        if (work > 0) {
            emptyIdlePolls = 0;
            emptyActivePolls = 0;
        }
        return work;
    }

    /**
     * Polls nothing but the only active session, and serves it as soon as it has a request.
     *
     * @param attempts the number of polls after which it gives up
     * @return the number of fragments read and responses sent; 0 if there is not exactly one active session
     */
    public int awaitLoneClient(final int attempts) {
        if (connections.activeCount() != 1
                || connections.get(0).session().responses().size() > 0) {
            return 0;
        }
        final SessionConnection connection = connections.get(0);
        for (int i = 0; i < attempts; i++) {
            final int fragments = poll(connection);
            if (fragments > 0) {
                emptyIdlePolls = 0;
                emptyActivePolls = 0;
                return fragments + releaseResponses();
            }
        }
        return 0;
    }

    /**
     * Polls the bulk writers that wait for room, in turns. It follows the responses, which make that room. A turn counts
     * as work, so that another cycle sends its responses and gives the remaining turns.
     */
    private int pollWaiting() {
        int work = 0;
        for (int left = ACTIVE_POLLS_PER_CYCLE; left > 0 && bulkWrites.hasTurn() && rules.recordsMax() > 0; left--) {
            work += 1 + poll(bulkWrites.takeTurn());
        }
        return work;
    }

    /** Polls active connections in round-robin order, and marks the silent ones idle. */
    int pollActive() {
        int work = 0;
        final int polls = Math.min(connections.activeCount(), ACTIVE_POLLS_PER_CYCLE);
        for (int left = polls; left > 0; left--) {
            activeNext = activeNext < connections.activeCount() ? activeNext : 0;
            final SessionConnection connection = connections.get(activeNext);
            final int fragments = poll(connection);
            work += fragments;
            if (fragments > 0 || !isIdle(connection.session())) {
                activeNext++;
            } else if (connection.tryPark()) {
                connections.remove(activeNext);
            } else {
                connections.markIdle(activeNext);
            }
        }
        emptyActivePolls += polls;
        cyclesWithoutWork = work > 0 || polls == 0 ? 0 : cyclesWithoutWork + 1;
        idlePollsIfMany = cyclesWithoutWork % CYCLES_PER_IDLE_POLL == 0
                ? IDLE_POLLS_PER_CYCLE_IF_MANY + work / REQUESTS_PER_IDLE_POLL
                : 0;
        return work;
    }

    /** Polls a few idle connections, and marks those that have a request active. */
    int pollIdle() {
        int work = 0;
        final int idleCount = connections.size() - connections.activeCount();
        final int polls = Math.min(idleCount, idleCount > IDLE_MANY ? idlePollsIfMany : IDLE_POLLS_PER_CYCLE);
        for (int left = polls; left > 0; left--) {
            idleNext = idleNext >= connections.activeCount() && idleNext < connections.size()
                    ? idleNext
                    : connections.activeCount();
            final SessionConnection connection = connections.get(idleNext);
            final int fragments = poll(connection);
            if (fragments > 0 || connection.session().awaitsTurn()) {
                work += fragments;
                connections.markActive(idleNext);
            }
            idleNext++;
        }
        emptyIdlePolls += polls;
        return work;
    }

    /**
     * Returns whether the event loop may sleep after a cycle without work. It must first have polled all
     * connections, because a request wakes it only once. Returning true resets the count, so the caller is expected to sleep.
     */
    public boolean maySleep() {
        final boolean maySleep = emptyActivePolls >= connections.activeCount()
                && emptyIdlePolls >= connections.size() - connections.activeCount();
        if (maySleep) {
            emptyIdlePolls = 0;
            emptyActivePolls = 0;
        }
        return maySleep;
    }

    private int poll(final SessionConnection connection) {
        final Session session = connection.session();
        if (session.awaitsTurn()) {
            session.heard(nowNs);
            return 0;
        }
        final int recordsMax = rules.recordsMax();
        final boolean isAllRead = session.isRead() && recordsMax > 0;
        final int pending = session.responses().size();
        final int slotsBefore = session.responses().slotsUsed();
        int fragments = 0;
        if (isAllRead) {
            fragments = connection.poll(Math.min(FRAGMENTS_PER_CYCLE, recordsMax), RequestFilter.ALL);
        } else if (session.isRead()) {
            fragments = connection.poll(1, rules.hasRoomForFence() ? RequestFilter.NO_WRITE : RequestFilter.NO_RECORD);
        }
        if (session.responses().slotsUsed() > slotsBefore) {
            rules.onRequests(session, session.responses().slotsUsed() - slotsBefore);
        }
        bulkWrites.onPolled(connection, session.responses().size() > pending);
        // A session that is held back by the gateway must not time out as silent.
        if (fragments > 0 || !isAllRead || session.awaitsTurn()) {
            session.heard(nowNs);
        }
        return fragments;
    }

    private boolean isIdle(final Session session) {
        return session.responses().size() == 0 && session.silentNs(nowNs) > IDLE_AFTER_NS;
    }

    /** Sends the responses that are ready, and returns their number. */
    public int releaseResponses() {
        int work = 0;
        final long durablePosition = rules.durablePosition();
        final long fenceOffsetSynced = rules.fenceOffsetSynced();
        bulkWrites.onDurable(durablePosition);
        // A connection with pending responses is always active.
        for (int i = 0; i < connections.activeCount(); i++) {
            final SessionConnection connection = connections.get(i);
            final Session session = connection.session();
            if (session.responses().size() > 0) {
                connection.selectForResponses();
                work += release(session, durablePosition, fenceOffsetSynced);
            }
        }
        return work;
    }

    /** Returns whether every request that was read has had its response sent. */
    public boolean isDrained() {
        for (int i = 0; i < connections.size(); i++) {
            if (connections.get(i).session().responses().size() > 0) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether {@link #checkSessions} is due. */
    public boolean isSessionCheckDue() {
        return nowNs - checkedNs >= SESSION_CHECK_INTERVAL_NS;
    }

    /**
     * Checks some sessions in round-robin order, and ends those that have closed or timed out. Returns their number.
     */
    public int checkSessions() {
        checkedNs = nowNs;
        int ended = 0;
        for (int left = Math.min(connections.size(), SESSION_CHECKS_PER_CYCLE); left > 0; left--) {
            checkedNext =
                    checkedNext > 0 && checkedNext <= connections.size() ? checkedNext - 1 : connections.size() - 1;
            final SessionConnection connection = connections.get(checkedNext);
            final SessionEnd due = connection.isClosed()
                    ? SessionEnd.CLIENT_GONE
                    : connection.session().endDue(nowNs);
            if (due != null) {
                end(checkedNext, due);
                ended++;
            }
        }
        return ended;
    }

    /** Ends every session, because the gateway is closing. */
    public void close() {
        endSessions(SessionEnd.GATEWAY_CLOSED);
    }

    /** Ends every session, without sending its pending responses. */
    public void endSessions(final SessionEnd reason) {
        while (connections.size() > 0) {
            end(connections.size() - 1, reason);
        }
    }

    private int release(final Session session, final long durablePosition, final long fenceOffsetSynced) {
        final int sent = session.responses().release(session, durablePosition, fenceOffsetSynced, rules.sink());
        if (sent > 0) {
            session.unblocked();
        }
        if (session.responses().isBlocked() && session.blocked(nowNs)) {
            counters.countBackPressure();
        }
        return sent;
    }

    private void end(final int index, final SessionEnd reason) {
        final SessionConnection connection = connections.get(index);
        connections.remove(index);
        bulkWrites.onEnd(connection);
        rules.onEnd(connection.session(), reason);
        if (!connection.session().isRelayed()) {
            counters.sessions(--directCount);
        }
        if (reason == SessionEnd.RESPONSES_BLOCKED) {
            counters.countBlocked();
        }
        connection.onEnd(reason);
    }
}
