package io.fencegate.benchmarks.peers.client;

import io.aeron.AeronVersion;
import io.aeron.driver.MediaDriver;
import io.fencegate.benchmarks.peers.load.Peer;
import io.fencegate.benchmarks.peers.load.PeerClient;
import io.fencegate.benchmarks.peers.load.PeerLoad;
import io.fencegate.benchmarks.peers.server.ServerGroup;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.EmbeddedDriver;
import io.fencegate.cluster.config.MemberAddress;

/** The clients of the echoing cluster, on the same kind of media driver as a gateway's. It fences nothing. */
public final class EchoPeer implements Peer {
    private final MediaDriver driver = EmbeddedDriver.launch();
    private final String ingressEndpoints;

    private EchoPeer(final String ports) {
        ingressEndpoints = MemberAddress.ingressEndpoints(ServerGroup.addresses(ports));
    }

    /** Serves load commands. The argument has each member's first port, separated by commas. */
    public static void main(final String[] args) throws Exception {
        PeerLoad.serveProcess(new EchoPeer(args[0]));
    }

    @Override
    public String version() {
        return AeronVersion.VERSION;
    }

    @Override
    public PeerClient connect() {
        return new EchoSession(
                driver.aeronDirectoryName(), ingressEndpoints, ClientConfig.IDLE_STRATEGIES_DEFAULT.get());
    }

    @Override
    public void close() {
        driver.close();
    }
}
