package io.fencegate.app.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.proxy.ProxyConfig;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The settings repeat the proxy's defaults, because their module does not depend on the proxy's. */
class ProxySettingsTest {

    @Test
    void theDefaultsAreTheLibrarys() {
        final Configuration defaults = Configuration.of(Settings.own(), List.of());

        assertEquals(ProxyConfig.CONNECTIONS_DEFAULT, defaults.get(Settings.PROXY_CONNECTIONS));
        assertEquals(ProxyConfig.JAVA_CLIENTS_DEFAULT, defaults.get(Settings.PROXY_JAVA_CLIENTS));
        assertEquals(ProxyConfig.IDLE_TIMEOUT_DEFAULT.toMillis(), defaults.get(Settings.PROXY_IDLE_TIMEOUT));
    }
}
