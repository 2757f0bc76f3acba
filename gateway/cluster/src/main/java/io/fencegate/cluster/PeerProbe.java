package io.fencegate.cluster;

import io.aeron.Aeron;
import io.aeron.driver.MediaDriver;
import io.fencegate.cluster.config.MemberAddress;
import io.fencegate.cluster.config.NodeConfig;
import io.fencegate.cluster.membership.Membership;
import io.fencegate.cluster.membership.MembershipTracker;
import io.fencegate.cluster.membership.StatusExchange;
import java.util.List;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

/**
 * Receives the other members' statuses in place of a node that has stopped, with a media driver of its own. It sends
 * none, so they count that node as down.
 *
 * <p>Not thread-safe.
 */
public final class PeerProbe implements AutoCloseable {
    private static final int IDLE_MS = 10;

    private final List<Long> initialIncarnations;
    private final MembershipTracker members;
    private final EpochClock clock;
    private MediaDriver driver;
    private Aeron aeron;
    private StatusExchange exchange;

    /** Starts to listen on the stopped node's port. The listener receives non-fatal errors. */
    public PeerProbe(final NodeConfig config, final NodeListener listener) {
        final int memberId = config.memberId();
        final ErrorHandler errors =
                new NodeErrors(message -> listener.onProgress(memberId, "member " + memberId + " " + message));
        // A driver and a client use neither the node's directories nor its authenticators.
        final NodeContexts contexts = new NodeContexts(config, null, null, errors);
        clock = contexts.clock();
        initialIncarnations =
                Membership.read(config.storage().directory().resolve("cluster")).initialIncarnations();
        members = new MembershipTracker(
                config.role().name(),
                memberId,
                config.members().size(),
                config.maintenance().silenceMs(),
                config.maintenance().logBudget());
        try {
            driver = MediaDriver.launch(
                    contexts.driver(() -> {}).sharedIdleStrategy(new SleepingMillisIdleStrategy(IDLE_MS)));
            aeron = Aeron.connect(contexts.maintenance());
            exchange = new StatusExchange(
                    aeron,
                    memberId,
                    StatusExchange.FEATURE_LEVEL_INITIAL,
                    MemberAddress.consensusEndpoints(config.aliases()),
                    config.topology(),
                    status -> members.onStatus(clock.time(), status),
                    errors);
        } catch (final Throwable t) {
            close();
            throw t;
        }
    }

    /** Returns the number of other members that take part in Raft. Call it at least once a second. */
    public long countRunning() {
        aeron.conductorAgentInvoker().invoke();
        if (aeron.isClosed()) {
            throw new IllegalStateException("its Aeron client timed out while it waited for the other members");
        }
        exchange.poll();
        return members.runningPeers(clock.time(), initialIncarnations);
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(exchange, aeron, driver);
    }
}
