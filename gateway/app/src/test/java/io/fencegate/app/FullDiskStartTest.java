package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Servers that start on a full file system. Needs the right to mount. */
@Tag("system")
@Timeout(180)
class FullDiskStartTest {
    @TempDir
    private Path directory;

    private Path volume;

    @BeforeEach
    void mount() throws Exception {
        volume = Files.createDirectory(directory.resolve("volume"));
        assumeTrue(
                exec("mount", "-t", "tmpfs", "-o", "size=1m", "volume", volume.toString()),
                "SKIPPED: nothing can be mounted here");
    }

    @AfterEach
    void unmount() throws Exception {
        exec("umount", "--lazy", volume.toString());
    }

    @Test
    void aNodeIsLiveWhileItWaitsAndStartsOnceThereIsSpace() throws Exception {
        try (Spawned node = start("sequencer", "--nodes=1", "--set=metrics.listen=127.0.0.1:0")) {
            node.awaitErr("the disk is full: dir=" + volume);
            final String address = node.err().replaceFirst("(?s).*metrics.listen=(\\S+).*", "$1");
            assertEquals(200, statusOf("http://" + address + "/health/live"));
            assertEquals(503, statusOf("http://" + address + "/health/ready"));

            remount("size=1g");

            assertTrue(String.valueOf(node.line()).startsWith("READY"), node.err());
        }
    }

    @Test
    @Tag("full")
    void aNodeWithoutInodesWaitsUntilItIsStopped() throws Exception {
        Files.createDirectory(volume.resolve("sequencer"));
        remount("size=1g,nr_inodes=2");
        try (Spawned node = start("sequencer", "--nodes=1", "--set=sequencer.grant.delay=1m")) {
            node.awaitErr("the disk is full, by its quota or its inodes: dir=" + volume);

            node.terminate();

            assertEquals(0, node.awaitExit(), node.err());
        }
    }

    @Test
    @Tag("full")
    void theInitOfAMemberWaitsInsteadOfFailing() throws Exception {
        final String members = "--set=gateway.members=127.0.0.1:13140,127.0.0.2:13140,127.0.0.3:13140";
        try (Spawned init = start("init", "--node=1", members, "--set=journal.durability=replicated")) {
            init.awaitErr("the disk is full: dir=" + volume);

            remount("size=1g");

            assertEquals(0, init.awaitExit(), init.err());
        }
    }

    @Test
    void theLauncherNamesAFullDiskAfterACrash() throws Exception {
        // A program is mapped while it runs, as a Raft log's catalog is.
        final Path catalog = Files.createDirectory(volume.resolve("archive")).resolve("archive.catalog");
        assertTrue(exec("cp", "/bin/sh", catalog.toString()));
        final Path launcher = Path.of(System.getProperty("root.directory"), "fencegate");
        final String onError = "sh \"$0\" --after-fatal-error-of $$; exit";

        final Process crashed = new ProcessBuilder(catalog.toString(), "-c", onError, launcher.toString()).start();

        final String err = new String(crashed.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, crashed.waitFor(), err);
        assertTrue(err.startsWith("fencegate: the disk is full: dir=" + volume + " freeBytes="), err);
    }

    private Spawned start(final String... args) throws IOException {
        final Stream<String> all = Stream.concat(Stream.of(args), Stream.of("--dir=" + volume));
        return Spawned.start(directory, all.toArray(String[]::new));
    }

    private void remount(final String options) throws Exception {
        assertTrue(exec("mount", "-o", "remount," + options, volume.toString()));
    }

    private static int statusOf(final String url) throws IOException {
        final HttpURLConnection connection =
                (HttpURLConnection) URI.create(url).toURL().openConnection();
        try {
            return connection.getResponseCode();
        } finally {
            connection.disconnect();
        }
    }

    private static boolean exec(final String... command) throws Exception {
        return new ProcessBuilder(command).start().waitFor() == 0;
    }
}
