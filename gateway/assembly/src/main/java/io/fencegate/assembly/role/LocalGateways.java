package io.fencegate.assembly.role;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Setting;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.config.ThreadsMode;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.directory.GatewayDirectory;
import io.fencegate.assembly.directory.PartitionDirectories;
import io.fencegate.assembly.driver.Drivers;
import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.assembly.secret.SealKeyFile;
import io.fencegate.cluster.config.PortReservation;
import io.fencegate.core.grant.Partition;
import io.fencegate.journal.Floor;
import io.fencegate.replica.MemberConfig;
import io.fencegate.storage.Gateway;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.StringJoiner;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * The gateways that {@code up} runs: one for each partition, single or replicated. With several partitions, each has
 * its own data directory.
 *
 * <p>Runs on the main thread.
 */
public final class LocalGateways {
    private static final String HOST = "localhost";
    private static final String ORIGIN = "--partitions";

    /** Settings whose value cannot be shared by several gateways. */
    private static final List<Setting<?>> OF_ONE_GATEWAY = List.of(
            Settings.JOURNAL_DIRECTORY,
            Settings.GATEWAY_UDP_REQUESTS,
            Settings.GATEWAY_MEMBERS,
            Settings.GATEWAY_PARTITION,
            Settings.THREADS_CORES,
            Settings.DRIVER_CORES);

    private final List<Planned> planned = new ArrayList<>();
    private final Path directory;
    private final Components components;

    /** A validated gateway that is not launched yet; {@code members} is null for a single gateway. */
    private record Planned(Configuration configuration, Path directory, GatewayMembers members, Floor floor) {}

    /**
     * Validates the settings and the data directory, and reserves ports. Starts nothing. Call it before the sequencer
     * starts.
     *
     * @param floor the operator's token floor, for every partition
     * @param replaces whether a lost partition starts without its data
     * @param components releases the reserved ports, and closes the gateways
     */
    public LocalGateways(
            final Configuration configuration,
            final Path directory,
            final Floor floor,
            final boolean replaces,
            final Components components) {
        this.components = components;
        this.directory = directory;
        final int count = configuration.get(Settings.GATEWAY_PARTITIONS);
        PartitionDirectories.requireCount(configuration, directory, count);
        if (count > 1 || Settings.isReplicated(configuration)) {
            OwnAddress.warnIfIgnored(configuration, "the gateways", components.listener());
        }
        if (count == 1) {
            planned.add(plan(configuration, directory, floor));
            return;
        }
        requireNoSettingOfOne(configuration);
        final boolean hasRestored = IntStream.range(0, count)
                .anyMatch(index -> Files.exists(
                        DataDirectory.journalOf(configuration, PartitionDirectories.of(directory, index))));
        final boolean isNew = !hasRestored
                && !DataDirectory.hadJournal(directory)
                && Files.notExists(DataDirectory.sequencer(directory));
        PartitionDirectories.mark(directory, count);
        for (int index = 0; index < count; index++) {
            final Path own = PartitionDirectories.of(directory, index);
            // Each partition is validated on its own, so a lost directory would otherwise look like a new one.
            if (!isNew && Files.notExists(own) && !floor.isGiven() && !replaces) {
                throw new AssemblyException(
                        FailureKind.INVALID,
                        "a partition's directory is missing, and with it its fences: dir=" + own
                                + "; restore it, or start once with --replace to go on without its data");
            }
            planned.add(plan(configurationOf(configuration, new Partition(index, count)), own, floor));
        }
    }

    /**
     * Starts the gateways, and returns the channel for clients.
     *
     * @param aeronDirectory the directory of the shared media driver
     * @param keys the seal keys; empty if tokens are external
     * @param checks of each gateway's directory
     * @param placement places the threads of gateway members
     */
    public String launch(
            final String aeronDirectory,
            final Optional<SealKeyFile> keys,
            final ServerChecks checks,
            final UnaryOperator<MemberConfig> placement) {
        final StringJoiner channels = new StringJoiner(";");
        for (final Planned gateway : planned) {
            if (gateway.members() == null) {
                channels.add(launchSingle(gateway, aeronDirectory, keys, checks));
            } else {
                channels.add(gateway.members().launch(keys, gateway.floor(), checks, placement, components));
                GatewayDirectory.mark(gateway.directory(), gateway.members().count());
            }
            DataDirectory.markJournal(gateway.directory());
        }
        DataDirectory.markJournal(directory);
        return channels.toString();
    }

    /** A media driver serves one gateway, so a partition gets its own and is reached over UDP. */
    private String launchSingle(
            final Planned gateway,
            final String sharedDriver,
            final Optional<SealKeyFile> keys,
            final ServerChecks checks) {
        final Configuration configuration = gateway.configuration();
        final boolean isOnly = planned.size() == 1;
        final String driver = isOnly
                ? sharedDriver
                : Drivers.launch(configuration, gateway.directory(), components).aeronDirectoryName();
        final Floor floor = checks.beforeStart(configuration, gateway.directory(), List.of(), gateway.floor());
        final Gateway launched = Gateways.launch(
                checks.withSequencer(configuration), gateway.directory(), driver, keys, floor, components);
        checks.onStarted(
                configuration, gateway.directory(), OptionalInt.empty(), launched::position, launched::fenceHighest);
        Gateways.report(launched, configuration, keys.isPresent(), components.listener());
        return isOnly
                ? Gateways.CHANNEL
                : "aeron:udp?endpoint=" + configuration.text(Settings.GATEWAY_UDP_REQUESTS) + "|control="
                        + configuration.text(Settings.GATEWAY_UDP_RESPONSES);
    }

    private Planned plan(final Configuration configuration, final Path own, final Floor floor) {
        if (Settings.isReplicated(configuration)) {
            final GatewayMembers members = GatewayMembers.all(configuration, own, components);
            return new Planned(configuration, own, members, GatewayDirectory.floorOf(own, floor));
        }
        GatewayDirectory.requireSingle(own);
        return new Planned(configuration, own, null, Gateways.floorOf(configuration, own, floor));
    }

    private Configuration configurationOf(final Configuration system, final Partition partition) {
        final Map<Setting<?>, String> values = new HashMap<>();
        values.put(Settings.GATEWAY_PARTITION, partition.toString());
        if (!Settings.isReplicated(system)) {
            final int port = components.add(PortReservation.udp(HOST, 2)).first();
            values.put(Settings.GATEWAY_UDP_REQUESTS, HOST + ":" + port);
            values.put(Settings.GATEWAY_UDP_RESPONSES, HOST + ":" + (port + 1));
            values.put(Settings.BIND_ADDRESS, "");
        }
        if (partition.index() > 0) {
            // The first partition's warm-up compiles the code for all of them.
            values.put(Settings.GATEWAY_WARM_UP, "0");
        }
        return system.with(values, ORIGIN);
    }

    private static void requireNoSettingOfOne(final Configuration configuration) {
        final boolean isPinned = configuration.get(Settings.THREADS_MODE) == ThreadsMode.PINNED;
        for (final Setting<?> setting : OF_ONE_GATEWAY) {
            final boolean listsEventLoops = isPinned && setting.equals(Settings.THREADS_CORES);
            if (!listsEventLoops && !configuration.text(setting).equals(setting.defaultText())) {
                throw new AssemblyException(
                        FailureKind.INVALID,
                        setting.name() + " (" + configuration.origin(setting)
                                + ") applies to one gateway, but up runs several partitions; remove it, or run each partition with: fencegate gateway");
            }
        }
    }
}
