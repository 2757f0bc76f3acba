package io.fencegate.sequencer;

import io.aeron.Aeron;
import io.fencegate.cluster.ClusterNode;
import io.fencegate.cluster.NodeLauncher;
import io.fencegate.cluster.NodeListener;
import io.fencegate.cluster.NodeListener.Reason;
import io.fencegate.cluster.NodeSupervisor;
import io.fencegate.cluster.PeerProbe;
import io.fencegate.cluster.config.NodeConfig;
import io.fencegate.cluster.integrity.CorruptFileException;
import io.fencegate.cluster.maintenance.NodeState;
import io.fencegate.cluster.membership.LogPositions;
import io.fencegate.cluster.membership.RollbackMark;
import io.fencegate.cluster.quorum.DivergedLogException;
import io.fencegate.sequencer.counters.SequencerCounters;
import io.fencegate.sequencer.service.Retirement;
import io.fencegate.sequencer.service.StopListener;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A {@link ClusterNode} that runs the lease service. With a log budget, it replaces an outdated directory by a copy,
 * and restarts inside its process when its state no longer matches the log. It repairs no damaged file: an operator
 * should learn of a bad disk.
 *
 * <p>Launch and close it on one thread. Any thread may call the accessors.
 */
public final class SequencerNode implements AutoCloseable {
    private final NodeConfig config;
    private final Supplier<HostedSequencer> services;
    private final StopListener listener;
    private final NodeSupervisor<HostedSequencer> supervisor;

    /** The current run or, if there is none, the last one. */
    private volatile HostedSequencer latest;

    SequencerNode(final NodeConfig config, final Supplier<HostedSequencer> services, final StopListener listener) {
        this.config = config;
        this.services = services;
        this.listener = listener;
        supervisor = new NodeSupervisor<>(config, listener, new Repairs());
    }

    /** Like {@link SequencerCluster#launch}, for one node. Use {@link #readiness()} to find out when it is serving. */
    public static SequencerNode launch(final SequencerConfig config, final StopListener listener) {
        return SequencerCluster.launch(List.of(config), listener).nodes().getFirst();
    }

    /** Returns the message for an operator: the file, the damage and the remedy. */
    public static String describe(final CorruptFileException damaged) {
        return "a sequencer file is damaged: file=" + damaged.file() + " reason=" + damaged.reason()
                + "; move this node's directory away and start it again: it copies the log from the other nodes."
                + " A single node starts empty instead, so add --set sequencer.grant.delay=DURATION,"
                + " above the longest TTL in use";
    }

    /** Launches the first run. */
    void start(final NodeLauncher launcher, final int index) {
        supervisor.start(run -> {
            final HostedSequencer service = services.get();
            launcher.launch(index, service, run);
            latest = service;
            return service;
        });
    }

    /** {@return this node's member ID, counted from 0} */
    public int memberId() {
        return config.memberId();
    }

    /** {@return whether this node considers itself the leader, which may be out of date during a partition} */
    public boolean isLeader() {
        final HostedSequencer running = supervisor.running();
        return running != null && running.node().isLeader();
    }

    /** {@return the current Raft leadership term, or a negative value before the first term and after closing} */
    public long leadershipTerm() {
        final HostedSequencer running = supervisor.running();
        return running == null ? Aeron.NULL_VALUE : running.node().leadershipTerm();
    }

    /** {@return the result of the node's latest readiness check} */
    public NodeState readiness() {
        final HostedSequencer running = supervisor.running();
        return running == null ? NodeState.WAITING : running.node().state();
    }

    /** {@return whether the node's media driver is up; false while the node restarts, and after closing} */
    public boolean isRunning() {
        return supervisor.running() != null;
    }

    /** {@return the positions of this node's log and snapshots, by default at most about a second old} */
    public LogPositions log() {
        return latest.node().log();
    }

    /** {@return the state machine's live counters} */
    public SequencerCounters counters() {
        return latest.counters();
    }

    /** {@return the means to end the log for a resize} */
    public Retirement retirement() {
        return latest.retirement();
    }

    /** {@return what the retired sequencer leaves; empty until this node leads and a majority has confirmed it} */
    public Optional<Retirement.Outcome> finalState() {
        final HostedSequencer run = latest;
        return Optional.ofNullable(run.retirement().outcome())
                .filter(outcome -> run.isPermanent(outcome.logPosition()));
    }

    /** {@return the number of errors in the node's components since launch, excluding warnings} */
    public long errors() {
        return latest.node().errors();
    }

    /** Stops the node and releases its directories, as {@link ClusterNode#close()} does. */
    @Override
    public void close() {
        supervisor.close();
    }

    /** Chooses the failures that the node repairs, and launches the run after each. */
    private final class Repairs implements NodeSupervisor.Policy<HostedSequencer> {
        @Override
        public HostedSequencer launch(final NodeListener run) {
            final HostedSequencer service = services.get();
            ClusterNode.launch(config, service, run);
            latest = service;
            return service;
        }

        @Override
        public void onLaunched() {
            listener.onDriverLaunched(config.storage().aeronDirectory());
        }

        @Override
        public Runnable repairOf(final Reason reason, final String message, final Throwable cause) {
            if (config.maintenance().logBudget() == 0) {
                return null;
            }
            if (cause instanceof DivergedLogException) {
                return () -> setAside("member " + config.memberId() + " " + cause.getMessage());
            }
            if (reason == Reason.DIRECTORY_OUTDATED) {
                return () -> setAside(message);
            }
            return reason == Reason.RESTART_REQUIRED ? () -> listener.onProgress(config.memberId(), message) : null;
        }

        private void setAside(final String cause) {
            try (PeerProbe peers = new PeerProbe(config, listener)) {
                onLaunched();
                supervisor.setAside(cause, peers::countRunning, " until it sees a majority run without it" + advice());
            }
        }

        private String advice() {
            return RollbackMark.exists(config.storage().directory().resolve("cluster"))
                    ? ": start the other nodes. If they are rolled back too, see \"Rebuild the sequencer\" in docs/reference/role-procedures.md"
                    : "";
        }
    }
}
