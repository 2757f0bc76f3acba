package io.fencegate.verification.harness.load;

import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.WriterConfig;
import io.fencegate.core.grant.Grant;
import io.fencegate.verification.harness.Await;
import io.fencegate.verification.harness.deployment.GatewayHost;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;

/**
 * Two clients that write to a single gateway with thousands of writes in flight, and take resources from each other on
 * demand. It seals their grants itself, so no sequencer is needed. Not thread-safe.
 */
public final class Workload implements AutoCloseable {
    private static final int HOLDERS = 2;
    private static final int OFFER_LIMIT = 128;
    private static final int WINDOW_LENGTH = 4 << 20;
    private static final long CALL_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long ATTEMPT_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long PAUSE_FIRST_NS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long PAUSE_LONGEST_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final List<FencegateClient> holders = new ArrayList<>();
    private final List<WriteTracker> trackers = new ArrayList<>();
    private final Payload payload = new Payload(0);
    private final int[] turns;
    private final GatewayHost host;
    private final GrantIssuer issuer;
    private long serial;

    /** Connects the holders, which open the resources when a gateway serves. Each has a window of writes in flight. */
    public Workload(final GatewayHost host, final int resources, final int window) {
        this.host = host;
        issuer = new GrantIssuer(host.keyFile());
        turns = new int[resources];
        final ClientConfig config = ClientConfig.of(host.aeronDirectory())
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
        final Grant grant = issuer.grant("promise/" + resource, serial, holder.clientId());
        trackers.add(new WriteTracker(payload, grant, holder.openAsync(grant), WriteObserver.NONE));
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

    /** Waits for the outcome of every write, stops the gateway, and requires its journal to have all that it acknowledged. */
    public ComparisonResult finish(final Path journal) {
        Await.working(
                this::poll,
                () -> host.isReady() && trackers.stream().allMatch(WriteTracker::isSettled),
                "the outcome of every write");
        host.end();
        final ComparisonResult result = JournalComparison.of(journal, this, true);
        return trackers.stream()
                .map(WriteTracker::wrong)
                .filter(Objects::nonNull)
                .findFirst()
                .map(result::broken)
                .orElse(result);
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

    List<WriteTracker> trackers() {
        return trackers;
    }

    @Override
    public void close() {
        CloseHelper.closeAll(holders);
    }
}
