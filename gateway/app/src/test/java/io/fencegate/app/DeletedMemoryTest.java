package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.cluster.config.PortFinder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server whose shared memory is deleted says so and exits with 6, which its unit restarts. */
@Tag("system")
class DeletedMemoryTest {
    @TempDir
    private Path directory;

    private final List<Spawned> servers = new ArrayList<>();

    @AfterEach
    void stopServers() {
        servers.forEach(Spawned::close);
    }

    @Test
    @Tag("full")
    void upExitsAndItsRestartKeepsLeasesAndWrites() throws Exception {
        final Spawned up = ready(start("up", "--nodes=1"));
        final String ticket = call("", "acquire", "orders", "--ttl=1h").strip();
        call("before", "write", "orders", "--ticket", ticket);

        delete("fencegate-*");

        assertLost(up);
        ready(start("up", "--nodes=1"));
        call("", "renew", ticket);
        call("after", "write", "orders", "--ticket", ticket);
        assertEquals("before\nafter\n", call("", "read", "orders", "--all"));
    }

    @Test
    void aServerThatHaltsFreesItsSharedMemoryAndNoOtherServers() throws Exception {
        ready(start("driver", "--set=aeron.counters.buffer.length=1m"));
        final List<String> others = driverDirectories();
        final Spawned sequencer = ready(start("sequencer", "--nodes=1"));

        delete("fencegate-sequencer-*/images");

        assertLost(sequencer);
        assertEquals(1, others.size());
        assertEquals(others, driverDirectories());
    }

    @Test
    @Tag("full")
    void aGatewayThatHaltsLeavesItsDriverAndItsErrorLog() throws Exception {
        ready(start("driver"));
        final Spawned gateway = ready(start("gateway", "--floor=0"));

        Files.delete(directory.resolve("data/journal/writer.lock"));

        assertEquals(5, gateway.awaitExit(), gateway.err());
        assertTrue(call("", "status", "--local", "driver").matches("(?s).*driver 0 +READY.*"));
        assertTrue(call("", "stat", "gateway").contains("writer.lock"));
    }

    @Test
    void aDriverAndItsGatewayBothExit() throws Exception {
        final Spawned driver = ready(start("driver"));
        final Spawned gateway = ready(start("gateway", "--floor=0"));

        delete("fencegate-driver-*");

        assertLost(driver);
        assertLost(gateway);
    }

    @Test
    @Tag("full")
    void aSequencerExitsInBothOfItsForms() throws Exception {
        final Spawned whole = ready(start("sequencer", "--nodes=1"));
        delete("fencegate-sequencer-*");
        assertLost(whole);

        final String members = "--set=sequencer.members=localhost:" + PortFinder.inARow("localhost", 5);
        final Spawned node = ready(start("sequencer", "--node=0", members));
        delete("fencegate-node0-*");
        assertLost(node);
    }

    @Test
    @Tag("full")
    void aMemberExitsAndRejoins() throws Exception {
        final int port = PortFinder.inARow("localhost", 18);
        final String members =
                "--set=gateway.members=localhost:%d,localhost:%d,localhost:%d".formatted(port, port + 6, port + 12);
        final String replicated = "--set=journal.durability=replicated";
        for (int node = 0; node < 3; node++) {
            start("gateway", "--node=" + node, "--floor=0", members, replicated);
        }
        for (final Spawned member : servers) {
            ready(member);
        }

        delete("fencegate-gateway1-*");

        assertLost(servers.get(1));
        ready(start("gateway", "--node=1", members, replicated));
    }

    private Spawned start(final String... args) throws IOException {
        final Spawned server = Spawned.start(directory, withDirectories(args));
        servers.add(server);
        return server;
    }

    private static Spawned ready(final Spawned server) throws IOException {
        assertTrue(String.valueOf(server.line()).startsWith("READY"), server.err());
        return server;
    }

    private void delete(final String pattern) throws IOException, InterruptedException {
        final Process remove = new ProcessBuilder("sh", "-c", "rm -r " + pattern)
                .directory(directory.resolve("memory").toFile())
                .start();
        assertEquals(0, remove.waitFor());
    }

    private List<String> driverDirectories() {
        return List.of(directory.resolve("memory").toFile().list((parent, name) -> !name.contains("witness")));
    }

    private void assertLost(final Spawned server) throws IOException, InterruptedException {
        assertEquals(6, server.awaitExit(), server.err());
        assertTrue(server.err().contains("shared memory was deleted: file=" + directory), server.err());
    }

    private String call(final String input, final String... args) throws IOException {
        final InProcess command = InProcess.run(Map.of(), input, withDirectories(args));
        assertEquals(0, command.exitCode(), command.err());
        return command.out();
    }

    private String[] withDirectories(final String... args) throws IOException {
        final Path memory = Files.createDirectories(directory.resolve("memory"));
        final String segments = "--set=journal.segment.length=1m";
        final Stream<String> common =
                Stream.of("--dir=" + directory.resolve("data"), "--set=memory.directory=" + memory, segments);
        return Stream.concat(Stream.of(args), common).toArray(String[]::new);
    }
}
