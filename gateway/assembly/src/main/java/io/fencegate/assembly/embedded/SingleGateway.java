package io.fencegate.assembly.embedded;

import io.fencegate.assembly.role.Gateways;
import io.fencegate.journal.Floor;
import io.fencegate.storage.Gateway;
import io.fencegate.storage.GatewayConfig;
import java.nio.file.Path;
import java.util.List;
import org.agrona.CloseHelper;

/** An embedded gateway that is not replicated. It runs on the deployment's media driver. Not thread-safe. */
public final class SingleGateway implements EmbeddedGateway {
    private final GatewayConfig config;
    private final ServerFailures failures;

    /** Null while it is stopped. */
    private Gateway gateway;

    /** Starts nothing. */
    public SingleGateway(final GatewayConfig config, final ServerFailures failures) {
        this.config = config;
        this.failures = failures;
    }

    @Override
    public void start() {
        if (gateway == null) {
            launch(Floor.NOTHING_LOST);
        }
    }

    @Override
    public void restart(final Floor floor) {
        stop();
        launch(floor);
    }

    @Override
    public void stopLeader() {
        throw new IllegalStateException("A single gateway has no leader. Start a replicated one.");
    }

    @Override
    public void stop() {
        try {
            CloseHelper.close(gateway);
        } finally {
            gateway = null;
        }
    }

    @Override
    public boolean isRunning() {
        return gateway != null;
    }

    @Override
    public String channel() {
        return Gateways.CHANNEL;
    }

    @Override
    public List<String> udpEndpoints() {
        return List.of(config.endpoints().udpRequests());
    }

    @Override
    public Path journalDirectory() {
        return config.journal().directory();
    }

    private void launch(final Floor floor) {
        gateway = Gateway.launch(
                config, floor, (agent, cause) -> failures.onFailure("gateway failed in " + agent, cause));
    }
}
