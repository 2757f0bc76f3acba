package io.fencegate.contract;

import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencedWriter;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.error.StaleTokenException;
import io.fencegate.client.external.ExternalLock;
import io.fencegate.client.external.LockService;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * The process that is paused. It writes, waits for a line, and writes again without checking its lock, so that only the
 * gateway can stop it.
 */
public final class PausedHolder {
    private PausedHolder() {}

    /**
     * Runs the holder.
     *
     * @param locks its lock service
     * @param aeronDirectory of the gateway
     * @throws IOException if the lock service fails
     * @throws InterruptedException if it is interrupted
     */
    public static void run(final LockService locks, final String aeronDirectory)
            throws IOException, InterruptedException {
        try (ExternalLock lock =
                        locks.acquire("orders", LockServiceContract.TTL, true).orElseThrow();
                FencegateClient client =
                        FencegateClient.connect(ClientConfig.of(aeronDirectory).withGateway("aeron:ipc"));
                FencedWriter writer = client.open(lock.grant())) {
            writer.write("before the pause".getBytes(StandardCharsets.UTF_8));
            System.out.println("holder: " + lock.grant().token());
            if (System.in.read() > 0) {
                writer.write("after the pause".getBytes(StandardCharsets.UTF_8));
                System.out.println("holder: accepted");
            }
        } catch (final StaleTokenException stale) {
            System.out.println("holder: fenced by " + stale.fenceToken());
        }
    }
}
