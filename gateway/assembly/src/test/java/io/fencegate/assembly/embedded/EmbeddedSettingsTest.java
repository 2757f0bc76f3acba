package io.fencegate.assembly.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.plan.Plan;
import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.role.Gateways;
import io.fencegate.assembly.role.Sequencers;
import io.fencegate.cluster.config.NodeConfig;
import io.fencegate.cluster.config.Topology;
import io.fencegate.core.fence.GatewayScope;
import io.fencegate.core.fence.IssuerRule;
import io.fencegate.core.grant.Partition;
import io.fencegate.core.grant.SealKey;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.journal.JournalConfig;
import io.fencegate.sequencer.SequencerConfig;
import io.fencegate.storage.FenceLimits;
import io.fencegate.storage.GatewayConfig;
import io.fencegate.storage.Threading;
import io.fencegate.storage.admission.Endpoints;
import io.fencegate.storage.durability.Durability;
import io.fencegate.storage.session.SessionLimits;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A change to a server's defaults must not change the test kit unnoticed. */
class EmbeddedSettingsTest {
    private static final Path DATA = Path.of("data");
    private static final SealKey.Source KEYS = SealKey.Source.of();

    @ParameterizedTest
    @ValueSource(strings = {"sequencer", "zookeeper", "etcd", "counter"})
    void theGatewayIsSmallAndSleepsUntilWoken(final String tokens) {
        final IssuerRule issuer = IssuerRule.parse(tokens);
        final Configuration configuration = EmbeddedSettings.withUdp(EmbeddedSettings.of(issuer), "127.0.0.1", 14_000);

        assertEquals(
                new GatewayConfig(
                        "aeron",
                        new Endpoints(true, "127.0.0.1:14000", "127.0.0.1:14001"),
                        new JournalConfig(
                                DATA.resolve("journal"), 8 << 20, 0, JournalConfig.FENCE_LOG_RESERVE_LENGTH_DEFAULT),
                        Durability.PROCESS,
                        FenceLimits.DEFAULT,
                        SessionLimits.DEFAULT,
                        Threading.SHARED.withWakeUps(),
                        KEYS,
                        CredentialBook.NONE,
                        new GatewayScope(issuer, Partition.WHOLE)),
                Gateways.config(configuration, DATA, "aeron", KEYS));
    }

    @Test
    void theSequencerHasTheLibrarysDefaultsAndItsDriverInTheDirectory() {
        final Plan plan = EmbeddedSettings.plan(DATA, IssuerRule.SEQUENCER, 1, 1);
        try (Components components = new Components(() -> false, new ServerFailures())) {
            final NodeConfig node = new Sequencers(plan, Optional.empty(), () -> "", Topology.FIXED, components)
                    .configs()
                    .getFirst()
                    .node();
            final NodeConfig expected = SequencerConfig.embedded(node.members(), DATA, DATA, KEYS)
                    .getFirst()
                    .node();

            assertEquals(expected.timings(), node.timings());
            assertEquals(expected.storage().fileSyncLevel(), node.storage().fileSyncLevel());
            assertEquals(expected.threading().idlePolicy(), node.threading().idlePolicy());
            assertEquals(DATA.toAbsolutePath(), node.storage().aeronDirectory().getParent());
        }
    }
}
