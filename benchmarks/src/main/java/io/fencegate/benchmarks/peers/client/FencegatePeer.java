package io.fencegate.benchmarks.peers.client;

import io.aeron.CommonContext;
import io.aeron.driver.MediaDriver;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.config.Source;
import io.fencegate.benchmarks.peers.load.FencedWrites;
import io.fencegate.benchmarks.peers.load.Peer;
import io.fencegate.benchmarks.peers.load.PeerClient;
import io.fencegate.benchmarks.peers.load.PeerLoad;
import io.fencegate.benchmarks.peers.load.PeerLock;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.EmbeddedDriver;
import io.fencegate.client.FencedWriter;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.error.DeniedException;
import io.fencegate.client.lease.Lease;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;

/** Fencegate's adapter for the load that the peers get: the library's blocking calls, in a process of their own. */
public final class FencegatePeer implements Peer {
    private static final Duration TTL = Duration.ofMinutes(1);

    /** A spinning server is stopped while others are measured, and its driver must not count as dead meanwhile. */
    private static final long DRIVER_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);

    private final Map<String, String> endpoints;
    private final String channel;
    private final MediaDriver ownDriver;

    private FencegatePeer(final Path endpointsFile, final String channel) {
        this.channel = channel;
        endpoints = Source.file(endpointsFile).values();
        ownDriver = channel.equals(CommonContext.IPC_CHANNEL) ? null : EmbeddedDriver.launch();
    }

    /**
     * Serves load commands. The arguments are the server's endpoints file and the gateway's channel. Over UDP, this
     * process has its own media driver.
     */
    public static void main(final String[] args) throws Exception {
        PeerLoad.serveProcess(new FencegatePeer(Path.of(args[0]), args[1]));
    }

    @Override
    public PeerClient connect() {
        final String aeronDirectory = ownDriver == null
                ? endpoints.get(Settings.CLIENT_AERON_DIRECTORY.name())
                : ownDriver.aeronDirectoryName();
        return new Client(FencegateClient.connect(ClientConfig.of(aeronDirectory)
                .withSequencer(endpoints.get(Settings.CLIENT_SEQUENCER_ENDPOINTS.name()))
                .withGateway(channel)
                .withTimeouts(
                        ClientConfig.CALL_TIMEOUT_DEFAULT_NS,
                        ClientConfig.ATTEMPT_TIMEOUT_DEFAULT_NS,
                        DRIVER_TIMEOUT_NS)));
    }

    @Override
    public void close() {
        CloseHelper.close(ownDriver);
    }

    private record Client(FencegateClient client) implements PeerClient {
        /** The sequencer chooses the token. The lease is released for the next holder; the token holds until that one opens. */
        @Override
        public FencedWrites open(final String resource, final long token) {
            final Lease lease = client.acquire(resource, TTL, Duration.ZERO);
            final FencedWriter writer = client.open(lease.grant());
            client.release(lease.grant());
            return new GatewayWrites(writer);
        }

        @Override
        public byte[] read(final String resource) {
            return client.read(resource).payload();
        }

        @Override
        public PeerLock lock(final String name) {
            return new LeaseLock(client, name);
        }

        @Override
        public void close() {
            client.close();
        }
    }

    private static final class LeaseLock implements PeerLock {
        private final FencegateClient client;
        private final String name;
        private Lease lease;

        LeaseLock(final FencegateClient client, final String name) {
            this.client = client;
            this.name = name;
        }

        @Override
        public long acquire() {
            lease = client.acquire(name, TTL, Duration.ZERO);
            return lease.token();
        }

        @Override
        public OptionalLong tryAcquire() {
            try {
                return OptionalLong.of(acquire());
            } catch (final DeniedException held) {
                return OptionalLong.empty();
            }
        }

        @Override
        public void release() {
            client.release(lease.grant());
        }

        @Override
        public void close() {
            // Whoever made the client closes it.
        }
    }
}
