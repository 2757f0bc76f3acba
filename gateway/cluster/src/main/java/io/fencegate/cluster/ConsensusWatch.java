package io.fencegate.cluster;

import io.aeron.cluster.ConsensusModule;
import io.fencegate.cluster.aeron.CommitSampler;
import io.fencegate.cluster.aeron.RedirectEndpoints;
import io.fencegate.cluster.aeron.election.BallotTimeouts;
import io.fencegate.cluster.aeron.election.Candidacy;
import io.fencegate.cluster.aeron.election.ElectionTimeouts;
import io.fencegate.cluster.aeron.election.JoinWatchdog;
import io.fencegate.cluster.aeron.election.NewTermTimeouts;
import io.fencegate.cluster.config.Topology;
import io.fencegate.cluster.latency.NodeLatency;
import io.fencegate.cluster.rules.HandOverRule;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongConsumer;

/**
 * What a node does at the end of each duty cycle of its consensus module: it adjusts the timing of elections,
 * samples commits, and keeps its redirects current.
 *
 * <p>Runs on the consensus thread, and does not allocate.
 */
final class ConsensusWatch implements LongConsumer {
    /** Bounds the timeouts of a member whose disk hangs. */
    private static final long SYNC_MAX_NS = TimeUnit.SECONDS.toNanos(3);

    private final ConsensusModule.Context consensus;
    private final NodeLatency latency;
    private final JoinWatchdog joins;
    private final ElectionTimeouts elections;
    private final BallotTimeouts ballots;
    private final NewTermTimeouts newTerms;
    private final Candidacy candidacy;
    private final CommitSampler commits;
    private final RedirectEndpoints redirects;

    ConsensusWatch(
            final ConsensusModule.Context consensus,
            final NodeLatency latency,
            final JoinWatchdog joins,
            final Topology topology,
            final boolean isFounding) {
        redirects = new RedirectEndpoints(topology);
        this.consensus = consensus;
        this.latency = latency;
        this.joins = joins;
        elections = new ElectionTimeouts(consensus);
        ballots = new BallotTimeouts(consensus);
        newTerms = new NewTermTimeouts(consensus, isFounding);
        candidacy = new Candidacy(consensus);
        commits = new CommitSampler(consensus, latency.commits());
    }

    /** Launches the module with this as the consumer of its time, before any consumer that the service has set. */
    ConsensusModule launch() {
        final Function<ConsensusModule.Context, LongConsumer> hosted = consensus.clusterTimeConsumerSupplier();
        consensus.clusterTimeConsumerSupplier(concluded -> hosted == null ? this : andThen(hosted.apply(concluded)));
        return ConsensusModule.launch(consensus);
    }

    /** Called by the launching thread, once the node will close the module if this fails. */
    void attach(final ConsensusModule module) {
        elections.attach(module);
        newTerms.attach(module);
        ballots.attach(module);
        redirects.attach(module);
    }

    @Override
    public void accept(final long nowMs) {
        elections.onDutyCycle(nowMs);
        final long electionState = consensus.electionStateCounter().get();
        long slowSyncNs = 0;
        if (consensus.fileSyncLevel() > 0) {
            final long syncNs = latency.syncNs();
            slowSyncNs = syncNs < HandOverRule.SLOW_NS ? 0 : Math.min(syncNs, SYNC_MAX_NS);
            commits.onDutyCycle(electionState);
        }
        redirects.onDutyCycle();
        joins.onDutyCycle(electionState);
        newTerms.onDutyCycle(electionState, slowSyncNs, nowMs);
        ballots.onDutyCycle(electionState, slowSyncNs, newTerms.overloadNs());
        candidacy.onDutyCycle(electionState, slowSyncNs > 0, nowMs);
    }
}
