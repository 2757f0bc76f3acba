package io.fencegate.assembly.secret;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.ConfigurationException;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.config.Source;
import io.fencegate.assembly.plan.Plan;
import io.fencegate.assembly.plan.Preset;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.transport.link.Sealing.State;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When a separate role seals its traffic, and when it refuses to do without. Nothing here opens a socket. */
final class RoleSealingTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1, localhost, seal.key.file=KEY,                           OFF",
        "[::1],     [::1],     seal.required=true,                          OFF",
        "192.0.2.1, 127.0.0.1, seal.key.file=KEY,                           ASSUMED",
        "[::1],     [fd00::1], seal.key.file=KEY,                           ASSUMED",
        "192.0.2.1, 192.0.2.1, seal.key.file=KEY sequencer.feature.level=7, HELD",
        "192.0.2.1, 192.0.2.1, seal.required=false,                         OFF",
        "192.0.2.1, 192.0.2.1, proxy.tls.certificate= proxy.tls.key=,       OFF"
    })
    void aProxySealsWhatLeavesItsHost(
            final String sequencer, final String gateway, final String settings, final State state) {
        assertEquals(
                state,
                RoleSealing.ofProxy(proxyOf(sequencer, gateway, settings)).state());
    }

    @ParameterizedTest
    @ValueSource(strings = {"seal.required=true", "seal.key.file=KEY.missing"})
    void aProxyWithTlsAndRemoteServersNeedsTheKey(final String settings) {
        final Plan proxy = proxyOf("127.0.0.1", "192.0.2.1", settings);

        final ConfigurationException refused =
                assertThrows(ConfigurationException.class, () -> RoleSealing.ofProxy(proxy));

        assertTrue(refused.getMessage().contains("set seal.key.file"), refused::getMessage);
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1, true, false", "192.0.2.1, true, true", "192.0.2.1, false, false"})
    void membersOnSeveralHostsNeedAKeyAlsoForExternalTokens(
            final String third, final String required, final boolean isRefused) {
        final Configuration member = Configuration.of(
                Settings.all(),
                List.of(new Source(
                        "test",
                        Map.of(
                                "tokens.issuer",
                                "etcd",
                                "gateway.members",
                                "127.0.0.1:9100,127.0.0.2:9100," + third + ":9100",
                                "seal.required",
                                required))));

        if (isRefused) {
            assertThrows(AssemblyException.class, () -> SealKeyFile.ofRole(member));
        } else {
            assertEquals(Optional.empty(), SealKeyFile.ofRole(member));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "192.0.2.1, seal.key.file=KEY,   true",
        "192.0.2.1, seal.required=false, false",
        "127.0.0.1, seal.key.file=KEY,   false"
    })
    void aProxyWithTlsSharesADriverOnlyForServersOnItsHost(
            final String sequencer, final String settings, final boolean isRefused) {
        final Plan proxy = proxyOf(sequencer, "127.0.0.1", settings + " client.gateway.channel=aeron:ipc");

        if (isRefused) {
            assertThrows(ConfigurationException.class, () -> RoleSealing.checkSharedDriver(proxy));
        } else {
            assertDoesNotThrow(() -> RoleSealing.checkSharedDriver(proxy));
        }
    }

    private Plan proxyOf(final String sequencer, final String gateway, final String settings) {
        final Path key = directory.resolve("key");
        SealKeyFile.create(key);
        final Map<String, String> values = new HashMap<>(Map.of(
                "client.sequencer.endpoints",
                "0=" + sequencer + ":9000",
                "client.gateway.channel",
                "aeron:udp?endpoint=" + gateway + ":9100|control=" + gateway + ":9101",
                "proxy.tls.certificate",
                "tls.crt",
                "proxy.tls.key",
                "tls.key"));
        for (final String setting : settings.split(" ")) {
            final String[] parts = setting.split("=", 2);
            values.put(parts[0], parts[1].replace("KEY", key.toString()));
        }
        return Plan.of(Preset.PROXY, Configuration.of(Settings.all(), List.of(new Source("test", values))), directory);
    }
}
