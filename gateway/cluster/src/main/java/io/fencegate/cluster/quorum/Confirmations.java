package io.fencegate.cluster.quorum;

import static io.fencegate.cluster.quorum.ConfirmationDescriptor.CANNOT_COMPARE_FLAG;
import static io.fencegate.cluster.quorum.ConfirmationDescriptor.CONFIRMED_FLAG;
import static io.fencegate.cluster.quorum.ConfirmationDescriptor.CONSENSUS_STREAM_FLAG;
import static io.fencegate.cluster.quorum.ConfirmationDescriptor.DIFFERS_FLAG;
import static io.fencegate.cluster.quorum.ConfirmationDescriptor.LEADER_FLAG;
import static io.fencegate.cluster.quorum.ConfirmationDescriptor.LOW_ON_SPACE_FLAG;
import static io.fencegate.cluster.quorum.ConfirmationDescriptor.OFFSETS_FLAG;
import static io.fencegate.cluster.quorum.ConfirmationDescriptor.ROUNDS_FLAG;

import io.aeron.Aeron;
import io.aeron.Subscription;
import io.aeron.archive.status.RecordingPos;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.client.ClusterException;
import io.aeron.cluster.service.Cluster;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import io.fencegate.cluster.aeron.ConsensusStream;
import io.fencegate.cluster.aeron.election.StaleLeaderFilter;
import io.fencegate.cluster.aeron.election.StepDown;
import io.fencegate.cluster.rules.LimitAgreement;
import io.fencegate.cluster.rules.QuorumTracker;
import java.util.BitSet;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersReader;

/**
 * Exchanges confirmations for the {@link QuorumTracker}. The leader announces itself, and each follower reports how
 * much of that leader's log it has recorded. A report is sent in the datagram of Aeron's own, so it adds no round trip.
 * A follower also answers the rounds of a {@link RoundSender}, whatever it has recorded.
 *
 * <p>Runs at the end of each duty cycle of the consensus module, so a member cannot vote between reading its state and
 * reporting it. Its streams are closed with that module's Aeron client. Does not allocate while a term lasts.
 */
public final class Confirmations implements LongConsumer {
    /** The stream of epoch 0, on each member's consensus endpoint. */
    public static final int STREAM_ID = 5202;

    private static final long HEARTBEAT_MS = 100;
    private static final int FRAGMENT_LIMIT = 64;
    private static final int NO_MEMBER = -1;
    private static final int FEATURES = OFFSETS_FLAG | ROUNDS_FLAG;

    private final UnsafeBuffer message = new UnsafeBuffer(new byte[ConfirmationDescriptor.FULL_LENGTH]);
    private final FragmentHandler onFragment = this::onFragment;
    private final ConsensusStream consensusStream = new ConsensusStream(ConfirmationDescriptor.FORMAT, onFragment);
    private final ConsensusModule.Context consensus;
    private final List<String> endpoints;
    private final StaleLeaderFilter staleLeaders;
    private final BooleanSupplier isLowOnSpace;
    private final QuorumState state;
    private final HandOver handOver;
    private final Runnable onChange;
    private final QuorumTracker tracker;
    private final PeerStream[] peers;
    private final BitSet membersTooOld = new BitSet();
    private final int memberId;
    private LongSupplier spareLength = () -> 0;

    /** Null for a service without a fence table. */
    private LimitAgreement limits;

    private Subscription subscription;
    private StepDown stepDown;
    private int leaderId = NO_MEMBER;
    private long leaderTerm = QuorumTracker.NO_TERM;
    private long leaderCommit;
    private boolean doesLeaderReadConsensusStream;
    private int refuserId = NO_MEMBER;
    private long refuserVoteTerm;
    private long checkedTerm = QuorumTracker.NO_TERM;
    private long recordingId;
    private int recordedCounterId = CountersReader.NULL_COUNTER_ID;
    private long sentPosition;
    private long sentFingerprint;
    private long heartbeatMs;
    private long cycleMs;
    private long followedTerm = QuorumTracker.NO_TERM;

    /**
     * Creates the exchange, before the module's thread is created; its streams are added in the first duty cycle.
     *
     * @param consensus the context of this member's consensus module
     * @param endpoints the consensus endpoints of all members, by member ID
     * @param staleLeaders the filter of that module's messages
     * @param isLowOnSpace whether this member's disk is nearly full
     * @param state receives the results
     * @param handOver decides when this member stops leading because of its disk
     * @param onChange called after {@code state} has changed
     */
    public Confirmations(
            final ConsensusModule.Context consensus,
            final List<String> endpoints,
            final StaleLeaderFilter staleLeaders,
            final BooleanSupplier isLowOnSpace,
            final QuorumState state,
            final HandOver handOver,
            final Runnable onChange) {
        this.consensus = consensus;
        this.endpoints = List.copyOf(endpoints);
        this.staleLeaders = staleLeaders;
        this.isLowOnSpace = isLowOnSpace;
        this.state = state;
        this.handOver = handOver;
        this.onChange = onChange;
        memberId = consensus.clusterMemberId();
        tracker = new QuorumTracker(memberId, endpoints.size());
        peers = new PeerStream[endpoints.size()];
        consensusStream.install(consensus);
    }

    /**
     * Also exchanges how much of its disk reserve each member can spare. Call it before the first duty cycle.
     *
     * @param ownSpareLength this member's, in bytes
     * @return this exchange
     */
    public Confirmations withSpareLength(final LongSupplier ownSpareLength) {
        spareLength = ownSpareLength;
        return this;
    }

    /** Also exchanges the limits of the members' fence tables. Call it before the first duty cycle. */
    public Confirmations withLimits(final LimitAgreement agreement) {
        limits = agreement;
        return this;
    }

    @Override
    public void accept(final long nowMs) {
        cycleMs = nowMs;
        if (subscription == null) {
            addStreams();
        }
        final boolean isJoined = consensus.electionStateCounter().get() == ElectionState.CLOSED.code();
        final boolean isLeader = isJoined && consensus.clusterNodeRoleCounter().get() == Cluster.Role.LEADER.code();
        final long term = consensus.leadershipTermIdCounter().get();
        final long leadingTerm = isLeader ? term : QuorumTracker.NO_TERM;
        followedTerm = isJoined && !isLeader ? term : QuorumTracker.NO_TERM;
        final boolean isHeartbeatDue = nowMs >= heartbeatMs || tracker.term() != leadingTerm;
        if (tracker.term() != leadingTerm) {
            tracker.onTerm(leadingTerm);
            handOver.onTerm();
            if (limits != null) {
                limits.onTerm();
            }
        }
        if (isHeartbeatDue) {
            heartbeatMs = nowMs + HEARTBEAT_MS;
            connectPeers(nowMs);
            notifyStaleLeaders(nowMs);
        }

        subscription.poll(onFragment, FRAGMENT_LIMIT);
        if (isLeader) {
            lead(term, isHeartbeatDue, nowMs);
        } else if (isJoined) {
            follow(term, isHeartbeatDue, nowMs);
        } else {
            sentPosition = 0;
        }
        if (refuserId != NO_MEMBER) {
            stepDown.abandonElection(refuserId, refuserVoteTerm, nowMs);
            refuserId = NO_MEMBER;
        }
        if (state.update(tracker)) {
            onChange.run();
        }
    }

    /** Returns the stream of the same epoch as Aeron's consensus stream. */
    static int streamId(final int consensusStreamId) {
        return STREAM_ID + consensusStreamId - ConsensusModule.Configuration.consensusStreamId();
    }

    private void addStreams() {
        final Aeron aeron = consensus.aeron();
        final int streamId = streamId(consensus.consensusStreamId());
        subscription = aeron.addSubscription("aeron:udp?endpoint=" + endpoints.get(memberId), streamId);
        final PeerStream self =
                new PeerStream(consensus.aeron(), endpoints.get(memberId), consensus.consensusStreamId());
        stepDown = new StepDown(consensus, self::trySend);
        for (int member = 0; member < peers.length; member++) {
            peers[member] = member == memberId ? null : new PeerStream(aeron, endpoints.get(member), streamId);
        }
    }

    private void connectPeers(final long nowMs) {
        for (final PeerStream peer : peers) {
            if (peer != null) {
                peer.isAdded(nowMs);
            }
        }
    }

    /**
     * Reports this member's vote to the leaders that it refused. They must step down, or it would be out for their
     * whole term.
     */
    private void notifyStaleLeaders(final long nowMs) {
        for (int member = 0; member < peers.length; member++) {
            final long refusedTerm = staleLeaders.takeRefusedTerm(member);
            if (refusedTerm != QuorumTracker.NO_TERM && refusedTerm < voteTerm() && peers[member] != null) {
                ConfirmationDescriptor.encode(message, memberId, FEATURES, refusedTerm, voteTerm(), 0);
                peers[member].trySend(message, ConfirmationDescriptor.LENGTH, nowMs);
            }
        }
    }

    private long voteTerm() {
        return consensus.nodeStateFile().candidateTerm().candidateTermId();
    }

    private void lead(final long term, final boolean isHeartbeatDue, final long nowMs) {
        // Aeron never commits beyond what the leader has recorded.
        final long recorded = consensus.commitPositionCounter().get();
        tracker.onConfirmation(memberId, term, term, recorded, isLowOnSpace.getAsBoolean());
        tracker.onSpareLength(memberId, term, spareLength.getAsLong());
        final long fingerprint = state.ownFingerprint(term);
        if (!isHeartbeatDue && fingerprint == sentFingerprint) {
            return;
        }
        sentFingerprint = fingerprint;
        if (tracker.isOutdated()) {
            stepDown.request(term, tracker.voteTermHighest(), nowMs);
        } else if (handOver.isDue(nowMs)) {
            stepDown.handOver(term, nowMs);
        }
        final int flags = LEADER_FLAG
                | CONSENSUS_STREAM_FLAG
                | (fingerprint != 0 && tracker.confirmedPosition() > 0 ? CONFIRMED_FLAG : 0);
        ConfirmationDescriptor.encode(message, memberId, flags, term, term, recorded);
        ConfirmationDescriptor.fingerprint(message, fingerprint);
        ConfirmationDescriptor.syncNs(message, 0);
        if (limits != null) {
            ConfirmationDescriptor.limits(message, limits.agreed());
        }
        for (final PeerStream peer : peers) {
            if (peer != null) {
                peer.trySend(message, ConfirmationDescriptor.FULL_LENGTH, nowMs);
            }
        }
    }

    private void follow(final long term, final boolean isHeartbeatDue, final long nowMs) {
        if (leaderTerm != term) {
            return;
        }
        state.onLeaderCommit(leaderCommit);
        final long recorded = hasLeadersLog(term) ? recordedPosition(isHeartbeatDue || sentPosition == 0) : 0;
        if (recorded > sentPosition || isHeartbeatDue) {
            final int flags = FEATURES
                    | (isLowOnSpace.getAsBoolean() ? LOW_ON_SPACE_FLAG : 0)
                    | (state.differsFromLeader(term) ? DIFFERS_FLAG : 0)
                    | (cannotCompare(term) ? CANNOT_COMPARE_FLAG : 0);
            ConfirmationDescriptor.encode(message, memberId, flags, term, voteTerm(), recorded);
            ConfirmationDescriptor.spareLength(message, spareLength.getAsLong());
            ConfirmationDescriptor.syncNs(message, recorded > 0 ? handOver.syncNs() : 0);
            if (limits != null) {
                ConfirmationDescriptor.limits(message, limits.own());
            }
            // Only a new position that counts comes with a report of Aeron's own.
            final boolean joinsReport = doesLeaderReadConsensusStream && !isHeartbeatDue && voteTerm() <= term;
            if (joinsReport && consensusStream.trySend(leaderId, message, ConfirmationDescriptor.FULL_LENGTH)
                    || peers[leaderId].trySend(message, ConfirmationDescriptor.FULL_LENGTH, nowMs)) {
                sentPosition = recorded;
            }
        }
    }

    /**
     * Aeron compares logs only by length, so a follower's may differ from the leader's below the start of the term. It
     * does not once the service has applied an entry of this term, and found the same fingerprint before it.
     */
    private boolean hasLeadersLog(final long term) {
        if (checkedTerm != term && state.mayConfirm(term, termBasePosition(term))) {
            checkedTerm = term;
        }
        return checkedTerm == term;
    }

    private boolean cannotCompare(final long term) {
        return checkedTerm != term && state.hasSkippedTermStart(termBasePosition(term));
    }

    /** Returns the maximum if the term is not recorded yet. */
    private long termBasePosition(final long term) {
        final RecordingLog.Entry entry = consensus.recordingLog().findTermEntry(term);
        return entry == null ? Long.MAX_VALUE : entry.termBaseLogPosition;
    }

    /** The archive advances its counter after it has synced. Each election starts another counter. */
    private long recordedPosition(final boolean maySearch) {
        final CountersReader counters = consensus.aeron().countersReader();
        if (!isRecording(counters) && maySearch) {
            recordingId = consensus.recordingLog().findLastTermRecordingId();
            recordedCounterId = RecordingPos.findCounterIdByRecording(counters, recordingId, Aeron.NULL_VALUE);
        }
        return isRecording(counters) ? counters.getCounterValue(recordedCounterId) : 0;
    }

    private boolean isRecording(final CountersReader counters) {
        return recordedCounterId != CountersReader.NULL_COUNTER_ID
                && RecordingPos.isActive(counters, recordedCounterId, recordingId);
    }

    private void onFragment(final DirectBuffer buffer, final int offset, final int length, final Header header) {
        if (!ConfirmationDescriptor.isValid(buffer, offset, length, peers.length)) {
            return;
        }
        final int sender = ConfirmationDescriptor.memberId(buffer, offset);
        final long logTerm = ConfirmationDescriptor.logTerm(buffer, offset);
        if (sender == memberId) {
            return;
        }
        if (ConfirmationDescriptor.isRound(buffer, offset)) {
            onRound(sender, logTerm, buffer, offset);
            return;
        }
        if (ConfirmationDescriptor.isOfEarlierRelease(buffer, offset, length)) {
            refuseEarlierRelease(sender);
            return;
        }
        if (limits != null) {
            onLimits(buffer, offset, length);
        }
        if (!ConfirmationDescriptor.hasFlag(buffer, offset, LEADER_FLAG)) {
            onFollower(sender, logTerm, buffer, offset, length);
        } else if (logTerm == consensus.leadershipTermIdCounter().get() || logTerm > leaderTerm) {
            leaderId = sender;
            leaderTerm = logTerm;
            doesLeaderReadConsensusStream = ConfirmationDescriptor.hasFlag(buffer, offset, CONSENSUS_STREAM_FLAG);
            leaderCommit = ConfirmationDescriptor.logPosition(buffer, offset);
            if (state.onLeadersFingerprint(logTerm, ConfirmationDescriptor.fingerprint(buffer, offset, length))) {
                onChange.run();
            }
            if (ConfirmationDescriptor.hasFlag(buffer, offset, CONFIRMED_FLAG) && state.onLeaderConfirmed(logTerm)) {
                onChange.run();
            }
        }
    }

    private void onFollower(
            final int sender, final long logTerm, final DirectBuffer buffer, final int offset, final int length) {
        final long senderVoteTerm = ConfirmationDescriptor.voteTerm(buffer, offset);
        if (senderVoteTerm > logTerm) {
            refuserId = sender;
            refuserVoteTerm = senderVoteTerm;
        }
        tracker.onConfirmation(
                sender,
                logTerm,
                senderVoteTerm,
                ConfirmationDescriptor.logPosition(buffer, offset),
                ConfirmationDescriptor.hasFlag(buffer, offset, LOW_ON_SPACE_FLAG));
        tracker.onRoundSupport(sender, logTerm, ConfirmationDescriptor.hasFlag(buffer, offset, ROUNDS_FLAG));
        tracker.onSpareLength(sender, logTerm, ConfirmationDescriptor.spareLength(buffer, offset, length));
        if (logTerm == tracker.term()) {
            handOver.onFollower(sender, ConfirmationDescriptor.syncNs(buffer, offset, length), cycleMs);
        }
        if (ConfirmationDescriptor.hasFlag(buffer, offset, DIFFERS_FLAG)) {
            tracker.onDiffers(sender, logTerm);
        }
        if (ConfirmationDescriptor.hasFlag(buffer, offset, CANNOT_COMPARE_FLAG)) {
            tracker.onCannotCompare(logTerm);
        }
    }

    /** The leader repeats a round that gets no answer, so a follower remembers nothing of it. */
    private void onRound(final int sender, final long logTerm, final DirectBuffer buffer, final int offset) {
        final long round = ConfirmationDescriptor.round(buffer, offset);
        if (!ConfirmationDescriptor.hasFlag(buffer, offset, LEADER_FLAG)) {
            tracker.onAnswer(sender, logTerm, ConfirmationDescriptor.voteTerm(buffer, offset), round);
        } else if (logTerm == followedTerm) {
            ConfirmationDescriptor.encodeRound(message, memberId, 0, logTerm, voteTerm(), round);
            peers[sender].trySend(message, ConfirmationDescriptor.LENGTH, cycleMs);
        }
    }

    /** The status of a gateway's member does not always show its release. */
    private void refuseEarlierRelease(final int member) {
        if (!membersTooOld.get(member)) {
            membersTooOld.set(member);
            consensus
                    .countedErrorHandler()
                    .onError(new ClusterException(
                            "a member of a release before 0.5.0 counts towards no majority: member=" + member
                                    + "; stop all members, upgrade them, and start them"));
        }
    }

    private void onLimits(final DirectBuffer buffer, final int offset, final int length) {
        final long logTerm = ConfirmationDescriptor.logTerm(buffer, offset);
        final long resources = ConfirmationDescriptor.resources(buffer, offset, length);
        final long nameBytes = ConfirmationDescriptor.nameBytes(buffer, offset, length);
        if (ConfirmationDescriptor.hasFlag(buffer, offset, LEADER_FLAG)) {
            if (logTerm >= consensus.leadershipTermIdCounter().get()) {
                limits.onLeader(resources, nameBytes);
            }
        } else if (logTerm == tracker.term() && ConfirmationDescriptor.voteTerm(buffer, offset) <= logTerm) {
            limits.onFollower(ConfirmationDescriptor.memberId(buffer, offset), resources, nameBytes);
        }
    }
}
