package io.fencegate.proxy.engine;

import io.fencegate.client.FencegateClient;
import io.fencegate.client.error.LoginRefusedException;
import io.fencegate.client.gateway.GatewayLink;
import io.fencegate.client.sequencer.SequencerLink;
import io.fencegate.client.session.lease.SequencerTransport;
import io.fencegate.core.grant.Verdict;
import io.fencegate.core.login.LoginRefusal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the proxy's own client connected, to see whether the servers are reachable. A server that refuses it for lack
 * of a login is reachable too, and is asked again only now and then.
 */
final class ServerMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(ServerMonitor.class);
    private static final long CHECK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long REFUSED_PAUSE_NS = TimeUnit.SECONDS.toNanos(20);

    /** How long a server may take to refuse again after the pause. */
    private static final long REFUSAL_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);

    /** A start or an election takes less, and is not logged. */
    private static final long OUTAGE_LOGGED_NS = TimeUnit.SECONDS.toNanos(3);

    /** How long a new proxy that reaches one partition waits for the others, before it is ready without them. */
    private static final long CONNECTING_NS = TimeUnit.SECONDS.toNanos(10);

    private final SequencerServer sequencer;
    private final List<GatewayServer> gateways = new ArrayList<>();
    private long checkedNs = System.nanoTime() - CHECK_INTERVAL_NS;
    private long reachedNoneNs = System.nanoTime();
    private boolean hasStarted;

    /** The sequencer, or the gateway of one partition. */
    private abstract static class Server {
        private long refusedNs = System.nanoTime() - REFUSED_PAUSE_NS - REFUSAL_TIMEOUT_NS;
        private boolean isConnecting;

        /** Makes the client connect, and returns whether it has. */
        abstract boolean connect();

        /** Stops connecting, and returns true, if the server requires a login. */
        abstract boolean stopIfRefused();

        abstract boolean isConnected();

        void check(final long realNs) {
            // A refusal from before the pause is not judged again.
            if (isConnecting && stopIfRefused()) {
                refusedNs = realNs;
            }
            isConnecting = realNs - refusedNs >= REFUSED_PAUSE_NS && !connect();
        }

        boolean isReachable(final long realNs) {
            return isConnected() || realNs - refusedNs < REFUSED_PAUSE_NS + REFUSAL_TIMEOUT_NS;
        }
    }

    private static final class SequencerServer extends Server {
        private final SequencerLink link;

        SequencerServer(final SequencerLink link) {
            this.link = link;
        }

        @Override
        boolean connect() {
            return link.checkSession();
        }

        @Override
        boolean stopIfRefused() {
            final LoginRefusedException refused = link.loginRefusal();
            if (refused == null || refused.refusal() != LoginRefusal.LOGIN_REQUIRED) {
                return false;
            }
            link.stopConnecting();
            return true;
        }

        @Override
        boolean isConnected() {
            return link.epoch() != SequencerTransport.DISCONNECTED;
        }
    }

    private static final class GatewayServer extends Server {
        private final GatewayLink link;
        private long reachedNs = System.nanoTime();
        private boolean isOutageLogged;

        GatewayServer(final GatewayLink link) {
            this.link = link;
        }

        void logChange(final int partition, final int partitions, final long realNs) {
            if (isReachable(realNs)) {
                reachedNs = realNs;
                if (isOutageLogged) {
                    isOutageLogged = false;
                    LOG.info("the proxy reaches a partition again: partition={}/{}", partition, partitions);
                }
            } else if (!isOutageLogged && realNs - reachedNs >= OUTAGE_LOGGED_NS) {
                isOutageLogged = true;
                LOG.warn("the proxy cannot reach a partition: partition={}/{}", partition, partitions);
            }
        }

        @Override
        boolean connect() {
            link.requestSession(true);
            return isConnected();
        }

        @Override
        boolean stopIfRefused() {
            if (link.refusal() != Verdict.LOGIN_REQUIRED) {
                return false;
            }
            link.requestSession(false);
            return true;
        }

        @Override
        boolean isConnected() {
            return link.session() != null;
        }
    }

    ServerMonitor(final FencegateClient client) {
        sequencer = new SequencerServer(client.leaseCalls().link());
        client.gatewayLinks().forEach(link -> gateways.add(new GatewayServer(link)));
    }

    void poll(final long realNs) {
        if (realNs - checkedNs < CHECK_INTERVAL_NS) {
            return;
        }
        checkedNs = realNs;
        sequencer.check(realNs);
        for (int partition = 0; partition < gateways.size(); partition++) {
            gateways.get(partition).check(realNs);
            if (gateways.size() > 1) {
                gateways.get(partition).logChange(partition, gateways.size(), realNs);
            }
        }
        if (!hasStarted) {
            final int unreachable = unreachablePartitions();
            reachedNoneNs = unreachable == partitions() ? realNs : reachedNoneNs;
            hasStarted = unreachable == 0 || realNs - reachedNoneNs >= CONNECTING_NS;
        }
    }

    /** Returns the kind of server without which the proxy can serve no name, or null. */
    String unreachableServer() {
        if (!sequencer.isReachable(System.nanoTime())) {
            return "sequencer";
        }
        final int tolerated = hasStarted ? partitions() - 1 : 0;
        return unreachablePartitions() > tolerated ? "gateway" : null;
    }

    int partitions() {
        return gateways.size();
    }

    int unreachablePartitions() {
        final long realNs = System.nanoTime();
        int count = 0;
        for (int partition = 0; partition < gateways.size(); partition++) {
            count += gateways.get(partition).isReachable(realNs) ? 0 : 1;
        }
        return count;
    }
}
