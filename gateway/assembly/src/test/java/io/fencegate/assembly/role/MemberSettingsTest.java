package io.fencegate.assembly.role;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.ConfigurationException;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.config.Source;
import io.fencegate.cluster.config.IdlePolicy;
import io.fencegate.cluster.config.MemberAddress;
import io.fencegate.cluster.config.NodeConfig;
import io.fencegate.replica.MemberConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Settings reach the configuration of a gateway member. */
class MemberSettingsTest {
    private static final List<MemberAddress> MEMBERS = Stream.of("a", "b", "c")
            .map(host -> MemberConfig.address(host, 13_140))
            .toList();
    private static final MemberConfig DEFAULTS = MemberConfig.of(0, MEMBERS, Path.of("data"), Path.of("memory"));

    @Test
    void theDefaultsAreTheLibrarys() {
        assertEquals(DEFAULTS.node().timings(), nodeWith(Map.of()).timings());
        assertEquals(DEFAULTS.node().maintenance(), nodeWith(Map.of()).maintenance());
    }

    @Test
    void theTimeoutAndTheLogBudgetReachTheNode() {
        final NodeConfig node = nodeWith(Map.of("cluster.leader.timeout", "5s", "gateway.log.budget", "8m"));

        assertEquals(5000, node.timings().heartbeatTimeoutMs());
        assertEquals(1250, node.timings().electionTimeoutMs());
        assertEquals(8 << 20, node.maintenance().logBudget());
    }

    @Test
    void aPinnedMembersOtherThreadsSleepAndAreNotPlacedOneByOne() {
        assertEquals(
                IdlePolicy.WAKE,
                nodeWith(Map.of("threads.mode", "pinned")).threading().idlePolicy());

        assertRefused("gateway.cores=0", Map.of("threads.mode", "pinned", "gateway.cores", "0"));
        assertRefused("with threads.cores", Map.of("threads.mode", "pinned", "gateway.idle", "spin"));
        assertRefused("only to a single gateway", Map.of("threads.mode", "dedicated"));
    }

    private static void assertRefused(final String cause, final Map<String, String> settings) {
        final String message = assertThrows(ConfigurationException.class, () -> nodeWith(settings))
                .getMessage();
        assertTrue(message.contains(cause), message);
    }

    private static NodeConfig nodeWith(final Map<String, String> settings) {
        final Configuration configuration = Configuration.of(Settings.all(), List.of(new Source("test", settings)));
        return new MemberSettings(configuration, 1).apply(DEFAULTS).node();
    }
}
