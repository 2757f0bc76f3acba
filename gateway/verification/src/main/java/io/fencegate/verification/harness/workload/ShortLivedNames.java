package io.fencegate.verification.harness.workload;

import io.fencegate.core.grant.Grant;
import io.fencegate.verification.harness.Coverage;
import io.fencegate.verification.harness.client.Payload;
import io.fencegate.verification.harness.client.RecordedClient;
import io.fencegate.verification.harness.client.RecordedWriter;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Locks more names in turn than the fence table holds, so that each fence is reclaimed before its name returns. It writes
 * and deletes every other name, and first tries one of the name's earlier grants. Confined to its client's thread.
 */
final class ShortLivedNames {
    private static final int NAMES = ClusterWorkload.FENCES + 2;
    private static final Duration TTL = Duration.ofMillis(500);
    private static final long PACE_MS = 150;

    private final Grant[] last = new Grant[NAMES];
    private final Grant[] beforeLast = new Grant[NAMES];
    private final Payload payload = new Payload(0);
    private final RecordedClient client;
    private final Coverage<Case> coverage;

    ShortLivedNames(final RecordedClient client, final Coverage<Case> coverage) {
        this.client = client;
        this.coverage = coverage;
    }

    void run(final BooleanSupplier isRunning) {
        final List<LeaseCycle> names = IntStream.range(0, NAMES)
                .mapToObj(i -> new LeaseCycle(() -> client.acquire("job-" + i, TTL, Duration.ZERO), client::release))
                .toList();
        for (int turn = 0; isRunning.getAsBoolean(); turn++) {
            final int index = turn % NAMES;
            final Grant stale = turn / NAMES % 2 == 0 ? beforeLast[index] : last[index];
            if (stale != null && client.openStale(stale)) {
                coverage.add(Case.STALE_NAME);
            }
            names.get(index).take(grant -> {
                beforeLast[index] = last[index];
                last[index] = grant;
                hold(grant, index % 2 == 0, isRunning);
            });
            client.poll(PACE_MS);
        }
    }

    private void hold(final Grant grant, final boolean writes, final BooleanSupplier isRunning) {
        final RecordedWriter writer = client.open(grant, payload);
        while (isRunning.getAsBoolean() && !writer.isSettled()) {
            client.poll(0);
        }
        if (writes && writer.isOpened() && !writer.isOver()) {
            writer.write();
            if (!writer.isOver() && writer.delete()) {
                coverage.add(Case.DELETION);
            }
        }
        writer.close();
    }
}
