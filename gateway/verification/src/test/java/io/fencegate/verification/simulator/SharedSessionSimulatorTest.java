package io.fencegate.verification.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.grant.SealKey;
import io.fencegate.core.lease.command.LeaseLimits;
import io.fencegate.storage.durability.Durability;
import io.fencegate.verification.history.History;
import io.fencegate.verification.history.HistoryHeader;
import io.fencegate.verification.history.Transport;
import io.fencegate.verification.simulator.environment.FaultCounters;
import io.fencegate.verification.simulator.environment.Network;
import io.fencegate.verification.simulator.environment.NetworkSettings;
import io.fencegate.verification.simulator.environment.Scheduler;
import io.fencegate.verification.simulator.environment.SeededRandom;
import io.fencegate.verification.simulator.sequencer.ClusterSettings;
import io.fencegate.verification.simulator.sequencer.SimulatedCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * An election whose candidates share the sessions of two proxies. They move between those under faults, and some leave.
 * The rest must each get the lease in time, without a grant to one that has left. With odd seeds, responses are dropped.
 */
final class SharedSessionSimulatorTest {
    private static final long MILLI_NS = 1_000_000;
    private static final long LONG_MS = 600_000;
    private static final String NAME = "leader";
    private static final int CANDIDATES = 16;

    /** Short-lived clients overflow the table. */
    private static final LeaseLimits LIMITS = new LeaseLimits(100, 100, 100, CANDIDATES + 4, 10, 10, 16, LONG_MS);

    private final Scheduler scheduler = new Scheduler();
    private final List<SharingProxy> proxies = new ArrayList<>();
    private final List<Candidate> candidates = new ArrayList<>();
    private SeededRandom random;
    private SimulatedCluster cluster;

    /** A client's acquire, and the proxy that repeats it. */
    private record Candidate(SharingProxy proxy, LeaseCommand acquire) {}

    static LongStream seeds() {
        return LongStream.rangeClosed(1, 20);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void everyLiveCandidateIsElectedInTurn(final long seed) {
        final boolean dropsResponses = seed % 2 == 1;
        start(seed, dropsResponses ? 40 : 0);
        Candidate holder = join(proxies.get(0), 1);
        run(10_000);
        for (long client = 2; client <= CANDIDATES; client++) {
            candidates.add(join(random.pick(proxies), client));
        }
        for (int step = 0; step < 30; step++) {
            injectFault();
            random.pick(proxies).begin(LeaseCommand.acquire(100 + step, random.bits(), NAME, LONG_MS, 0));
            run(random.between(0, 2000));
        }
        run(15_000);
        for (int i = 0; i < CANDIDATES / 4; i++) {
            final Candidate gone = candidates.remove(random.below(candidates.size()));
            gone.proxy().detach(gone.acquire());
        }
        final int sentBefore = sent();
        run(10_000);
        assertTrue(dropsResponses || sent() - sentBefore <= candidates.size(), "waiters refresh at most once");

        while (!candidates.isEmpty()) {
            holder = handOver(holder);
        }
        assertTrue(cluster.isAgreed());
        assertNull(cluster.mistimed());
    }

    private void start(final long seed, final int refusedPercent) {
        random = new SeededRandom(seed);
        final FaultCounters counters = new FaultCounters();
        final Network network = new Network(
                scheduler,
                new NetworkSettings(false, MILLI_NS, 20 * MILLI_NS, 0, 0, 0, 0, 1),
                random.of("network"),
                counters);
        final ClusterSettings settings = new ClusterSettings(
                3, LIMITS, SealKey.Source.of(), 100, 300 * MILLI_NS, 10_000 * MILLI_NS, refusedPercent, true, false);
        cluster = new SimulatedCluster(
                scheduler,
                network,
                settings,
                random.of("cluster"),
                counters,
                new History(new HistoryHeader(Durability.PROCESS, true, Transport.STREAM)));
        List.of("left", "right")
                .forEach(name -> proxies.add(new SharingProxy(name, scheduler, cluster.nodes(), network)));
        proxies.forEach(SharingProxy::start);
    }

    private static Candidate join(final SharingProxy proxy, final long client) {
        return new Candidate(proxy, proxy.begin(LeaseCommand.acquire(client, client, NAME, LONG_MS, LONG_MS)));
    }

    private void injectFault() {
        switch (random.below(12)) {
            case 0 -> cluster.changeTerm();
            case 1 -> cluster.takeSnapshot();
            case 2 -> cluster.killNode(random.below(3), 500 * MILLI_NS);
            case 3 -> random.pick(proxies).drop(scheduler.nowNs());
            default -> move(candidates.remove(0));
        }
    }

    /** The old proxy notices late, and repeats the acquire until then. */
    private void move(final Candidate from) {
        candidates.add(join(
                proxies.get(1 - proxies.indexOf(from.proxy())), from.acquire().clientId()));
        scheduler.after(random.between(0, 3000) * MILLI_NS, () -> from.proxy().detach(from.acquire()));
    }

    private Candidate handOver(final Candidate holder) {
        final Grant grant = new Grant(
                NAME, holder.acquire().answer().token(), holder.acquire().clientId(), LONG_MS, 0);
        holder.proxy().begin(LeaseCommand.release(random.bits(), grant));
        for (long waitedMs = 0; waitedMs < LeaseLimits.PUSHED_RUN_MAX_MS; waitedMs += 100) {
            run(100);
            for (final Candidate next : candidates) {
                if (next.acquire().isDone()) {
                    assertEquals(LeaseVerdict.GRANTED, next.acquire().answer().verdict());
                    candidates.remove(next);
                    return next;
                }
            }
        }
        throw new AssertionError("no live candidate has learned of a grant: candidates=" + candidates.size());
    }

    private int sent() {
        return proxies.stream().mapToInt(SharingProxy::sent).sum();
    }

    private void run(final long durationMs) {
        scheduler.runUntil(scheduler.nowNs() + durationMs * MILLI_NS);
    }
}
