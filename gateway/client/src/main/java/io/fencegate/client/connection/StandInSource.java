package io.fencegate.client.connection;

import io.fencegate.client.FencegateClient;
import io.fencegate.client.WriterConfig;
import io.fencegate.client.connection.engine.loop.ClientSource;

/** Supplies the warm-up with a client that has no media driver, and whose servers are stand-ins in memory. */
final class StandInSource implements ClientSource {
    private boolean isReset;

    @Override
    public FencegateClient connect() {
        isReset = false;
        return FencegateClient.ofStandIns(WriterConfig.DEFAULT);
    }

    @Override
    public long clientId() {
        return FencegateClient.STAND_IN_CLIENT_ID;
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
