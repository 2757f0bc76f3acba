package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fencegate.testsupport.Jvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The product as separate processes: in a container's shared memory, under other users, and through clock steps. */
@Tag("full")
class HostsTest {
    @TempDir
    Path directory;

    private String classPath = System.getProperty("java.class.path");

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void theNodesAndTheirClientsFit64Megabytes(final int nodes) throws Exception {
        assumeTrue(succeeds("unshare -m nsenter -V"), "SKIPPED: needs a mount namespace");
        final String mount = "mount -t tmpfs -o size=64m shm /dev/shm && exec \"$@\"";
        try (Spawned up = start(List.of("unshare", "-m", "sh", "-c", mount, "sh"), "up", "--nodes=" + nodes)) {
            awaitReady(up);
            final List<String> inside = List.of("nsenter", "-m", "-t", Long.toString(up.pid()));
            write(inside);
            run(inside, "status", "--local", "sequencer");

            // Each further driver there would take the place of a partition's.
            try (Stream<Path> entries = Files.list(Path.of("/proc/" + up.pid() + "/root/dev/shm"))) {
                assertEquals(
                        1,
                        entries.filter(entry -> Files.exists(entry.resolve("cnc.dat")))
                                .count());
            }
            assertFalse(up.err().contains("going on without the registry"), up.err());
        }
    }

    @Test
    void aMemberOfTheGroupWritesAndAnotherUserLearnsWhyNot() throws Exception {
        assumeTrue(
                succeeds("setpriv --reuid 54321 --regid 54321 --clear-groups true"), "SKIPPED: needs root and setpriv");
        copyClassPath();
        try (Spawned up = start(List.of(), "up", "--nodes", "1", "--set", "driver.group=54320")) {
            awaitReady(up);
            write(user("--groups=54320"));
            try (Spawned stranger = start(user("--clear-groups"), "leases", "--timeout", "1s")) {
                assertEquals(3, stranger.awaitExit(), stranger.err());
                assertTrue(stranger.err().contains("Permission denied"), stranger.err());
                assertTrue(stranger.err().contains("group=54320"), stranger.err());
            }
        }
    }

    @Test
    void theSystemServesThroughClockSteps() throws Exception {
        final Optional<Path> library = Stream.of("x86_64", "aarch64")
                .map(arch -> Path.of("/usr/lib", arch + "-linux-gnu/faketime/libfaketimeMT.so.1"))
                .filter(Files::exists)
                .findAny();
        assumeTrue(library.isPresent(), "SKIPPED: needs libfaketime");
        final Path offset = Files.writeString(directory.resolve("offset"), "+0");
        final List<String> faked = List.of(
                "env",
                "LD_PRELOAD=" + library.get(),
                "FAKETIME_TIMESTAMP_FILE=" + offset,
                "FAKETIME_CACHE_DURATION=1",
                "FAKETIME_DONT_FAKE_MONOTONIC=1",
                "FAKETIME_FORCE_MONOTONIC_FIX=0");
        try (Spawned up = start(faked, "up", "--nodes", "1")) {
            awaitReady(up);
            for (final String step : List.of("+30", "-3600")) {
                Files.move(Files.writeString(directory.resolve("next"), step), offset, StandardCopyOption.ATOMIC_MOVE);
                run(faked, "status", "--local", "sequencer");
                write(faked);
            }
            up.terminate();
            assertEquals(0, up.awaitExit(), up.err());
        }
    }

    private void write(final List<String> wrapper) throws Exception {
        final String resource = "r" + System.nanoTime();
        run(
                wrapper,
                "write",
                resource,
                "--ticket",
                run(wrapper, "acquire", resource),
                "--file",
                Files.writeString(directory.resolve("payload"), "hello").toString());
    }

    private String run(final List<String> wrapper, final String... args) throws Exception {
        try (Spawned command = start(wrapper, args)) {
            assertEquals(0, command.awaitExit(), command.err());
            return command.line();
        }
    }

    private Spawned start(final List<String> wrapper, final String... args) throws IOException {
        final Stream<String> system =
                Stream.of("--dir", directory.resolve("system").toString());
        return Spawned.startUnder(
                wrapper,
                Jvm.command(classPath, Fencegate.class, List.of()),
                directory,
                Map.of(),
                Stream.concat(Stream.of(args), system).toArray(String[]::new));
    }

    /** Another user may be unable to read the build's files. */
    private void copyClassPath() throws Exception {
        final List<String> copies = new ArrayList<>();
        for (final String entry : classPath.split(":")) {
            final Path copy =
                    directory.resolve(copies.size() + "-" + Path.of(entry).getFileName());
            assertTrue(succeeds("cp -r '" + entry + "' '" + copy + "'"), entry);
            copies.add(copy.toString());
        }
        assertTrue(succeeds("chmod -R a+rX '" + directory + "'"));
        classPath = String.join(":", copies);
    }

    private static void awaitReady(final Spawned up) throws IOException {
        assertTrue(String.valueOf(up.line()).startsWith("READY"), up.err());
    }

    private static List<String> user(final String groups) {
        return List.of("setpriv", "--reuid=54321", "--regid=54321", groups);
    }

    private static boolean succeeds(final String script) throws Exception {
        return new ProcessBuilder("sh", "-c", script).start().waitFor() == 0;
    }
}
