package io.fencegate.assembly.directory;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.config.Source;
import io.fencegate.assembly.plan.Plan;
import io.fencegate.assembly.plan.Preset;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.replica.MemberConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a plan asks of a data directory. */
class LayoutCheckTest {
    @Test
    void aSingleGatewayIsRefusedAMembersDirectoryAlsoWithItsSettings(@TempDir final Path directory) throws IOException {
        Files.createDirectories(MemberConfig.journalOf(GatewayDirectory.member(directory, 0)));
        final Configuration replicated = Configuration.of(
                Settings.own(), List.of(Source.texts("test", List.of("journal.durability=replicated"))));
        final Plan single = Plan.of(Preset.GATEWAY, replicated, directory);

        LayoutCheck.require(single.withNode(0));
        final String message = assertThrows(AssemblyException.class, () -> LayoutCheck.require(single))
                .getMessage();

        assertTrue(message.contains("holds a replicated gateway"), message);
    }
}
