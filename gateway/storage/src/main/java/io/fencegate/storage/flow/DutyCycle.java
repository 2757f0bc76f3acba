package io.fencegate.storage.flow;

import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.SessionEnd;

/**
 * The event loop's duty cycle: polls a few requests of each session, sends the responses that are ready, and ends the
 * sessions that have closed or timed out. A cycle is {@link #beginTurn}, {@link #serve} and, when due,
 * {@link #tendSessions}.
 *
 * <p>Event loop only. After warm-up it allocates only when a client connects or leaves.
 */
public final class DutyCycle {
    /** The most active connections that one cycle polls. */
    public static final int AWAKE_PER_TURN = 64;

    /** The idle connections that one cycle polls, if there are at most {@link #ASLEEP_MANY}. */
    public static final int ASLEEP_PER_TURN = 4;

    /**
     * More idle connections than this do not stay in the CPU cache, so an empty poll costs as much as a step of a
     * write.
     */
    public static final int ASLEEP_MANY = 64;

    /** The idle connections that one cycle polls, if there are more than {@link #ASLEEP_MANY}. */
    public static final int ASLEEP_OF_MANY_PER_TURN = 1;

    /**
     * With many idle connections, and active ones that send nothing, only one in this many cycles polls an idle one.
     */
    public static final int TURNS_PER_LOOK = 4;

    /**
     * With many idle connections, a cycle polls one more for this many requests, so that long cycles do not starve
     * them.
     */
    public static final int REQUESTS_PER_LOOK = 8;

    /** The idle connections that are polled before the event loop sleeps, which may take a millisecond. */
    public static final int ASLEEP_PER_REST = 256;

    /** A connection becomes idle after this long without a request, unless it has pending responses. */
    public static final long AWAKE_NS = 10_000_000L;

    /** The most fragments that one cycle reads from one connection. */
    public static final int FRAGMENTS_PER_TURN = 16;

    /** The interval at which sessions are checked for disconnects and timeouts. */
    public static final long TEND_INTERVAL_NS = 1_000_000L;

    /** The most sessions that one cycle checks. */
    public static final int TENDED_PER_TURN = 64;

    private final Callers callers = new Callers();

    private final Tally tally;

    private GatewayRules law;
    private int awakeNext;
    private int asleepNext;
    private int looksOfMany;
    private int turnsWithoutWork;
    private int looksInVain;
    private int looksAtAwakeInVain;
    private int tendedNext;
    private long nowNs;
    private long tendedNs;

    /**
     * Creates a duty cycle without connections.
     *
     * @param law the rules until {@link #law(GatewayRules, long)} replaces them
     * @param nowNs the time of a monotonic clock
     */
    public DutyCycle(final GatewayRules law, final Tally tally, final long nowNs) {
        this.law = law;

        this.tally = tally;
        this.nowNs = nowNs;
        tendedNs = nowNs - TEND_INTERVAL_NS;
    }

    /** Returns the handler of the current rules, to which connections pass their requests. */
    public RequestHandler requests() {
        return law.requests();
    }

    /** Replaces the rules. {@code epochNs} is the wall-clock time. */
    public void law(final GatewayRules next, final long epochNs) {
        law = next;
        law.onTurn(nowNs, epochNs);
    }

    /**
     * Starts a cycle.
     *
     * @param timeNs the monotonic clock's time
     * @param epochNs the wall-clock time, for the records' timestamps
     */
    public void beginTurn(final long timeNs, final long epochNs) {
        nowNs = timeNs;
        law.onTurn(timeNs, epochNs);
    }

    /** Adds a connection that has a new session. */
    public void admit(final Caller caller) {
        callers.add(caller);
        tally.sessions(callers.size());
    }

    /** Handles requests and sends responses. Returns the number of fragments read and responses sent. */
    public int serve() {
        // Respond first, so that those clients can proceed while the idle connections are polled.
        int work = pollAwake() + releaseAnswers();
        final int heard = pollAsleep();
        if (heard > 0) {
            work += heard + releaseAnswers();
        }
        if (work > 0) {
            looksInVain = 0;
            looksAtAwakeInVain = 0;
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
        if (callers.awake() != 1 || callers.get(0).session().answers().size() > 0) {
            return 0;
        }
        final Caller caller = callers.get(0);
        for (int i = 0; i < attempts; i++) {
            final int fragments = poll(caller);
            if (fragments > 0) {
                looksInVain = 0;
                looksAtAwakeInVain = 0;
                return fragments + releaseAnswers();
            }
        }
        return 0;
    }

    /** Polls active connections in round-robin order, and marks the silent ones idle. */
    int pollAwake() {
        int work = 0;
        final int looks = Math.min(callers.awake(), AWAKE_PER_TURN);
        for (int left = looks; left > 0; left--) {
            awakeNext = awakeNext < callers.awake() ? awakeNext : 0;
            final Caller caller = callers.get(awakeNext);
            final int fragments = poll(caller);
            work += fragments;
            if (fragments == 0 && isAtRest(caller.session())) {
                callers.sleep(awakeNext);
            } else {
                awakeNext++;
            }
        }
        looksAtAwakeInVain += looks;
        turnsWithoutWork = work > 0 || looks == 0 ? 0 : turnsWithoutWork + 1;
        looksOfMany = turnsWithoutWork % TURNS_PER_LOOK == 0 ? ASLEEP_OF_MANY_PER_TURN + work / REQUESTS_PER_LOOK : 0;
        return work;
    }

    /** Polls a few idle connections, and marks those that have a request active. */
    int pollAsleep() {
        int work = 0;
        final int asleep = callers.size() - callers.awake();
        final int looks = Math.min(asleep, asleep > ASLEEP_MANY ? looksOfMany : ASLEEP_PER_TURN);
        for (int left = looks; left > 0; left--) {
            asleepNext = asleepNext >= callers.awake() && asleepNext < callers.size() ? asleepNext : callers.awake();
            final int fragments = poll(callers.get(asleepNext));
            if (fragments > 0) {
                work += fragments;
                callers.wake(asleepNext);
            }
            asleepNext++;
        }
        looksInVain += looks;
        return work;
    }

    /**
     * Returns whether the event loop may sleep after a cycle without work. It must first have polled all active
     * connections and many idle ones; otherwise one request among a thousand idle connections would wait for hundreds
     * of sleeps. Returning true resets the count, so the caller is expected to sleep.
     */
    public boolean mayRest() {
        final boolean mayRest = looksAtAwakeInVain >= callers.awake()
                && looksInVain >= Math.min(callers.size() - callers.awake(), ASLEEP_PER_REST);
        if (mayRest) {
            looksInVain = 0;
            looksAtAwakeInVain = 0;
        }
        return mayRest;
    }

    private int poll(final Caller caller) {
        final Session session = caller.session();
        final int recordsMax = law.recordsMax();
        final boolean isAllRead = session.isRead() && recordsMax > 0;
        final int pending = session.answers().size();
        int fragments = 0;
        if (isAllRead) {
            fragments = caller.poll(Math.min(FRAGMENTS_PER_TURN, recordsMax), Intake.ALL);
        } else if (session.isRead()) {
            fragments = caller.poll(1, law.hasRoomForFence() ? Intake.NO_WRITE : Intake.NO_RECORD);
        }
        if (session.answers().size() > pending) {
            law.onRequests(session, session.answers().size() - pending);
        }
        // A session that is held back by the gateway must not time out as silent.
        if (fragments > 0 || !isAllRead) {
            session.heard(nowNs);
        }
        return fragments;
    }

    private boolean isAtRest(final Session session) {
        return session.answers().size() == 0 && session.silentNs(nowNs) > AWAKE_NS;
    }

    /** Sends the responses that are ready, and returns their number. */
    public int releaseAnswers() {
        int work = 0;
        final long durablePosition = law.durablePosition();
        final long fenceOffsetSynced = law.fenceOffsetSynced();
        // A connection with pending responses is always active.
        for (int i = 0; i < callers.awake(); i++) {
            final Caller caller = callers.get(i);
            final Session session = caller.session();
            if (session.answers().size() > 0) {
                caller.turnTo();
                work += release(session, durablePosition, fenceOffsetSynced);
            }
        }
        return work;
    }

    /** Returns whether every request that was read has had its response sent. */
    public boolean isAnswered() {
        for (int i = 0; i < callers.size(); i++) {
            if (callers.get(i).session().answers().size() > 0) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether {@link #tendSessions} is due. */
    public boolean isTendingDue() {
        return nowNs - tendedNs >= TEND_INTERVAL_NS;
    }

    /**
     * Checks some sessions in round-robin order, and ends those that have closed or timed out. Returns their number.
     */
    public int tendSessions() {
        tendedNs = nowNs;
        int ended = 0;
        for (int left = Math.min(callers.size(), TENDED_PER_TURN); left > 0; left--) {
            tendedNext = tendedNext > 0 && tendedNext <= callers.size() ? tendedNext - 1 : callers.size() - 1;
            final Caller caller = callers.get(tendedNext);
            final SessionEnd due =
                    caller.isGone() ? SessionEnd.CLIENT_GONE : caller.session().endDue(nowNs);
            if (due != null) {
                end(tendedNext, due);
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
        while (callers.size() > 0) {
            end(callers.size() - 1, reason);
        }
    }

    private int release(final Session session, final long durablePosition, final long fenceOffsetSynced) {
        final int sent = session.answers().release(session, durablePosition, fenceOffsetSynced, law.outlet());
        if (sent > 0) {
            session.unblocked();
        }
        if (session.answers().isBlocked() && session.blocked(nowNs)) {
            tally.countBackPressure();
        }
        return sent;
    }

    private void end(final int index, final SessionEnd reason) {
        final Caller caller = callers.get(index);
        callers.remove(index);
        law.onEnd(caller.session(), reason);
        tally.sessions(callers.size());
        if (reason == SessionEnd.ANSWERS_BLOCKED) {
            tally.countBlocked();
        }
        caller.onEnd(reason);
    }
}
