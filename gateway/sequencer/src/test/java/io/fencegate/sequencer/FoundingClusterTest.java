package io.fencegate.sequencer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.cluster.NodeListener.Reason;
import io.fencegate.cluster.config.ClusterTimings;
import io.fencegate.cluster.config.IdlePolicy;
import io.fencegate.cluster.config.MemberAddress;
import io.fencegate.cluster.config.PortFinder;
import io.fencegate.cluster.config.StorageConfig;
import io.fencegate.cluster.config.ThreadingConfig;
import io.fencegate.cluster.login.LoginConfig;
import io.fencegate.core.grant.SealKey;
import io.fencegate.core.lease.command.LeaseLimits;
import io.fencegate.sequencer.bootstrap.FeatureLevel;
import io.fencegate.sequencer.bootstrap.LeaseSettings;
import io.fencegate.sequencer.counters.SequencerCounter;
import io.fencegate.sequencer.counters.SequencerCounters;
import io.fencegate.testsupport.Await;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes that are set up otherwise than their cluster, in a real one. */
@Tag("system")
class FoundingClusterTest {
    private static final long ANN = 0xA000_0000_0000_0001L;
    private static final long LEADER_TIMEOUT_MS = 20_000;
    private static final LeaseLimits OTHERS = new LeaseLimits(77, 10, 50, 20, 5, 4, 8, 60_000);

    @TempDir
    private Path directory;

    private record Stop(int member, Reason reason, String fact) {}

    private final Queue<Stop> stops = new ConcurrentLinkedQueue<>();

    @Test
    void theNodeWhoseLimitsAreNotTheLeadersStopsAndSaysItsOwn() {
        final List<SequencerConfig> configs = configs(3);
        configs.forEach(config -> assertEquals(configs.get(0).bootstrapConfig(), config.bootstrapConfig()));
        final List<SequencerConfig> mixed = List.of(
                configs.get(0), configs.get(1), configs.get(2).with(new LeaseSettings(OTHERS, SealKey.Source.of())));
        try (SequencerCluster cluster = SequencerCluster.launch(mixed, this::onStopped)) {
            assertTrue(cluster.awaitLeader(LEADER_TIMEOUT_MS));
            final boolean isOddOneFounder = cluster.nodes().get(2).counters().isFounded();
            Await.until(() -> stops.size() == (isOddOneFounder ? 2 : 1));

            for (final Stop stop : stops) {
                assertEquals(Reason.CONFIGURATION, stop.reason);
                assertEquals(!isOddOneFounder, stop.member == 2, stop::toString);
                final String own =
                        " leases=" + mixed.get(stop.member).leases().limits().leases() + " ";
                assertTrue(stop.fact.contains("differ from the cluster's bootstrap configuration: members=3"));
                assertTrue(stop.fact.contains(own), stop::toString);
            }
        }
    }

    @Test
    void aNodeThatReplaysItsLogWithOtherLimitsStopsAndServesAgainWithTheOldOnes() {
        final SequencerConfig config = configs(1).get(0);
        final long token;
        try (SequencerCluster cluster = SequencerCluster.launch(List.of(config), this::onStopped);
                TestClient client = new TestClient(directory.resolve("client"), cluster.ingressEndpoints())) {
            token = client.call(client.commands.acquire(ANN, 1, 60_000, 0, "orders"), 1)
                    .token();
        }
        try (SequencerCluster cluster = SequencerCluster.launch(
                List.of(config.with(new LeaseSettings(OTHERS, SealKey.Source.of()))), this::onStopped)) {
            Await.until(() -> !stops.isEmpty());
            assertEquals(Reason.CONFIGURATION, stops.remove().reason);
            assertEquals(0, cluster.nodes().get(0).counters().get(SequencerCounter.LEASES));
        }
        try (SequencerCluster cluster = SequencerCluster.launch(List.of(config), this::onStopped);
                TestClient client = new TestClient(directory.resolve("client"), cluster.ingressEndpoints())) {
            assertEquals(
                    token,
                    client.call(client.commands.acquire(ANN, 1, 60_000, 0, "orders"), 1)
                            .token());
            assertEquals(0, cluster.nodes().get(0).counters().get(SequencerCounter.BOOTSTRAPS_IGNORED));
        }
        assertTrue(stops.isEmpty(), stops::toString);
    }

    @ParameterizedTest(name = "together={0}")
    @ValueSource(booleans = {true, false})
    void theGrantDelayOfOneNodeAppliesWhicheverLeads(final boolean isTogether) {
        final List<SequencerConfig> configs = new ArrayList<>(configs(3));
        configs.set(2, configs.get(2).withGrantDelayMs(600_000));
        final List<SequencerNode> nodes = new ArrayList<>();
        try (SequencerCluster cluster = isTogether ? SequencerCluster.launch(configs, this::onStopped) : null) {
            if (isTogether) {
                nodes.addAll(cluster.nodes());
            } else {
                configs.forEach(config -> nodes.add(SequencerNode.launch(config, this::onStopped)));
            }
            for (final SequencerNode node : nodes) {
                // Without a client, only the ticks bring it below the delay.
                final LongSupplier remainingMs = () -> node.counters().get(SequencerCounter.GRANTS_WITHHELD);
                Await.slowlyUntil(
                        () -> remainingMs.getAsLong() > 0 && remainingMs.getAsLong() < 600_000,
                        () -> "node=" + node.memberId() + " remainingMs=" + remainingMs.getAsLong() + " stops="
                                + stops);
            }
            assertTrue(stops.isEmpty(), stops::toString);
        } finally {
            if (!isTogether) {
                CloseHelper.closeAll(nodes);
            }
        }
    }

    @Test
    void aGrantDelayEndsByItselfAndALaterStartIgnoresIt() {
        final SequencerConfig config = configs(1).get(0);
        for (final long delayMs : new long[] {500, 600_000}) {
            try (SequencerCluster cluster =
                            SequencerCluster.launch(List.of(config.withGrantDelayMs(delayMs)), this::onStopped);
                    TestClient client = new TestClient(directory.resolve("client"), cluster.ingressEndpoints())) {
                assertTrue(cluster.awaitLeader(LEADER_TIMEOUT_MS));
                final SequencerCounters counters = cluster.nodes().get(0).counters();
                client.call(client.commands.acquire(ANN, delayMs, 60_000, 60_000, "orders" + delayMs), delayMs);
                Await.until(() -> counters.get(SequencerCounter.WAITERS) == 0
                        && counters.get(SequencerCounter.LEASES) == (delayMs == 500 ? 1 : 2));
            }
        }
        assertTrue(stops.isEmpty(), stops::toString);
    }

    @ParameterizedTest
    @ValueSource(ints = {FeatureLevel.HELD_MIN, FeatureLevel.SUPPORTED})
    void aNewClusterIsBootstrappedWithTheLowestLevelAndTheLongestDelayOfItsNodes(final int level) {
        final List<SequencerConfig> configs = configs(3);
        try (SequencerNode delayed = SequencerNode.launch(configs.get(0).withGrantDelayMs(600_000), this::onStopped);
                SequencerNode plain = SequencerNode.launch(configs.get(1), this::onStopped);
                SequencerNode held = SequencerNode.launch(configs.get(2).withFeatureLevelMax(level), this::onStopped)) {
            for (final SequencerNode node : List.of(delayed, plain, held)) {
                Await.slowlyUntil(() -> node.counters().get(SequencerCounter.GRANTS_WITHHELD) > 0, stops::toString);
                assertEquals(level, node.counters().featureLevel());
            }
            assertTrue(stops.isEmpty(), stops::toString);
        }
    }

    private void onStopped(final int member, final Reason reason, final String fact, final Throwable cause) {
        stops.add(new Stop(member, reason, fact));
    }

    private List<SequencerConfig> configs(final int size) {
        final List<MemberAddress> members = PortFinder.members("localhost", size);
        return IntStream.range(0, size)
                .mapToObj(i -> SequencerConfig.of(
                                i,
                                members,
                                StorageConfig.of(directory.resolve("node" + i), directory.resolve("aeron" + i), 0),
                                new ClusterTimings(50, 1000, 300, 2000, 5000),
                                SealKey.Source.of())
                        .withNode(node -> node.with(ThreadingConfig.of(IdlePolicy.SLEEP)))
                        .with(LoginConfig.anonymous(20))
                        .withTickMs(20))
                .toList();
    }
}
