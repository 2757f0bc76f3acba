package io.fencegate.verification.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.session.CallTimes;
import io.fencegate.client.session.RequestIds;
import io.fencegate.client.session.engine.LeaseEngine;
import io.fencegate.client.session.engine.LeaseMachine;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.SealKey;
import io.fencegate.core.lease.command.LeaseLimits;
import io.fencegate.storage.durability.Durability;
import io.fencegate.verification.history.History;
import io.fencegate.verification.history.HistoryHeader;
import io.fencegate.verification.history.Transport;
import io.fencegate.verification.simulator.client.SequencerPort;
import io.fencegate.verification.simulator.environment.Actor;
import io.fencegate.verification.simulator.environment.FaultCounters;
import io.fencegate.verification.simulator.environment.Network;
import io.fencegate.verification.simulator.environment.NetworkSettings;
import io.fencegate.verification.simulator.environment.Scheduler;
import io.fencegate.verification.simulator.environment.SeededRandom;
import io.fencegate.verification.simulator.sequencer.ClusterSettings;
import io.fencegate.verification.simulator.sequencer.Egress;
import io.fencegate.verification.simulator.sequencer.SimulatedCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Clients send each release together with their next acquire, as a series of single writes does. */
class OverlappedReleaseSimulatorTest {
    private static final long MILLI_NS = 1_000_000;
    private static final long SECOND_NS = 1000 * MILLI_NS;
    private static final long CYCLE_NS = 20 * MILLI_NS;
    private static final long LONG_MS = 600_000;
    private static final CallTimes TIMES = new CallTimes(60 * SECOND_NS, 200 * MILLI_NS, CYCLE_NS, SECOND_NS);

    private final Scheduler scheduler = new Scheduler();
    private final List<Grant> grants = new ArrayList<>();
    private SimulatedCluster cluster;
    private int overtakes;

    static LongStream seeds() {
        return LongStream.rangeClosed(1, 10);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void eachGrantHasANewTokenAlthoughCommandsAreLostAndReordered(final long seed) {
        start(seed, 1 + (int) seed % 2, new NetworkSettings(true, MILLI_NS, CYCLE_NS, 5, 5, 5, SECOND_NS, 1));
        for (int round = 1; round <= 3; round++) {
            final int before = grants.size();
            scheduler.runUntil(round * 15 * SECOND_NS);
            assertTrue(grants.size() > before, "no progress");
            cluster.changeTerm();
        }

        for (int i = 1; i < grants.size(); i++) {
            assertTrue(grants.get(i).token() > grants.get(i - 1).token(), "a released lease was granted");
        }
        assertTrue(overtakes > 0, "no acquire has overtaken its release");
    }

    @Test
    void twoClientsTakeTurns() {
        start(1, 2, new NetworkSettings(false, MILLI_NS, 2 * MILLI_NS, 0, 0, 0, 0, 1));
        scheduler.runUntil(5 * SECOND_NS);
        grants.clear();
        scheduler.runUntil(6 * SECOND_NS);

        assertTrue(grants.size() > 10, "grants=" + grants.size());
        for (int i = 1; i < grants.size(); i++) {
            assertNotEquals(grants.get(i - 1).clientId(), grants.get(i).clientId());
        }
        assertEquals(0, overtakes);
    }

    private void start(final long seed, final int clients, final NetworkSettings links) {
        final SeededRandom random = new SeededRandom(seed);
        final FaultCounters counters = new FaultCounters();
        final Network network = new Network(scheduler, links, random.of("network"), counters);
        final LeaseLimits limits = new LeaseLimits(100, 100, 100, 100, 10, 10, 256, LONG_MS);
        cluster = new SimulatedCluster(
                scheduler,
                network,
                new ClusterSettings(
                        3, limits, SealKey.Source.of(), 100, 300 * MILLI_NS, 10 * SECOND_NS, 0, true, false),
                random.of("cluster"),
                counters,
                new History(new HistoryHeader(Durability.PROCESS, true, Transport.STREAM)));
        for (long clientId = 1; clientId <= clients; clientId++) {
            new Client(clientId, network).start();
        }
    }

    /** Releases each lease as soon as it has it, and its previous release has ended. */
    private final class Client extends Actor {
        private final LeaseEngine engine;
        private final SequencerPort port;
        private final LeaseMachine acquire;
        private final LeaseMachine release;

        Client(final long clientId, final Network network) {
            super("client" + clientId, OverlappedReleaseSimulatorTest.this.scheduler);
            engine = new LeaseEngine(clientId, TIMES, new RequestIds(clientId), bound -> bound, nowNs());
            port = new SequencerPort(this, cluster.nodes(), network, engine.session(), TIMES, bound -> bound);
            acquire = new LeaseMachine(engine, "orders", () -> {});
            release = new LeaseMachine(engine, "orders", () -> {});
        }

        @Override
        protected void turn() {
            for (Object message = take(); message != null; message = take()) {
                port.onEgress((Egress) message, nowNs());
            }
            port.poll(nowNs());
            engine.work(nowNs());
            if (!acquire.isBusy() && !release.isBusy()) {
                acquireAgain();
            }
            engine.send(port);
            wake(CYCLE_NS);
        }

        private void acquireAgain() {
            if (acquire.state() == LeaseMachine.State.GRANTED) {
                final Grant grant = acquire.grant();
                grants.add(grant);
                release.release(grant, nowNs());
                acquire.acquireDuringRelease(grant, LONG_MS, LONG_MS, nowNs());
            } else {
                overtakes += acquire.state() == LeaseMachine.State.CANCELLED ? 1 : 0;
                acquire.acquire(LONG_MS, LONG_MS, nowNs());
            }
        }

        @Override
        protected void onStart() {
            port.poll(nowNs());
        }

        @Override
        protected void onKilled() {
            port.drop(nowNs());
        }
    }
}
