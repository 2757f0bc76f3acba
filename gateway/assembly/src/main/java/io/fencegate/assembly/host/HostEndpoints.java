package io.fencegate.assembly.host;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.ServerEndpoints;
import io.fencegate.assembly.driver.SharedMemory;
import io.fencegate.assembly.registry.SequencerRegistry;
import io.fencegate.assembly.role.Gateways;
import io.fencegate.assembly.role.MemberAddresses;
import io.fencegate.assembly.role.Sequencers;
import io.fencegate.replica.MemberConfig;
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
    static AutoCloseable publish(final Configuration configuration, final Path directory, final Sequencers sequencer) {
        final ServerEndpoints endpoints = overUdp(configuration);
        if (configuration.get(Settings.GATEWAY_MEMBERS).size() == 1
                && configuration.get(Settings.GATEWAY_PARTITION).count() == 1) {
            final String driver =
                    SharedMemory.of(configuration).gatewayMember(directory, 0).toString();
            endpoints
                    .with(Settings.CLIENT_AERON_DIRECTORY, driver)
                    .with(Settings.CLIENT_GATEWAY_CHANNEL, Gateways.CHANNEL);
            sequencer.publishIpc(driver);
        }
        return endpoints.write(directory);
    }
}
