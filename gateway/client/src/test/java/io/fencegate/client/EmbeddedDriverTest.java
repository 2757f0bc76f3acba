package io.fencegate.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.driver.MediaDriver;
import io.fencegate.testsupport.Await;
import io.fencegate.transport.wakeup.DriverAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who may enter a driver's directory, and which thread runs the driver. */
class EmbeddedDriverTest {
    private final ThreadLocal<Boolean> hasReadClock = new ThreadLocal<>();

    /** Tickets and payloads pass through its files. */
    @Test
    void onlyItsUserCanEnterTheDirectory() throws IOException {
        try (MediaDriver driver = EmbeddedDriver.launch()) {
            assertEquals(
                    "rwx------",
                    PosixFilePermissions.toString(Files.getPosixFilePermissions(Path.of(driver.aeronDirectoryName()))));
        }
    }

    /** Permissions do not apply to root, so the directory is missing instead of read-only. */
    @Test
    void withoutWritableSharedMemoryItUsesTheTemporaryDirectory(@TempDir final Path directory) throws IOException {
        try (MediaDriver driver = EmbeddedDriver.launchIn(directory.resolve("missing"), Thread::new)) {
            assertEquals(
                    Path.of(System.getProperty("java.io.tmpdir")).toRealPath(),
                    Path.of(driver.aeronDirectoryName()).getParent().toRealPath());
        }
    }

    @Test
    void manyConnectionsLeaveTheDriverToItsOwnThread(@TempDir final Path directory) {
        final MediaDriver.Context context = new MediaDriver.Context()
                .aeronDirectoryName(directory.resolve("driver").toString())
                .nanoClock(this::readClock);
        try (MediaDriver driver = EmbeddedDriver.launch(context);
                DriverAccess first = new DriverAccess(driver.aeronDirectoryName())) {
            Await.until(() -> runsDriver(first));

            final List<DriverAccess> others = Stream.generate(() -> new DriverAccess(driver.aeronDirectoryName()))
                    .limit(100)
                    .toList();
            try {
                assertTrue(IntStream.range(0, 100_000).noneMatch(poll -> runsDriver(first)));
            } finally {
                CloseHelper.closeAll(others);
            }
            Await.until(() -> runsDriver(first));
        }
    }

    /** Each duty cycle of the driver reads the clock. */
    private long readClock() {
        hasReadClock.set(true);
        return System.nanoTime();
    }

    private boolean runsDriver(final DriverAccess connection) {
        hasReadClock.set(false);
        connection.poll();
        return hasReadClock.get();
    }
}
