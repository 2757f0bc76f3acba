package io.fencegate.verification.network;

import io.fencegate.client.connection.ConnectionString;
import io.fencegate.client.relay.ProxyAddresses;
import io.fencegate.harness.SelfSigned;
import io.fencegate.verification.harness.deployment.Addresses;
import io.fencegate.verification.harness.deployment.PackagedDeployment;
import io.fencegate.verification.harness.host.Network;
import io.fencegate.verification.harness.server.SupervisedServer;
import java.util.List;
import java.util.stream.Collectors;

/** Two proxies on the clients' side of the network, which Java clients reach over TLS through NAT. Not thread-safe. */
final class TlsProxies {
    private static final List<Integer> PORTS = List.of(7380, 7381);

    private final List<SupervisedServer> proxies;
    private final ProxyAddresses addresses;
    private int kills;

    TlsProxies(
            final Network network,
            final PackagedDeployment deployment,
            final Addresses sequencer,
            final String gatewayChannels) {
        final String router = network.addNat();
        final SelfSigned tls = SelfSigned.create(deployment.root(), "IP:" + router);
        proxies = PORTS.stream()
                .map(port -> deployment.proxy(
                        "tls-proxy" + port,
                        sequencer,
                        gatewayChannels,
                        List.of(
                                "--listen=" + Network.address(Network.CLIENTS) + ":" + port,
                                "--set=proxy.tls.certificate=" + tls.certificate(),
                                "--set=proxy.tls.key=" + tls.key(),
                                "--set=proxy.insecure=true")))
                .toList();
        final String url = PORTS.stream()
                .map(port -> router + ":" + port)
                .collect(Collectors.joining(",", "fencegate+tls://", "?order=listed&ca=" + tls.certificate()));
        addresses = ConnectionString.parse(url).proxies().orElseThrow();
    }

    ProxyAddresses addresses() {
        return addresses;
    }

    void start() {
        proxies.forEach(SupervisedServer::start);
    }

    boolean areReady() {
        return proxies.stream().allMatch(SupervisedServer::isReady);
    }

    /** Kills and restarts the proxy that the clients use. They prefer the first, and stay with the one they move to. */
    void killUsed() {
        final SupervisedServer used = proxies.get(kills++ % proxies.size());
        used.kill();
        used.start();
    }

    int kills() {
        return kills;
    }

    void kill() {
        proxies.forEach(SupervisedServer::kill);
    }
}
