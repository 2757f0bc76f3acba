package io.fencegate.replica.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.Aeron;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.security.NullCredentialsSupplier;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A session whose consensus module does not respond, with a manual clock. */
class LogSessionTest {
    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private long nowNs;

    @Test
    void aSlowHandshakeIsNotStartedAgainForTenSeconds(@TempDir final Path directory) {
        try (MediaDriver driver = MediaDriver.launch(new MediaDriver.Context()
                        .aeronDirectoryName(directory.resolve("driver").toString())
                        .threadingMode(ThreadingMode.SHARED)
                        .termBufferSparseFile(true)
                        .dirDeleteOnShutdown(true));
                Aeron aeron = Aeron.connect(new Aeron.Context()
                        .aeronDirectoryName(driver.aeronDirectoryName())
                        .useConductorAgentInvoker(true)
                        .nanoClock(() -> nowNs));
                LogSession session = new LogSession(aeron, new NullCredentialsSupplier(), 0)) {
            while (!session.isLost()) {
                nowNs += STEP_NS;
                aeron.conductorAgentInvoker().invoke();
                session.poll(nowNs);
            }

            assertEquals(TimeUnit.SECONDS.toNanos(10) + STEP_NS, nowNs);
        }
    }
}
