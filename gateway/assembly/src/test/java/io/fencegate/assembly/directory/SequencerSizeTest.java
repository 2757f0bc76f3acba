package io.fencegate.assembly.directory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.fencegate.assembly.config.ClusterSize;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.config.Source;
import io.fencegate.assembly.plan.Plan;
import io.fencegate.assembly.plan.Preset;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.cluster.membership.Membership;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How many sequencer nodes {@code up} starts in a directory. */
class SequencerSizeTest {
    @TempDir
    private Path directory;

    @Test
    void aNewDirectoryGetsOneUnlessTheSettingsSayOtherwise() {
        assertEquals(1, start());
        assertEquals(3, start("sequencer.nodes=3"));
    }

    @ParameterizedTest
    @CsvSource({"0, 1", "0, 3", "2, 3", "4, 5"})
    void anyRemainingNodeKeepsTheCount(final int node, final int nodes) {
        Membership.empty(node, nodes).write(clusterOf(node));

        assertEquals(nodes, start());
    }

    @Test
    void aSettingThatContradictsTheDirectoryIsRefused() {
        Membership.empty(0, 3).write(clusterOf(0));

        assertThrows(AssemblyException.class, () -> start("sequencer.nodes=1"));
    }

    @Test
    void aRemainingNodeWithoutItsMembershipIsNotReplacedByAnEmptyOne() throws IOException {
        Files.createDirectories(clusterOf(2));

        assertThrows(AssemblyException.class, this::start);
    }

    @Test
    void aDamagedMembershipIsReportedByTheStart() throws IOException {
        Files.writeString(Files.createDirectories(clusterOf(0)).resolve(Membership.FILE_NAME), "damaged");

        assertEquals(3, choose());
        assertEquals(
                FailureKind.DAMAGED,
                assertThrows(AssemblyException.class, this::start).kind());
    }

    private int start(final String... settings) {
        final int nodes = choose(settings);
        final Configuration chosen =
                Configuration.of(Settings.own(), List.of(Source.texts("test", List.of("sequencer.nodes=" + nodes))));
        LayoutCheck.require(Plan.of(Preset.UP, chosen, directory));
        return nodes;
    }

    private int choose(final String... settings) {
        final Configuration given = Configuration.of(Settings.own(), List.of(Source.texts("test", List.of(settings))));
        return SequencerSize.withDefault(given, directory, ClusterSize.ONE)
                .get(Settings.SEQUENCER_NODES)
                .count();
    }

    private Path clusterOf(final int node) {
        return DataDirectory.sequencer(directory).resolve("node" + node + "/cluster");
    }
}
