package io.fencegate.benchmarks.peers.jobs;

import io.fencegate.benchmarks.peers.server.EtcdServer;
import io.fencegate.benchmarks.peers.server.Hosts;
import io.fencegate.benchmarks.peers.server.Programs;
import io.fencegate.benchmarks.peers.server.ServerGroup;
import io.fencegate.benchmarks.testbed.Testbed;
import io.fencegate.harness.SelfSigned;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Three members of etcd that also have ports for TLS. One thread. */
final class EtcdHosts implements Hosts {
    private static final String ADAPTER = "io.fencegate.benchmarks.peers.etcd.EtcdPeer";
    private static final int PEER_OFFSET = 1;
    private static final int TLS_OFFSET = 2;
    private static final int STATUS_TIMEOUT_MS = 5_000;

    /** Large records would fill the default of 2 GiB. */
    private static final long QUOTA_LENGTH = 32L << 30;

    private final List<Integer> ports = ServerGroup.freePorts(TLS_OFFSET + 1);
    private final String classPath;
    private final SelfSigned tls;
    private final ServerGroup servers;
    private final Duration startTime;

    /** Starts the members, and waits until they have a leader. */
    EtcdHosts(final Testbed testbed, final SelfSigned tls, final Launch launch) throws IOException {
        this.tls = tls;
        classPath = testbed.installation().libraries().classPathOf("etcd");
        final EtcdServer etcd = new EtcdServer(testbed.installation().programs());
        final List<Integer> peerPorts =
                ports.stream().map(port -> port + PEER_OFFSET).toList();
        final ServerGroup.Command host = (member, directory, all) -> {
            final int port = all.get(member);
            final String urls = EtcdServer.url(port) + ",https://127.0.0.1:" + (port + TLS_OFFSET);
            final List<String> command = new ArrayList<>(etcd.command(member, directory, urls, peerPorts));
            command.add("--cert-file=" + tls.certificate());
            command.add("--key-file=" + tls.key());
            command.add("--quota-backend-bytes=" + QUOTA_LENGTH);
            return command;
        };
        final long startNs = System.nanoTime();
        servers = testbed.add(
                ServerGroup.start(testbed.scratch().directory(), ports, launch.prefixed(host), started -> true));
        awaitLeaders();
        startTime = Duration.ofNanos(System.nanoTime() - startNs);
    }

    @Override
    public ServerGroup servers() {
        return servers;
    }

    @Override
    public Duration startTime() {
        return startTime;
    }

    @Override
    public List<Integer> leaders() {
        final List<String> metrics = ports.stream().map(EtcdHosts::metrics).toList();
        if (!metrics.stream().allMatch(text -> text.contains("etcd_server_has_leader 1"))) {
            return List.of();
        }
        return IntStream.range(0, ports.size())
                .filter(member -> metrics.get(member).contains("etcd_server_is_leader 1"))
                .boxed()
                .toList();
    }

    @Override
    public List<String> load(final boolean isTls) {
        final List<Integer> tlsPorts =
                ports.stream().map(port -> port + TLS_OFFSET).toList();
        return isTls
                ? Programs.java(
                        classPath,
                        ADAPTER,
                        ServerGroup.join(tlsPorts),
                        tls.certificate().toString())
                : Programs.java(classPath, ADAPTER, servers.ports());
    }

    /** They are empty while the member does not serve. */
    private static String metrics(final int port) {
        try {
            final URLConnection connection =
                    URI.create(EtcdServer.url(port) + "/metrics").toURL().openConnection();
            connection.setReadTimeout(STATUS_TIMEOUT_MS);
            try (InputStream body = connection.getInputStream()) {
                return new String(body.readAllBytes(), StandardCharsets.UTF_8);
            }
        } catch (final IOException down) {
            return "";
        }
    }
}
