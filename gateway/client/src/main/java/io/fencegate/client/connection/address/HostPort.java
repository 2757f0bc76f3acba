package io.fencegate.client.connection.address;

import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A server's address. An IPv6 host includes its brackets. */
public record HostPort(String host, int port) {
    private static final int PORT_MAX = 65_535;
    private static final Pattern ADDRESS =
            Pattern.compile("(\\[[0-9a-fA-F.]*:[0-9a-fA-F:.]+(?:%[\\w.-]+)?]|\\w[\\w.-]*)(?::([^:]*))?");

    /** Parses {@code host[:port]}. Errors never quote what follows a colon, which could be a misplaced secret. */
    public static HostPort parse(final String role, final String text, final int defaultPort) {
        final Matcher address = ADDRESS.matcher(text);
        if (!address.matches()) {
            throw new IllegalArgumentException(role + " must be HOST or HOST:PORT, with an IPv6 address in brackets");
        }
        final String digits = Objects.requireNonNullElse(address.group(2), Integer.toString(defaultPort));
        final int port = digits.matches("\\d{1,5}") ? Integer.parseInt(digits) : -1;
        final int portMin = Math.min(1, defaultPort);
        if (port < portMin || port > PORT_MAX) {
            throw new IllegalArgumentException("the port of " + role + " (" + address.group(1)
                    + ") must be a number from " + portMin + " to " + PORT_MAX);
        }
        return new HostPort(address.group(1), port);
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
