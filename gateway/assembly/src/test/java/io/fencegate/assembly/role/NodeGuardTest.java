package io.fencegate.assembly.role;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.assembly.FakeStatusPort;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Setting;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.plan.Plan;
import io.fencegate.assembly.plan.Preset;
import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.RecordingListener;
import io.fencegate.assembly.secret.SealKeyFile;
import io.fencegate.client.connection.address.StatusReport;
import io.fencegate.cluster.config.PortFinder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** When a sequencer node's directory may start. */
class NodeGuardTest {
    private final Components components = new Components(() -> false, new RecordingListener());

    @TempDir
    private Path node;

    private NodeGuard guard;
    private Path origin;
    private Path copy;

    @BeforeEach
    void startAndCopy() throws IOException {
        Files.createDirectory(node.resolve("archive"));
        guard = new NodeGuard(List.of(node), NodeGuard.RESTORE);
        guard.keepOriginal(components);
        origin = node.resolve("writer.origin");
        copy = Files.copy(origin, node.resolve("copy"));
    }

    @Test
    void aStopKeepsTheOriginalAndOutdatesItsEarlierContents() throws IOException {
        components.close();
        assertDoesNotThrow(this::start);

        Files.write(origin, Files.readAllBytes(copy));

        assertIsCopy();
    }

    @Test
    void aCopyThatReplacesTheDirectoryOfARunningNodeStaysACopy() throws IOException {
        Files.move(copy, origin, StandardCopyOption.ATOMIC_MOVE);

        components.close();

        assertIsCopy();
    }

    @ParameterizedTest
    @EnumSource
    void aCopyOfASeparateRoleStartsOnlyWhenAPeerProvesThatItServes(final MemberAddresses cluster) throws IOException {
        Files.move(copy, origin, StandardCopyOption.ATOMIC_MOVE);
        final int port = PortFinder.inARow("127.0.0.1", 12);
        final String members = "127.0.0.1:" + port + ",127.0.0.1:" + (port + 6);
        final byte[] ready = new StatusReport(Map.of(), List.of(Map.of("role", cluster.role(), "state", "READY")))
                .format()
                .getBytes(StandardCharsets.US_ASCII);
        final Plan own = separateRole(members, "own");
        final Runnable startOnce = () -> guard.awaitStart(
                own.withNode(0), cluster, () -> "", new Components(() -> true, new RecordingListener()));

        try (components) {
            try (Components stranger = new Components(() -> false, new RecordingListener())) {
                FakeStatusPort.serve(port + 6, () -> ready, stranger);
                cluster.serveReports(separateRole(members, "foreign").withNode(1), () -> ready, stranger);
                assertThrows(Components.StoppedException.class, startOnce::run);
            }
            cluster.serveReports(own.withNode(1), () -> ready, components);
            assertDoesNotThrow(startOnce::run);
        }
    }

    private Plan separateRole(final String members, final String key) {
        SealKeyFile.create(node.resolve(key));
        final Map<Setting<?>, String> settings = Map.of(
                Settings.SEAL_KEY_FILE, node.resolve(key).toString(),
                Settings.SEQUENCER_MEMBERS, members,
                Settings.GATEWAY_MEMBERS, members);
        return Plan.of(
                Preset.SEQUENCER, Configuration.of(Settings.all(), List.of()).with(settings, "test"), node);
    }

    private void start() {
        final Plan plan = Plan.of(Preset.SEQUENCER, Configuration.of(Settings.own(), List.of()), node);
        guard.awaitStart(
                plan, MemberAddresses.SEQUENCER, () -> "", new Components(() -> false, new RecordingListener()));
    }

    private void assertIsCopy() {
        final String message =
                assertThrows(AssemblyException.class, this::start).getMessage();
        assertTrue(message.startsWith("this directory is a copy"), message);
    }
}
