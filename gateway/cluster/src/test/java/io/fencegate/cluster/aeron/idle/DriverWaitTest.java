package io.fencegate.cluster.aeron.idle;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.Aeron;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.fencegate.cluster.config.PortFinder;
import io.fencegate.cluster.driver.WakingDriver;
import io.fencegate.transport.idle.WorkCountIdleStrategy;
import io.fencegate.transport.wakeup.LocalDriver;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client like those of the consensus module and the archive. */
class DriverWaitTest {
    @Test
    void aClientNoLongerWaitsInItsOwnWay(@TempDir final Path directory) {
        final String name = directory.resolve("driver").toString();
        final LocalDriver local = new LocalDriver(name);
        final MediaDriver.Context context = new MediaDriver.Context()
                .aeronDirectoryName(name)
                .threadingMode(ThreadingMode.SHARED)
                .sharedThreadFactory(Thread::new)
                .termBufferSparseFile(true)
                .dirDeleteOnShutdown(true);
        final AtomicInteger ownWaits = new AtomicInteger();
        try (MediaDriver driver = MediaDriver.launch(WakingDriver.configure(context, local));
                Aeron client = Aeron.connect(new Aeron.Context()
                        .aeronDirectoryName(driver.aeronDirectoryName())
                        .useConductorAgentInvoker(true)
                        .awaitingIdleStrategy(new WorkCountIdleStrategy(workCount -> ownWaits.incrementAndGet())))) {
            new DriverWait(local).installIn(client);
            final String channel = "aeron:udp?endpoint=localhost:" + PortFinder.inARow("localhost", 1);

            assertEquals(channel, client.addSubscription(channel, 1).channel());
            assertEquals(0, ownWaits.get());
        }
    }
}
