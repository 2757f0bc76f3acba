package io.fencegate.cluster.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.fencegate.cluster.config.PortFinder;
import io.fencegate.testsupport.Await;
import io.fencegate.transport.idle.ParkSignal;
import io.fencegate.transport.wakeup.LocalDriver;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server's driver whose clock stands still, so that none of its timers can do the work. */
class WakingDriverTest {
    private static final int REQUESTS = 1;
    private static final int RESPONSES = 2;

    private final int port = PortFinder.inARow("localhost", 2);
    private final String requestChannel = "aeron:udp?endpoint=localhost:" + port;
    private final String responseChannel = "aeron:udp?control-mode=response|control=localhost:" + (port + 1);

    @TempDir
    private Path directory;

    @Test
    void aResponseChannelConnectsWithoutATimer() {
        try (MediaDriver serverDriver = launchServer();
                MediaDriver clientDriver = MediaDriver.launch(context("client"));
                Aeron server = connect(serverDriver);
                Aeron client = connect(clientDriver)) {
            final Subscription requests = server.addSubscription(requestChannel, REQUESTS);
            final Subscription responses = client.addSubscription(responseChannel, RESPONSES);
            client.addPublication(requestChannel + "|response-correlation-id=" + responses.registrationId(), REQUESTS);
            Await.until(requests::isConnected);

            final long correlationId = requests.imageAtIndex(0).correlationId();
            final Publication publication =
                    server.addPublication(responseChannel + "|response-correlation-id=" + correlationId, RESPONSES);

            Await.until(() -> publication.isConnected() && responses.isConnected());
            assertEquals(publication.sessionId(), responses.imageAtIndex(0).sessionId());
        }
    }

    @Test
    void aCommandWakesTheSignalsThatWatchForThem() {
        try (MediaDriver driver = launchServer();
                Aeron aeron = connect(driver)) {
            final ParkSignal signal = new ParkSignal();
            LocalDriver.find(driver.aeronDirectoryName())
                    .orElseThrow()
                    .commands()
                    .add(signal);
            signal.arm();

            aeron.addSubscription("aeron:ipc", REQUESTS);

            assertTrue(signal.await(TimeUnit.MINUTES.toMillis(1)));
        }
    }

    private MediaDriver launchServer() {
        final long nowNs = System.nanoTime();
        final MediaDriver.Context context =
                context("server").nanoClock(() -> nowNs).sharedThreadFactory(Thread::new);
        return MediaDriver.launch(WakingDriver.configure(context, new LocalDriver(context.aeronDirectoryName())));
    }

    private MediaDriver.Context context(final String name) {
        return new MediaDriver.Context()
                .aeronDirectoryName(directory.resolve(name).toString())
                .threadingMode(ThreadingMode.SHARED)
                .termBufferSparseFile(true)
                .publicationTermBufferLength(64 * 1024)
                .dirDeleteOnShutdown(true);
    }

    private static Aeron connect(final MediaDriver driver) {
        return Aeron.connect(new Aeron.Context()
                .aeronDirectoryName(driver.aeronDirectoryName())
                .driverTimeoutMs(TimeUnit.MINUTES.toMillis(5)));
    }
}
