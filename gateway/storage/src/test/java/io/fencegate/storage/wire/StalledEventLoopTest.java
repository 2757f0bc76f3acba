package io.fencegate.storage.wire;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Aeron;
import io.fencegate.storage.SchedulerMode;
import io.fencegate.storage.Threading;
import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The request log of a client that has left stays mapped for as long as the event loop may be reading it. */
@Tag("system")
class StalledEventLoopTest {
    private static final long STALL_NS = Aeron.Configuration.RESOURCE_LINGER_DURATION_DEFAULT_NS * 3 / 2;

    @TempDir
    Path directory;

    @Test
    void aClosedLogIsUnmappedOnlyAfterTheEventLoopGaveItBack() throws IOException {
        final AtomicBoolean isStalled = new AtomicBoolean();
        try (WireFixture fixture = new WireFixture(directory)) {
            fixture.threading = new Threading(
                    SchedulerMode.DEDICATED,
                    Threading.SHARED.sleepMaxNs(),
                    () -> DepartureTest.standing(isStalled),
                    Threading.SHARED.sync(),
                    Threading.SHARED.admission(),
                    Thread::new,
                    false);
            fixture.launch();
            final WireClient client = fixture.welcomed(1);
            final Path log = directory
                    .toRealPath()
                    .resolve("driver/publications/" + client.requests.registrationId() + ".logbuffer");
            isStalled.set(true);
            try {
                client.requests.close();
                Await.until("the driver deletes the log", () -> !Files.exists(log));
                final long closedNs = System.nanoTime();
                Await.until("Aeron's delay passes", () -> System.nanoTime() - closedNs > STALL_NS);

                assertTrue(isMapped(log), "unmapped while the event loop was stalled");
            } finally {
                isStalled.set(false);
            }
            Await.until("the log is unmapped", () -> !isMapped(log));
        }
    }

    private static boolean isMapped(final Path file) {
        try {
            return Files.readString(Path.of("/proc/self/maps")).contains(file.toString());
        } catch (final IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
