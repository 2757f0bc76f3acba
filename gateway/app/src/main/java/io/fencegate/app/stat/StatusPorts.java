package io.fencegate.app.stat;

import io.fencegate.app.cli.Formats;
import io.fencegate.app.cli.Version;
import io.fencegate.app.output.ServerLog;
import io.fencegate.assembly.config.ClusterSecret;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.directory.ServerEndpoints;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.secret.SealKeyFile;
import io.fencegate.assembly.secret.StoredSealing;
import io.fencegate.assembly.secret.StoredSealing.Role;
import io.fencegate.client.connection.address.GatewayAddress;
import io.fencegate.client.connection.address.GatewayDiscovery;
import io.fencegate.client.connection.address.HostPort;
import io.fencegate.client.connection.address.StatusReport;
import io.fencegate.core.grant.SealKey;
import io.fencegate.transport.link.Sealing;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.agrona.CloseHelper;
import org.slf4j.event.Level;

/**
 * Serves the {@link StatusReport} of this process, on the TCP port with the number of each server's UDP port for clients.
 * It needs no quorum and no login, and has no names of resources, paths or error messages.
 *
 * <p>The main thread starts and closes it; reports are made on the ports' threads.
 */
public final class StatusPorts implements AutoCloseable {
    /** A flood of connections makes no more reports than this allows. */
    private static final long REUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Configuration configuration;
    private final ProcessMetrics metrics;
    private final Supplier<Map<String, String>> currentFields;
    private final Optional<SealKeyFile> configuredKeys;
    private final List<StatusPort> ports = new ArrayList<>();
    private final boolean hasOwnAddresses;
    private volatile String sequencer;
    private volatile String gateway = "";
    private volatile boolean runsAllRoles;
    private byte[] report;
    private long reportedNs;

    /**
     * Starts to listen, before the servers are launched.
     *
     * @param addresses those of the servers; empty if they are known only once those have started
     * @param currentFields returns the fields that change while the process runs
     */
    public StatusPorts(
            final Configuration configuration,
            final ProcessMetrics metrics,
            final List<String> addresses,
            final Supplier<Map<String, String>> currentFields) {
        this.currentFields = currentFields;
        this.configuration = configuration;
        this.metrics = metrics;
        configuredKeys = SealKeyFile.configured(configuration);
        hasOwnAddresses = !addresses.isEmpty();
        sequencer = String.join(",", configuration.get(Settings.SEQUENCER_MEMBERS));
        unlessUnusable(() -> gateway = configuredGateways(configuration));
        for (final String address : addresses) {
            unlessUnusable(() -> {
                final HostPort own = HostPort.parse("a server", address, 0);
                listen(configuration.get(Settings.BIND_ADDRESS).orElse(own.host()), own.port());
            });
        }
    }

    /** Listens for the servers of a process that runs whole clusters, and has chosen their addresses. */
    public void onStarted(final ServerEndpoints endpoints) {
        final String nodes = endpoints.values().get(Settings.CLIENT_SEQUENCER_ENDPOINTS.name());
        final String channel = endpoints.values().get(Settings.CLIENT_GATEWAY_CHANNEL.name());
        runsAllRoles = nodes != null && channel != null;
        if (ports.isEmpty() && (nodes != null || channel != null)) {
            unlessUnusable(() -> listenForAll(nodes, channel));
        }
    }

    /** Aeron accepts addresses that a connection string cannot express, and a server starts with them too. */
    private static void unlessUnusable(final Runnable step) {
        try {
            step.run();
        } catch (final IllegalArgumentException unusable) {
            ServerLog.writeLater(Level.WARN, "fencegate status will lack an address: " + unusable.getMessage());
        }
    }

    private void listenForAll(final String nodes, final String channel) {
        final List<HostPort> own = new ArrayList<>(nodes == null ? List.of() : GatewayDiscovery.nodesOf(nodes));
        sequencer = own.stream().map(HostPort::toString).collect(Collectors.joining(","));
        if (channel != null) {
            gateway = Arrays.stream(GatewayAddress.ofChannel(channel).split(";"))
                    .map(partition -> partition.equals("ipc") ? singleGateway(configuration, "ipc") : partition)
                    .collect(Collectors.joining(";"));
            Arrays.stream(gateway.split("[,;]"))
                    .filter(address -> !address.equals("ipc"))
                    .forEach(address -> own.add(HostPort.parse("a gateway", address.split("/")[0], 0)));
        }
        own.forEach(address -> listen(address.host(), address.port()));
    }

    @Override
    public void close() {
        CloseHelper.closeAll(ports);
    }

    private void listen(final String host, final int port) {
        // Such a number may have been chosen for the proxy, which starts later.
        if (!configuration.text(Settings.PROXY_LISTEN).endsWith(":" + port)) {
            ports.add(new StatusPort(host, port, this::report));
        }
    }

    /** Returns all gateways that the settings name, in the syntax of a connection string. */
    private static String configuredGateways(final Configuration configuration) {
        final String channel = configuration.get(Settings.CLIENT_GATEWAY_CHANNEL);
        if (!channel.isEmpty() && !channel.equals(GatewayAddress.IPC_CHANNEL)) {
            return GatewayAddress.ofChannel(channel);
        }
        if (configuration.get(Settings.GATEWAY_PARTITION).count() > 1) {
            return "";
        }
        return singleGateway(configuration, String.join(",", configuration.get(Settings.GATEWAY_MEMBERS)));
    }

    private static String singleGateway(final Configuration configuration, final String withoutUdp) {
        final String responses = configuration.text(Settings.GATEWAY_UDP_RESPONSES);
        return configuration
                .get(Settings.GATEWAY_UDP_REQUESTS)
                .map(requests -> requests + "/" + responses.substring(responses.lastIndexOf(':') + 1))
                .orElse(withoutUdp);
    }

    /** Returns the report, which the caller must not change. Any thread. */
    public synchronized byte[] report() {
        if (report == null || System.nanoTime() - reportedNs > REUSE_NS) {
            final Map<String, String> process = new HashMap<>(Map.of(
                    "version",
                    Version.number(),
                    "commit",
                    Version.commit().strip(),
                    "boundFloors",
                    "clock",
                    "missing",
                    metrics.stateOfMissing(),
                    "secret",
                    ClusterSecret.fingerprint(configuration),
                    "sequencer",
                    sequencer,
                    "gateway",
                    gateway));
            process.put("loginRequired", Boolean.toString(isLoginRequired()));
            process.putAll(currentFields.get());
            ClusterSecret.read(configuration)
                    .ifPresent(text -> process.put("principals", Long.toString(ClusterSecret.PRINCIPAL.count(text))));
            Settings.heldFeatureLevel(configuration)
                    .ifPresent(level -> process.put("featureLevelHeld", level.toString()));
            process.put("sequencerSealing", sealingOf(Role.SEQUENCER));
            process.put("gatewaySealing", sealingOf(Role.GATEWAY));
            keyFile().ifPresent(file -> process.put("keys", fingerprintsOf(file::all)));
            acceptedKeyFile().ifPresent(file -> process.put("acceptedKeys", fingerprintsOf(file::live)));
            report = new StatusReport(process, servers()).format().getBytes(StandardCharsets.US_ASCII);
            reportedNs = System.nanoTime();
        }
        return report;
    }

    private boolean isLoginRequired() {
        return configuration.get(Settings.SEQUENCER_CREDENTIALS_FILE).isPresent()
                || configuration.get(Settings.GATEWAY_CREDENTIALS_FILE).isPresent();
    }

    /** A host of {@code server} also runs both roles, but only {@code up} has all members in its process. */
    private String sealingOf(final Role role) {
        if (runsAllRoles && !hasOwnAddresses) {
            return "local";
        }
        final Sealing.State state = configuredKeys.isEmpty()
                ? Sealing.State.OFF
                : StoredSealing.stateOf(configuration, metrics.directory(), role);
        return state.name().toLowerCase(Locale.ROOT);
    }

    private Optional<SealKeyFile> keyFile() {
        final SealKeyFile own = new SealKeyFile(DataDirectory.sealKey(metrics.directory()));
        return configuredKeys.or(() -> Optional.of(own).filter(SealKeyFile::exists));
    }

    /** Only {@code up}, which runs both roles, uses the data directory's key file by default. */
    private Optional<SealKeyFile> acceptedKeyFile() {
        return runsAllRoles ? keyFile() : configuredKeys;
    }

    /** A server could not load a new key from an unusable file either. */
    private static String fingerprintsOf(final Supplier<List<SealKey>> keys) {
        try {
            return keys.get().stream()
                    .map(key -> Formats.fingerprint(key.fingerprint()))
                    .collect(Collectors.joining(","));
        } catch (final AssemblyException unusable) {
            return "";
        }
    }

    /** A host starts its proxy last, and is not ready without it. */
    private List<Map<String, String>> servers() {
        final List<Map<String, String>> servers = metrics.read().stream()
                .filter(server -> !server.role().equals("driver"))
                .map(server -> ReportFields.of(server, configuration))
                .collect(Collectors.toCollection(ArrayList::new));
        final String listen = configuration.text(Settings.PROXY_LISTEN);
        if (metrics.isHost()
                && !listen.isEmpty()
                && servers.stream().noneMatch(server -> server.get("role").equals(ProxyStats.ROLE))) {
            servers.add(Map.of("role", ProxyStats.ROLE, "state", metrics.stateOfMissing(), "listen", listen));
        }
        return servers;
    }
}
