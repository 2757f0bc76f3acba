package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.cluster.config.PortFinder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The ports, directories and secret file of a test that runs several {@code fencegate server} hosts. */
abstract class HostFixture {
    static final int PORTS_APART = 6;
    private static final int PORTS = 54;

    @RegisterExtension
    final SpawnedServers servers = new SpawnedServers();

    final int port = PortFinder.inARow("127.0.0.1", PORTS);

    @TempDir
    Path directory;

    /** A host that is killed for good leaves its media drivers' files here. */
    @TempDir
    Path memory;

    String secret;

    @BeforeEach
    void createSecret() {
        secret = directory.resolve("secret").toString();
        assertEquals(0, InProcess.run("server", "secret", secret).exitCode());
    }

    static Spawned awaitReady(final Spawned server) throws IOException {
        assertTrue(String.valueOf(server.line()).startsWith("READY "), server.err());
        return server;
    }

    /** Returns the hosts' addresses as a list of members. */
    String list(final int... hosts) {
        return IntStream.of(hosts)
                .mapToObj(host -> "127.0.0.1:" + (port + host * PORTS_APART))
                .collect(Collectors.joining(","));
    }

    Path dataOf(final int host) {
        return directory.resolve("host" + host);
    }
}
