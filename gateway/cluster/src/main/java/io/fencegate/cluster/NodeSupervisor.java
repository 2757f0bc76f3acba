package io.fencegate.cluster;

import io.fencegate.cluster.NodeListener.Reason;
import io.fencegate.cluster.config.ClusterThread;
import io.fencegate.cluster.config.NodeConfig;
import io.fencegate.cluster.rules.SetAsideRule;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.agrona.CloseHelper;

/**
 * Restarts a node inside its process after a failure that it can repair. Each restart closes the node, runs the repair
 * and launches a new node with a new media driver.
 *
 * <p>Thread-safe.
 *
 * @param <R> one run of the node
 */
public final class NodeSupervisor<R extends NodeSupervisor.Run> implements AutoCloseable {
    /** Restarts in a row, without the node becoming ready in between, after which it gives up. */
    private static final int RESTARTS_MAX = 5;

    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private final NodeConfig config;
    private final NodeListener listener;
    private final Policy<R> policy;
    private volatile R running;
    private volatile boolean isClosed;
    private RunListener runListener;
    private int restarts;

    /** A node and its service, from their launch until they are closed. */
    public interface Run extends AutoCloseable {
        /** {@return the node} */
        ClusterNode node();

        @Override
        void close();
    }

    /**
     * How a node is launched and repaired.
     *
     * @param <R> one run of the node
     */
    public interface Policy<R> {
        /** Launches a run that reports to this listener. Returns null if it has reported a failure instead. */
        R launch(NodeListener listener);

        /** Called after each launch, while the media driver's directory exists. An exception fails the launch. */
        void onLaunched();

        /** Returns what to do between closing the node and launching it again, or null if the failure is final. */
        Runnable repairOf(Reason reason, String message, Throwable cause);
    }

    /** Creates a supervisor without a node. The listener receives notices, and the failure that is final. */
    public NodeSupervisor(final NodeConfig config, final NodeListener listener, final Policy<R> policy) {
        this.config = config;
        this.listener = listener;
        this.policy = policy;
    }

    /** Launches the first run with {@code launcher}; later ones come from the policy. Throws what it throws. */
    public synchronized void start(final Function<NodeListener, R> launcher) {
        runListener = new RunListener();
        try {
            running = launcher.apply(runListener);
            if (running != null) {
                policy.onLaunched();
            }
        } catch (final RuntimeException e) {
            CloseHelper.quietClose(this::stop);
            throw e;
        }
    }

    /** {@return the current run; null during a restart, and after closing} */
    public R running() {
        return running;
    }

    /**
     * A repair: sets the stopped node's Raft directory aside, once {@link SetAsideRule} allows it. Blocks until then,
     * or until the supervisor is closed.
     *
     * @param cause the failure, for notices
     * @param runningPeers counts the other members that have been seen running since this node stopped
     * @param advice ends the notice that the node is waiting
     */
    public void setAside(final String cause, final LongSupplier runningPeers, final String advice) {
        boolean hasReported = false;
        while (!SetAsideRule.mayGiveUpLog(
                runningPeers.getAsLong(), config.members().size())) {
            if (!hasReported) {
                hasReported = true;
                listener.onProgress(config.memberId(), cause + "; it keeps its Raft directory unchanged" + advice);
            }
            if (isClosed) {
                return;
            }
            LockSupport.parkNanos(RETRY_NS);
        }
        final Path aside = ClusterNode.setAside(config.storage().directory());
        listener.onProgress(
                config.memberId(), cause + "; moved its Raft directory to " + aside + " to copy the log again");
    }

    @Override
    public void close() {
        isClosed = true;
        stop();
    }

    private synchronized void stop() {
        final R stopped = running;
        running = null;
        if (runListener != null) {
            runListener.hasEnded.set(true);
        }
        CloseHelper.close(stopped);
    }

    private synchronized void restart(final Runnable repair) {
        try {
            restarts = running != null && running.node().hasBeenReady() ? 1 : restarts + 1;
            if (restarts > RESTARTS_MAX) {
                throw new IllegalStateException("it failed again after each of " + RESTARTS_MAX + " restarts");
            }
            CloseHelper.quietClose(this::stop);
            if (!isClosed) {
                repair.run();
            }
            if (!isClosed) {
                start(policy::launch);
            }
        } catch (final RuntimeException e) {
            final int memberId = config.memberId();
            listener.onStopped(
                    memberId, Reason.COMPONENT_LOST, "member " + memberId + " cannot rebuild: " + e.getMessage(), e);
        }
    }

    /** Handles the first failure of one run. Later ones are only consequences of closing that run. */
    private final class RunListener implements NodeListener {
        private final AtomicBoolean hasEnded = new AtomicBoolean();

        @Override
        public void onStopped(final int member, final Reason reason, final String message, final Throwable cause) {
            if (isClosed || !hasEnded.compareAndSet(false, true)) {
                return;
            }
            final Runnable repair = policy.repairOf(reason, message, cause);
            if (repair == null) {
                listener.onStopped(member, reason, message, cause);
            } else {
                // Through a factory, because this thread may be pinned, and the next run would inherit its core.
                final Thread thread = config.threading()
                        .factories()
                        .apply(ClusterThread.MAINTENANCE)
                        .newThread(() -> restart(repair));
                thread.setName(config.role().threadPrefix() + "-" + member + "-restart");
                thread.start();
            }
        }

        @Override
        public void onProgress(final int member, final String message) {
            if (!hasEnded.get()) {
                listener.onProgress(member, message);
            }
        }
    }
}
