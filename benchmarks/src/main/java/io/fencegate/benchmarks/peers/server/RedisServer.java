package io.fencegate.benchmarks.peers.server;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** One Redis or Valkey with an append-only file, synced at each write or each second; no snapshots. */
public final class RedisServer implements PeerServer {
    private final String program;
    private final Programs programs;

    /** Creates one for {@code redis-server}, or for another program that takes its options. */
    public RedisServer(final Programs programs, final String program) {
        this.programs = programs;
        this.program = program;
    }

    @Override
    public String missing() {
        return programs.find(program) == null ? "no " + program + " found" : null;
    }

    @Override
    public ServerProcess start(final Path directory, final boolean isSynced) throws IOException {
        final int port = ServerProcess.freePort();
        final List<String> command = List.of(
                programs.find(program).toString(),
                "--port",
                Integer.toString(port),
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
                "no");
        return ServerProcess.start(command, directory, port, "TERM");
    }
}
