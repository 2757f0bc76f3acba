package io.fencegate.verification.harness.load;

import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.WriterConfig;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.SealKey;
import io.fencegate.core.grant.Sealer;
import io.fencegate.core.grant.Token;
import io.fencegate.verification.harness.Await;
import io.fencegate.verification.harness.deployment.GatewayHost;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Two clients that write to a single gateway with thousands of writes in flight, and take resources from each other on
 * demand. It seals their grants itself, so no sequencer is needed. Not thread-safe.
 */
public final class Workload implements AutoCloseable {
    private static final int HOLDERS = 2;
    private static final int OFFER_LIMIT = 128;
    private static final int WINDOW_LENGTH = 4 << 20;
    private static final long TTL_MS = TimeUnit.HOURS.toMillis(1);
    private static final long CALL_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long ATTEMPT_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long PAUSE_FIRST_NS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long PAUSE_LONGEST_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final List<FencegateClient> holders = new ArrayList<>();
    private final List<WriteTracker> trackers = new ArrayList<>();
    private final Payload payload = new Payload(0);
    private final int[] turns;
    private final Sealer sealer;
    private long serial;

    /** Connects the holders, which open the resources when a gateway serves. Each has a window of writes in flight. */
    public Workload(final String aeronDirectory, final SealKey key, final int resources, final int window) {
        sealer = Sealer.of(key);
        turns = new int[resources];
        final ClientConfig config = ClientConfig.of(aeronDirectory)
                .withGateway("aeron:ipc")
                .withTimeouts(CALL_TIMEOUT_NS, ATTEMPT_TIMEOUT_NS, CALL_TIMEOUT_NS)
                .withReconnect(PAUSE_FIRST_NS, PAUSE_LONGEST_NS)
                .withWriter(WriterConfig.DEFAULT.withRoom(WINDOW_LENGTH, window));
        for (int holder = 0; holder < HOLDERS; holder++) {
            holders.add(FencegateClient.connect(config.withClientId(holder + 1L)));
        }
        for (int resource = 0; resource < resources; resource++) {
            takeOver(resource);
        }
    }

    /** Grants a resource to the other holder, which opens it. The previous one does not know, and writes on. */
    public void takeOver(final int resource) {
        final FencegateClient holder = holders.get(turns[resource]++ % HOLDERS);
        serial++;
        final String name = nameOf(resource);
        final UnsafeBuffer bytes = new UnsafeBuffer(name.getBytes(StandardCharsets.UTF_8));
        final long token = Token.of(1, serial);
        final long seal = sealer.seal(token, holder.clientId(), bytes, 0, bytes.capacity());
        final Grant grant = new Grant(name, token, holder.clientId(), TTL_MS, seal);
        trackers.add(new WriteTracker(payload, grant, holder.openAsync(grant), WriteObserver.NONE));
    }

    static String nameOf(final int resource) {
        return "promise/" + resource;
    }

    /** Receives outcomes, offers what there is room for, and returns the work done. */
    public int write() {
        int work = poll();
        for (final WriteTracker tracker : trackers) {
            work += tracker.offer(OFFER_LIMIT);
        }
        return work;
    }

    /** Receives outcomes, and returns the work done. */
    public int poll() {
        int work = 0;
        for (final FencegateClient holder : holders) {
            work += holder.poll();
        }
        for (final WriteTracker tracker : trackers) {
            work += tracker.poll();
        }
        return work;
    }

    /** Waits for the outcome of every write, and then stops the gateway. */
    public void settle(final GatewayHost host) {
        Await.working(
                this::poll,
                () -> host.isReady() && trackers.stream().allMatch(WriteTracker::isSettled),
                "the outcome of every write");
        host.end();
    }

    /** Returns whether every open has a response. */
    public boolean isOpen() {
        return trackers.stream().allMatch(tracker -> tracker.isOpened() || tracker.isOver());
    }

    /** Returns the number of writes that were refused because the disk was full. */
    public long refusedFull() {
        return trackers.stream().mapToLong(WriteTracker::refusedFull).sum();
    }

    /** Returns the number of acknowledged writes. */
    public long acknowledged() {
        return trackers.stream().mapToLong(WriteTracker::acknowledged).sum();
    }

    /** Returns the number of writes in flight. */
    public long pending() {
        return trackers.stream().mapToLong(WriteTracker::pending).sum();
    }

    /** Returns what the client library has reported that must not happen, or null. */
    public String wrong() {
        return trackers.stream()
                .map(WriteTracker::wrong)
                .filter(report -> report != null)
                .findFirst()
                .orElse(null);
    }

    List<WriteTracker> trackers() {
        return trackers;
    }

    @Override
    public void close() {
        CloseHelper.closeAll(holders);
    }
}
