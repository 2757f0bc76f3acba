package io.fencegate.assembly.embedded;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.plan.Plan;
import io.fencegate.assembly.plan.Preset;
import io.fencegate.core.fence.IssuerRule;
import io.fencegate.journal.Floor;
import io.fencegate.storage.FenceLimits;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The settings of embedded servers. They depend on no file, environment variable or system property. */
public final class EmbeddedSettings {
    private static final String ORIGIN = "embedded";

    private EmbeddedSettings() {}

    /** Returns the plan of servers that keep all files in a directory. Each start assumes that no fence is lost. */
    public static Plan plan(
            final Path directory, final IssuerRule issuer, final int nodeCount, final int gatewayCount) {
        final Configuration configuration = of(issuer)
                .with(
                        Map.of(
                                Settings.MEMORY_DIRECTORY,
                                        directory.toAbsolutePath().toString(),
                                Settings.SEQUENCER_NODES, Integer.toString(nodeCount),
                                Settings.GATEWAY_NODES, Integer.toString(gatewayCount)),
                        ORIGIN);
        return Plan.of(Preset.EMBEDDED, configuration, directory).withFloor(Floor.NOTHING_LOST, false);
    }

    /** Returns the defaults, changed for servers that live for seconds on a machine that they share. */
    static Configuration of(final IssuerRule issuer) {
        return Configuration.of(Settings.own(), List.of())
                .with(
                        Map.of(
                                Settings.TOKENS_ISSUER, issuer.toString(),
                                Settings.THREADS_IDLE, "wake",
                                Settings.JOURNAL_DURABILITY, "process",
                                Settings.SEQUENCER_DURABILITY, "process",
                                Settings.JOURNAL_SEGMENT_LENGTH, "8m",
                                Settings.JOURNAL_FREE_FLOOR, "0",
                                Settings.JOURNAL_CEILING_HEADROOM, "0",
                                Settings.FENCES_CAPACITY, Integer.toString(FenceLimits.DEFAULT.resourcesMax()),
                                Settings.FENCES_NAMES_LENGTH, Long.toString(FenceLimits.DEFAULT.nameBytesMax()),
                                // As long as an embedded sequencer's, so that a pause of the JVM causes no election.
                                Settings.CLUSTER_LEADER_TIMEOUT, "2s"),
                        ORIGIN);
    }

    /** Returns a copy in which a single gateway also serves over UDP, on {@code port} and the next port. */
    public static Configuration withUdp(final Configuration configuration, final String host, final int port) {
        return configuration.with(
                Map.of(
                        Settings.GATEWAY_UDP_REQUESTS, host + ":" + port,
                        Settings.GATEWAY_UDP_RESPONSES, host + ":" + (port + 1)),
                ORIGIN);
    }
}
