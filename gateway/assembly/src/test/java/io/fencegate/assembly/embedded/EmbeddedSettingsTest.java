package io.fencegate.assembly.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.role.Gateways;
import io.fencegate.assembly.role.Sequencers;
import io.fencegate.cluster.config.MemberAddress;
import io.fencegate.cluster.config.ThreadingConfig;
import io.fencegate.cluster.login.LoginConfig;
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
import java.util.List;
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
    void theSequencerHasTheLibrarysDefaults() {
        final List<MemberAddress> nodes = List.of(MemberAddress.of("127.0.0.1", 14_002));
        final Path aeron = Path.of("aeron");
        final SequencerConfig expected =
                SequencerConfig.embedded(nodes, DATA, aeron, KEYS).get(0);

        final List<SequencerConfig> configs = Sequencers.configs(
                EmbeddedSettings.of(IssuerRule.SEQUENCER), nodes, DATA, aeron, KEYS, LoginConfig.ANONYMOUS);

        // Thread factories are equal only to themselves.
        assertEquals(
                expected,
                configs.get(0)
                        .withNode(node -> node.with(new ThreadingConfig(
                                node.threading().idlePolicy(),
                                expected.node().threading().factories(),
                                node.threading().idleDecorator()))));
    }
}
