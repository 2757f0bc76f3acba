package io.fencegate.proxy;

import io.fencegate.proxy.tls.TlsFiles;
import io.fencegate.proxy.tls.TlsServer;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;

/**
 * The settings of a proxy. The constructor throws {@link IllegalArgumentException} if they are invalid or unsafe.
 *
 * @param listen the TCP address; port 0 picks a free one
 * @param tlsCertificate the PEM file with the certificate chain, or null for no TLS
 * @param tlsKey the PEM file with its private key, or null for no TLS
 * @param tlsClientCa the PEM file with the issuers of client certificates, or null if clients need none
 * @param loginRequired whether a connection must log in before anything else
 * @param insecure whether it may listen beyond loopback without TLS or required logins
 * @param connections the most connections at once
 * @param idleTimeout the time after which an unused connection is closed; zero for never
 * @param javaClients the most Java clients at once, which do not count as connections
 */
public record ProxyConfig(
        InetSocketAddress listen,
        Path tlsCertificate,
        Path tlsKey,
        Path tlsClientCa,
        boolean loginRequired,
        boolean insecure,
        int connections,
        Duration idleTimeout,
        int javaClients) {
    public static final int CONNECTIONS_DEFAULT = 10_000;
    public static final int JAVA_CLIENTS_DEFAULT = 7_500;
    public static final Duration IDLE_TIMEOUT_DEFAULT = Duration.ofMinutes(10);

    private static final int CONNECTIONS_MAX = 1_000_000;
    private static final Duration IDLE_TIMEOUT_MAX = Duration.ofDays(365);

    public ProxyConfig {
        Objects.requireNonNull(listen, "listen");
        Objects.requireNonNull(idleTimeout, "idleTimeout");
        require(!listen.isUnresolved(), "proxy.listen names an unknown host: " + listen.getHostString());
        require(
                (tlsCertificate == null) == (tlsKey == null),
                "set both proxy.tls.certificate and proxy.tls.key, or neither");
        require(
                tlsClientCa == null || tlsCertificate != null,
                "proxy.tls.client.ca needs proxy.tls.certificate and proxy.tls.key");
        require(
                connections >= 1 && connections <= CONNECTIONS_MAX,
                "proxy.connections must be 1 to " + CONNECTIONS_MAX + ", not " + connections);
        require(
                !idleTimeout.isNegative() && idleTimeout.compareTo(IDLE_TIMEOUT_MAX) <= 0,
                "proxy.idle.timeout must be 0 (never) to " + IDLE_TIMEOUT_MAX.toDays() + " days");
        if (!insecure && !listen.getAddress().isLoopbackAddress()) {
            requireProtection(listen, tlsCertificate != null, loginRequired);
        }
    }

    /** Returns the default settings for a loopback address: no TLS, and optional logins. */
    public static ProxyConfig of(final InetSocketAddress listen) {
        return new ProxyConfig(
                listen,
                null,
                null,
                null,
                false,
                false,
                CONNECTIONS_DEFAULT,
                IDLE_TIMEOUT_DEFAULT,
                JAVA_CLIENTS_DEFAULT);
    }

    public boolean hasTls() {
        return tlsCertificate != null;
    }

    /** Throws {@link IllegalArgumentException} if the TLS files are unusable now. */
    public void checkTlsFiles() {
        if (hasTls()) {
            TlsServer.check(tlsFiles());
        }
    }

    /** Returns whether a client that connects to a host would accept the certificate's names, or needs no TLS. */
    public boolean isCertifiedFor(final String host) {
        return !hasTls() || TlsServer.isFor(tlsFiles(), host);
    }

    TlsFiles tlsFiles() {
        return new TlsFiles(tlsCertificate, tlsKey, tlsClientCa);
    }

    private static void requireProtection(
            final InetSocketAddress listen, final boolean hasTls, final boolean loginRequired) {
        final String tls = hasTls ? "" : "proxy.tls.certificate and proxy.tls.key";
        final String login = loginRequired ? "" : (hasTls ? "" : " and ") + "proxy.login.required=true";
        require(
                hasTls && loginRequired,
                "proxy.listen is not a loopback address, so it needs TLS and logins: host=" + listen.getHostString()
                        + "; set " + tls + login + ", or accept the risk with proxy.insecure=true");
    }

    private static void require(final boolean condition, final String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }
}
