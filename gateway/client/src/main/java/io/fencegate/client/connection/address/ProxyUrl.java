package io.fencegate.client.connection.address;

import io.fencegate.client.relay.ProxyAddresses;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Parses the parts of a connection string that name proxies. Errors are {@link IllegalArgumentException}s. */
public final class ProxyUrl {
    public static final String TLS_SCHEME = "fencegate+tls://";
    public static final String TCP_SCHEME = "fencegate+tcp://";

    private static final int DEFAULT_PORT = 7379;

    private ProxyUrl() {}

    /** Returns the proxies, or null for another scheme. Refuses the parameters that do not fit the scheme. */
    public static ProxyAddresses parse(final String scheme, final String hosts, final Parameters parameters) {
        final boolean hasTls = scheme.equals(TLS_SCHEME);
        if (!hasTls) {
            refuse(parameters, List.of("ca", "cert", "key"), " applies only to " + TLS_SCHEME);
        }
        if (!hasTls && !scheme.equals(TCP_SCHEME)) {
            refuse(parameters, List.of("order"), " applies only to proxies");
            return null;
        }
        refuse(
                parameters,
                List.of("gateway", "reply", "aeron-dir"),
                " does not apply to " + scheme + ", because the proxy knows the servers");
        if (parameters.get("cert").isEmpty()) {
            refuse(parameters, List.of("key"), " needs cert");
        }
        final List<InetSocketAddress> proxies = new ArrayList<>();
        for (final String text : hosts.replaceFirst("/$", "").split(",", -1)) {
            final HostPort proxy =
                    HostPort.parse("proxy " + proxies.size(), Parameters.decode("a host", text), DEFAULT_PORT);
            proxies.add(InetSocketAddress.createUnresolved(proxy.host(), proxy.port()));
        }
        return new ProxyAddresses(
                List.copyOf(proxies),
                hasTls,
                file(parameters, "ca"),
                file(parameters, "cert"),
                file(parameters, "key"),
                isOrdered(parameters));
    }

    private static boolean isOrdered(final Parameters parameters) {
        final String order = parameters.get("order").orElse("random");
        if (!order.equals("random") && !order.equals("listed")) {
            throw new IllegalArgumentException("order must be random or listed");
        }
        return order.equals("listed");
    }

    private static Path file(final Parameters parameters, final String name) {
        return parameters.get(name).map(Path::of).orElse(null);
    }

    private static void refuse(final Parameters parameters, final List<String> names, final String problem) {
        for (final String name : names) {
            if (parameters.get(name).isPresent()) {
                throw new IllegalArgumentException(name + problem);
            }
        }
    }
}
