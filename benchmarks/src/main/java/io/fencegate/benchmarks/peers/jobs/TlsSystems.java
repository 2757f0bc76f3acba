package io.fencegate.benchmarks.peers.jobs;

import io.fencegate.benchmarks.peers.PeerSystem;
import io.fencegate.benchmarks.peers.client.MeasuredSystem;
import io.fencegate.benchmarks.peers.server.FencegateServer;
import io.fencegate.benchmarks.peers.server.Programs;
import io.fencegate.benchmarks.peers.server.RedisServer;
import io.fencegate.benchmarks.peers.server.ServerProcess;
import io.fencegate.benchmarks.testbed.Build;
import io.fencegate.benchmarks.testbed.Testbed;
import io.fencegate.harness.SelfSigned;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Starts the servers and clients of a job over TLS, all with one certificate. One thread. */
final class TlsSystems {
    private final int proxyPort = ServerProcess.freePort();
    private final Testbed testbed;
    private final SelfSigned tls;

    TlsSystems(final Testbed testbed) throws IOException {
        this.testbed = testbed;
        tls = SelfSigned.create(testbed.newDirectory(), "IP:127.0.0.1");
    }

    FencegateServer startServer(final String profile, final Job job) throws IOException {
        return testbed.startServer(
                profile,
                job.durability().isSynced(),
                "proxy.listen=127.0.0.1:" + proxyPort,
                "proxy.tls.certificate=" + tls.certificate(),
                "proxy.tls.key=" + tls.key());
    }

    MeasuredSystem startClient(final Build build, final FencegateServer server) throws IOException {
        final String authority = URLEncoder.encode(tls.certificate().toString(), StandardCharsets.UTF_8);
        final String url = "fencegate+tls://127.0.0.1:" + proxyPort + FencegateServer.URL_TIMEOUTS + "&ca="
                + authority.replace("+", "%20");
        return testbed.startClients(build, server, url, 1);
    }

    /** Starts Redis or Valkey, and its client. */
    MeasuredSystem startPeer(final PeerSystem peer, final Job job) throws IOException {
        final ServerProcess server = testbed.startPeer(
                ((RedisServer) peer.server()).withTls(tls), job.durability().isSynced());
        final List<String> command = Programs.java(
                testbed.installation().libraries().classPathOf(peer.name()),
                peer.adapter(),
                Integer.toString(server.port()),
                tls.certificate().toString());
        return new MeasuredSystem(peer.title(), List.of(server.handle()), testbed.startLoads(command, 1));
    }
}
