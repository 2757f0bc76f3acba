package io.fencegate.client.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.driver.MediaDriver;
import io.fencegate.client.EmbeddedDriver;
import io.fencegate.transport.wakeup.DoorbellAddress;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Only the directories of dead clients are reclaimed. */
class ClientDriverDirectoriesTest {
    @TempDir
    Path parent;

    @Test
    void aSilentDriverStaysAndADeadOneIsRemovedWithoutFollowingLinks() throws IOException {
        try (MediaDriver silent =
                EmbeddedDriver.launch(ClientDriverDirectories.newContext(parent).epochClock(() -> 1))) {
            final Path live = Path.of(silent.aeronDirectoryName());
            final Path dead = Files.createDirectory(next());
            Files.copy(live.resolve("cnc.dat"), dead.resolve("cnc.dat"));
            Files.createSymbolicLink(dead.resolve("link"), live);
            try (ServerSocketChannel doorbell = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
                doorbell.bind(DoorbellAddress.ofDriver(dead.toString()).socket());
            }
            assertEquals(1, ClientDriverDirectories.reclaim(parent));
            assertFalse(Files.exists(dead));
            assertTrue(Files.exists(live.resolve("cnc.dat")));
        }
    }

    @Test
    void aStartingDriverAndOtherDirectoriesStay() throws IOException {
        final Path starting = Files.createDirectory(next());
        final Path other =
                Files.setLastModifiedTime(Files.createDirectory(parent.resolve("other")), FileTime.fromMillis(0));
        Files.createSymbolicLink(next(), other);
        assertEquals(0, ClientDriverDirectories.reclaim(parent));
        Files.setLastModifiedTime(starting, FileTime.fromMillis(0));
        assertEquals(1, ClientDriverDirectories.reclaim(parent));
    }

    @Test
    void theDoorbellFitsUnderAParentOfFiftyBytes() {
        final Path socket = DoorbellAddress.ofDriver(next().toString()).socket().getPath();
        assertTrue(parent.relativize(socket).toString().length() <= 50, socket::toString);
    }

    private Path next() {
        return Path.of(ClientDriverDirectories.newContext(parent).aeronDirectoryName());
    }
}
