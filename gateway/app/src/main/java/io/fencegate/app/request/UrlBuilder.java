package io.fencegate.app.request;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Setting;
import io.fencegate.assembly.config.Settings;
import io.fencegate.client.connection.ConnectionString;
import io.fencegate.client.connection.address.GatewayAddress;
import io.fencegate.client.connection.address.GatewayDiscovery;
import io.fencegate.client.connection.address.HostPort;
import io.fencegate.client.connection.address.LocalEndpoints;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Changes the servers and the login of a connection string, and keeps its other parameters. One thread. */
final class UrlBuilder {
    private static final List<String> PROXY_PARAMETERS = List.of("ca", "cert", "key", "order");
    private static final List<String> PATH_PARAMETERS = List.of("credentials", "ca", "cert", "key", "dir", "aeron-dir");

    /** The values are percent-encoded. */
    private final Map<String, String> parameters = new LinkedHashMap<>();

    private String scheme = ConnectionString.LOCAL;
    private String login = "";
    private String hosts = "";

    /** Starts from a valid connection string, or from {@code fencegate:local} if the text is blank. */
    UrlBuilder(final String text) {
        final String[] parts = text.strip().split("\\?", 2);
        final String[] schemeAndRest = parts[0].split("(?<=://)", 2);
        if (schemeAndRest.length == 2) {
            scheme = schemeAndRest[0];
            login = schemeAndRest[1].substring(0, schemeAndRest[1].lastIndexOf('@') + 1);
            hosts = schemeAndRest[1].substring(login.length());
        }
        if (parts.length == 2 && !parts[1].isEmpty()) {
            for (final String pair : parts[1].split("&")) {
                final String[] nameAndValue = pair.split("=", 2);
                parameters.put(nameAndValue[0], nameAndValue[1]);
            }
        }
        PATH_PARAMETERS.forEach(name -> parameters.computeIfPresent(name, (key, path) -> absolute(path)));
    }

    /**
     * Names the servers of the settings. Those from an endpoints file are named by its directory, because their
     * addresses change with each start.
     *
     * @param directory the data directory, or null if the settings did not use it
     * @param isDiscovered whether the gateways are discovered, whatever the settings say
     */
    void setServers(final Configuration settings, final Path directory, final boolean isDiscovered) {
        final String endpointsFile = directory == null ? "" : "file " + LocalEndpoints.file(directory);
        PROXY_PARAMETERS.forEach(parameters::remove);
        parameters.remove("dir");
        final boolean isLocal = hasOrigin(settings, Settings.CLIENT_SEQUENCER_ENDPOINTS, endpointsFile);
        if (isLocal) {
            scheme = ConnectionString.LOCAL;
            hosts = "";
            put("dir", directory.toString());
        } else {
            scheme = "fencegate://";
            hosts = GatewayDiscovery.nodesOf(settings.get(Settings.CLIENT_SEQUENCER_ENDPOINTS)).stream()
                    .map(HostPort::toString)
                    .collect(Collectors.joining(","));
        }
        final String gateway = settings.get(Settings.CLIENT_GATEWAY_CHANNEL);
        if (!isDiscovered
                && !gateway.isEmpty()
                && !(isLocal && hasOrigin(settings, Settings.CLIENT_GATEWAY_CHANNEL, endpointsFile))) {
            put("gateway", GatewayAddress.ofChannel(gateway));
        }
        if (!(isLocal && hasOrigin(settings, Settings.CLIENT_AERON_DIRECTORY, endpointsFile))) {
            settings.get(Settings.CLIENT_AERON_DIRECTORY).ifPresent(path -> put("aeron-dir", path));
        }
    }

    /** Removes the login before the hosts, and names the credentials file if there is one. */
    void setCredentials(final Optional<Path> file) {
        login = "";
        file.ifPresent(path -> put("credentials", path));
    }

    void setSignature(final String value) {
        put("signature", value);
    }

    String build() {
        final String query = parameters.entrySet().stream()
                .map(parameter -> parameter.getKey() + "=" + parameter.getValue())
                .collect(Collectors.joining("&"));
        return scheme + login + hosts + (query.isEmpty() ? "" : "?" + query);
    }

    private static boolean hasOrigin(final Configuration settings, final Setting<?> setting, final String origin) {
        return settings.origin(setting).equals(origin);
    }

    /** Paths are made absolute, because the other process may change its working directory. */
    private static String absolute(final String encodedPath) {
        final boolean isAbsolute = encodedPath.startsWith("/") || encodedPath.regionMatches(true, 0, "%2F", 0, 3);
        return isAbsolute ? encodedPath : encode(Path.of("").toAbsolutePath().toString()) + "/" + encodedPath;
    }

    private void put(final String name, final Path path) {
        put(name, path.toAbsolutePath().toString());
    }

    private void put(final String name, final String value) {
        parameters.put(name, encode(value));
    }

    private static String encode(final String value) {
        return value.replace("%", "%25").replace("&", "%26").replace("?", "%3F");
    }
}
