package io.fencegate.benchmarks.latency.system;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.fencegate.benchmarks.driver.SystemUnderTest;
import io.fencegate.benchmarks.driver.WrongResponseException;
import io.fencegate.benchmarks.local.FreeEndpoints;
import io.fencegate.benchmarks.local.Gate;
import io.fencegate.benchmarks.local.InProcessDriver;
import io.fencegate.benchmarks.local.SystemConfig;
import io.fencegate.benchmarks.peers.server.EchoServer;
import io.fencegate.benchmarks.run.Transport;
import java.util.List;
import org.agrona.CloseHelper;
import org.agrona.concurrent.AgentRunner;

/**
 * The cost of a write without Fencegate's code: a message over Aeron to another thread, one raw append to a Chronicle
 * queue there, and the same bytes back. It has no session, checksum or fence table. Its queue is mapped, indexed and
 * rolled as the journal is.
 *
 * <p>The echo has the whole message, where the gateway's response has a fixed length of about 64 bytes. So this is no
 * baseline for much longer messages. Client thread, except for {@link EchoAgent}.
 */
public final class EchoBaseline implements SystemUnderTest, AutoCloseable {
    /** The name of the echoing thread. */
    public static final String THREAD_NAME = "floor-echo";

    private final Gate gate = Gate.ofAgent();
    private final InProcessDriver driver;
    private final Aeron aeron;
    private volatile Throwable failure;
    private PingClient client;
    private AgentRunner echo;

    /** Starts the echoing thread. */
    public EchoBaseline(final SystemConfig config) {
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
                    gate.before(config.idling().strategy()),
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
