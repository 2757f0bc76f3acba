package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.cluster.config.MemberAddress;
import io.fencegate.replica.MemberConfig;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** No other program can take a port that {@code up} has chosen, not even one that a node has yet to bind. */
@Tag("system")
@Tag("full")
@Timeout(300)
class ChosenPortsTest {
    @TempDir
    private Path directory;

    @Test
    void anotherProgramCannotTakeAnyPortOfANodeOrMember() throws IOException {
        final String dir = directory.resolve("system").toString();
        try (Spawned up = Spawned.start(directory, "up", "--dir", dir, "--nodes", "1", "--gateways", "3")) {
            final String ready = String.valueOf(up.line());
            assertTrue(ready.startsWith("READY"), up.err());
            final List<Integer> nodes = ports(ready, "endpoints=0=localhost:");
            final List<Integer> members = ports(ready, "endpoint=localhost:");
            assertEquals(List.of(1, 3), List.of(nodes.size(), members.size()), ready);

            nodes.forEach(first -> assertTaken(first, MemberAddress.PORTS));
            members.forEach(first -> assertTaken(first, MemberConfig.PORTS));
        }
    }

    private static List<Integer> ports(final String ready, final String prefix) {
        return Pattern.compile(prefix + "(\\d+)")
                .matcher(ready)
                .results()
                .map(port -> Integer.valueOf(port.group(1)))
                .toList();
    }

    private static void assertTaken(final int first, final int count) {
        for (int port = first; port < first + count; port++) {
            final InetSocketAddress address = new InetSocketAddress("localhost", port);
            assertThrows(BindException.class, () -> new DatagramSocket(address).close(), address::toString);
        }
    }
}
