package io.fencegate.proxy.engine;

import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.gateway.GatewayLink;
import java.util.List;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

/** Logs a new client in at the sequencer and the gateways. It blocks, so it runs off the event loop. */
final class LoginCheck {
    private LoginCheck() {}

    /**
     * Returns a client that the sequencer and at least one gateway have admitted, and that none has refused. A
     * partition that is down checks the login when it is back.
     *
     * @throws FencegateException if a server refuses, or does not respond in time
     */
    static FencegateClient connect(final ClientConfig config) {
        final FencegateClient client = FencegateClient.connect(config);
        boolean isAdmitted = false;
        try {
            logInAtSequencer(client);
            logInAtGateways(client, config);
            isAdmitted = true;
            return client;
        } finally {
            if (!isAdmitted) {
                client.close();
            }
        }
    }

    /** Any response shows that the login has succeeded, and this query needs no rights and leaves no state. */
    private static void logInAtSequencer(final FencegateClient client) {
        client.keys().live();
    }

    private static void logInAtGateways(final FencegateClient client, final ClientConfig config) {
        final List<GatewayLink> gateways = client.gatewayLinks();
        final IdleStrategy idle = new SleepingMillisIdleStrategy();
        long deadlineNs = System.nanoTime() + config.callTimeoutNs();
        int admitted = 0;
        gateways.forEach(gateway -> gateway.requestSession(true));
        while (admitted < gateways.size()
                && System.nanoTime() - deadlineNs < 0
                && !Thread.currentThread().isInterrupted()) {
            idle.idle(client.poll());
            final int before = admitted;
            admitted = countAdmitted(gateways);
            if (before == 0 && admitted > 0) {
                deadlineNs = System.nanoTime() + config.attemptTimeoutNs();
            }
        }
        if (admitted == 0) {
            throw gateways.get(0).unreachable("during=login");
        }
        gateways.forEach(gateway -> gateway.requestSession(false));
    }

    private static int countAdmitted(final List<GatewayLink> gateways) {
        int count = 0;
        for (final GatewayLink gateway : gateways) {
            if (gateway.refusal() != null) {
                throw gateway.unreachable("during=login");
            }
            count += gateway.session() == null ? 0 : 1;
        }
        return count;
    }
}
