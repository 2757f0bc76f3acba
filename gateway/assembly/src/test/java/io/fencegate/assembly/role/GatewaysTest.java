package io.fencegate.assembly.role;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.config.Source;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.core.grant.SealKey;
import io.fencegate.journal.Floor;
import io.fencegate.storage.GatewayConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a gateway is told is what the settings say. */
class GatewaysTest {
    @TempDir
    private Path directory;

    @Test
    void theSettingLimitsTheSessions() {
        final Configuration configuration = Configuration.of(
                Settings.all(), List.of(new Source("test", Map.of(Settings.GATEWAY_SESSIONS.name(), "7"))));

        final GatewayConfig config = Gateways.config(configuration, Path.of("state"), "driver", SealKey.Source.of());

        assertEquals(7, config.sessions().sessionsMax());
    }

    @ParameterizedTest(name = "the journal has a folder of its own: {0}")
    @ValueSource(booleans = {false, true})
    void onlyASystemThatNeverHadAJournalBeginsOneUnasked(final boolean isElsewhere) throws IOException {
        final Path system = Files.createDirectory(directory.resolve("system"));
        final Path journal = isElsewhere ? directory.resolve("volume/journal") : system.resolve("journal");
        final Configuration configuration = Configuration.of(
                Settings.all(),
                List.of(new Source(
                        "test",
                        isElsewhere ? Map.of(Settings.JOURNAL_DIRECTORY.name(), journal.toString()) : Map.of())));
        final Supplier<Floor> floor = () -> Gateways.floorOf(configuration, system, Floor.NOT_GIVEN);

        assertEquals(Floor.NOTHING_LOST, floor.get(), "a new system");
        assertTrue(Files.isDirectory(journal));
        Files.createDirectory(system.resolve("sequencer"));
        assertEquals(Floor.NOTHING_LOST, floor.get(), "its first start ended before there was a journal");
        Files.delete(journal);
        assertEquals(Floor.NOT_GIVEN, floor.get(), "its folder is gone");
        Files.createDirectory(journal);
        DataDirectory.markJournal(system);
        DataDirectory.markJournal(system);
        assertEquals(Floor.NOT_GIVEN, floor.get(), "its folder is empty, as where no volume is mounted");
        assertEquals(new Floor(7), Gateways.floorOf(configuration, system, new Floor(7)));
    }

    @Test
    void aFolderThatIsNoJournalIsAWrongSetting() throws IOException {
        Files.createDirectories(directory.resolve("sequencer"));
        Files.createFile(Files.createDirectory(directory.resolve("journal")).resolve("letter.txt"));
        final Configuration configuration = Configuration.of(Settings.all(), List.of());
        final AssemblyException refused = assertThrows(
                AssemblyException.class, () -> Gateways.floorOf(configuration, directory, Floor.NOT_GIVEN));
        assertEquals(FailureKind.INVALID, refused.kind());
        assertTrue(refused.getMessage().contains("letter.txt"), refused.getMessage());
    }

    @Test
    void moreSessionsThanTheHeapHoldsAreRefusedWithBothNumbers() {
        Gateways.requireHeap(1024, 128 << 20);
        Gateways.requireHeap(2048, 512 << 20);
        final AssemblyException refused =
                assertThrows(AssemblyException.class, () -> Gateways.requireHeap(4096, 512 << 20));
        assertEquals(FailureKind.INVALID, refused.kind());
        assertTrue(refused.getMessage().contains("needed=512m heap=512m"), refused.getMessage());
    }
}
