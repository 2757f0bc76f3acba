package io.fencegate.client.connection;

import io.aeron.CommonContext;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.connection.engine.loop.ClientSource;
import io.fencegate.client.gateway.GatewayLink;

/** Supplies the warm-up with a client that has no media driver, and whose servers are stand-ins in memory. */
final class StandInSource implements ClientSource {
    /** No directory can exist below a device, so the client can never reach a real server. */
    private static final String NO_DRIVER = "/dev/null/warm-up";

    private boolean isReset;

    @Override
    public FencegateClient connect() {
        final FencegateClient client = FencegateClient.connectLazily(ClientConfig.of(NO_DRIVER)
                .withClientId(clientId())
                .withGateway(CommonContext.IPC_CHANNEL)
                .withSequencer("0=localhost:1"));
        client.leaseCalls().link().useStandIn();
        client.gatewayLinks().forEach(GatewayLink::useStandIn);
        isReset = false;
        return client;
    }

    @Override
    public long clientId() {
        return 1;
    }

    @Override
    public FencegateClient reconnectIfMoved() {
        return isReset ? connect() : null;
    }

    @Override
    public void reset() {
        isReset = true;
    }

    @Override
    public boolean hasGateway() {
        return true;
    }
}
