package io.fencegate.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.driver.MediaDriver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;

/** Tickets and payloads pass through a driver's files. */
class EmbeddedDriverTest {
    @Test
    void onlyItsUserCanEnterTheDirectory() throws IOException {
        try (MediaDriver driver = EmbeddedDriver.launch()) {
            assertEquals(
                    "rwx------",
                    PosixFilePermissions.toString(Files.getPosixFilePermissions(Path.of(driver.aeronDirectoryName()))));
        }
    }
}
