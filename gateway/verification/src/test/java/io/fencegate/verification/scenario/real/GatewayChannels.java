package io.fencegate.verification.scenario.real;

import io.fencegate.cluster.config.PortFinder;
import io.fencegate.storage.admission.Endpoints;

/**
 * The channels to a gateway, over shared memory or UDP.
 *
 * @param endpoints of the gateway
 * @param channel as the client library wants it
 * @param requests channel of who speaks by hand, to be followed by parameters
 * @param responses channel of what comes back
 */
record GatewayChannels(Endpoints endpoints, String channel, String requests, String responses) {
    static GatewayChannels ipc() {
        return new GatewayChannels(Endpoints.ipc(), "aeron:ipc", "aeron:ipc?", "aeron:ipc?control-mode=response");
    }

    static GatewayChannels udp() {
        final int port = PortFinder.inARow("localhost", 2);
        final String endpoint = "localhost:" + port;
        final String control = "localhost:" + (port + 1);
        return new GatewayChannels(
                new Endpoints(true, endpoint, control),
                "aeron:udp?endpoint=" + endpoint + "|control=" + control,
                "aeron:udp?endpoint=" + endpoint + "|",
                "aeron:udp?control-mode=response|control=" + control);
    }
}
