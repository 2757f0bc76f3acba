package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Commands whose target is on a full file system. Needs the right to mount. */
@Tag("system")
@Timeout(180)
class FullTargetTest {
    private static final int VOLUME_LENGTH = 16 << 20;

    @TempDir
    private Path directory;

    private Path volume;

    @BeforeEach
    void mount() throws Exception {
        volume = Files.createDirectory(directory.resolve("volume"));
        assumeTrue(
                exec("mount", "-t", "tmpfs", "-o", "size=" + VOLUME_LENGTH, "volume", volume.toString()),
                "SKIPPED: nothing can be mounted here");
    }

    @AfterEach
    void unmount() throws Exception {
        exec("umount", "--lazy", volume.toString());
    }

    @Test
    void eachCommandNamesTheCauseAndLosesNothing() throws Exception {
        final String system = writeJournal();
        final Path backups = volume.resolve("backups");
        final Path page = volume.resolve("page.html");
        final String restore = "restore " + backups
                + " --floor 9/1 --set journal.segment.length=4MiB --set journal.free.floor=0 --dir "
                + volume.resolve("restored");
        assertSucceeds("backup " + system + " " + backups);
        assertSucceeds("timeline " + system + " --out " + page);
        final String drawn = Files.readString(page);
        final Path filler = volume.resolve("filler");
        assertThrows(IOException.class, () -> Files.write(filler, new byte[VOLUME_LENGTH]));

        assertNoSpace("backup " + system + " " + backups);
        assertNoSpace("timeline " + system + " --out " + page);
        assertNoSpace(restore);

        assertEquals(drawn, Files.readString(page));
        try (Stream<Path> entries = Files.list(backups)) {
            assertEquals(
                    List.of(backups.resolve("backup-000001")),
                    entries.filter(Files::isDirectory).toList());
        }
        assertTrue(exec("mount", "-o", "remount,size=1g", volume.toString()));
        assertSucceeds(restore);
        final String hash =
                assertSucceeds("audit " + system + " --hash").strip().substring("hash=".length());
        assertSucceeds("audit " + volume.resolve("restored") + " --against " + hash);
    }

    private String writeJournal() throws Exception {
        final String system = directory.resolve("system").toString();
        try (Spawned up = Spawned.start(
                directory,
                "up",
                "--nodes=1",
                "--dir",
                system,
                "--set=gateway.warmup=0",
                "--set=journal.segment.length=4MiB")) {
            assertTrue(String.valueOf(up.line()).startsWith("READY"), up.err());
            final String ticket =
                    assertSucceeds("acquire orders --ttl 5m --dir " + system).strip();
            assertEquals(
                    0,
                    InProcess.run(Map.of(), "first\n", "write", "orders", "--ticket", ticket, "--dir", system)
                            .exitCode());
        }
        return system;
    }

    private static String assertSucceeds(final String command) {
        final InProcess result = InProcess.run(command.split(" "));
        assertEquals(0, result.exitCode(), result.err());
        return result.out();
    }

    private static void assertNoSpace(final String command) {
        final InProcess result = InProcess.run(command.split(" "));
        assertEquals(2, result.exitCode(), result.err());
        assertTrue(result.err().contains("No space left on device"), result.err());
        assertFalse(result.err().contains("Exception"), result.err());
    }

    private static boolean exec(final String... command) throws Exception {
        return new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start()
                        .waitFor()
                == 0;
    }
}
