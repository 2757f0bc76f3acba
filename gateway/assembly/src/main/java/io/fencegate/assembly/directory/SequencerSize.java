package io.fencegate.assembly.directory;

import io.fencegate.assembly.config.ClusterSize;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.cluster.integrity.CorruptFileException;
import io.fencegate.cluster.membership.Membership;
import io.fencegate.sequencer.SequencerNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The number of nodes of a sequencer that runs in one process. It is fixed when the sequencer is created. */
public final class SequencerSize {
    private SequencerSize() {}

    /**
     * Returns the configuration with the number of nodes that a data directory has, unless the settings choose one.
     *
     * @param ofNew the number for a directory without a sequencer
     */
    public static Configuration withDefault(
            final Configuration configuration, final Path directory, final ClusterSize ofNew) {
        if (!configuration.origin(Settings.SEQUENCER_NODES).equals(Configuration.DEFAULT_ORIGIN)
                || !configuration.get(Settings.SEQUENCER_MEMBERS).isEmpty()) {
            return configuration;
        }
        final Path state = DataDirectory.sequencer(directory);
        final int stored;
        try {
            stored = storedIn(directory);
        } catch (final AssemblyException reportedByTheStart) {
            return configuration;
        }
        if (stored == 0) {
            return with(configuration, ofNew.count(), Configuration.DEFAULT_ORIGIN);
        }
        // Without its membership file, the last remaining node of three must not pass for a sequencer of one.
        final boolean isValid = stored == 1 ? Files.isDirectory(state.resolve("node0")) : stored == 3 || stored == 5;
        return isValid ? with(configuration, stored, "the data directory") : configuration;
    }

    private static Configuration with(final Configuration configuration, final int nodes, final String origin) {
        return configuration.with(Map.of(Settings.SEQUENCER_NODES, Integer.toString(nodes)), origin);
    }

    /** Returns 0 if the data directory has no node. */
    static int storedIn(final Path data) {
        final Path directory = DataDirectory.sequencer(data);
        if (!Files.isDirectory(directory)) {
            return 0;
        }
        try (Stream<Path> entries = Files.list(directory)) {
            final List<Path> found = entries.filter(
                            entry -> entry.getFileName().toString().matches("node\\d"))
                    .toList();
            // A damaged node's directory may have been moved away; the others know the cluster's size.
            return found.stream()
                    .map(node -> Membership.read(node.resolve("cluster")))
                    .filter(Objects::nonNull)
                    .map(Membership::members)
                    .findFirst()
                    .orElse(found.size());
        } catch (final CorruptFileException damaged) {
            throw new AssemblyException(FailureKind.DAMAGED, SequencerNode.describe(damaged));
        } catch (final IOException | UncheckedIOException unreadable) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    "cannot read the directory: dir=" + directory + " reason=" + unreadable.getMessage());
        }
    }
}
