package io.fencegate.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import io.aeron.driver.MediaDriver;
import io.fencegate.cluster.config.ClusterRole;
import io.fencegate.cluster.config.ClusterTimings;
import io.fencegate.cluster.config.IdlePolicy;
import io.fencegate.cluster.config.MaintenanceConfig;
import io.fencegate.cluster.config.MemberAddress;
import io.fencegate.cluster.config.NodeConfig;
import io.fencegate.cluster.config.StorageConfig;
import io.fencegate.cluster.config.ThreadingConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The channels of a node with peers. No port is bound. */
class NodeContextsTest {
    @TempDir
    private Path directory;

    /** A leader is not woken for flow control, so a window that shrinks at each loss makes a copy take minutes. */
    @Test
    void aCopyHasAFixedWindowThatFitsTheReceiveBuffer() {
        final NodeConfig config = firstOfThree();
        try (NodeDirectories directories = NodeDirectories.open(config)) {
            final NodeContexts contexts = new NodeContexts(config, directories, null, error -> {});
            final MediaDriver.Context driver = contexts.driver(() -> {});

            final ChannelUri copy = ChannelUri.parse(contexts.copy(() -> {}).catchupChannel());

            assertNull(copy.get(CommonContext.CONGESTION_CONTROL_PARAM_NAME));
            assertEquals(
                    Integer.toString(driver.socketRcvbufLength()),
                    copy.get(CommonContext.RECEIVER_WINDOW_LENGTH_PARAM_NAME));
        }
    }

    /** Linux holds up to 208 KiB for each host that does not respond to ARP, and two of five may be down. */
    @Test
    void theLogsSendBufferHasRoomBesideTheDatagramsForDeadHosts() {
        final NodeConfig config = firstOfThree();
        try (NodeDirectories directories = NodeDirectories.open(config)) {
            final NodeContexts contexts = new NodeContexts(config, directories, null, error -> {});

            final ChannelUri log =
                    ChannelUri.parse(contexts.consensusModule(() -> {}).logChannel());

            assertTrue(Integer.parseInt(log.get(CommonContext.SOCKET_SNDBUF_PARAM_NAME, "0")) > 2 * 208 * 1024);
        }
    }

    @Test
    void otherUsersCannotReadTheLog() throws IOException {
        final NodeConfig config = firstOfThree();
        final Path node = Files.createDirectories(config.storage().directory());
        Files.setPosixFilePermissions(node, PosixFilePermissions.fromString("rwxr-xr-x"));

        NodeDirectories.open(config).close();

        assertEquals("rwxr-x---", PosixFilePermissions.toString(Files.getPosixFilePermissions(node)));
    }

    private NodeConfig firstOfThree() {
        final List<MemberAddress> members = IntStream.of(1, 6, 11)
                .mapToObj(port -> new MemberAddress("localhost", port, port + 1, port + 2, port + 3, port + 4))
                .toList();
        return new NodeConfig(
                new ClusterRole("gateway", "gw"),
                0,
                members,
                new StorageConfig(directory.resolve("home"), directory.resolve("aeron"), 0, 1 << 20),
                ClusterTimings.embedded(),
                ThreadingConfig.of(IdlePolicy.WAKE),
                MaintenanceConfig.DEFAULT);
    }
}
