package io.fencegate.client;

import org.agrona.concurrent.Agent;

/** Runs a client's duty cycle as an Agrona agent. The agent's thread owns the client. */
final class ClientAgent implements Agent {
    private final FencegateClient client;

    ClientAgent(final FencegateClient client) {
        this.client = client;
    }

    @Override
    public int doWork() {
        return client.poll();
    }

    @Override
    public String roleName() {
        return "fencegate-client";
    }

    @Override
    public void onClose() {
        client.close();
    }
}
