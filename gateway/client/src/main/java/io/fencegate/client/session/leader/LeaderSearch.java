package io.fencegate.client.session.leader;

import io.fencegate.client.session.Backoff;
import io.fencegate.client.session.CallTimes;
import io.fencegate.client.session.Jitter;
import io.fencegate.client.session.RetryTimer;
import io.fencegate.core.grant.Verdict;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;

/**
 * Sends {@code Hello} to all members of a replicated gateway at once, until the owner stops it because one has sent
 * {@code Welcome}. Each member has its own timers, so a dead one delays no other.
 *
 * <p>Not thread-safe. Deterministic: the caller supplies time, randomness and connections.
 */
public final class LeaderSearch {
    /** The index that means no member. */
    public static final int NONE = -1;

    private static final long HELLO_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(30);
    private static final long WATCH_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long RECONNECT_FIRST_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long RECONNECT_LONGEST_NS = TimeUnit.MILLISECONDS.toNanos(250);

    /**
     * A connection to a member that is down keeps trying by itself, and goes on for 5 s after it is closed. If it were
     * replaced often, the member would start with several dead connections of each client to serve before the live one.
     */
    private static final int ATTEMPT_GROWTH_MAX = 8;

    private final Member[] members;
    private final MemberPort port;
    private boolean isRunning;
    private long addedPauseNs;
    private long addedTimeoutNs;
    private long quietNs;

    /**
     * Creates a search that is not running.
     *
     * @param names the members' addresses, for messages
     * @param times the attempt timeout, and the backoff after a refusal
     * @param jitter randomizes the delays
     * @param port the connections
     */
    public LeaderSearch(final List<String> names, final CallTimes times, final Jitter jitter, final MemberPort port) {
        this.port = port;
        members = names.stream().map(name -> new Member(name, times, jitter)).toArray(Member[]::new);
    }

    /** Returns whether retrying a Hello that got this verdict, which may be null, cannot help. */
    public static boolean isFinal(final Verdict refusal) {
        return refusal == Verdict.MALFORMED
                || refusal == Verdict.LOGIN_REQUIRED
                || refusal == Verdict.WRONG_CREDENTIALS;
    }

    /**
     * Starts or continues the search.
     *
     * @param nowNs the time
     * @param current the member that the owner is still connected to, which is not asked, or {@link #NONE}
     * @param isUrgent false if the current member may merely have nothing to send; Hello is then repeated less often
     * @return the work count
     */
    public int work(final long nowNs, final int current, final boolean isUrgent) {
        isRunning = true;
        quietNs = Long.MAX_VALUE;
        final long intervalNs = (isUrgent ? HELLO_INTERVAL_NS : WATCH_INTERVAL_NS) + addedPauseNs;
        int workCount = 0;
        for (int i = 0; i < members.length; i++) {
            if (i != current) {
                workCount += step(i, nowNs, intervalNs) ? 1 : 0;
                quietNs = Math.min(quietNs, members[i].pauseLeftNs(nowNs, intervalNs));
            }
        }
        return workCount;
    }

    /** Lengthens the pause before a member is asked again, and the time that it has to respond. */
    public void slowDown(final long pauseNs, final long timeoutNs) {
        addedPauseNs = pauseNs;
        addedTimeoutNs = timeoutNs;
    }

    /** Returns the time from the last {@link #work} until a member is asked again. Timeouts do not count. */
    public long quietNs() {
        return quietNs;
    }

    private boolean step(final int index, final long nowNs, final long intervalNs) {
        final Member member = members[index];
        if (member.state == State.DISCONNECTED && member.mayConnect(nowNs)) {
            member.hasResponded = false;
            if (port.connect(index)) {
                member.await(nowNs);
            } else {
                member.onFailure(nowNs);
            }
        } else if (member.state == State.NOT_LEADING && nowNs - member.respondedNs >= intervalNs) {
            port.repeatHello(index);
            member.await(nowNs);
        } else if (member.state == State.AWAITING_RESPONSE && member.timeout.isLate(nowNs - addedTimeoutNs)) {
            // A restarted member never responds on its predecessor's connection.
            port.disconnect(index);
            member.state = State.DISCONNECTED;
            member.verdict = null;
        } else {
            return false;
        }
        return true;
    }

    /** The connection has reached the member, which gets a whole timeout to respond to the Hello that was sent. */
    public void onConnected(final int index, final long nowNs) {
        final Member member = members[index];
        if (member.state == State.AWAITING_RESPONSE) {
            member.await(nowNs);
        }
    }

    /** The member has refused a Hello with {@code RECOVERING}. */
    public void onNotLeading(final int index, final long nowNs) {
        final Member member = members[index];
        if (member.state == State.AWAITING_RESPONSE) {
            member.state = State.NOT_LEADING;
            member.verdict = Verdict.RECOVERING;
            member.hasResponded = true;
            member.respondedNs = nowNs;
            member.timeout.onAnswered();
            member.afterLoss.onSuccess();
            member.afterRefusal.onSuccess();
        }
    }

    /** The member's connection has ended, with the verdict that refused its Hello or login, or null. */
    public void onLost(final int index, final Verdict refusal, final long nowNs) {
        final Member member = members[index];
        port.disconnect(index);
        member.onFailure(nowNs + addedPauseNs);
        if (refusal != null) {
            member.verdict = refusal;
            member.afterRefusal.onFailure(nowNs);
        }
    }

    /** Closes every connection and forgets the members' responses. */
    public void stop() {
        if (!isRunning) {
            return;
        }
        isRunning = false;
        for (int i = 0; i < members.length; i++) {
            if (members[i].state != State.DISCONNECTED) {
                port.disconnect(i);
            }
            members[i].reset();
        }
    }

    /** Returns whether {@link #work} has been called since the last {@link #stop}. */
    public boolean isRunning() {
        return isRunning;
    }

    /**
     * Returns the final refusal of a majority, or null. A minority's does not count: its credentials file may be out of
     * date while the leader's is not.
     */
    public Verdict majorityRefusal() {
        int count = 0;
        for (final Member member : members) {
            if (isFinal(member.verdict) && ++count == majority()) {
                return member.verdict;
            }
        }
        return null;
    }

    /** Returns a message that no member leads, with each member's last response. Empty unless the search is running. */
    public String report() {
        if (!isRunning) {
            return "";
        }
        final StringJoiner states = new StringJoiner(", ");
        for (final Member member : members) {
            states.add(member.name + " " + member.describe());
        }
        if (majorityRefusal() == Verdict.WRONG_CREDENTIALS) {
            return "The gateway refuses the login (" + states
                    + "); its secret may be retired, or its principal removed";
        }
        return "No gateway member leads (" + states + "); a majority, " + majority() + " of " + members.length
                + ", must be up and reach each other";
    }

    private int majority() {
        return members.length / 2 + 1;
    }

    private enum State {
        DISCONNECTED,
        AWAITING_RESPONSE,
        NOT_LEADING
    }

    private static final class Member {
        private final String name;
        private final RetryTimer timeout;
        private final Backoff afterLoss;
        private final Backoff afterRefusal;
        private State state = State.DISCONNECTED;
        private Verdict verdict;
        private boolean hasResponded;
        private long respondedNs;

        Member(final String name, final CallTimes times, final Jitter jitter) {
            this.name = name;
            final long attemptNs = times.attemptTimeoutNs();
            final long longestNs = Math.min(attemptNs, Long.MAX_VALUE / ATTEMPT_GROWTH_MAX) * ATTEMPT_GROWTH_MAX;
            timeout = new RetryTimer(attemptNs, Math.max(attemptNs, longestNs));
            afterLoss = new Backoff(RECONNECT_FIRST_NS, RECONNECT_LONGEST_NS, jitter);
            afterRefusal = times.newBackoff(jitter);
        }

        boolean mayConnect(final long nowNs) {
            return afterLoss.mayTry(nowNs) && afterRefusal.mayTry(nowNs);
        }

        long pauseLeftNs(final long nowNs, final long intervalNs) {
            return switch (state) {
                case DISCONNECTED -> Math.max(afterLoss.leftNs(nowNs), afterRefusal.leftNs(nowNs));
                case NOT_LEADING -> respondedNs + intervalNs - nowNs;
                case AWAITING_RESPONSE -> Long.MAX_VALUE;
            };
        }

        void await(final long nowNs) {
            state = State.AWAITING_RESPONSE;
            timeout.next(nowNs);
        }

        void onFailure(final long nowNs) {
            state = State.DISCONNECTED;
            verdict = hasResponded ? verdict : null;
            afterLoss.onFailure(nowNs);
        }

        void reset() {
            state = State.DISCONNECTED;
            verdict = null;
            timeout.onAnswered();
            afterLoss.onSuccess();
            afterRefusal.onSuccess();
        }

        String describe() {
            if (verdict == null) {
                return "unreachable";
            }
            return verdict == Verdict.RECOVERING ? "not leading" : "refused with " + verdict;
        }
    }
}
