package io.fencegate.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.fencegate.client.ClientConfig;
import io.fencegate.harness.TcpForwarder;
import io.fencegate.proxy.backend.Backend;
import io.fencegate.proxy.engine.ClientBackend;
import io.fencegate.proxy.metrics.ProxyCounter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.agrona.IoUtil;

/** A proxy with TLS on real servers. It must end without a failure or a protocol error. */
public final class TlsProxy implements AutoCloseable {
    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    private final Path directory = Files.createTempDirectory("fencegate-tls-");
    private final List<TcpForwarder> links = new CopyOnWriteArrayList<>();
    private final Path pem;
    private final Proxy proxy;

    /** {@code clientCa} may be null. */
    TlsProxy(final ClientConfig servers, final TestCertificate certificate, final Path clientCa, final int javaClients)
            throws IOException {
        this(ClientBackend.connect(servers), certificate, clientCa, javaClients);
    }

    TlsProxy(final Backend backend, final TestCertificate certificate, final Path clientCa, final int javaClients)
            throws IOException {
        pem = TestCertificate.write(
                directory.resolve("proxy.pem"), certificate.certificatePem() + certificate.keyPem());
        proxy = Proxy.launch(
                new ProxyConfig(
                        ProxyFixture.LOOPBACK, pem, pem, clientCa, false, false, 100, Duration.ZERO, javaClients),
                backend,
                failure::set);
    }

    public static TlsProxy start(final ClientConfig servers) {
        try {
            return new TlsProxy(servers, new TestCertificate(), null, ProxyConfig.JAVA_CLIENTS_DEFAULT);
        } catch (final IOException | GeneralSecurityException unusable) {
            throw new IllegalStateException(unusable);
        }
    }

    /** Further parameters follow an ampersand. */
    public String url() {
        return url("", port());
    }

    /** Returns a URL of any ports that trusts this proxy's certificate. The login is empty, or ends with its {@code @}. */
    String url(final String login, final int... ports) {
        final StringBuilder url = new StringBuilder("fencegate+tls://" + login);
        for (int i = 0; i < ports.length; i++) {
            url.append(i == 0 ? "" : ",").append("127.0.0.1:").append(ports[i]);
        }
        return url + "?order=listed&ca=" + pem;
    }

    /** Returns a URL that leads through a new slow link. The login is empty, or ends with its {@code @}. */
    public String distantUrl(final String login, final Duration roundTrip, final long bitsPerSecond) {
        try {
            final TcpForwarder link = new TcpForwarder(port(), roundTrip, bitsPerSecond);
            links.add(link);
            return url(login, link.port());
        } catch (final IOException noPort) {
            throw new UncheckedIOException(noPort);
        }
    }

    /** Returns the file that the URLs name as {@code ca}. */
    Path pem() {
        return pem;
    }

    int port() {
        return proxy.address().getPort();
    }

    long counter(final ProxyCounter counter) {
        return proxy.counter(counter);
    }

    @Override
    public void close() {
        proxy.close();
        links.forEach(TcpForwarder::close);
        IoUtil.delete(directory.toFile(), true);
        assertNull(failure.get());
        assertEquals(0, counter(ProxyCounter.PROTOCOL_ERRORS));
        assertEquals(0, counter(ProxyCounter.CONNECTIONS_FAILED));
    }
}
