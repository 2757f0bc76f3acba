package io.fencegate.verification.harness.client;

import io.fencegate.app.cli.CommandException;
import io.fencegate.verification.harness.Checks;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import org.agrona.CloseHelper;

/**
 * Carries plain connections from a loopback port to several proxies, each to the next ready one, over TLS and after a
 * login. It verifies the certificate for the name that they share. Thread-safe.
 */
public final class ProxyTunnel implements AutoCloseable {
    private static final int TIMEOUT_MS = 30_000;

    private final ExecutorService threads = Executors.newCachedThreadPool(task -> {
        final Thread thread = new Thread(task, "proxy-tunnel");
        thread.setDaemon(true);
        return thread;
    });
    private final AtomicInteger turn = new AtomicInteger();
    private final AtomicLong logins = new AtomicLong();
    private final SSLSocketFactory tls;
    private final ServerSocket listener;
    private final String serverName;
    private final String principal;
    private final String secret;
    private volatile List<InetSocketAddress> endpoints = List.of();
    private volatile String failure;
    private volatile InetSocketAddress lastUsed;

    /** Starts listening. It trusts only the certificate, which is in PEM, and logs in as {@code name:secret}. */
    public ProxyTunnel(final byte[] certificate, final String serverName, final String login) {
        this.serverName = serverName;
        principal = login.split(":")[0];
        secret = login.split(":")[1];
        try {
            final KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
            trusted.load(null, null);
            trusted.setCertificateEntry(
                    "proxy",
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(certificate)));
            final TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
            trust.init(trusted);
            final SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            tls = context.getSocketFactory();
            listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        } catch (final GeneralSecurityException invalid) {
            throw Checks.violation("the proxy's certificate is invalid: " + invalid);
        } catch (final IOException failed) {
            throw new UncheckedIOException(failed);
        }
        threads.execute(this::accept);
    }

    public int port() {
        return listener.getLocalPort();
    }

    /** Returns the proxy to which a client has last sent a command. */
    public InetSocketAddress lastUsed() {
        return lastUsed;
    }

    /** Returns the number of connections that have logged in. */
    public long logins() {
        return logins.get();
    }

    /**
     * Sets where new connections go.
     *
     * @throws CommandException VIOLATION if a certificate or a login was refused
     */
    public void route(final List<InetSocketAddress> ready) {
        endpoints = ready;
        if (failure != null) {
            throw Checks.violation(failure);
        }
    }

    /** Returns the first line of the reply to a command, sent over TLS with or without a login, or why there is none. */
    public String ask(final boolean logsIn, final String... command) {
        try (Socket proxy = connect()) {
            if (logsIn) {
                logIn(proxy);
            }
            return call(proxy, command);
        } catch (final IOException failed) {
            return failed.toString();
        }
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                final Socket client = listener.accept();
                threads.execute(() -> serve(client));
            } catch (final IOException expected) {
                // The listener is closed.
            }
        }
    }

    private void serve(final Socket client) {
        try (client;
                Socket proxy = connect()) {
            logIn(proxy);
            client.setTcpNoDelay(true);
            proxy.setSoTimeout(0);
            threads.execute(() -> copy(proxy, client));
            final byte[] bytes = new byte[1 << 16];
            for (int length = client.getInputStream().read(bytes);
                    length >= 0;
                    length = client.getInputStream().read(bytes)) {
                lastUsed = (InetSocketAddress) proxy.getRemoteSocketAddress();
                proxy.getOutputStream().write(bytes, 0, length);
            }
        } catch (final IOException expected) {
            // The client sees its connection close, and tries again.
        }
    }

    private Socket connect() throws IOException {
        final List<InetSocketAddress> ready = endpoints;
        if (ready.isEmpty()) {
            throw new IOException("no proxy is ready");
        }
        final InetSocketAddress endpoint = ready.get(turn.getAndIncrement() % ready.size());
        final Socket plain = new Socket();
        try {
            plain.setTcpNoDelay(true);
            plain.setSoTimeout(TIMEOUT_MS);
            plain.connect(endpoint, TIMEOUT_MS);
            final SSLSocket socket = (SSLSocket) tls.createSocket(plain, serverName, endpoint.getPort(), true);
            final SSLParameters parameters = socket.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            socket.setSSLParameters(parameters);
            socket.startHandshake();
            return socket;
        } catch (final IOException failed) {
            if (failed.getCause() instanceof CertificateException) {
                failure = "the proxy's certificate is not valid for " + serverName + ": " + failed.getMessage();
            }
            CloseHelper.quietClose(plain);
            throw failed;
        }
    }

    private void logIn(final Socket proxy) throws IOException {
        final String reply = call(proxy, "AUTH", principal, secret);
        if (!reply.equals("+OK")) {
            if (!reply.startsWith("-UNREACHABLE")) {
                failure = "the proxy refused the login of " + principal + ": " + reply;
            }
            throw new IOException(reply);
        }
        logins.incrementAndGet();
    }

    /** Reads no further than the reply's first line. */
    private static String call(final Socket proxy, final String... words) throws IOException {
        final StringBuilder request = new StringBuilder("*" + words.length + "\r\n");
        for (final String word : words) {
            request.append('$')
                    .append(word.length())
                    .append("\r\n")
                    .append(word)
                    .append("\r\n");
        }
        proxy.getOutputStream().write(request.toString().getBytes(StandardCharsets.ISO_8859_1));
        final StringBuilder line = new StringBuilder();
        for (int next = proxy.getInputStream().read();
                next != '\n';
                next = proxy.getInputStream().read()) {
            if (next < 0) {
                throw new EOFException("the proxy closed the connection");
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }

    private static void copy(final Socket from, final Socket to) {
        try (to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (final IOException expected) {
            // One side has closed or broken its connection.
        }
    }

    @Override
    public void close() {
        CloseHelper.quietClose(listener);
    }
}
