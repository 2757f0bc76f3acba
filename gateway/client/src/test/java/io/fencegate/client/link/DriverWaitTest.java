package io.fencegate.client.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.driver.MediaDriver;
import io.fencegate.client.EmbeddedDriver;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A wait on the sockets of a real media driver. */
class DriverWaitTest {
    /** An interrupted driver unmaps its counters, and a read of that mapping would crash the JVM. */
    @Test
    void aWaitOutlivesADriverWhoseThreadIsInterrupted(@TempDir final Path directory) throws InterruptedException {
        final AtomicReference<Thread> thread = new AtomicReference<>();
        final MediaDriver.Context context = new MediaDriver.Context()
                .aeronDirectoryName(directory.resolve("driver").toString())
                .dirDeleteOnShutdown(true)
                .sharedThreadFactory(runner -> thread.updateAndGet(none -> new Thread(runner)));
        try (MediaDriver driver = EmbeddedDriver.launch(context)) {
            final ResponseWait wait = DriverWait.of(driver);
            assertEquals(0, wait.prepare());

            thread.get().interrupt();
            thread.get().join();

            assertTrue(wait.prepare() > 0);
            wait.release();
            assertEquals(ResponseWait.UNAVAILABLE, wait.prepare());
        }
    }
}
