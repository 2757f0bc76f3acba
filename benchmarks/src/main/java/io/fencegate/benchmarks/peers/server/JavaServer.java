package io.fencegate.benchmarks.peers.server;

import java.io.IOException;
import java.nio.file.Path;

/**
 * A server that runs in its own JVM, on its peer's class path. Its arguments are its port, its directory, and {@code
 * synced} or {@code unsynced}. It exits when its input ends, so it never outlives this process.
 */
public final class JavaServer implements PeerServer {
    private final Libraries libraries;
    private final String peer;
    private final String mainClass;

    public JavaServer(final Libraries libraries, final String peer, final String mainClass) {
        this.libraries = libraries;
        this.peer = peer;
        this.mainClass = mainClass;
    }

    @Override
    public String missing() {
        return libraries.classPathOf(peer) == null
                ? "no server or client library in benchmarks/peers/" + peer + "/target"
                : null;
    }

    @Override
    public ServerProcess start(final Path directory, final boolean isSynced) throws IOException {
        final int port = ServerProcess.freePort();
        return ServerProcess.start(
                Programs.java(
                        libraries.classPathOf(peer),
                        mainClass,
                        Integer.toString(port),
                        directory.toString(),
                        isSynced ? "synced" : "unsynced"),
                directory,
                port);
    }
}
