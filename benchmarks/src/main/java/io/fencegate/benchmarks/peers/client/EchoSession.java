package io.fencegate.benchmarks.peers.client;

import io.aeron.Publication;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.logbuffer.Header;
import io.fencegate.benchmarks.peers.load.FencedWrites;
import io.fencegate.benchmarks.peers.load.PeerClient;
import io.fencegate.client.ClientConfig;
import io.fencegate.transport.wakeup.DriverAccess;
import java.io.IOException;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * An Aeron Cluster session that runs its media driver and idles as Fencegate's client does. Every echo must equal its
 * message. One thread at a time.
 */
final class EchoSession implements PeerClient {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);

    private final IdleStrategy idle = ClientConfig.IDLE_STRATEGIES_DEFAULT.get();
    private final UnsafeBuffer message = new UnsafeBuffer(0, 0);
    private final AeronCluster cluster;
    private final DriverAccess driver;
    private byte[] echo = new byte[0];

    EchoSession(final String aeronDirectory, final String ingressEndpoints) {
        cluster = AeronCluster.connect(new AeronCluster.Context()
                .aeronDirectoryName(aeronDirectory)
                .messageTimeoutNs(TIMEOUT_NS)
                .ingressChannel("aeron:udp?term-length=128k")
                .ingressEndpoints(ingressEndpoints)
                .egressChannel(ClientConfig.EGRESS_CHANNEL_DEFAULT)
                .egressListener(this::onMessage));
        driver = new DriverAccess(aeronDirectory);
    }

    @Override
    public FencedWrites open(final String resource, final long token) {
        return new FencedWrites() {
            @Override
            public boolean write(final byte[] payload) throws IOException {
                exchange(payload);
                return true;
            }

            @Override
            public void close() {
                // Nothing is held but the session.
            }
        };
    }

    @Override
    public byte[] read(final String resource) {
        return echo.clone();
    }

    @Override
    public void close() {
        CloseHelper.closeAll(driver, cluster);
    }

    private void exchange(final byte[] payload) throws IOException {
        final long startNs = System.nanoTime();
        message.wrap(payload);
        idle.reset();
        long result;
        while ((result = cluster.offer(message, 0, payload.length)) < 0) {
            if (result == Publication.CLOSED || result == Publication.MAX_POSITION_EXCEEDED) {
                throw new IOException("the echo session has ended: " + Publication.errorString(result));
            }
            driver.poll();
            idle(startNs);
        }
        driver.onPublished();
        driver.poll();
        while (cluster.pollEgress() == 0 || !Arrays.equals(payload, echo)) {
            idle(startNs);
            driver.poll();
        }
    }

    private void idle(final long startNs) throws IOException {
        if (System.nanoTime() - startNs > TIMEOUT_NS) {
            throw new IOException("no matching echo: leader=" + cluster.leaderMemberId());
        }
        idle.idle(0);
    }

    private void onMessage(
            final long sessionId,
            final long timestamp,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final Header header) {
        if (echo.length != length) {
            echo = new byte[length];
        }
        buffer.getBytes(offset, echo);
    }
}
