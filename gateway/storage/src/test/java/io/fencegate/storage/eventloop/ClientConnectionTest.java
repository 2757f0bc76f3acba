package io.fencegate.storage.eventloop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.fencegate.storage.flow.BulkWrites;
import io.fencegate.storage.flow.RequestFilter;
import io.fencegate.storage.flow.RequestHandler;
import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.SessionLimits;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import org.agrona.concurrent.CachedNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Which requests of an IPC client wait for a batch. */
@Timeout(60)
class ClientConnectionTest {
    private static final String CHANNEL = "aeron:ipc?term-length=64k";
    private static final int LIMIT = 4;

    private final CachedNanoClock clock = new CachedNanoClock();

    @TempDir
    private Path directory;

    private ExclusivePublication client;
    private ClientConnection connection;
    private int responsesPerRequest;

    @Test
    void onlyAPipelineThatIsReadToItsEndPauses() {
        try (MediaDriver driver = MediaDriver.launch(new MediaDriver.Context()
                        .aeronDirectoryName(directory.resolve("aeron").toString())
                        .threadingMode(ThreadingMode.SHARED));
                Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()))) {
            connect(aeron);

            assertEquals(1, sendAndPoll(1));
            assertEquals(1, sendAndPoll(1), "a lone request starts no pause");
            assertEquals(LIMIT, sendAndPoll(LIMIT + 2));
            assertEquals(2, sendAndPoll(0), "nor does a backlog");
            assertEquals(0, sendAndPoll(1));
            clock.advance(2_000);
            assertEquals(1, sendAndPoll(0));
        }
    }

    @Test
    void aPollEndsOnceItsRequestsHaveQueuedAsManyResponsesAsItsLimit() {
        try (MediaDriver driver = MediaDriver.launch(new MediaDriver.Context()
                        .aeronDirectoryName(directory.resolve("aeron").toString())
                        .threadingMode(ThreadingMode.SHARED));
                Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()))) {
            connect(aeron);
            responsesPerRequest = LIMIT - 1;

            assertEquals(2 * responsesPerRequest, sendAndPoll(3));
            assertEquals(responsesPerRequest, sendAndPoll(0));
        }
    }

    private void connect(final Aeron aeron) {
        final Subscription requests = aeron.addSubscription(CHANNEL, 1);
        client = aeron.addExclusivePublication(CHANNEL, 1);
        while (!requests.isConnected() || client.availableWindow() <= 0) {
            Thread.yield();
        }
        final RequestHandler handler = (RequestHandler) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {RequestHandler.class}, (proxy, method, arguments) -> {
                    for (int i = 0; i < responsesPerRequest; i++) {
                        connection.session().responses().add();
                    }
                    return null;
                });
        final ClientChannel channel = new ClientChannel(
                requests.imageAtIndex(0),
                aeron.addExclusivePublication(CHANNEL, 2),
                new Session(SessionLimits.DEFAULT, 0),
                null);
        connection = new ClientConnection(
                channel, new RequestDecoder(handler, new BulkWrites()), new ResponseTarget(), new Handover(1), clock);
    }

    private int sendAndPoll(final int count) {
        for (int i = 0; i < count; i++) {
            assertTrue(client.offer(new UnsafeBuffer(new byte[8])) > 0);
        }
        return connection.poll(LIMIT, RequestFilter.ALL);
    }
}
