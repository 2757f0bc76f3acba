package io.fencegate.verification.simulator.replica;

import io.fencegate.cluster.rules.HandOverRule;
import io.fencegate.cluster.rules.QuorumTracker;
import io.fencegate.cluster.rules.Rounds;
import io.fencegate.verification.simulator.environment.FaultKind;
import java.util.concurrent.TimeUnit;

/**
 * A model of one member's Aeron consensus module, behind its filter of stale leaders. Unlike Raft, it truncates its log
 * by position without comparing entries.
 *
 * <p>One thread; lives as long as the member's process.
 */
final class SimulatedConsensus {
    private static final int NOBODY = -1;

    /** How often a vote request finds a follower that is still joining its leader, and so is still in its election. */
    private static final int JOINING_PERCENT = 50;

    /** How often a process is of a release that neither starts nor answers rounds. */
    private static final int WITHOUT_ROUNDS_PERCENT = 10;

    private final MemberContext context;
    private final RaftLog log;
    private final int memberId;
    private final Rounds rounds;
    private final boolean hasRounds;
    private State state = State.CANVASS;
    private LeaderTerm leaderTerm;
    private int leaderId = NOBODY;
    private int committed;
    private long heartbeatNs;
    private long deadlineNs;
    private long syncNs;
    private long syncedAtNs;

    /** One bit per member that would vote, or has voted, for this one. */
    private int supporters;

    private MemberMessage sent;
    private boolean isSendDue;

    /** The states of an election, and the two roles after it. */
    private enum State {
        CANVASS,
        VOTED,
        CANDIDATE,
        FOLLOWER,
        LEADER
    }

    /** What a member has to do after a message. */
    enum Next {
        CONTINUE,
        /** Applied entries were truncated. */
        RESTART,
        /** The entries that it needs are purged. */
        RESEED
    }

    SimulatedConsensus(final MemberContext context, final int memberId, final RaftLog log, final long nowNs) {
        this.context = context;
        this.memberId = memberId;
        this.log = log;
        rounds = new Rounds(memberId, context.settings().members());
        hasRounds = !context.random().once(WITHOUT_ROUNDS_PERCENT);
        committed = log.newestSnapshot().position();
        enter(State.CANVASS, nowNs);
    }

    int committed() {
        return committed;
    }

    /** Whether it has joined a leader, and so knows that leader's commit position. */
    boolean isFollower() {
        return state == State.FOLLOWER;
    }

    /** The tracker of the term in which this member leads a majority, or null. */
    QuorumTracker quorum() {
        return state == State.LEADER && leaderTerm.isReady() ? leaderTerm.tracker() : null;
    }

    /** A leader's rounds, with the answers so far. */
    Rounds rounds() {
        final QuorumTracker tracker = leaderTerm.tracker();
        rounds.onQuorum(hasRounds && tracker.areRoundsAnswered(), tracker.confirmedRound(), tracker.fastestMembers());
        return rounds;
    }

    /** When {@link #poll} is due at the latest. */
    long dueNs() {
        return state == State.FOLLOWER ? deadlineNs : Math.min(heartbeatNs, deadlineNs);
    }

    /** Appends to the leader's log. */
    void append(final RaftEntry.Kind kind, final long session, final byte[] bytes) {
        log.entries().add(new RaftEntry(kind, log.term(), session, bytes));
    }

    Next onMessage(final MemberMessage message, final long nowNs) {
        if (message instanceof MemberMessage.Append append) {
            return onAppend(append, nowNs);
        }
        if (message instanceof MemberMessage.Report report) {
            onReport(report, nowNs);
        } else if (message instanceof MemberMessage.Round round) {
            onRound(round);
        } else if (message instanceof MemberMessage.Answer answer && state == State.LEADER) {
            leaderTerm.tracker().onAnswer(answer.sender(), answer.logTerm(), answer.voteTerm(), answer.round());
        } else if (message instanceof MemberMessage.Refusal refusal) {
            onRefusal(refusal);
        } else if (message instanceof MemberMessage.Canvass canvass) {
            onCanvass(canvass, nowNs);
        } else if (message instanceof MemberMessage.VoteRequest request) {
            onVoteRequest(request, nowNs);
        } else if (message instanceof MemberMessage.Vote vote) {
            onVote(vote, nowNs);
        }
        return Next.CONTINUE;
    }

    /** Handles timeouts, and advances a leader's commit position. */
    void poll(final boolean isLowOnSpace, final long ownSyncNs, final long nowNs) {
        syncNs = ownSyncNs;
        if (state == State.LEADER && syncNs >= HandOverRule.SLOW_NS && nowNs < syncedAtNs + syncNs) {
            // It commits once for each sync, but is not silent meanwhile.
            leaderTerm.onPosition(memberId, log.term(), committed, nowNs);
        } else if (state == State.LEADER) {
            syncedAtNs = nowNs;
            committed = leaderTerm.commit(committed, log.end(), isLowOnSpace, nowNs);
        }
        if (nowNs < deadlineNs) {
            return;
        }
        if (state == State.LEADER) {
            checkLeadership(nowNs);
        } else if (state == State.CANVASS && hasMajority()) {
            log.onVote(log.voteTerm() + 1);
            enter(State.CANDIDATE, nowNs);
            context.links()
                    .broadcast(
                            memberId, new MemberMessage.VoteRequest(memberId, log.voteTerm(), log.term(), log.end()));
        } else {
            enter(State.CANVASS, nowNs);
        }
    }

    /**
     * Sends what has changed, or a heartbeat.
     *
     * @param appliedTerm the term of the last batch that the service has applied; only that term's log is confirmed
     */
    void publish(final long appliedTerm, final boolean isLowOnSpace, final long nowNs) {
        final boolean isHeartbeatDue = nowNs >= heartbeatNs;
        if (isHeartbeatDue) {
            heartbeatNs = nowNs + context.settings().heartbeatNs();
        }
        if (state == State.LEADER) {
            final boolean isSame = sent instanceof MemberMessage.Append append
                    && append.end() == log.end()
                    && append.committed() == committed;
            if (isHeartbeatDue || !isSame) {
                sent = new MemberMessage.Append(memberId, log.term(), log.entries(), log.start(), log.end(), committed);
                context.links().broadcast(memberId, sent);
            }
            sendRound(nowNs);
        } else if (state == State.FOLLOWER && isSendDue) {
            final int confirmed = appliedTerm == log.term() ? log.end() : 0;
            final MemberMessage report = new MemberMessage.Report(
                    memberId, log.term(), log.end(), log.voteTerm(), confirmed, isLowOnSpace, syncNs, hasRounds);
            if (isHeartbeatDue || !report.equals(sent)) {
                sent = report;
                context.links().send(memberId, leaderId, report);
            }
        } else if (state == State.CANVASS && isHeartbeatDue) {
            context.links().broadcast(memberId, new MemberMessage.Canvass(memberId, log.term(), log.end()));
        }
        isSendDue = false;
    }

    private void sendRound(final long nowNs) {
        final int recipients = rounds.takeRecipients(nowNs);
        for (int member = 0; member < context.settings().members(); member++) {
            if ((recipients & 1 << member) != 0) {
                context.links().send(memberId, member, new MemberMessage.Round(memberId, log.term(), rounds.started()));
            }
        }
    }

    private void onRound(final MemberMessage.Round round) {
        if (hasRounds && state == State.FOLLOWER && round.term() == log.term()) {
            final MemberMessage answer = new MemberMessage.Answer(memberId, log.term(), log.voteTerm(), round.round());
            context.links().send(memberId, round.sender(), answer);
        }
    }

    private void checkLeadership(final long nowNs) {
        final QuorumTracker tracker = leaderTerm.tracker();
        if (tracker.isOutdated()) {
            context.counters().count(FaultKind.STEPPED_DOWN_FOR_VOTE);
            log.onVote(tracker.voteTermHighest());
            enter(State.CANVASS, nowNs);
        } else if (leaderTerm.handOver().isDue(syncNs, TimeUnit.NANOSECONDS.toMillis(nowNs))) {
            context.counters().count(FaultKind.HANDED_OVER);
            enter(State.CANVASS, nowNs);
        } else if (leaderTerm.hearsMajority(nowNs)) {
            deadlineNs = nowNs + context.settings().heartbeatNs();
        } else {
            enter(State.CANVASS, nowNs);
        }
    }

    private void onCanvass(final MemberMessage.Canvass canvass, final long nowNs) {
        if (state == State.LEADER) {
            leaderTerm.onPosition(canvass.sender(), canvass.logTerm(), canvass.logEnd(), nowNs);
        } else if (state == State.CANVASS && isAtLeast(canvass.logTerm(), canvass.logEnd())) {
            supporters |= 1 << canvass.sender();
        }
    }

    private boolean isAtLeast(final long logTerm, final int logEnd) {
        return log.isNewerThan(logTerm, logEnd - 1);
    }

    private void onVoteRequest(final MemberMessage.VoteRequest request, final long nowNs) {
        if (request.term() <= log.voteTerm()) {
            return;
        }
        log.onVote(request.term());
        if (!log.isNewerThan(request.logTerm(), request.logEnd())) {
            enter(State.VOTED, nowNs);
            context.links().send(memberId, request.sender(), new MemberMessage.Vote(memberId, request.term()));
        } else if (state == State.FOLLOWER && context.random().once(JOINING_PERCENT)) {
            context.counters().count(FaultKind.FOLLOWED_WITH_LATER_VOTE);
        } else {
            enter(State.CANVASS, nowNs);
        }
    }

    private void onVote(final MemberMessage.Vote vote, final long nowNs) {
        if (state == State.CANDIDATE && vote.term() == log.voteTerm()) {
            supporters |= 1 << vote.sender();
            if (hasMajority()) {
                log.onTerm(vote.term());
                enter(State.LEADER, nowNs);
                leaderTerm = new LeaderTerm(context, memberId, vote.term(), nowNs);
                context.counters().count(FaultKind.MEMBER_ELECTED);
                context.links().onElected(memberId);
            }
        }
    }

    private void onReport(final MemberMessage.Report report, final long nowNs) {
        if (state == State.LEADER) {
            leaderTerm.onPosition(report.sender(), report.logTerm(), report.logEnd(), nowNs);
            leaderTerm.tracker().onRoundSupport(report.sender(), report.logTerm(), report.answersRounds());
            if (report.logTerm() == log.term() && report.confirmed() > 0) {
                leaderTerm
                        .handOver()
                        .onFollower(report.sender(), report.syncNs(), TimeUnit.NANOSECONDS.toMillis(nowNs));
            }
            leaderTerm
                    .tracker()
                    .onConfirmation(
                            report.sender(),
                            report.logTerm(),
                            report.voteTerm(),
                            report.confirmed(),
                            report.isLowOnSpace());
        }
    }

    private void onRefusal(final MemberMessage.Refusal refusal) {
        if (state == State.LEADER) {
            leaderTerm.tracker().onConfirmation(refusal.sender(), refusal.term(), refusal.voteTerm(), 0, false);
        }
    }

    private Next onAppend(final MemberMessage.Append append, final long nowNs) {
        final boolean isInBallot = state == State.VOTED || state == State.CANDIDATE;
        if (append.term() < log.term() || isInBallot && append.term() < log.voteTerm()) {
            return Next.CONTINUE;
        }
        if (state != State.FOLLOWER && append.term() < log.voteTerm()) {
            context.counters().count(FaultKind.OLD_LEADER_REFUSED);
            context.links()
                    .send(
                            memberId,
                            append.sender(),
                            new MemberMessage.Refusal(memberId, append.term(), log.voteTerm()));
            return Next.CONTINUE;
        }
        final int kept = append.term() == log.term() ? log.end() : Math.min(log.end(), append.endOf(log.term()));
        if (kept < append.start() || kept < log.start()) {
            return Next.RESEED;
        }
        if (kept < log.end()) {
            log.truncate(kept);
            if (kept < committed) {
                return Next.RESTART;
            }
        }
        log.onTerm(append.term());
        for (int position = kept; position < append.end(); position++) {
            log.entries().add(append.entries().get(position));
        }
        committed = Math.max(committed, append.committed());
        leaderId = append.sender();
        state = State.FOLLOWER;
        deadlineNs = nowNs + context.settings().followerTimeoutNs();
        isSendDue = true;
        return Next.CONTINUE;
    }

    private boolean hasMajority() {
        return Integer.bitCount(supporters) >= context.settings().majority();
    }

    private void enter(final State next, final long nowNs) {
        final long intervalNs = context.settings().heartbeatNs();
        state = next;
        supporters = 1 << memberId;
        sent = null;
        heartbeatNs = nowNs;
        deadlineNs =
                nowNs + (next == State.LEADER ? intervalNs : context.random().between(intervalNs / 2, 2 * intervalNs));
    }
}
