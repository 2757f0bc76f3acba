package io.fencegate.verification.scenario.real;

import io.fencegate.core.fence.GatewayScope;
import io.fencegate.core.grant.SealKey;
import io.fencegate.journal.Floor;
import io.fencegate.journal.JournalReader;
import io.fencegate.storage.FenceLimits;
import io.fencegate.storage.Gateway;
import io.fencegate.storage.GatewayConfig;
import io.fencegate.storage.Threading;
import io.fencegate.storage.admission.Endpoints;
import io.fencegate.storage.session.SessionLimits;
import io.fencegate.verification.parts.SmallServers;
import io.fencegate.verification.scenario.JournalCollector;
import io.fencegate.verification.scenario.JournalRecord;
import io.fencegate.verification.scenario.script.Scenario;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;

/** A gateway that runs in this process, and can be stopped and started on its journal. One thread. */
final class RealGateway implements AutoCloseable {
    private static final int POLL_LIMIT = 100;
    private static final int NAME_BYTES = 1 << 10;

    /**
     * An actor sends no heartbeats while the others take their steps, and a {@link WireClient} does not reconnect. With
     * the default timeout, a slow step such as filling the disk would end its session.
     */
    private static final long SESSION_TIMEOUT_NS = TimeUnit.HOURS.toNanos(1);

    private static final SessionLimits SESSIONS = new SessionLimits(
            SessionLimits.DEFAULT.sessionsMax(),
            SessionLimits.DEFAULT.responsesPendingMax(),
            SESSION_TIMEOUT_NS,
            SessionLimits.DEFAULT.responseTimeoutNs(),
            SessionLimits.DEFAULT.refusalsPerSecond());

    private final String aeronDirectoryName;
    private final Endpoints endpoints;
    private final Path directory;
    private final SealKey.Source keys;
    private final boolean hasSpace;
    private final Threading threading;
    private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    private Gateway gateway;

    RealGateway(
            final String aeronDirectoryName,
            final Endpoints endpoints,
            final Path directory,
            final SealKey.Source keys,
            final boolean hasSpace,
            final Threading threading) {
        this.threading = threading;
        this.hasSpace = hasSpace;
        this.aeronDirectoryName = aeronDirectoryName;
        this.endpoints = endpoints;
        this.directory = directory;
        this.keys = keys;
        start();
    }

    boolean isUp() {
        return gateway != null;
    }

    void start() {
        // To leave more alone than there is comes to the same as a disk that others have filled.
        // Opens may use half of the reserve, so even that half exceeds the disk, whatever other tests free.
        final long freeFloorBytes =
                hasSpace ? 1 << 20 : 2 * directory.getParent().toFile().getTotalSpace();
        final GatewayConfig small =
                SmallServers.gateway(aeronDirectoryName, endpoints, directory, keys, freeFloorBytes, threading);
        final GatewayConfig config = new GatewayConfig(
                aeronDirectoryName,
                endpoints,
                small.journal(),
                small.durability(),
                new FenceLimits(Scenario.RESOURCES_MAX, NAME_BYTES, Scenario.PAYLOAD_LENGTH_MAX),
                SESSIONS,
                threading,
                keys,
                small.credentials(),
                GatewayScope.DEFAULT);
        gateway = Gateway.launch(config, Floor.NOTHING_LOST, (agent, cause) -> failures.add(cause));
    }

    void stop() {
        CloseHelper.close(gateway);
        gateway = null;
    }

    /** Reads the journal of a gateway that was stopped. */
    List<JournalRecord> journal() {
        final JournalCollector text = new JournalCollector(JournalCollector::textOf);
        try (JournalReader reader = JournalReader.open(directory)) {
            int polled;
            do {
                polled = reader.poll(text, POLL_LIMIT);
            } while (polled > 0);
        }
        return text.records();
    }

    @Override
    public void close() {
        stop();
        if (!failures.isEmpty()) {
            throw new AssertionError("an agent of the gateway died", failures.peek());
        }
    }
}
