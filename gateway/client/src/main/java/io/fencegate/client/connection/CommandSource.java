package io.fencegate.client.connection;

import io.fencegate.client.FencegateClient;
import io.fencegate.client.connection.engine.loop.ClientSource;
import java.time.Duration;

/** Supplies the one client of a command, which has connected with the command's own settings. */
record CommandSource(FencegateClient client, Duration timeout) implements ClientSource {
    @Override
    public FencegateClient connect() {
        return client;
    }

    @Override
    public long clientId() {
        return client.clientId();
    }

    @Override
    public boolean hasGateway() {
        return client.hasGateway();
    }

    /** A command has only one attempt, and starts without sessions. The extra second lets a step's own timeout come first. */
    @Override
    public long graceNs() {
        return timeout.plusSeconds(1).toNanos();
    }
}
