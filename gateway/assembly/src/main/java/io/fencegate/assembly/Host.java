package io.fencegate.assembly;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.directory.ServerEndpoints;
import io.fencegate.assembly.host.HostProxy;
import io.fencegate.assembly.host.HostServer;
import io.fencegate.assembly.host.Servers;
import io.fencegate.assembly.plan.Plan;
import io.fencegate.assembly.plan.Preset;
import io.fencegate.assembly.plan.Role;
import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.role.MemberAddresses;
import io.fencegate.assembly.threads.Pinning;
import io.fencegate.transport.driver.DriverSealing;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The one way to start: {@code up}, {@code server}, the separate roles and the test kit are {@link Preset}s of this
 * class. Everything that it starts goes into the {@link Components}, also if the start throws. Closing those stops the
 * parts in reverse order.
 *
 * <p>Runs on the main thread, except for {@link #statusFields}.
 */
public final class Host {
    private final Plan plan;
    private final Components components;

    /** Null unless the preset is {@code server}, whose servers follow the cluster's host list. */
    private final HostServer cluster;

    private volatile Servers servers;

    /**
     * Starts nothing. A host of a cluster waits until its own name resolves, so that the caller can listen on it.
     *
     * @param listedHosts {@code cluster.members} as the operator has given it, also if a stored list has replaced it
     */
    public Host(final Plan plan, final List<String> listedHosts, final Components components) {
        this.plan = plan;
        this.components = components;
        cluster = plan.preset() == Preset.SERVER ? new HostServer(plan, listedHosts, components) : null;
    }

    /**
     * Starts the parts, and returns once they are ready.
     *
     * @param proxy present if the plan runs one, whose module is no dependency of this one
     * @param report returns the status report of this process, which the other hosts of a cluster check
     * @return the client settings that reach the host
     * @throws AssemblyException if a part cannot start, or {@code StartRules} refuse the directory
     */
    public ServerEndpoints start(final Optional<HostProxy> proxy, final Supplier<byte[]> report) {
        // 1. Validate the cores, and lock the data directory. Separate roles share one, and lock their own files.
        final Optional<Pinning> pinning = Pinning.of(plan);
        if (plan.preset() == Preset.UP || plan.preset() == Preset.SERVER) {
            components.add(DataDirectory.lock(plan.directory(), plan.preset().command()));
        }
        // 2. Start the media driver, the sequencer and the gateways.
        final ServerEndpoints endpoints;
        if (cluster != null) {
            endpoints = cluster.start(pinning, proxy, report);
        } else {
            servers = new Servers(plan, Servers.Epoch.FIXED, pinning, components);
            endpoints = servers.start();
            if (plan.preset() == Preset.SEQUENCER) {
                MemberAddresses.SEQUENCER.serveReports(plan, report, components);
            } else if (Servers.isGuardedMember(plan)) {
                MemberAddresses.GATEWAY.serveReports(plan, report, components);
            }
        }
        // 3. Start the proxy, and place the threads.
        final Optional<String> listen = proxy.map(own -> own.launch(endpoints));
        pinning.map(Pinning::apply).ifPresent(components.listener()::onNotice);
        DriverSealing.slowCipherNotice().ifPresent(components.listener()::onNotice);
        // 4. Publish the endpoints for commands with the same --dir. The proxy's address is no client setting.
        if (plan.preset().isWholeDeployment()) {
            publish(endpoints);
        }
        listen.ifPresent(address -> endpoints.with(Settings.PROXY_LISTEN, address));
        return endpoints;
    }

    /** Returns the fields of the status report that change while the host runs. */
    public Map<String, String> statusFields() {
        if (cluster != null) {
            return cluster.statusFields();
        }
        return servers == null ? Map.of() : servers.statusFields();
    }

    /** Returns the servers of a started host whose members are fixed. */
    Servers servers() {
        return servers;
    }

    private void publish(final ServerEndpoints endpoints) {
        final Configuration configuration = plan.configuration();
        if (!plan.runs(Role.SEQUENCER)) {
            endpoints.with(Settings.TOKENS_ISSUER, configuration.text(Settings.TOKENS_ISSUER));
        }
        configuration
                .get(Settings.MEMORY_DIRECTORY)
                .ifPresent(memory -> endpoints.with(Settings.MEMORY_DIRECTORY, memory.toString()));
        components.add(endpoints.write(plan.directory()));
    }
}
