package io.fencegate.proxy;

import io.fencegate.client.connection.address.StatusReport;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The status port of a cluster's host, whose report the test sets. */
final class FakeStatusPort implements AutoCloseable {
    private final Map<String, String> process = new ConcurrentHashMap<>(Map.of("cluster", "c1"));
    private final ServerSocket listener;
    private volatile List<Map<String, String>> servers = List.of();
    private int queries;

    /** Port 0 picks a free one. */
    FakeStatusPort(final int port) throws IOException {
        listener = new ServerSocket(port, 0, InetAddress.getByName("127.0.0.1"));
        final Thread thread = new Thread(this::serve, "fake-status");
        thread.setDaemon(true);
        thread.start();
    }

    String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    synchronized void report(final int version, final String sequencer, final String gateway) {
        process.putAll(Map.of("hostsVersion", Integer.toString(version), "sequencer", sequencer, "gateway", gateway));
    }

    void reportPlan(final String nextHosts) {
        process.put("nextHosts", nextHosts);
    }

    /** Null leaves the field out, as an older release does. */
    void reportLoginRequired(final String value) {
        process.compute("loginRequired", (name, earlier) -> value);
    }

    void reportProxy(final int port) {
        servers = List.of(Map.of("role", "proxy", "listen", "0.0.0.0:" + port));
    }

    synchronized int queries() {
        return queries;
    }

    private synchronized String text() {
        queries++;
        return new StatusReport(new HashMap<>(process), servers).format();
    }

    private void serve() {
        while (!listener.isClosed()) {
            try (Socket socket = listener.accept()) {
                socket.getOutputStream().write(text().getBytes(StandardCharsets.US_ASCII));
            } catch (final IOException closed) {
                // The client has left, or the test has ended.
            }
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
