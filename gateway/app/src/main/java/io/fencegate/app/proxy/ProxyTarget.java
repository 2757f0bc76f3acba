package io.fencegate.app.proxy;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.ConfigurationException;
import io.fencegate.assembly.config.Setting;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.config.Source;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.directory.ServerEndpoints;
import io.fencegate.assembly.driver.DriverFiles;
import io.fencegate.assembly.driver.Drivers;
import io.fencegate.assembly.plan.Plan;
import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.secret.RoleSealing;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Finds a proxy's servers and its media driver.
 *
 * <p>Runs on the main thread.
 */
final class ProxyTarget {
    private static final List<Setting<?>> ADDRESSES = List.of(
            Settings.CLIENT_AERON_DIRECTORY,
            Settings.CLIENT_SEQUENCER_ENDPOINTS,
            Settings.CLIENT_GATEWAY_CHANNEL,
            Settings.TOKENS_ISSUER);

    private final Plan plan;
    private final Components components;
    private final Supplier<Map<String, String>> source;

    /** Null until the servers turn out to share no media driver with their clients. */
    private String ownDriver;

    private Map<Setting<?>, String> checked = Map.of();

    /**
     * Takes the servers of this host. Without any, it takes those of the {@code client.*} settings, or else those of the
     * data directory's {@code up} or {@code server}, whenever that runs.
     *
     * @throws ConfigurationException if the settings name only one of the two servers
     */
    ProxyTarget(final Plan plan, final ServerEndpoints own, final Components components) {
        this.plan = plan;
        this.components = components;
        final Configuration configuration = plan.configuration();
        final boolean hasSequencer =
                !configuration.get(Settings.CLIENT_SEQUENCER_ENDPOINTS).isEmpty();
        final String gateway = configuration.get(Settings.CLIENT_GATEWAY_CHANNEL);
        if (!own.values().isEmpty()) {
            final Map<String, String> values = Map.copyOf(own.values());
            source = () -> values;
        } else if (!hasSequencer && gateway.isEmpty()) {
            source = () -> readEndpoints(DataDirectory.endpointsFile(plan.directory()));
        } else if (!hasSequencer || gateway.isEmpty()) {
            throw new ConfigurationException("the proxy needs a sequencer and a gateway: set both"
                    + " client.sequencer.endpoints and client.gateway.channel, or neither to use a local fencegate up");
        } else {
            final String driver = configuration
                    .get(Settings.CLIENT_AERON_DIRECTORY)
                    .map(Path::toString)
                    .orElseGet(() -> gateway.startsWith("aeron:ipc")
                            ? Drivers.directory(configuration, plan.directory()).toString()
                            : launchDriver(plan));
            source = () -> Map.of(Settings.CLIENT_AERON_DIRECTORY.name(), driver);
        }
    }

    /** Returns the settings that complete the configuration now, or none while {@code up} does not run. */
    Map<Setting<?>, String> current() {
        final Map<String, String> values = source.get();
        final Map<Setting<?>, String> addresses = new HashMap<>();
        for (final Setting<?> setting : ADDRESSES) {
            if (values.containsKey(setting.name())) {
                addresses.put(setting, values.get(setting.name()));
            }
        }
        if (values.isEmpty()) {
            return addresses;
        }
        final String driver = addresses.get(Settings.CLIENT_AERON_DIRECTORY);
        if (driver == null) {
            addresses.put(
                    Settings.CLIENT_AERON_DIRECTORY, ownDriver != null ? ownDriver : launchDriver(with(addresses)));
        } else if (!driver.equals(ownDriver) && !addresses.equals(checked)) {
            RoleSealing.checkSharedDriver(with(addresses));
            checked = addresses;
        }
        return addresses;
    }

    private Plan with(final Map<Setting<?>, String> addresses) {
        return plan.withConfiguration(plan.configuration().with(addresses, "the servers"));
    }

    private String launchDriver(final Plan withServers) {
        ownDriver = components
                .add(Drivers.launchForProxy(plan.configuration(), plan.directory(), RoleSealing.ofProxy(withServers)))
                .aeronDirectoryName();
        DriverFiles.watchOwn(Path.of(ownDriver), components);
        return ownDriver;
    }

    private static Map<String, String> readEndpoints(final Path file) {
        if (Files.notExists(file)) {
            return Map.of();
        }
        try {
            return Source.published(file).values();
        } catch (final ConfigurationException unreadable) {
            // A stopping server may have just removed it.
            if (Files.notExists(file)) {
                return Map.of();
            }
            throw unreadable;
        }
    }
}
