package io.fencegate.assembly.role;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.driver.Drivers;
import io.fencegate.assembly.plan.Plan;
import io.fencegate.assembly.process.Components;
import io.fencegate.journal.Floor;
import io.fencegate.storage.Gateway;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import org.agrona.CloseHelper;

/** A gateway that is not replicated. */
public final class SingleGateway implements LocalGateway {
    private final Configuration configuration;
    private final Path directory;
    private final Components components;

    /** A media driver serves one gateway, so each partition of {@code up} has its own and is reached over UDP. */
    private final boolean isPartition;

    /** Null while it is stopped. */
    private Gateway running;

    SingleGateway(final Plan plan, final Components components) {
        configuration = plan.configuration();
        directory = plan.directory();
        this.components = components;
        isPartition = plan.preset().isWholeDeployment() && configuration.get(Settings.GATEWAY_PARTITIONS) > 1;
    }

    @Override
    public String start(final Floor given, final Launch launch) {
        if (running == null) {
            final String driver = isPartition
                    ? Drivers.launch(configuration, directory, components).aeronDirectoryName()
                    : launch.driver();
            launch(given, driver, launch);
        }
        return isPartition
                ? "aeron:udp?endpoint=" + configuration.text(Settings.GATEWAY_UDP_REQUESTS) + "|control="
                        + configuration.text(Settings.GATEWAY_UDP_RESPONSES)
                : Gateways.CHANNEL;
    }

    @Override
    public void stop() {
        final Gateway stopped = running;
        running = null;
        CloseHelper.close(stopped);
    }

    @Override
    public boolean isRunning() {
        return running != null;
    }

    @Override
    public List<String> udpEndpoints() {
        return configuration.get(Settings.GATEWAY_UDP_REQUESTS).stream().toList();
    }

    private void launch(final Floor given, final String driver, final Launch launch) {
        final ServerChecks checks = launch.checks();
        final Floor floor = checks.beforeStart(configuration, directory, List.of(), given);

        final Gateway gateway = Gateways.launch(
                checks.withSequencer(configuration), directory, driver, launch.keys(), floor, components);
        running = gateway;
        checks.onStarted(configuration, directory, OptionalInt.empty(), gateway::position, gateway::fenceHighest);
        Gateways.report(gateway, configuration, launch.keys().isPresent(), components.listener());
    }
}
