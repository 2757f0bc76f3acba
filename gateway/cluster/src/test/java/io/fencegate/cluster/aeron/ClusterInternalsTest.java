package io.fencegate.cluster.aeron;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.cluster.NodeLauncher;
import io.fencegate.cluster.config.ClusterRole;
import io.fencegate.cluster.config.ClusterTimings;
import io.fencegate.cluster.config.IdlePolicy;
import io.fencegate.cluster.config.MaintenanceConfig;
import io.fencegate.cluster.config.MemberAddress;
import io.fencegate.cluster.config.NodeConfig;
import io.fencegate.cluster.config.StorageConfig;
import io.fencegate.cluster.config.ThreadingConfig;
import io.fencegate.testsupport.ChangedLibrary;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node on an Aeron that lacks a private member. Most would otherwise be missed only in an election or after a fault. */
class ClusterInternalsTest {
    private static final int SEGMENT = 1 << 20;

    /** Takes a node's first step, which opens its directories and binds no port. */
    public static final class Start implements Consumer<Path> {
        @Override
        public void accept(final Path directory) {
            final NodeConfig config = new NodeConfig(
                    new ClusterRole("gateway", "gw"),
                    0,
                    List.of(new MemberAddress("localhost", 1, 2, 3, 4, 5)),
                    new StorageConfig(directory.resolve("home"), directory.resolve("aeron"), 0, SEGMENT),
                    ClusterTimings.embedded(),
                    ThreadingConfig.of(IdlePolicy.WAKE),
                    new MaintenanceConfig(SEGMENT / 4, SEGMENT, 1000, 3000, 1000, SEGMENT));
            new NodeLauncher(List.of(config)).close();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "io.aeron.cluster.Election.logReplay",
                "io.aeron.cluster.Election.handleError",
                "io.aeron.FragmentAssembler.delegate",
                "io.aeron.driver.DataPacketDispatcher.removeByState"
            })
    @SuppressWarnings("unchecked")
    void aMissingMemberStopsTheStartBeforeAnyFileIsCreated(final String member, @TempDir final Path directory)
            throws ReflectiveOperationException {
        final Consumer<Path> start = new ChangedLibrary(member).create(Start.class, Consumer.class);

        final String message = assertThrows(IllegalStateException.class, () -> start.accept(directory))
                .getMessage();

        assertTrue(message.contains("missing=[" + member + " "), message);
        assertArrayEquals(new String[0], directory.toFile().list());
    }
}
