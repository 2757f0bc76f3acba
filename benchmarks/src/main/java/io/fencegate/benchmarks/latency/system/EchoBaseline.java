package io.fencegate.benchmarks.latency.system;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.fencegate.benchmarks.latency.loop.SystemUnderTest;
import io.fencegate.benchmarks.local.FreeEndpoints;
import io.fencegate.benchmarks.local.GatedIdleStrategy;
import io.fencegate.benchmarks.peers.server.EchoServer;
import io.fencegate.benchmarks.run.Transport;
import io.fencegate.benchmarks.run.WrongResponseException;
import java.util.List;
import org.agrona.CloseHelper;
import org.agrona.concurrent.AgentRunner;

/**
 * What a write costs with nothing of ours in it: a message over Aeron (IPC or UDP, as the driver is for) to another
 * thread, one raw append of its bytes to a Chronicle queue there, and the same bytes back. The number of the message
 * stands in its first and last eight bytes, as in what the gateway's client writes, and its answer must bear it.
 *
 * <p>Its answer bears the whole message, the gateway's only what became of it, in about as many bytes as the message that
 * is compared has, 64. With much longer messages this would not be a floor any more; one longer than the MTU is none for
 * it. Its queue is mapped, indexed and rolled as the gateway's journal is. It has no session, no checksum, no table.
 *
 * <p>Client thread, but for {@link EchoAgent}.
 */
public final class EchoBaseline implements SystemUnderTest {
    /** The name of the echoing thread. */
    public static final String THREAD_NAME = "floor-echo";

    private final GatedIdleStrategy gate;
    private final LatencyDriver driver;
    private final Aeron aeron;
    private volatile Throwable failure;
    private PingClient client;
    private AgentRunner echo;

    /**
     * Starts the echoing thread.
     *
     * @param config of the subjects
     */
    public EchoBaseline(final SystemConfig config) {
        gate = new GatedIdleStrategy(config.idling().strategy());
        driver = config.driver();
        aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectory()));
        try {
            final List<String> channels = driver.transport() == Transport.IPC
                    ? List.of("aeron:ipc", "aeron:ipc")
                    : FreeEndpoints.find(2).stream()
                            .map(endpoint -> "aeron:udp?endpoint=" + endpoint)
                            .toList();
            final String pingChannel = channels.get(0);
            final String pongChannel = channels.get(1);
            final Subscription requests = aeron.addSubscription(pingChannel, EchoServer.PING_STREAM);
            final ExclusivePublication echoes = aeron.addExclusivePublication(pongChannel, EchoServer.PONG_STREAM);
            echo = new AgentRunner(
                    gate,
                    error -> failure = error,
                    null,
                    new EchoAgent(requests, echoes, config.directory().resolve("floor")));
            AgentRunner.startOnThread(echo);
            client = new PingClient(aeron, pingChannel, pongChannel, config.messageLength());
            PingClient.awaitConnected(() -> requests.isConnected() && echoes.isConnected(), pongChannel);
            gate.open(false);
        } catch (final RuntimeException e) {
            close();
            throw e;
        }
    }

    @Override
    public boolean offer(final int writer) {
        return client.offer(writer);
    }

    @Override
    public int poll(final Responses listener) {
        if (failure != null) {
            throw new WrongResponseException("baseline died: cause=" + failure);
        }
        return driver.doWork() + client.poll(listener);
    }

    @Override
    public void resume() {
        gate.open(true);
    }

    @Override
    public void pause() {
        gate.open(false);
    }

    @Override
    public void close() {
        driver.giveBack();
        CloseHelper.closeAll(echo, aeron);
    }
}
