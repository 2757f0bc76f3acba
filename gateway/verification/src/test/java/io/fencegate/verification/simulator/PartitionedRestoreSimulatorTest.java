package io.fencegate.verification.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.session.CallTimes;
import io.fencegate.codecs.WireLimits;
import io.fencegate.core.grant.Partition;
import io.fencegate.core.grant.SealKey;
import io.fencegate.core.lease.command.LeaseLimits;
import io.fencegate.storage.session.SessionLimits;
import io.fencegate.verification.TestForm;
import io.fencegate.verification.checker.Properties;
import io.fencegate.verification.checker.fact.Findings;
import io.fencegate.verification.history.Event;
import io.fencegate.verification.history.EventKind;
import io.fencegate.verification.history.History;
import io.fencegate.verification.simulator.checkin.CheckInChecker;
import io.fencegate.verification.simulator.checkin.SiteContext;
import io.fencegate.verification.simulator.disk.DiskSettings;
import io.fencegate.verification.simulator.environment.FaultCounters;
import io.fencegate.verification.simulator.environment.FaultKind;
import io.fencegate.verification.simulator.environment.Network;
import io.fencegate.verification.simulator.environment.NetworkSettings;
import io.fencegate.verification.simulator.environment.Scheduler;
import io.fencegate.verification.simulator.environment.SeededRandom;
import io.fencegate.verification.simulator.gateway.GatewaySettings;
import io.fencegate.verification.simulator.plan.RunSettings;
import io.fencegate.verification.simulator.plan.StimulusKind;
import io.fencegate.verification.simulator.replica.ReplicaSettings;
import io.fencegate.verification.simulator.sequencer.ClusterSettings;
import io.fencegate.verification.simulator.sequencer.SimulatedCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Partitions restore one read-only backup each, again and again, with or without their common sequencer. These are the
 * properties of {@code Restore.tla}: no earlier ticket opens, new ones do, and tokens rise.
 */
final class PartitionedRestoreSimulatorTest {
    private static final long MILLI_NS = 1_000_000;
    private static final long SECOND_NS = 1000 * MILLI_NS;
    private static final long WAIT_MAX_NS = 20 * SECOND_NS;
    private static final int RESTORES = 5;
    private static final int RESOURCES = 12;

    /** So long that no renewal brings a new seal while the test waits. */
    private static final long TTL_MS = 600_000;

    private final Scheduler scheduler = new Scheduler();
    private final FaultCounters counters = new FaultCounters();
    private final Findings findings = new Findings();
    private final List<SimulatedPartition> partitions = new ArrayList<>();
    private SeededRandom random;
    private SimulatedCluster cluster;
    private History history;

    static LongStream seeds() {
        return LongStream.rangeClosed(1, TestForm.IS_FULL ? 200 : 12);
    }

    @AfterEach
    void close() {
        partitions.forEach(SimulatedPartition::close);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void onlyNewTicketsOpenAfterEachRestore(final long seed) {
        startAndBackUp(seed);
        for (int i = 0; i < RESTORES; i++) {
            if (random.once(60)) {
                cluster.forgetAll();
            }
            final SimulatedPartition survivor = random.once(50) ? random.pick(partitions) : null;
            restore(partitions.stream().filter(each -> each != survivor).toList());
        }
        assertSafe();
    }

    /** A store that compares only the numbers must refuse every earlier holder, though no restore leaves a record. */
    @ParameterizedTest
    @MethodSource("seeds")
    void eachRestoreGrantsAboveAllThatTheLostSequencersHaveGranted(final long seed) {
        startAndBackUp(seed);
        for (int i = 0; i < RESTORES; i++) {
            if (random.once(50)) {
                cluster.forgetAll();
                writeEverywhere();
            }
            final long highest = tokensWrittenSince(0).max().orElseThrow();
            final long lostNs = scheduler.nowNs();
            cluster.forgetAll();
            partitions.forEach(partition -> partition.inject(StimulusKind.RESTORE_ALL, 0));
            writeEverywhere();

            assertTrue(tokensWrittenSince(lostNs).min().orElseThrow() > highest, "restore=" + i);
        }
        assertSafe();
    }

    private LongStream tokensWrittenSince(final long sinceNs) {
        return history.events().stream()
                .filter(event -> event.kind() == EventKind.APPENDED && event.atNs() > sinceNs)
                .mapToLong(Event::token);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aHolderRetriesUntilItsGatewayHasCheckedInWithARebuiltSequencer(final long seed) {
        startAndBackUp(seed);
        cluster.forgetAll();
        restore(partitions);

        final SimulatedPartition late = random.pick(partitions);
        final long raises = counters.of(FaultKind.FLOOR_RAISED);
        final long retries = counters.of(FaultKind.SEAL_RETRIED);
        late.inject(StimulusKind.CUT_CHECK_INS, 6 * SECOND_NS);
        cluster.forgetAll();
        await("another partition to raise the tokens", () -> counters.of(FaultKind.FLOOR_RAISED) > raises);
        write(late);

        assertTrue(counters.of(FaultKind.SEAL_RETRIED) > retries, "the first seal was accepted");
        assertSafe();
    }

    private void startAndBackUp(final long seed) {
        random = new SeededRandom(seed);
        final RunSettings settings = drawSettings();
        final Network network = new Network(scheduler, settings.network(), random.of("network"), counters);
        history = new History(settings.header(false));
        cluster = new SimulatedCluster(scheduler, network, settings.cluster(), random.of("cluster"), counters, history);
        final int count = (int) random.between(2, 3);
        for (int index = 0; index < count; index++) {
            final CheckInChecker checker = new CheckInChecker(scheduler, counters, findings);
            final SiteContext context = new SiteContext(
                    scheduler,
                    network,
                    cluster::nodes,
                    settings,
                    new Partition(index, count),
                    checker,
                    counters,
                    history);
            partitions.add(new SimulatedPartition(context, random.of("partition" + index)));
        }
        writeEverywhere();
        partitions.forEach(partition -> partition.inject(StimulusKind.BACK_UP, 0));
        writeEverywhere();
    }

    private RunSettings drawSettings() {
        final SealKey.Source keys = SealKey.Source.of(SealKey.parse("000102030405060708090a0b0c0d0e0f"));
        final LeaseLimits limits = new LeaseLimits(100, 100, 100, 100, 10, 10, 16, TTL_MS);
        final DiskSettings disk = new DiskSettings(random.once(50), MILLI_NS, 20 * MILLI_NS, Integer.MAX_VALUE);
        return new RunSettings(
                1,
                RESOURCES,
                TTL_MS,
                0,
                new NetworkSettings(false, MILLI_NS, 20 * MILLI_NS, 0, 0, 0, 0, 1),
                new ClusterSettings(
                        random.once(50) ? 1 : 3, limits, keys, 100, 300 * MILLI_NS, 10 * SECOND_NS, 0, true, false),
                new GatewaySettings(
                        16, WireLimits.PAYLOAD_LENGTH_MAX, SessionLimits.DEFAULT, disk, keys, 8, SECOND_NS, 0),
                new CallTimes(10 * SECOND_NS, 500 * MILLI_NS, 50 * MILLI_NS, 500 * MILLI_NS),
                ReplicaSettings.SINGLE);
    }

    /** The restores begin at different times, so a later one may meet a sequencer that an earlier one has raised. */
    private void restore(final List<SimulatedPartition> lost) {
        lost.forEach(partition -> partition.inject(StimulusKind.RESTORE_ALL, random.between(0, 5 * SECOND_NS)));
        writeEverywhere();
    }

    private void writeEverywhere() {
        awaitReports();
        partitions.forEach(this::write);
        awaitReports();
    }

    /** A gateway that has survived the sequencer needs its next check-in to notice that. */
    private void awaitReports() {
        run(4 * SECOND_NS);
        await("the gateways' reports", () -> partitions.stream().allMatch(SimulatedPartition::isSettled));
    }

    private void write(final SimulatedPartition partition) {
        final long fromNs = scheduler.nowNs();
        partition.acquire();
        await("a new holder's write", () -> partition.tryWrite(fromNs));
        partition.release();
    }

    private void assertSafe() {
        assertEquals(List.of(), Properties.checkGrants(history, findings).violations());
        assertTrue(cluster.isAgreed());
    }

    private void await(final String what, final BooleanSupplier condition) {
        final long deadlineNs = scheduler.nowNs() + WAIT_MAX_NS;
        while (!condition.getAsBoolean()) {
            assertTrue(scheduler.nowNs() < deadlineNs, () -> "timed out waiting for " + what);
            run(100 * MILLI_NS);
        }
    }

    private void run(final long durationNs) {
        scheduler.runUntil(scheduler.nowNs() + durationNs);
    }
}
