package io.fencegate.storage.flow;

import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.SessionEnd;

/**
 * The event loop's duty cycle: polls a few requests of each session, sends the responses that are ready, and ends sessions that
 * are over. A cycle is {@link #beginTurn}, {@link #serve}, and now and then {@link #tendSessions}.
 *
 * <p>Event loop only. After warm-up it allocates only when a client connects or leaves.
 */
public final class DutyCycle {
    /** Clients that spoke lately whose requests are looked for in one turn. */
    public static final int AWAKE_PER_TURN = 64;

    /** Silent clients whose requests are looked for in one turn, where there are not {@link #ASLEEP_MANY}. */
    public static final int ASLEEP_PER_TURN = 4;

    /** Of more silent clients little stays in the processor's cache: an empty look costs as much as a step of a write. */
    public static final int ASLEEP_MANY = 64;

    /** Silent clients whose requests are looked for in one turn, where there are many, and somebody else was heard. */
    public static final int ASLEEP_OF_MANY_PER_TURN = 1;

    /** Of so many turns in which nobody was heard, though somebody spoke lately, one looks at many silent clients. */
    public static final int TURNS_PER_LOOK = 4;

    /** For so many requests that a turn reads it looks at one more of them: else they would wait long behind long turns. */
    public static final int REQUESTS_PER_LOOK = 8;

    /** Silent clients that are looked at before the line rests, which may last a millisecond. */
    public static final int ASLEEP_PER_REST = 256;

    /** A client without pending answers that says nothing for so long counts as silent, in nanoseconds. */
    public static final long AWAKE_NS = 10_000_000L;

    /** Fragments that are read of one client in one turn. */
    public static final int FRAGMENTS_PER_TURN = 16;

    /** Sessions are tended once in so long, in nanoseconds. */
    public static final long TEND_INTERVAL_NS = 1_000_000L;

    /** Sessions that are tended at a time. */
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
     * A line without clients.
     *
     * @param law that holds until {@link #law(GatewayRules)}
     * @param tally of sessions
     * @param nowNs of a clock that only rises, in nanoseconds
     */
    public DutyCycle(final GatewayRules law, final Tally tally, final long nowNs) {
        this.law = law;

        this.tally = tally;
        this.nowNs = nowNs;
        tendedNs = nowNs - TEND_INTERVAL_NS;
    }

    /** {@return the handler of the current rules, to which callers pass their requests} */
    public RequestHandler requests() {
        return law.requests();
    }

    /**
     * From now on another law holds.
     *
     * @param next that decides what follows
     * @param epochNs nanoseconds since 1970-01-01T00:00Z
     */
    public void law(final GatewayRules next, final long epochNs) {
        law = next;
        law.onTurn(nowNs, epochNs);
    }

    /**
     * A turn begins.
     *
     * @param timeNs of the same clock
     * @param epochNs nanoseconds since 1970-01-01T00:00Z
     */
    public void beginTurn(final long timeNs, final long epochNs) {
        nowNs = timeNs;
        law.onTurn(timeNs, epochNs);
    }

    /**
     * A client has come.
     *
     * @param caller with a new session
     */
    public void admit(final Caller caller) {
        callers.add(caller);
        tally.sessions(callers.size());
    }

    /** Lets requests be decided, and answers go. @return fragments that were read, and answers that left */
    public int serve() {
        // Whoever has an answer is busy with it while others are looked for.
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
     * @param attempts after which it gives up
     * @return fragments that were read, and responses that were sent; 0 if there is not exactly one active session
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

    /** Reads of clients that spoke lately. */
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

    /** Looks whether some of the silent clients have spoken. */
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
     * Whether the line may rest behind a turn without work: not before it has looked at everybody who spoke lately, and at many
     * of the silent clients, else who wakes up among a thousand would wait for hundreds of rests. Who is told yes rests.
     *
     * @return false if another turn comes first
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
        // Whoever is not read cannot be silent.
        if (fragments > 0 || !isAllRead) {
            session.heard(nowNs);
        }
        return fragments;
    }

    private boolean isAtRest(final Session session) {
        return session.answers().size() == 0 && session.silentNs(nowNs) > AWAKE_NS;
    }

    /** Lets answers go whose needs are met. @return answers that left */
    public int releaseAnswers() {
        int work = 0;
        final long durablePosition = law.durablePosition();
        final long fenceOffsetSynced = law.fenceOffsetSynced();
        // Whoever waits for an answer is awake.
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

    /** Whether nobody waits for an answer. @return true if every request that was read is answered */
    public boolean isAnswered() {
        for (int i = 0; i < callers.size(); i++) {
            if (callers.get(i).session().answers().size() > 0) {
                return false;
            }
        }
        return true;
    }

    /** Whether it is time for {@link #tendSessions}. @return false if they were tended just now */
    public boolean isTendingDue() {
        return nowNs - tendedNs >= TEND_INTERVAL_NS;
    }

    /** Looks after some sessions, each in its turn, and ends those that are at their end. @return sessions that ended */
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

    /** The gateway closes: every session ends. */
    public void close() {
        endSessions(SessionEnd.GATEWAY_CLOSED);
    }

    /**
     * Ends every session, without sending its pending responses.
     *
     * @param reason why
     */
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
