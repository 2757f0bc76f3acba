package io.fencegate.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.aeron.driver.Configuration;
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
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** Compares the configured buffer length with the limit that Linux reports. No port is bound. */
@EnabledIf("isLimitVisible")
class ReceiveBuffersTest {
    private static final Path LIMIT = Path.of("/proc/sys/net/core/rmem_max");
    private static final int MIB = 1024 * 1024;

    @TempDir
    private Path directory;

    @Test
    void aNodeWithPeersAsksForTwoMebibytesWhereTheHostAllowsIt() throws IOException {
        assertEquals(Math.min(2 * MIB, hostLimit()), driverOfClusterOf(3).socketRcvbufLength());
    }

    @Test
    void aSingleNodeKeepsItsSetting() {
        assertEquals(Configuration.socketRcvbufLength(), driverOfClusterOf(1).socketRcvbufLength());
    }

    @Test
    void theHostsLimitIsNotExceeded() throws IOException {
        assumeTrue(hostLimit() < 1024 * MIB, "Linux grants less than 1 GiB, whatever the limit");
        final MediaDriver.Context context = new MediaDriver.Context().socketRcvbufLength(1024);
        ReceiveBuffers.enlarge(context, hostLimit() + MIB);
        assertEquals(hostLimit(), context.socketRcvbufLength());
    }

    @Test
    void aLongerSettingStays() {
        final MediaDriver.Context context = new MediaDriver.Context().socketRcvbufLength(8 * MIB);
        ReceiveBuffers.enlarge(context, 2 * MIB);
        assertEquals(8 * MIB, context.socketRcvbufLength());
    }

    @Test
    void aLongerSystemDefaultStays() {
        final MediaDriver.Context context = new MediaDriver.Context().socketRcvbufLength(0);
        ReceiveBuffers.enlarge(context, 1024);
        assertEquals(0, context.socketRcvbufLength());
    }

    @Test
    void aShorterSystemDefaultIsRaised() throws IOException {
        final int systemDefault;
        try (DatagramChannel channel = DatagramChannel.open()) {
            systemDefault = channel.getOption(StandardSocketOptions.SO_RCVBUF);
        }
        assumeTrue(systemDefault < hostLimit(), "the default is already the limit");
        final MediaDriver.Context context = new MediaDriver.Context().socketRcvbufLength(0);
        ReceiveBuffers.enlarge(context, systemDefault + 1);
        assertEquals(systemDefault + 1, context.socketRcvbufLength());
    }

    private MediaDriver.Context driverOfClusterOf(final int size) {
        final List<MemberAddress> members = IntStream.range(0, size)
                .map(id -> 1 + 5 * id)
                .mapToObj(port -> new MemberAddress("localhost", port, port + 1, port + 2, port + 3, port + 4))
                .toList();
        final NodeConfig config = new NodeConfig(
                new ClusterRole("gateway", "gw"),
                0,
                members,
                new StorageConfig(directory.resolve("home"), directory.resolve("aeron"), 0, MIB),
                ClusterTimings.embedded(),
                ThreadingConfig.of(IdlePolicy.WAKE),
                new MaintenanceConfig(MIB / 4, MIB, 1000, 3000, 1000, MIB));
        return new NodeContexts(config, null, null, error -> {}).driver(() -> {});
    }

    private static boolean isLimitVisible() {
        return Files.isReadable(LIMIT);
    }

    private static int hostLimit() throws IOException {
        return Integer.parseInt(Files.readAllLines(LIMIT).get(0));
    }
}
