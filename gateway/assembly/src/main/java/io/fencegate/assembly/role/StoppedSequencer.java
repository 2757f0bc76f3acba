package io.fencegate.assembly.role;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.directory.LayoutCheck;
import io.fencegate.assembly.directory.PartitionDirectories;
import io.fencegate.assembly.plan.Plan;
import io.fencegate.assembly.plan.Preset;
import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.secret.SealKeyFile;
import io.fencegate.cluster.config.Topology;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** Runs the sequencer of a stopped {@code up} for one command. */
public final class StoppedSequencer {
    private StoppedSequencer() {}

    /**
     * Returns whether a data directory has the whole sequencer of an {@code up}, and the settings name no other. The
     * endpoints that a killed {@code up} leaves behind do not count.
     */
    public static boolean isIn(final Configuration configuration, final Path directory) {
        final boolean isNamed =
                !configuration.get(Settings.CLIENT_SEQUENCER_ENDPOINTS).isEmpty()
                        && !configuration
                                .origin(Settings.CLIENT_SEQUENCER_ENDPOINTS)
                                .contains(DataDirectory.endpointsFile(directory).toString());
        return !isNamed && DataDirectory.hadJournal(directory) && nodes(directory) % 2 == 1;
    }

    /** Returns whether a data directory has the seal key of an {@code up} but no sequencer, and the settings name none. */
    public static boolean isLost(final Configuration configuration, final Path directory) {
        return configuration.get(Settings.SEQUENCER_MEMBERS).isEmpty()
                && configuration.get(Settings.CLIENT_SEQUENCER_ENDPOINTS).isEmpty()
                && Files.exists(DataDirectory.sealKey(directory))
                && nodes(directory) == 0;
    }

    /** Returns whether {@code sequencer.members} lists the nodes of the {@code up} that a directory belongs to. */
    public static boolean hasAllMembers(final Configuration configuration, final Path directory) {
        final int members = configuration.get(Settings.SEQUENCER_MEMBERS).size();
        if (members == 0) {
            return false;
        }
        final Path outer = PartitionDirectories.outerOf(directory);
        return DataDirectory.hadJournal(outer) && nodes(outer) == members;
    }

    /** Starts the data directory's sequencer, and returns a configuration with which a client reaches it. */
    public static Configuration launch(
            final Configuration configuration, final Path directory, final Components components) {
        components.add(DataDirectory.lock(directory, "up"));
        final SealKeyFile keys = SealKeyFile.configured(configuration)
                .orElseGet(() -> new SealKeyFile(DataDirectory.sealKey(directory)));
        final Plan plan = Plan.of(
                Preset.SEQUENCER,
                configuration.with(
                        Map.of(Settings.SEQUENCER_NODES, Long.toString(nodes(directory))), "the data directory"),
                directory);
        LayoutCheck.require(plan);
        final Sequencers sequencer = new Sequencers(
                plan, Optional.of(keys), () -> new Creation(directory).obstacle(plan), Topology.FIXED, components);
        sequencer.start();
        sequencer.awaitReady();
        final String endpoints = sequencer.ingressEndpoints();
        return configuration.with(
                Map.of(Settings.CLIENT_SEQUENCER_ENDPOINTS, endpoints, Settings.CLIENT_AERON_DIRECTORY, ""),
                "the local sequencer");
    }

    private static long nodes(final Path directory) {
        return NodeGuard.nodesIn(DataDirectory.sequencer(directory)).stream()
                .filter(Files::isDirectory)
                .count();
    }
}
