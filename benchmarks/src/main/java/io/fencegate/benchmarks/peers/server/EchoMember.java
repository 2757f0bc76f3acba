package io.fencegate.benchmarks.peers.server;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.security.AuthenticatorSupplier;
import io.aeron.security.DefaultAuthenticatorSupplier;
import io.fencegate.benchmarks.peers.load.ServerLife;
import io.fencegate.cluster.ClusterNode;
import io.fencegate.cluster.HostedService;
import io.fencegate.cluster.maintenance.NodeState;
import io.fencegate.replica.MemberConfig;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** A process that hosts {@link EchoService} with a gateway member's default sync level, threads, idle policy and channels. */
public final class EchoMember implements HostedService {
    private static final long POLL_MS = 10;
    private static final long SESSION_TIMEOUT_NS = TimeUnit.MINUTES.toNanos(5);

    private EchoMember() {}

    /**
     * Serves until the input ends.
     *
     * @param args the member's index, its directory, each member's first port, and its media driver's directory
     */
    public static void main(final String[] args) throws InterruptedException {
        ServerLife.endWithInput();
        final MemberConfig config = MemberConfig.of(
                Integer.parseInt(args[0]), ServerGroup.addresses(args[2]), Path.of(args[1]), Path.of(args[3]));
        final ClusterNode node =
                ClusterNode.launch(config.node(), new EchoMember(), (member, reason, message, cause) -> {
                    System.err.println(message);
                    Runtime.getRuntime().halt(1);
                });
        while (node.state() != NodeState.READY) {
            Thread.sleep(POLL_MS);
        }
        System.out.println("READY role=echo");
        Thread.currentThread().join();
    }

    @Override
    public ClusteredService service() {
        return new EchoService();
    }

    @Override
    public AuthenticatorSupplier authenticators() {
        return new DefaultAuthenticatorSupplier();
    }

    @Override
    public void configure(final ConsensusModule.Context context) {
        // The client sends nothing while the gateway is measured.
        context.sessionTimeoutNs(SESSION_TIMEOUT_NS);
    }
}
