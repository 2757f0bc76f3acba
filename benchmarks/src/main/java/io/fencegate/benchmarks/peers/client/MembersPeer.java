package io.fencegate.benchmarks.peers.client;

import io.aeron.driver.MediaDriver;
import io.fencegate.benchmarks.local.WriteStream;
import io.fencegate.benchmarks.peers.load.FencedWrites;
import io.fencegate.benchmarks.peers.load.Peer;
import io.fencegate.benchmarks.peers.load.PeerClient;
import io.fencegate.benchmarks.peers.load.PeerLoad;
import io.fencegate.benchmarks.peers.server.ServerGroup;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.EmbeddedDriver;
import io.fencegate.client.FencegateClient;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Token;
import io.fencegate.replica.MemberConfig;

/** The clients of a replicated gateway. They make their own grants, because a write does not involve the sequencer. */
public final class MembersPeer implements Peer {
    private static final long TTL_MS = 60_000;

    private final MediaDriver driver = EmbeddedDriver.launch();
    private final String channel;

    private MembersPeer(final String ports) {
        channel = MemberConfig.clientChannel(ServerGroup.addresses(ports));
    }

    /** Serves load commands. The argument has each member's first port, separated by commas. */
    public static void main(final String[] args) throws Exception {
        PeerLoad.serveProcess(new MembersPeer(args[0]));
    }

    @Override
    public PeerClient connect() {
        return new Client(FencegateClient.connect(ClientConfig.of(driver.aeronDirectoryName())
                .withGateway(channel)
                .withTimeouts(
                        WriteStream.TIMEOUT_NS, ClientConfig.ATTEMPT_TIMEOUT_DEFAULT_NS, WriteStream.TIMEOUT_NS)));
    }

    @Override
    public void close() {
        driver.close();
    }

    private record Client(FencegateClient client) implements PeerClient {
        @Override
        public FencedWrites open(final String resource, final long token) {
            return new GatewayWrites(
                    client.open(new Grant(resource, Token.of(1, token), client.clientId(), TTL_MS, 0)));
        }

        @Override
        public byte[] read(final String resource) {
            return client.read(resource).payload();
        }

        @Override
        public void close() {
            client.close();
        }
    }
}
