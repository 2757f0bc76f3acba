package io.fencegate.benchmarks.peers.server;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** An etcd server with its defaults: its log is synced before a write is acknowledged. */
public final class EtcdServer implements PeerServer {
    private static final String PROGRAM = "etcd";

    private final Programs programs;

    public EtcdServer(final Programs programs) {
        this.programs = programs;
    }

    @Override
    public String missing() {
        return programs.find(PROGRAM) == null ? "no " + PROGRAM + " found" : null;
    }

    @Override
    public ServerProcess start(final Path directory, final boolean isSynced) throws IOException {
        if (!isSynced) {
            throw new IllegalArgumentException("etcd syncs each write");
        }
        final int port = ServerProcess.freePort();
        final List<String> command = command(0, directory, url(port), List.of(ServerProcess.freePort()));
        return ServerProcess.start(command, directory, port);
    }

    /** Returns the command of a member. Its URLs for clients are separated by commas. */
    public List<String> command(
            final int member, final Path directory, final String clientUrls, final List<Integer> peerPorts) {
        final String cluster = IntStream.range(0, peerPorts.size())
                .mapToObj(i -> "member" + i + "=" + url(peerPorts.get(i)))
                .collect(Collectors.joining(","));
        return List.of(
                programs.find(PROGRAM).toString(),
                "--name=member" + member,
                "--data-dir=" + directory.resolve("data"),
                "--listen-client-urls=" + clientUrls,
                "--advertise-client-urls=" + clientUrls,
                "--listen-peer-urls=" + url(peerPorts.get(member)),
                "--initial-advertise-peer-urls=" + url(peerPorts.get(member)),
                "--initial-cluster=" + cluster);
    }

    /** Returns the URL of a loopback port without TLS. */
    public static String url(final int port) {
        return "http://127.0.0.1:" + port;
    }
}
