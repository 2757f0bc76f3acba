package io.fencegate.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.driver.MediaDriver;
import io.fencegate.codecs.wakeup.DriverAccess;
import io.fencegate.codecs.wakeup.LocalDriver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Who may enter a driver's directory, and which thread runs the driver. */
class EmbeddedDriverTest {
    /** Tickets and payloads pass through its files. */
    @Test
    void onlyItsUserCanEnterTheDirectory() throws IOException {
        try (MediaDriver driver = EmbeddedDriver.launch()) {
            assertEquals(
                    "rwx------",
                    PosixFilePermissions.toString(Files.getPosixFilePermissions(Path.of(driver.aeronDirectoryName()))));
        }
    }

    @Test
    @Timeout(60)
    void manyConnectionsLeaveTheDriverToItsOwnThread() throws InterruptedException {
        try (MediaDriver driver = EmbeddedDriver.launch();
                DriverAccess first = new DriverAccess(driver.aeronDirectoryName())) {
            final LocalDriver local =
                    LocalDriver.find(driver.aeronDirectoryName()).orElseThrow();
            assertTrue(pollsUntil(first, local::isPolled));

            final List<DriverAccess> others = Stream.generate(() -> new DriverAccess(driver.aeronDirectoryName()))
                    .limit(100)
                    .toList();
            try {
                assertTrue(pollsUntil(first, () -> isNeverPolled(first, local)));
            } finally {
                CloseHelper.closeAll(others);
            }
            assertTrue(pollsUntil(first, local::isPolled));
        }
    }

    /** A pause of this thread also ends the driver's standby, but only until the next polls. */
    private static boolean isNeverPolled(final DriverAccess connection, final LocalDriver local) {
        for (int i = 0; i < 200 && !local.isPolled(); i++) {
            connection.poll();
            LockSupport.parkNanos(1_000_000);
        }
        return !local.isPolled();
    }

    private static boolean pollsUntil(final DriverAccess connection, final BooleanSupplier condition)
            throws InterruptedException {
        for (int i = 0; i < 15_000; i++) {
            connection.poll();
            if (condition.getAsBoolean()) {
                return true;
            }
            Thread.sleep(1);
        }
        return false;
    }
}
