package io.fencegate.assembly.config;

import io.fencegate.client.connection.address.GatewayAddress;
import io.fencegate.client.connection.address.HostPort;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Derives the settings of servers and clients from {@code cluster.members} and {@code cluster.secret.file}. A setting
 * that the user has given stays.
 *
 * <p>Thread-safe.
 */
public final class ClusterSettings {
    private static final int DEFAULT_PORT = 13_110;

    /** From a host's port to that of its gateway member, as between the two default ports. */
    private static final int GATEWAY_OFFSET = 30;

    private static final int PORT_MAX = 65_500;

    /** Six heartbeats. A host's death can end both clusters' terms, and the elections take about as long again. */
    private static final String LEADER_TIMEOUT = "600ms";

    /** Enough for 200 clients with sessions of their own, which have two for a while when they reconnect. */
    private static final String SEQUENCER_SESSIONS_MAX = "512";

    private ClusterSettings() {}

    /**
     * Returns the configuration with the derived settings.
     *
     * @throws ConfigurationException if another setting lists different members
     */
    public static Configuration apply(final Configuration configuration) {
        return apply(configuration, List.of());
    }

    /**
     * Returns the configuration with the derived settings. With {@code cluster.members}, they also replace those of some
     * sources. Without it, such a source still names the servers, and so keeps its login.
     *
     * @param fallbacks sources that apply only if nothing else names the servers, such as {@code FENCEGATE_URL}
     * @throws ConfigurationException if another setting lists different members
     */
    public static Configuration apply(final Configuration configuration, final List<Source> fallbacks) {
        final List<String> replaceable =
                configuration.get(Settings.CLUSTER_MEMBERS).isEmpty()
                        ? List.of()
                        : fallbacks.stream().map(Source::origin).toList();
        return withSecret(withMembers(configuration, replaceable), replaceable);
    }

    /** Returns the configuration with other hosts in {@code cluster.members}, and in the settings derived from it. */
    public static Configuration withHosts(final Configuration configuration, final List<String> hosts) {
        final String origin = Settings.CLUSTER_MEMBERS.name();
        final Configuration listed = configuration
                .with(Map.of(Settings.CLUSTER_MEMBERS, String.join(",", hosts)), "the data directory")
                .with(Map.of(Settings.SEQUENCER_MEMBERS, "", Settings.GATEWAY_MEMBERS, ""), origin);
        return withMembers(listed, List.of(origin));
    }

    /** Returns the address of a host's gateway member, both as {@code host:port}. */
    public static String gatewayOf(final String host) {
        final HostPort first = HostPort.parse("member", host, DEFAULT_PORT);
        return first.host() + ":" + (first.port() + GATEWAY_OFFSET);
    }

    /** Returns whether the user has left a setting to its default or to the profile. */
    public static boolean isUnset(final Configuration configuration, final Setting<?> setting) {
        final String origin = configuration.origin(setting);
        return origin.equals(Configuration.DEFAULT_ORIGIN) || origin.startsWith("profile ");
    }

    /** Returns the setting from which another is derived, or else that one itself. */
    static Setting<?> sourceOf(final Configuration configuration, final Setting<?> setting) {
        return Stream.<Setting<?>>of(Settings.CLUSTER_MEMBERS, Settings.CLUSTER_SECRET_FILE)
                .filter(source -> source.name().equals(configuration.origin(setting)))
                .findFirst()
                .orElse(setting);
    }

    /** Returns whether the clients' credentials file is derived from {@code cluster.secret.file}. */
    public static boolean isLoginDerived(final Configuration configuration) {
        return configuration.origin(Settings.CLIENT_CREDENTIALS_FILE).equals(Settings.CLUSTER_SECRET_FILE.name());
    }

    /** Returns each host as {@code host:port}. */
    public static List<String> parseMembers(final String text) {
        final List<String> members = new ArrayList<>();
        for (final String address : text.isBlank() ? new String[0] : text.split(",", -1)) {
            final HostPort member = HostPort.parse("member " + members.size(), address.strip(), DEFAULT_PORT);
            if (member.port() > PORT_MAX) {
                throw new IllegalArgumentException("a host's port must be at most " + PORT_MAX);
            }
            if (members.contains(member.toString())) {
                throw new IllegalArgumentException(member + " is given twice");
            }
            members.add(member.toString());
        }
        if (!List.of(0, 1, 3, 5).contains(members.size())) {
            throw new IllegalArgumentException("expected 1, 3 or 5 hosts");
        }
        return List.copyOf(members);
    }

    private static Configuration withMembers(final Configuration configuration, final List<String> replaceable) {
        final List<String> nodes = configuration.get(Settings.CLUSTER_MEMBERS);
        if (nodes.isEmpty()) {
            return configuration;
        }
        final List<String> gateways =
                nodes.stream().map(ClusterSettings::gatewayOf).toList();
        requireSame(configuration, Settings.SEQUENCER_MEMBERS, nodes);
        requireSame(configuration, Settings.GATEWAY_MEMBERS, gateways);
        return withDefaults(
                configuration,
                replaceable,
                Settings.CLUSTER_MEMBERS,
                Map.of(
                        Settings.SEQUENCER_MEMBERS,
                        String.join(",", nodes),
                        Settings.GATEWAY_MEMBERS,
                        String.join(",", gateways),
                        Settings.CLUSTER_LEADER_TIMEOUT,
                        LEADER_TIMEOUT,
                        Settings.SEQUENCER_SESSIONS_MAX,
                        SEQUENCER_SESSIONS_MAX,
                        Settings.JOURNAL_DURABILITY,
                        Settings.REPLICATED,
                        Settings.CLIENT_SEQUENCER_ENDPOINTS,
                        IntStream.range(0, nodes.size())
                                .mapToObj(node -> node + "=" + nodes.get(node))
                                .collect(Collectors.joining(",")),
                        Settings.CLIENT_GATEWAY_CHANNEL,
                        GatewayAddress.toChannel(String.join(",", gateways))));
    }

    private static void requireSame(
            final Configuration configuration, final Setting<List<String>> setting, final List<String> derived) {
        if (!configuration.get(setting).isEmpty() && !configuration.get(setting).equals(derived)) {
            throw new ConfigurationException("cluster.members gives " + setting.name() + "=" + String.join(",", derived)
                    + ", but that is " + configuration.text(setting) + " (" + configuration.origin(setting)
                    + "); remove one of the two");
        }
    }

    private static Configuration withSecret(final Configuration configuration, final List<String> replaceable) {
        if (configuration.get(Settings.CLUSTER_SECRET_FILE).isEmpty()) {
            return configuration;
        }
        final String file = configuration.text(Settings.CLUSTER_SECRET_FILE);
        return withDefaults(
                configuration,
                replaceable,
                Settings.CLUSTER_SECRET_FILE,
                Map.of(
                        Settings.SEAL_KEY_FILE, file,
                        Settings.SEQUENCER_CREDENTIALS_FILE, file,
                        Settings.GATEWAY_CREDENTIALS_FILE, file,
                        Settings.CLIENT_CREDENTIALS_FILE, file,
                        Settings.SEQUENCER_OPERATOR, ClusterSecret.OPERATOR,
                        Settings.PROXY_LOGIN_REQUIRED, "true"));
    }

    private static Configuration withDefaults(
            final Configuration configuration,
            final List<String> replaceable,
            final Setting<?> origin,
            final Map<Setting<?>, String> derived) {
        final Map<Setting<?>, String> unset = new HashMap<>(derived);
        unset.keySet()
                .removeIf(setting ->
                        !isUnset(configuration, setting) && !replaceable.contains(configuration.origin(setting)));
        return configuration.with(unset, origin.name());
    }
}
