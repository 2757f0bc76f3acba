package io.fencegate.app.proxy;

import io.fencegate.app.output.ServerLog;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.ConfigurationException;
import io.fencegate.assembly.config.Setting;
import io.fencegate.assembly.config.Settings;
import io.fencegate.proxy.ProxyConfig;
import io.fencegate.tuning.LinuxHost;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.event.Level;

/** Reads and validates the {@code proxy.*} settings. Thread-safe. */
final class ProxySettings {
    /** File descriptors that a proxy leaves to the servers in its process. */
    private static final long FILES_OF_SERVERS = 2048;

    private static final Pattern FILE_LIMIT = Pattern.compile("Max open files\\s+(\\d{1,18})");

    private ProxySettings() {}

    /** Lowers the limits on clients, with a warning, if that many would leave the servers too few file descriptors. */
    static Configuration withinFileLimit(final Configuration configuration) {
        final Matcher found =
                FILE_LIMIT.matcher(new LinuxHost().text("/proc/self/limits").orElse(""));
        final long limit = found.find() ? Long.parseLong(found.group(1)) : Long.MAX_VALUE;
        final long files = Math.max(limit / 2, limit - FILES_OF_SERVERS);
        final Configuration fewer = lower(configuration, Settings.PROXY_JAVA_CLIENTS, files / 2, limit);
        final long left = files - fewer.get(Settings.PROXY_JAVA_CLIENTS);
        return lower(fewer, Settings.PROXY_CONNECTIONS, left, limit);
    }

    private static Configuration lower(
            final Configuration configuration, final Setting<Integer> setting, final long max, final long fileLimit) {
        if (max >= configuration.get(setting)) {
            return configuration;
        }
        ServerLog.writeLater(
                Level.WARN,
                "the limit of open files lowers " + setting.name() + " to " + max + ": limit=" + fileLimit
                        + "; raise it with ulimit -n or LimitNOFILE=");
        return configuration.with(Map.of(setting, Long.toString(max)), "the limit of open files");
    }

    /**
     * Checks that the servers of a host can serve its proxy.
     *
     * @throws ConfigurationException if they cannot
     */
    static void requireFitForOwnServers(final Configuration configuration) {
        final boolean hasLogins =
                configuration.get(Settings.SEQUENCER_CREDENTIALS_FILE).isPresent()
                        && configuration.get(Settings.GATEWAY_CREDENTIALS_FILE).isPresent();
        if (configuration.get(Settings.PROXY_LOGIN_REQUIRED) && !hasLogins) {
            throw new ConfigurationException("proxy.login.required=true, but the servers cannot check a login;"
                    + " set sequencer.credentials.file and gateway.credentials.file");
        }
    }

    /** Refuses an external issuer, whose locks the proxy cannot take. */
    static void requireSequencerTokens(final Configuration configuration) {
        if (configuration.get(Settings.TOKENS_ISSUER).isExternal()) {
            throw new ConfigurationException("the proxy needs a sequencer, but tokens.issuer="
                    + configuration.text(Settings.TOKENS_ISSUER) + "; run this system without a proxy");
        }
    }

    /** Returns the host of {@code proxy.listen}, as it is written there. */
    static String host(final Configuration configuration) {
        final String listen = configuration.text(Settings.PROXY_LISTEN);
        return listen.substring(0, listen.lastIndexOf(':'));
    }

    /** Returns the port of {@code proxy.listen}. */
    static int port(final Configuration configuration) {
        final String listen = configuration.text(Settings.PROXY_LISTEN);
        return Integer.parseInt(listen.substring(listen.lastIndexOf(':') + 1));
    }

    /**
     * Returns the proxy's settings for a port.
     *
     * @throws ConfigurationException if the host is unknown, or the address lacks the protection that it needs
     */
    static ProxyConfig read(final Configuration configuration, final int port) {
        try {
            return new ProxyConfig(
                    new InetSocketAddress(host(configuration), port),
                    configuration.get(Settings.PROXY_TLS_CERTIFICATE).orElse(null),
                    configuration.get(Settings.PROXY_TLS_KEY).orElse(null),
                    configuration.get(Settings.PROXY_TLS_CLIENT_CA).orElse(null),
                    configuration.get(Settings.PROXY_LOGIN_REQUIRED),
                    configuration.get(Settings.PROXY_INSECURE),
                    configuration.get(Settings.PROXY_CONNECTIONS),
                    Duration.ofMillis(configuration.get(Settings.PROXY_IDLE_TIMEOUT)),
                    configuration.get(Settings.PROXY_JAVA_CLIENTS));
        } catch (final IllegalArgumentException invalid) {
            throw new ConfigurationException(invalid.getMessage());
        }
    }
}
