package io.fencegate.assembly.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Aeron;
import io.aeron.driver.MediaDriver;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.client.EmbeddedDriver;
import io.fencegate.client.link.ClientDriverDirectories;
import io.fencegate.codecs.internal.FileTree;
import io.fencegate.transport.driver.DriverLogs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A shared driver's files are open to the group, and logs that do not fit go elsewhere. */
class DriverLogsTest {
    @TempDir
    Path parent;

    @Test
    void logsAreSharedBeforeAClientHearsOfThem() throws IOException {
        final MediaDriver.Context context = ClientDriverDirectories.newContext(parent);
        final DriverGroup group =
                new DriverGroup(Files.getAttribute(parent, "unix:gid").toString());
        final DriverLogs logs = DriverLogs.install(context, Optional.of(group), Optional.empty());
        try (MediaDriver driver = EmbeddedDriver.launch(context);
                Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()))) {
            logs.onLaunched();
            final long id = aeron.addPublication("aeron:ipc?term-length=64k", 1).registrationId();
            for (final String file : List.of("cnc.dat", "publications/" + id + ".logbuffer")) {
                assertEquals(
                        PosixFilePermissions.fromString("rw-rw----"),
                        Files.getPosixFilePermissions(Path.of(driver.aeronDirectoryName(), file)));
            }
        }
    }

    @Test
    void aLogBeyondTheBudgetGoesToTheOverflowDirectory() {
        final MediaDriver.Context context = ClientDriverDirectories.newContext(parent);
        final Path overflow = parent.resolve("overflow");
        final DriverLogs.Overflow location =
                new DriverLogs.Overflow(overflow, 100 << 20, SharedMemory::protect, FileTree::tryDelete);
        DriverLogs.install(context, Optional.empty(), Optional.of(location));
        try (MediaDriver driver = EmbeddedDriver.launch(context);
                Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()))) {
            for (final Path place : List.of(Path.of(driver.aeronDirectoryName()), overflow)) {
                final long id = aeron.addExclusivePublication("aeron:ipc?term-length=16m|sparse=true", 1)
                        .registrationId();
                assertTrue(Files.exists(place.resolve("publications/" + id + ".logbuffer")), place.toString());
            }
        }
        assertFalse(Files.exists(overflow));
    }

    @Test
    void aLinkInTheOverflowDirectoryIsNotFollowed() throws IOException {
        final MediaDriver.Context context = ClientDriverDirectories.newContext(parent);
        final SharedMemory memory = SharedMemory.of(Configuration.of(List.of(Settings.MEMORY_DIRECTORY), List.of()));
        final DriverLogs.Overflow location = memory.proxyOverflow(parent, Path.of("proxy"));
        final Path other = Files.createDirectory(parent.resolve("other"));
        final Path file = Files.createFile(other.resolve("file"));
        Files.createSymbolicLink(Files.createDirectories(location.directory()).resolve("link"), other);
        DriverLogs.install(context, Optional.empty(), Optional.of(location));

        EmbeddedDriver.launch(context).close();

        assertFalse(Files.exists(location.directory()));
        assertTrue(Files.exists(file));
    }

    @Test
    void anUnknownGroupIsNamed() {
        final AssemblyException refused = assertThrows(AssemblyException.class, () -> new DriverGroup("no-such-group"));
        assertTrue(refused.getMessage().contains("driver.group=no-such-group"), refused.getMessage());
    }
}
