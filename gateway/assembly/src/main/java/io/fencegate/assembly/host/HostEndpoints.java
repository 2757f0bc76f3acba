package io.fencegate.assembly.host;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.directory.ServerEndpoints;
import io.fencegate.assembly.driver.SharedMemory;
import io.fencegate.assembly.registry.SequencerRegistry;
import io.fencegate.assembly.report.AssemblyListener;
import io.fencegate.assembly.report.Event;
import io.fencegate.assembly.role.Gateways;
import io.fencegate.assembly.role.MemberAddresses;
import io.fencegate.replica.MemberConfig;
import io.fencegate.transport.wakeup.SequencerDirectory;
import java.io.IOException;
import java.nio.file.Path;

/** The client settings that reach a host's cluster. They include no login. */
final class HostEndpoints {
    private HostEndpoints() {}

    /** Returns the settings for clients on any host. */
    static ServerEndpoints overUdp(final Configuration configuration) {
        final String configured = configuration.get(Settings.CLIENT_GATEWAY_CHANNEL);
        final String channel = MemberConfig.clientChannel(MemberAddresses.GATEWAY.listed(configuration));
        return new ServerEndpoints()
                .with(Settings.CLIENT_SEQUENCER_ENDPOINTS, SequencerRegistry.endpointsOf(configuration))
                .with(Settings.CLIENT_GATEWAY_CHANNEL, configured.isEmpty() ? channel : configured);
    }

    /** Writes the endpoints file for clients on this host, which use IPC if it is the only one. Closing removes it. */
    static AutoCloseable publish(
            final Configuration configuration, final Path directory, final AssemblyListener listener) {
        final ServerEndpoints endpoints = overUdp(configuration);
        if (configuration.get(Settings.GATEWAY_MEMBERS).size() == 1
                && configuration.get(Settings.GATEWAY_PARTITION).count() == 1) {
            final SharedMemory memory = SharedMemory.of(configuration);
            final String driver = memory.gatewayMember(directory, 0).toString();
            endpoints
                    .with(Settings.CLIENT_AERON_DIRECTORY, driver)
                    .with(Settings.CLIENT_GATEWAY_CHANNEL, Gateways.CHANNEL);
            try {
                SequencerDirectory.publish(
                        driver,
                        SequencerRegistry.endpointsOf(configuration),
                        memory.deployedNode(DataDirectory.sequencer(directory), 0));
            } catch (final IOException unwritable) {
                listener.onBackgroundEvent(
                        Event.info("local clients reach the sequencer over UDP: " + unwritable.getMessage()));
            }
        }
        return endpoints.write(directory);
    }
}
