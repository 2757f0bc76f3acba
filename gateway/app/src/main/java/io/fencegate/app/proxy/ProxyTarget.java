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
import io.fencegate.assembly.process.Components;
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
public final class ProxyTarget {
    private static final List<Setting<?>> ADDRESSES = List.of(
            Settings.CLIENT_AERON_DIRECTORY,
            Settings.CLIENT_SEQUENCER_ENDPOINTS,
            Settings.CLIENT_GATEWAY_CHANNEL,
            Settings.TOKENS_ISSUER);

    private final Supplier<Map<String, String>> source;

    private ProxyTarget(final Supplier<Map<String, String>> source) {
        this.source = source;
    }

    /** Returns the servers of this process. */
    public static ProxyTarget of(final ServerEndpoints endpoints) {
        final Map<String, String> values = Map.copyOf(endpoints.values());
        return new ProxyTarget(() -> values);
    }

    /** Returns servers that share no media driver with their clients, and launches one for the proxy. */
    public static ProxyTarget withOwnDriver(
            final ServerEndpoints endpoints,
            final Configuration configuration,
            final Path directory,
            final Components components) {
        final Map<String, String> values = Map.copyOf(endpoints.values());
        return withOwnDriver(() -> values, configuration, directory, components);
    }

    private static ProxyTarget withOwnDriver(
            final Supplier<Map<String, String>> servers,
            final Configuration configuration,
            final Path directory,
            final Components components) {
        final Map<String, String> own = new HashMap<>();
        return new ProxyTarget(() -> {
            final Map<String, String> values = new HashMap<>(servers.get());
            if (!values.isEmpty()) {
                values.computeIfAbsent(
                        Settings.CLIENT_AERON_DIRECTORY.name(),
                        name -> own.computeIfAbsent(
                                name,
                                same -> launchDriver(configuration, directory, components)
                                        .toString()));
            }
            return values;
        });
    }

    /**
     * Returns the servers of the {@code client.*} settings, with an embedded media driver if they need one. Without such
     * settings, it returns those of the data directory's {@code up} or {@code server}, whenever that runs.
     *
     * @throws ConfigurationException if the settings name only one of the two servers
     */
    public static ProxyTarget find(
            final Configuration configuration, final Path directory, final Components components) {
        final boolean hasSequencer =
                !configuration.get(Settings.CLIENT_SEQUENCER_ENDPOINTS).isEmpty();
        final String gateway = configuration.get(Settings.CLIENT_GATEWAY_CHANNEL);
        if (!hasSequencer && gateway.isEmpty()) {
            return withOwnDriver(
                    () -> readEndpoints(DataDirectory.endpointsFile(directory)), configuration, directory, components);
        }
        if (!hasSequencer || gateway.isEmpty()) {
            throw new ConfigurationException("the proxy needs a sequencer and a gateway: set both"
                    + " client.sequencer.endpoints and client.gateway.channel, or neither to use a local fencegate up");
        }
        final Path driver = configuration
                .get(Settings.CLIENT_AERON_DIRECTORY)
                .orElseGet(() -> gateway.startsWith("aeron:ipc")
                        ? Drivers.directory(configuration, directory)
                        : launchDriver(configuration, directory, components));
        return of(new ServerEndpoints().with(Settings.CLIENT_AERON_DIRECTORY, driver.toString()));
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
        return addresses;
    }

    private static Path launchDriver(
            final Configuration configuration, final Path directory, final Components components) {
        final Path driver = Path.of(
                components.add(Drivers.launchForProxy(configuration, directory)).aeronDirectoryName());
        DriverFiles.watchOwn(driver, components);
        return driver;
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
