package io.fencegate.replica.service;

import io.fencegate.cluster.rules.TableLimits;
import io.fencegate.core.fence.OffHeapFenceTable;
import io.fencegate.journal.Journal;
import io.fencegate.journal.recovery.RecoveryHandler;
import io.fencegate.replica.log.LeaderMemory;
import io.fencegate.replica.log.Leadership;
import io.fencegate.replica.log.ReplicaSnapshot;
import io.fencegate.replica.state.ReplicaState;
import io.fencegate.replica.transfer.JournalSeeding;
import io.fencegate.storage.GatewayAgents;
import io.fencegate.storage.GatewayConfig;
import io.fencegate.storage.PartitionFile;
import io.fencegate.storage.eventloop.GatewayFacts;
import io.fencegate.storage.recovery.FenceRecovery;
import io.fencegate.storage.recovery.ScopeMismatchException;
import io.fencegate.storage.replay.ReplayBounds;
import java.security.SecureRandom;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;

/**
 * A member's open resources: its journal, its two fence tables, and the gateway's agents.
 *
 * <p>Opened and used by the service thread, and closed after that thread has ended.
 */
final class Replica implements AutoCloseable {

    private final MemberContext context;
    private final GatewayConfig config;
    private final GatewayAgents agents;
    private final Agent waker;
    private OffHeapFenceTable fences;
    private LeaderMemory leaderMemory;
    private Journal journal;
    private MemberJournal memberJournal;
    private ReplicaState state;
    private TableLimits limits;

    Replica(final MemberContext context) {
        this.context = context;
        config = context.config();
        agents = new GatewayAgents(config, context.failStop(), context.wakeConsensus());
        waker = agents.waker(context.wakeService());
    }

    /** Recovers or copies the journal, and lets clients connect. {@code idle} is the service thread's pause. */
    void open(
            final JournalSeeding seeding,
            final ReplicaSnapshot snapshot,
            final ReplayBounds bounds,
            final Runnable idle) {
        journal = seeding.open(snapshot.point().position(), this::newRecovery);
        fences.raiseFloor(journal.recovered().floor());
        config.scope().bindSeals(agents.sealer(), fences.floor());
        checkScope();
        // Beside the journal, which may be replaced by a copy. The check above covers a journal that was copied or
        // imported.
        PartitionFile.claim(
                config.journal().directory().getParent(), config.scope().partition(), false);
        leaderMemory = LeaderMemory.of(fences);
        memberJournal = new MemberJournal(journal, () -> {
            wakeAgents();
            idle.run();
        });
        state = new ReplicaState(
                fences,
                memberJournal,
                memberJournal.recoveredEnd(),
                agents.sealer().hasKey());
        snapshot.restore(state);

        agents.connect();
        applyLimits();
        agents.eventLoop().measure(fences.usage(), config.scope());
        agents.eventLoop().standBy();
        agents.startBackground(journal, memberJournal.toSync(), bounds);
        context.disk().watch(journal);
        agents.runPeriodically(context.disk(), DiskWatch.INTERVAL_MS, context.disk()::isNeeded);
        agents.runPeriodically(context.limits(), LimitsFile.INTERVAL_MS);
        agents.listen();
    }

    /** Gives both tables the limits that all members have, if those have changed. */
    void applyLimits() {
        final TableLimits agreed = context.limits().agreement().agreed();
        if (agreed != limits) {
            limits = agreed;
            fences.limit((int) agreed.resources(), agreed.nameBytes());
            leaderMemory.fences().limit((int) agreed.resources(), agreed.nameBytes());
        }
    }

    /** Prepares to decide requests, from the committed state on. */
    Leadership newLeadership() {
        // Again, because a member without fences has nothing to compare its settings with at its start.
        checkScope();
        final GatewayFacts info = new GatewayFacts(
                journal.identity(),
                journal.generation(),
                config.fences().payloadLengthMax(),
                config.sessions().responsesPendingMax());
        return new Leadership(
                state,
                leaderMemory,
                new Leadership.Settings(agents.sealer(), config.sessions(), config.scope()),
                agents.eventLoop().responses(info, journal.reader(), fences),
                agents.counters(),
                context.quorum()::isLowOnSpace,
                context.quorum()::spareLength);
    }

    int wakeAgents() {
        try {
            return waker.doWork();
        } catch (final Exception e) {
            throw new IllegalStateException("cannot wake the gateway's agents", e);
        }
    }

    GatewayAgents agents() {
        return agents;
    }

    MemberJournal journal() {
        return memberJournal;
    }

    ReplicaState state() {
        return state;
    }

    @Override
    public void close() {
        CloseHelper.closeAll(this::closeEventLoop, agents::stopBackground, journal, agents, leaderMemory, fences);
    }

    private void checkScope() {
        ScopeMismatchException.check(
                config.scope(), fences, config.journal().directory().toString());
    }

    private void closeEventLoop() {
        if (agents.eventLoop() != null) {
            agents.eventLoop().onClose();
        }
    }

    private RecoveryHandler newRecovery() {
        CloseHelper.close(fences);
        fences = config.fences().newTable(new SecureRandom().nextLong());
        // Until recovery finds that the journal is numbered.
        fences.isNumbered(false);
        return new FenceRecovery(
                        fences,
                        config.journal().directory().toString(),
                        agents.sealer().hasKey() || config.scope().issuer().isExternal(),
                        () -> {})
                .mayExceedLimits(true);
    }
}
