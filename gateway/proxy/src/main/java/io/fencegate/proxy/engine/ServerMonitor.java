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

/**
 * Keeps the proxy's own client connected, to see whether the servers are reachable. A server that refuses it for lack
 * of a login is reachable too, and is asked again only now and then.
 */
final class ServerMonitor {
    private static final long CHECK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long REFUSED_PAUSE_NS = TimeUnit.SECONDS.toNanos(20);

    /** How long a server may take to refuse again after the pause. */
    private static final long REFUSAL_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);

    private final List<Server> servers = new ArrayList<>();
    private long checkedNs = System.nanoTime() - CHECK_INTERVAL_NS;

    /** The sequencer, or the gateway of one partition. */
    private abstract static class Server {
        private final String name;
        private long refusedNs = System.nanoTime() - REFUSED_PAUSE_NS - REFUSAL_TIMEOUT_NS;
        private boolean isConnecting;

        Server(final String name) {
            this.name = name;
        }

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
            super("sequencer");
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

        GatewayServer(final GatewayLink link) {
            super("gateway");
            this.link = link;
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
        servers.add(new SequencerServer(client.leaseCalls().link()));
        client.gatewayLinks().forEach(link -> servers.add(new GatewayServer(link)));
    }

    void poll(final long realNs) {
        if (realNs - checkedNs >= CHECK_INTERVAL_NS) {
            checkedNs = realNs;
            servers.forEach(server -> server.check(realNs));
        }
    }

    /** Returns the kind of the first server that is unreachable, or null. */
    String unreachableServer() {
        final long realNs = System.nanoTime();
        for (final Server server : servers) {
            if (!server.isReachable(realNs)) {
                return server.name;
            }
        }
        return null;
    }
}
