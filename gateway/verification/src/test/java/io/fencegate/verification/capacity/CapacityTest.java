package io.fencegate.verification.capacity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.cluster.client.EgressListener;
import io.fencegate.codecs.wire.GrantedDecoder;
import io.fencegate.codecs.wire.MessageHeaderDecoder;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The short form of {@code chaos capacity}: work is counted, times are not asserted. */
@Tag("system")
final class CapacityTest {
    /** Ends of leases after which a tick leaves the rest to the next one. */
    private static final long WORK_PER_TICK = 1_000;

    /** A command ends a few leases before its own turn, which is at most one lease event here. */
    private static final long WORK_PER_COMMAND = 4 + 1;

    @Test
    void manyLeasesEndAFewAtATimeAndCommandsHaveTheirTurn() {
        final int leases = 40_000;

        final ServiceFigures figures = new ServiceRun(new Load(leases, leases, 20)).run();

        assertEquals(leases, figures.granted());
        assertEquals(WORK_PER_TICK, figures.ticks().workMost());
        assertEquals(WORK_PER_COMMAND, figures.commands().workMost());
        assertTrue(
                figures.ticks().count() >= 38, () -> "ticks=" + figures.ticks().count());
        assertTrue(
                figures.commands().count() >= 380,
                () -> "commands=" + figures.commands().count());
        assertTrue(figures.snapshotBytes() > leases * 100L, () -> "bytes=" + figures.snapshotBytes());
    }

    @Test
    @Timeout(value = 120, unit = TimeUnit.SECONDS)
    void aSnapshotOfManyLeasesCostsNoLeaderAndIsLoadedWhole(@TempDir final Path directory) {
        final int leases = 20_000;

        final ClusterFigures figures = new ClusterRun(new Load(leases, leases, 128), 1, directory).snapshotAndStart();

        assertEquals(0, figures.termsLost());
        assertEquals(leases, figures.leasesLoaded());
    }

    @Test
    @Timeout(value = 180, unit = TimeUnit.SECONDS)
    void commandsWhoseResponsesAreLostAreRepeated(@TempDir final Path directory) {
        final int leases = 500;
        final Load load = new Load(leases, leases, 20);
        final Set<Long> toLose = new HashSet<>(Set.of(Load.PROBE_CLIENT, load.clientOf(7), load.clientOf(leases - 1)));
        final AtomicLong ttlMs = new AtomicLong(TimeUnit.HOURS.toMillis(1));

        try (LoadedCluster cluster = new LoadedCluster(load, 1, directory)) {
            cluster.start(client -> losingOneGrantOfEach(toLose, client));
            // The TTL changes with each call, and the sequencer refuses a repeat that differs from the first command.
            cluster.client().fill(ttlMs::decrementAndGet);

            assertEquals(Set.of(), toLose);
            assertEquals(leases + 1, cluster.awaitLeases());
        }
    }

    /** Drops the first grant for each of the client IDs, and removes that ID from the set. */
    private static EgressListener losingOneGrantOfEach(final Set<Long> clientIds, final EgressListener listener) {
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        final GrantedDecoder granted = new GrantedDecoder();
        return (sessionId, timestamp, buffer, offset, length, frame) -> {
            final boolean isLost = header.wrap(buffer, offset).templateId() == GrantedDecoder.TEMPLATE_ID
                    && clientIds.remove(
                            granted.wrapAndApplyHeader(buffer, offset, header).clientId());
            if (!isLost) {
                listener.onMessage(sessionId, timestamp, buffer, offset, length, frame);
            }
        };
    }
}
