package io.fencegate.assembly.role;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.plan.Plan;
import io.fencegate.assembly.plan.Preset;
import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.RecordingListener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
