package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Gateways whose journal is on a file system that does not let them do all that they do elsewhere. Needs the right to mount. */
@Tag("system")
@Timeout(300)
class MountedJournalTest {
    @TempDir
    private Path directory;

    private Path layers;
    private Path volume;

    @BeforeEach
    void mount() throws Exception {
        layers = Files.createDirectory(directory.resolve("layers"));
        volume = Files.createDirectory(directory.resolve("volume"));
        assumeTrue(run("mount", "-t", "tmpfs", "layers", layers.toString()), "SKIPPED: nothing can be mounted here");
        for (final String layer : new String[] {"lower", "upper", "work"}) {
            Files.createDirectory(layers.resolve(layer));
        }
        final String options =
                "lowerdir=" + layers + "/lower,upperdir=" + layers + "/upper,workdir=" + layers + "/work";
        assumeTrue(
                run("mount", "-t", "overlay", "-o", options, "volume", volume.toString()),
                "SKIPPED: no overlay can be mounted here");
    }

    @AfterEach
    void unmount() throws Exception {
        run("umount", "--lazy", volume.toString());
        run("umount", "--lazy", layers.toString());
    }

    @Test
    void theGatewaySaysWhatItCannotDoThere() throws Exception {
        try (Spawned driver = role("driver")) {
            assertTrue(driver.line().startsWith("READY"), driver.err());
            try (Spawned gateway = role("gateway", "--floor", "0")) {
                assertTrue(gateway.line().startsWith("READY"), gateway.err());
                assertTrue(
                        gateway.err().contains("cannot detect a restored journal on this file system"), gateway.err());
                assertTrue(gateway.err().contains("type=overlay"), gateway.err());
                gateway.terminate();
                assertEquals(0, gateway.awaitExit(), gateway.err());
            }

            assertTrue(run("mount", "-o", "remount,ro", volume.toString()));
            try (Spawned gateway = role("gateway")) {
                assertNull(gateway.line());
                assertEquals(2, gateway.awaitExit(), gateway.err());
                assertTrue(gateway.err().contains("cannot use the journal directory: dir=" + journal()), gateway.err());
                assertTrue(gateway.err().contains("Read-only file system"), gateway.err());
            }
            final InProcess audit = InProcess.run("audit", journal(), "--verify");
            assertEquals(0, audit.exitCode(), audit.err());
            assertTrue(audit.out().contains("intact"), audit.out());
        }
    }

    private String journal() {
        return volume.resolve("journal").toString();
    }

    private Spawned role(final String role, final String... more) throws IOException {
        final String[] args = new String[more.length + 5];
        args[0] = role;
        args[1] = "--dir";
        args[2] = directory.toString();
        args[3] = "--set";
        args[4] = "journal.directory=" + journal();
        System.arraycopy(more, 0, args, 5, more.length);
        return Spawned.start(directory, args);
    }

    private static boolean run(final String... command) throws Exception {
        return new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start()
                        .waitFor()
                == 0;
    }
}
