package io.fencegate.benchmarks.peers.client;

import io.aeron.Publication;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.logbuffer.Header;
import io.fencegate.benchmarks.driver.WrongResponseException;
import io.fencegate.benchmarks.peers.load.FencedWrites;
import io.fencegate.benchmarks.peers.load.PeerClient;
import io.fencegate.benchmarks.peers.load.Pipeline;
import io.fencegate.client.ClientConfig;
import io.fencegate.transport.wakeup.DriverAccess;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The client of an echoing Aeron Cluster, on the channels that Fencegate's client uses. Every echo must equal the oldest
 * pending message. One thread at a time.
 */
public final class EchoSession implements PeerClient, Pipeline {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);

    private final UnsafeBuffer message = new UnsafeBuffer(0, 0);
    private final Queue<byte[]> pending = new ArrayDeque<>();
    private final Queue<byte[]> echoes = new ArrayDeque<>();
    private final IdleStrategy idle;
    private final AeronCluster cluster;
    private final DriverAccess driver;
    private byte[] last;

    /** Connects through the media driver in a directory, and runs or wakes that as Fencegate's client does. */
    public EchoSession(final String aeronDirectory, final String ingressEndpoints, final IdleStrategy idle) {
        this.idle = idle;
        cluster = AeronCluster.connect(new AeronCluster.Context()
                .aeronDirectoryName(aeronDirectory)
                .messageTimeoutNs(TIMEOUT_NS)
                .ingressChannel("aeron:udp?term-length=128k")
                .ingressEndpoints(ingressEndpoints)
                .egressChannel(ClientConfig.EGRESS_CHANNEL_DEFAULT)
                .egressListener(this::onMessage));
        driver = new DriverAccess(aeronDirectory);
    }

    /** Sends a message, and waits for its echo. */
    public void exchange(final byte[] payload) {
        send(payload);
        receive();
    }

    /** Keeps the session alive while another system is measured. */
    public void keepAlive() {
        if (!cluster.sendKeepAlive()) {
            throw new WrongResponseException("the echoing cluster refused a keep-alive");
        }
        cluster.pollEgress();
    }

    @Override
    public void send(final byte[] payload) {
        final long startNs = System.nanoTime();
        message.wrap(payload);
        idle.reset();
        long result;
        while ((result = cluster.offer(message, 0, payload.length)) < 0) {
            if (result == Publication.CLOSED || result == Publication.MAX_POSITION_EXCEEDED) {
                throw new WrongResponseException("the echo session has ended: " + Publication.errorString(result));
            }
            poll(startNs);
        }
        driver.onPublished();
        pending.add(payload.clone());
    }

    @Override
    public boolean receive() {
        final long startNs = System.nanoTime();
        idle.reset();
        while (echoes.isEmpty()) {
            poll(startNs);
        }
        last = echoes.remove();
        if (!Arrays.equals(last, pending.remove())) {
            throw new WrongResponseException("the echo differs from the message: length=" + last.length);
        }
        return true;
    }

    @Override
    public FencedWrites open(final String resource, final long token) {
        return new FencedWrites() {
            @Override
            public boolean write(final byte[] payload) {
                exchange(payload);
                return true;
            }

            @Override
            public Pipeline pipeline() {
                return EchoSession.this;
            }
        };
    }

    @Override
    public byte[] read(final String resource) {
        return last;
    }

    @Override
    public void close() {
        CloseHelper.closeAll(driver, cluster);
    }

    private void poll(final long startNs) {
        if (System.nanoTime() - startNs > TIMEOUT_NS) {
            throw new WrongResponseException(
                    "no echo: leader=" + cluster.leaderMemberId() + " pending=" + pending.size());
        }
        driver.poll();
        idle.idle(cluster.pollEgress());
    }

    private void onMessage(
            final long sessionId,
            final long timestamp,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final Header header) {
        final byte[] echo = new byte[length];
        buffer.getBytes(offset, echo);
        echoes.add(echo);
    }
}
