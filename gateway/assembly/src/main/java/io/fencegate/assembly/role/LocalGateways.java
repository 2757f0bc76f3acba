package io.fencegate.assembly.role;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Setting;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.config.ThreadsMode;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.directory.PartitionDirectories;
import io.fencegate.assembly.plan.Plan;
import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.cluster.config.PortReservation;
import io.fencegate.core.grant.Partition;
import io.fencegate.journal.Floor;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/**
 * The gateways of a host. Only {@code up} runs more than one: one for each partition, in a data directory of its own.
 *
 * <p>One thread starts them.
 */
public final class LocalGateways {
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
    private final Plan plan;
    private final Components components;

    /** A validated gateway that is not launched yet. */
    private record Planned(LocalGateway gateway, Path directory, Floor floor) {}

    /**
     * Validates the settings, and reserves ports. Starts nothing. Call it before the sequencer
     * starts, whose directory then shows that a missing journal was lost.
     */
    public LocalGateways(final Plan plan, final Components components) {
        this.plan = plan;
        this.components = components;
        if (plan.preset().isWholeDeployment()) {
            planAll();
        } else {

            planned.add(new Planned(gatewayOf(plan), plan.directory(), plan.floor()));
        }
    }

    /** Returns the only gateway, or that of partition 0. */
    public LocalGateway first() {
        return planned.getFirst().gateway();
    }

    /** Starts the gateways, and returns the channel for clients. */
    public String start(final LocalGateway.Launch launch) {
        final boolean isWhole = plan.preset().isWholeDeployment();
        final StringJoiner channels = new StringJoiner(";");
        for (final Planned next : planned) {
            channels.add(next.gateway().start(next.floor(), launch));
            if (isWhole) {
                DataDirectory.markJournal(next.directory());
            }
        }
        if (isWhole) {
            DataDirectory.markJournal(plan.directory());
        }
        return channels.toString();
    }

    private void planAll() {
        final Configuration configuration = plan.configuration();
        final Path directory = plan.directory();
        final int count = configuration.get(Settings.GATEWAY_PARTITIONS);

        if (count > 1 || Settings.isReplicated(configuration)) {
            OwnAddress.warnIfIgnored(configuration, "the gateways", components.listener());
        }
        if (count == 1) {
            planOwn(plan);
            return;
        }
        requireNoSettingOfOne(configuration);
        PartitionDirectories.mark(directory, count);
        for (int index = 0; index < count; index++) {
            final Path own = PartitionDirectories.of(directory, index);
            planOwn(plan.withDirectory(own).withConfiguration(configurationOf(new Partition(index, count))));
        }
    }

    /** Plans a gateway of {@code up}, which needs no floor for its first journal. */
    private void planOwn(final Plan own) {
        final LocalGateway gateway = gatewayOf(own);
        final Floor floor = Gateways.floorOf(own.configuration(), own.directory(), own.floor());
        planned.add(new Planned(gateway, own.directory(), floor));
    }

    private LocalGateway gatewayOf(final Plan own) {
        final boolean isReplicated = Settings.isReplicated(own.configuration());
        if (own.node().isPresent() || isReplicated && own.preset().isWholeDeployment()) {
            return new GatewayMembers(own, components);
        }
        if (isReplicated) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    "a replicated gateway runs one process for each member; pass --node I,"
                            + " or run all members here with: fencegate up --gateways 3");
        }

        return new SingleGateway(own, components);
    }

    private Configuration configurationOf(final Partition partition) {
        final Configuration system = plan.configuration();
        final Map<Setting<?>, String> values = new HashMap<>();
        values.put(Settings.GATEWAY_PARTITION, partition.toString());
        if (!Settings.isReplicated(system)) {
            final int port =
                    components.add(PortReservation.udp(plan.loopback(), 2)).first();
            values.put(Settings.GATEWAY_UDP_REQUESTS, plan.loopback() + ":" + port);
            values.put(Settings.GATEWAY_UDP_RESPONSES, plan.loopback() + ":" + (port + 1));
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
