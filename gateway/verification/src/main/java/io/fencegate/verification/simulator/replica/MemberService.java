package io.fencegate.verification.simulator.replica;

import io.fencegate.cluster.rules.QuorumTracker;
import io.fencegate.codecs.WireLimits;
import io.fencegate.core.fence.GatewayScope;
import io.fencegate.core.fence.OffHeapFenceTable;
import io.fencegate.core.grant.Sealer;
import io.fencegate.replica.log.LeaderMemory;
import io.fencegate.replica.log.Leadership;
import io.fencegate.replica.log.ReplicaSnapshot;
import io.fencegate.replica.state.LogPoint;
import io.fencegate.replica.state.ReplicaState;
import io.fencegate.verification.simulator.environment.FaultKind;
import io.fencegate.verification.simulator.gateway.FrontEnd;
import io.fencegate.verification.simulator.gateway.GatewaySettings;
import java.util.List;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A member's service. It connects the shipped {@link ReplicaState}, {@link LogAdapter} and {@link Leadership} to the
 * modelled log, in the order in which the real service does.
 *
 * <p>One thread; lives as long as the member's process.
 */
final class MemberService implements AutoCloseable {
    private static final int NAME_BYTES_MAX = 4096;

    /** A longer entry may use up the log's window, so that a fault can come between the entries of an atomic batch. */
    private static final int LONG_ENTRY_LENGTH = 40_000;

    private static final int LONG_ENTRY_STALL_PERCENT = 80;
    private static final long LONG_ENTRY_STALL_MAX_NS = 400_000_000L;

    private final MemberContext context;
    private final MemberDisk disk;
    private final SimulatedConsensus consensus;
    private final FrontEnd frontEnd;
    private final OffHeapFenceTable fences;
    private final LeaderMemory memory;
    private final Sealer sealer;
    private ReplicaState state;
    private int applied;
    private long appliedTerm = QuorumTracker.NO_TERM;
    private long writerSession;
    private QuorumTracker quorum;
    private long ownSession = ReplicaSnapshot.NO_SESSION;
    private Leadership leadership;
    private boolean hasCaughtUp;
    private boolean isServing;
    private long stalledUntilNs;
    private boolean isBackPressured;

    MemberService(
            final MemberContext context,
            final int memberId,
            final MemberDisk disk,
            final SimulatedConsensus consensus,
            final FrontEnd frontEnd) {
        this.context = context;
        this.disk = disk;
        this.consensus = consensus;
        this.frontEnd = frontEnd;
        final GatewaySettings gateway = context.gateway();
        sealer = Sealer.of(gateway.keys().read());
        // Every other member starts with room for one name, so its table grows with the log and in recovery.
        final boolean isSmall = memberId % 2 == 1;
        fences = new OffHeapFenceTable(
                isSmall ? 1 : gateway.resourcesMax(),
                isSmall ? 1 : NAME_BYTES_MAX,
                gateway.payloadLengthMax(),
                memberId);
        memory = new LeaderMemory(
                fences.newEmptyCopy(),
                ThreadBuffers.get().proposals(memberId, context.settings().bufferSlack()));
    }

    static ReplicaSnapshot snapshotOf(final RaftLog log) {
        final DirectBuffer bytes = log.newestSnapshot().bytes();
        return ReplicaSnapshot.decode(bytes, 0, bytes.capacity());
    }

    /** Recovers the journal, and loads the newest snapshot. */
    void open() {
        final ReplicaSnapshot snapshot = snapshotOf(disk.log());
        applied = disk.log().newestSnapshot().position();
        writerSession = snapshot.writerSession();
        fences.isNumbered(disk.isNumberedAtStart());
        final LogPoint end = disk.journal().recover(fences, sealer.hasKey(), context.counters());
        state = new ReplicaState(fences, disk, end, sealer.hasKey());
        snapshot.restore(state);
    }

    /** Applies what is committed, follows elections, and takes confirmations. */
    void beforeRequests(final long nowNs) {
        if (consensus.quorum() != quorum) {
            resign(nowNs);
            quorum = consensus.quorum();
        }
        while (applied < consensus.committed()) {
            apply(disk.log().entries().get(applied++));
        }
        if (!hasCaughtUp && consensus.isFollower()) {
            state.checkEndsWithLog();
            hasCaughtUp = true;
        }
        if (quorum == null) {
            return;
        }
        if (ownSession == ReplicaSnapshot.NO_SESSION) {
            ownSession = quorum.term() << Integer.SIZE | disk.log().end();
            consensus.append(RaftEntry.Kind.SESSION_OPEN, ownSession, null);
        }
        if (leadership == null && ownSession == writerSession) {
            leadership = newLeadership();
        }
        if (leadership != null) {
            leadership.onAnswered(consensus.rounds());
        }
        if (leadership != null && leadership.onConfirmed(quorum.confirmedPosition()) > 0) {
            context.acknowledged().onAcknowledged(disk.journal(), leadership.acknowledgedPosition());
            if (!isServing && leadership.acknowledgedBarrier() > 0) {
                isServing = true;
                frontEnd.serve(leadership.rules(), new LeaderJournal(leadership, disk), nowNs);
            }
        }
    }

    /** Sends what was decided to the log. Returns whether the log applied back pressure. */
    boolean afterRequests() {
        isBackPressured = false;
        if (isServing && disk.isUpgraded()) {
            leadership.assignOffsets();
        }
        if (leadership != null) {
            leadership.flush(this::tryAppend, consensus.rounds());
        }
        return isBackPressured;
    }

    /** Drops the leader's session and its uncommitted decisions. A member that still leads opens another. */
    void resign(final long nowNs) {
        if (isServing) {
            isServing = false;
            frontEnd.standBy(nowNs);
        }
        leadership = null;
        ownSession = ReplicaSnapshot.NO_SESSION;
    }

    void stallLog(final long durationNs) {
        stalledUntilNs = context.scheduler().nowNs() + durationNs;
    }

    Sealer sealer() {
        return sealer;
    }

    void lookForKeys() {
        sealer.rekey(context.gateway().keys().read());
    }

    long appliedTerm() {
        return appliedTerm;
    }

    boolean isServing() {
        return isServing;
    }

    /** Whether this member leads, and a majority has confirmed its whole journal. */
    boolean hasAcknowledgedAll() {
        return leadership != null && leadership.acknowledgedPosition() == state.position();
    }

    /** The next offset of each handle, or null while the offsets are provisional. */
    List<Long> offsets() {
        return fences.isNumbered()
                ? IntStream.range(0, fences.size()).mapToObj(fences::offsetNext).toList()
                : null;
    }

    String nameOf(final int handle) {
        final UnsafeBuffer name = new UnsafeBuffer(new byte[WireLimits.NAME_LENGTH_MAX]);
        return name.getStringWithoutLengthUtf8(0, memory.fences().copyName(handle, name, 0));
    }

    @Override
    public void close() {
        memory.close();
        fences.close();
    }

    private Leadership newLeadership() {
        fences.limit(context.gateway().resourcesMax(), NAME_BYTES_MAX);
        return new Leadership(
                state,
                memory,
                new Leadership.Settings(sealer, context.gateway().sessions(), GatewayScope.DEFAULT),
                frontEnd.responses(),
                frontEnd.verdicts(),
                this::isLowOnSpace,
                disk::spareLength);
    }

    private boolean isLowOnSpace() {
        final boolean isLow = quorum.isLowOnSpace();
        if (isLow) {
            context.counters().count(FaultKind.MAJORITY_LOW_ON_SPACE);
        }
        return isLow;
    }

    private void apply(final RaftEntry entry) {
        if (entry.kind() == RaftEntry.Kind.SESSION_OPEN) {
            writerSession = entry.session();
            countIfInBatch(FaultKind.BATCH_ABANDONED);
        } else if (entry.kind() == RaftEntry.Kind.SNAPSHOT) {
            disk.journal().sync();
            disk.log()
                    .addSnapshot(
                            applied, ReplicaSnapshot.of(state, writerSession).encode());
            countIfInBatch(FaultKind.SNAPSHOT_IN_BATCH);
        } else if (entry.session() == writerSession) {
            final long barrier =
                    ThreadBuffers.get().log().apply(state, new UnsafeBuffer(entry.bytes()), 0, entry.bytes().length);
            appliedTerm = entry.term();
            countIfInBatch(FaultKind.BATCH_SPANS_ENTRIES);
            if (leadership != null && writerSession == ownSession) {
                leadership.onApplied(applied, barrier);
            }
        }
    }

    private void countIfInBatch(final FaultKind situation) {
        if (state.partialBatch().capacity() > 0) {
            context.counters().count(situation);
        }
    }

    private boolean tryAppend(final DirectBuffer buffer, final int offset, final int length) {
        if (context.scheduler().nowNs() < stalledUntilNs
                || context.random().once(context.settings().backPressurePercent())) {
            context.counters().count(FaultKind.LOG_BACK_PRESSURE);
            isBackPressured = true;
            return false;
        }
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        consensus.append(RaftEntry.Kind.BATCH, ownSession, bytes);
        if (length > LONG_ENTRY_LENGTH && context.random().once(LONG_ENTRY_STALL_PERCENT)) {
            stallLog(context.random().between(1, LONG_ENTRY_STALL_MAX_NS));
        }
        return true;
    }
}
