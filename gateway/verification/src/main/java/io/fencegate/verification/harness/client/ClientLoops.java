package io.fencegate.verification.harness.client;

import io.fencegate.client.session.writer.StopReason;
import io.fencegate.core.grant.Grant;
import io.fencegate.verification.harness.Checks;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** What the clients do. Each method is the body of one thread, and returns soon after {@link #stop}. */
final class ClientLoops {
    static final String CONTENDED = "contended";

    private static final String STEADY = "steady";
    private static final Duration LONG_TTL = Duration.ofHours(24);
    private static final Duration SHORT_TTL = Duration.ofMillis(500);
    private static final Duration WAIT = Duration.ofSeconds(2);
    private static final long TURN_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long PACE_MS = 40;
    private static final int BATCH = 3;
    private static final int BULK_PADDING = 32 << 10;
    private static final int BULK_BATCH = 8;

    private volatile boolean isRunning = true;
    private volatile boolean isBulk;

    void stop() {
        isRunning = false;
    }

    boolean isRunning() {
        return isRunning;
    }

    void bulk(final boolean isOn) {
        isBulk = isOn;
    }

    /** Pipelines writes under one grant through every fault. In the end, each must have its outcome. */
    void writeSteadily(final RecordedClient client) {
        final RecordedWriter writer = openForGood(client, STEADY, new Payload(0));
        while (isRunning || writer != null && !writer.isSettled()) {
            writer.offer(isRunning ? BATCH : 0);
            client.poll(PACE_MS);
            Checks.require(!writer.isOver(), () -> "the only holder of a resource was fenced: resource=" + STEADY);
        }
    }

    /** Takes a short lease, writes beyond its expiry until fenced, and then tries to open the stale grant again. */
    void contend(final RecordedClient client, final String resource, final boolean isBlocking) {
        final Payload payload = new Payload(0);
        long lastToken = 0;
        while (isRunning) {
            final Grant grant = client.acquire(resource, SHORT_TTL, WAIT);
            if (grant == null || grant.token() == lastToken) {
                client.poll(SHORT_TTL.toMillis());
                continue;
            }
            lastToken = grant.token();
            final RecordedWriter writer = client.open(grant, payload);
            final long deadlineNs = System.nanoTime() + TURN_NS;
            while (isRunning && !writer.isOver() && (System.nanoTime() - deadlineNs < 0 || !writer.isSettled())) {
                if (writer.isOpened() && System.nanoTime() - deadlineNs < 0) {
                    if (isBlocking) {
                        writer.write();
                    } else {
                        writer.offer(BATCH);
                    }
                }
                client.poll(PACE_MS);
            }
            writer.close();
            if (writer.stopReason() == StopReason.FENCED) {
                client.openStale(grant);
            }
        }
    }

    void read(final RecordedClient client) {
        for (int i = 0; isRunning; i++) {
            client.read(i % 2 == 0 ? STEADY : CONTENDED);
            client.poll(PACE_MS);
        }
    }

    void acquireAndRelease(final RecordedClient client) {
        while (isRunning) {
            final Grant grant = client.acquire("uncontended", LONG_TTL, Duration.ZERO);
            if (grant != null) {
                client.release(grant);
            }
            client.poll(PACE_MS);
        }
    }

    /** Grows the gateway's log quickly while {@link #bulk} asks for it. */
    void writeInBulk(final RecordedClient client) {
        final RecordedWriter writer = openForGood(client, "bulk", new Payload(BULK_PADDING));
        int offered = 0;
        while (isRunning) {
            // Without a first record, its fence could be reclaimed during a fault.
            offered += writer.offer(isBulk ? BULK_BATCH : offered == 0 ? 1 : 0);

            client.poll(PACE_MS);
        }
    }

    /** Returns null if the clients are stopped first. */
    private RecordedWriter openForGood(final RecordedClient client, final String resource, final Payload payload) {
        while (isRunning) {
            final Grant grant = client.acquire(resource, LONG_TTL, Duration.ZERO);
            if (grant != null) {
                return client.open(grant, payload);
            }
            client.poll(PACE_MS);
        }
        return null;
    }
}
