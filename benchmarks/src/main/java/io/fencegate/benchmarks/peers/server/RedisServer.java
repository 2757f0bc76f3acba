package io.fencegate.benchmarks.peers.server;

import io.fencegate.harness.SelfSigned;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** One Redis or Valkey with an append-only file, synced at each write or each second; no snapshots. */
public final class RedisServer implements PeerServer {
    private final String program;
    private final Programs programs;

    /** Null for plain text. */
    private final SelfSigned tls;

    /** Creates one for {@code redis-server}, or for another program that takes its options. */
    public RedisServer(final Programs programs, final String program) {
        this(programs, program, null);
    }

    private RedisServer(final Programs programs, final String program, final SelfSigned tls) {
        this.tls = tls;
        this.programs = programs;
        this.program = program;
    }

    /** Returns the same server for clients with TLS only. */
    public RedisServer withTls(final SelfSigned files) {
        return new RedisServer(programs, program, files);
    }

    @Override
    public String missing() {
        return programs.find(program) == null ? "no " + program + " found" : null;
    }

    @Override
    public ServerProcess start(final Path directory, final boolean isSynced) throws IOException {
        final int port = ServerProcess.freePort();
        final List<String> command = new ArrayList<>(List.of(
                programs.find(program).toString(),
                "--port",
                Integer.toString(tls == null ? port : 0),
                "--bind",
                "127.0.0.1",
                "--dir",
                directory.toString(),
                "--appendonly",
                "yes",
                "--appendfsync",
                isSynced ? "always" : "everysec",
                "--save",
                "",
                "--daemonize",
                "no"));
        if (tls != null) {
            command.addAll(List.of("--tls-port", Integer.toString(port), "--tls-auth-clients", "no"));
            command.addAll(List.of("--tls-cert-file", tls.certificate().toString()));
            command.addAll(List.of("--tls-key-file", tls.key().toString()));
        }
        return ServerProcess.start(command, directory, port);
    }
}
