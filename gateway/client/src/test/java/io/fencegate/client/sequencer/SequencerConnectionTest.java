package io.fencegate.client.sequencer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Aeron;
import io.aeron.Subscription;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.fencegate.client.link.ServerList;
import io.fencegate.client.login.Login;
import io.fencegate.client.login.LoginSupplier;
import io.fencegate.client.session.Backoff;
import io.fencegate.client.session.LinkDelay;
import io.fencegate.client.session.RetryTimer;
import io.fencegate.core.login.LoginPlace;
import io.fencegate.testsupport.Await;
import io.fencegate.testsupport.TestPorts;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The timeouts of connection attempts. The test runs the media driver and the clock, and no node ever responds. */
class SequencerConnectionTest implements EgressHandler {
    private static final long ATTEMPT_MS = 1000;

    private final String endpoint = "localhost:" + TestPorts.free();

    /** Far ahead of the real clock, which the connection reads after a response. */
    private long nowNs = System.nanoTime() + TimeUnit.HOURS.toNanos(1);

    private MediaDriver driver;
    private Aeron aeron;
    private SequencerConnection connection;
    private int attempts;

    @BeforeEach
    void createConnection(@TempDir final Path directory) {
        driver = MediaDriver.launch(new MediaDriver.Context()
                .aeronDirectoryName(directory.resolve("aeron").toString())
                .threadingMode(ThreadingMode.INVOKER)
                .termBufferSparseFile(true)
                .dirDeleteOnShutdown(true));
        aeron = Aeron.connect(new Aeron.Context()
                .aeronDirectoryName(driver.aeronDirectoryName())
                .driverAgentInvoker(driver.sharedAgentInvoker())
                .useConductorAgentInvoker(true));
        connection = new SequencerConnection(
                () -> {
                    attempts++;
                    return aeron;
                },
                "0=" + endpoint,
                "aeron:udp?endpoint=localhost:0",
                new LoginSupplier(Login.NONE, LoginPlace.SEQUENCER),
                new RetryTimer(TimeUnit.MILLISECONDS.toNanos(ATTEMPT_MS), TimeUnit.SECONDS.toNanos(10)),
                new Backoff(1, 1, bound -> 0),
                this);
        final LinkDelay nearby = new LinkDelay();
        nearby.onRoundTrip(1);
        connection.measure(nearby);
    }

    @AfterEach
    void closeAll() {
        CloseHelper.closeAll(connection, aeron, driver);
    }

    @Test
    void anAttemptWaitsForABusyMediaDriver() {
        pollAfter(0);

        pollAfter(4 * ATTEMPT_MS);

        assertNull(connection.lastError());
        assertEquals(1, attempts);
    }

    @Test
    void anAttemptGivesUpOnAMediaDriverThatDoesNothing() {
        pollAfter(0);

        pollAfter(6 * ATTEMPT_MS);

        assertTimedOutIn("CREATE_EGRESS_SUBSCRIPTION");
    }

    @Test
    void aNodeThatIsReachedLateGetsAWholeTimeoutToRespond() {
        pollAfter(0);
        pollAfter(ATTEMPT_MS - 1);
        sendRequestToSilentNode();

        pollAfter(ATTEMPT_MS - 1);
        assertNull(connection.lastError());

        pollAfter(1);
        assertTimedOutIn("POLL_RESPONSE");
    }

    @Test
    void theTimeoutGrowsAfterAResizeToo() {
        final ServerList resized = new ServerList(null, null, null, 1);
        connection.follow(() -> resized);
        sendRequestToSilentNode();
        pollAfter(ATTEMPT_MS);
        assertTimedOutIn("POLL_RESPONSE");

        pollAfter(1);
        sendRequestToSilentNode();
        pollAfter(2 * ATTEMPT_MS - 2);
        pollAfter(1);

        assertEquals(2, attempts);
    }

    /** Runs the driver until the connect request has arrived, while the clock stands still. */
    private void sendRequestToSilentNode() {
        try (Subscription node =
                aeron.addSubscription("aeron:udp?endpoint=" + endpoint, AeronCluster.Configuration.ingressStreamId())) {
            Await.until(() -> {
                driver.sharedAgentInvoker().invoke();
                aeron.conductorAgentInvoker().invoke();
                pollAfter(0);
                return node.poll((buffer, offset, length, header) -> {}, 1) > 0;
            });
        }
    }

    private void pollAfter(final long durationMs) {
        nowNs += TimeUnit.MILLISECONDS.toNanos(durationMs);
        connection.poll(nowNs);
    }

    private void assertTimedOutIn(final String step) {
        final String error = String.valueOf(connection.lastError());
        assertTrue(error.endsWith("timed out connecting to the sequencer: step=" + step), error);
    }

    @Override
    public void onNewEpoch() {
        throw new AssertionError("no node responds");
    }

    @Override
    public void onMessage(final DirectBuffer buffer, final int offset, final int length) {
        throw new AssertionError("no node responds");
    }
}
