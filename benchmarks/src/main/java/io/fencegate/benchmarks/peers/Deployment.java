package io.fencegate.benchmarks.peers;

import io.aeron.CommonContext;
import io.fencegate.benchmarks.peers.client.ConnectionPeer;
import io.fencegate.benchmarks.peers.client.FencegatePeer;
import io.fencegate.benchmarks.peers.client.LoadProcess;
import io.fencegate.benchmarks.peers.client.MeasuredSystem;
import io.fencegate.benchmarks.peers.load.Peer;
import io.fencegate.benchmarks.peers.server.FencegateServer;
import io.fencegate.benchmarks.peers.server.Programs;
import io.fencegate.benchmarks.run.PinnedLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.CloseHelper;

/** A Fencegate server of one profile, with one client process for UDP and one for IPC. One thread. */
final class Deployment implements AutoCloseable {
    private final List<MeasuredSystem> subjects = new ArrayList<>();
    private final FencegateServer server;

    Deployment(final List<String> launcher, final String profile, final Path parent, final boolean isSynced)
            throws IOException {
        final Path directory = Files.createDirectories(parent.resolve(profile)).toAbsolutePath();
        server = new FencegateServer(launcher, profile, directory, isSynced);
        try {
            addClient(
                    "Fencegate " + profile + " UDP",
                    FencegatePeer.class,
                    server.udpChannel(),
                    directory.resolve("udp"));
            addClient(
                    "Fencegate " + profile + " IPC",
                    FencegatePeer.class,
                    CommonContext.IPC_CHANNEL,
                    directory.resolve("ipc"));
            addClient(
                    "Fencegate " + profile + " IPC, FencedLock",
                    ConnectionPeer.class,
                    server.ipcUrl(),
                    directory.resolve("connection"));
        } catch (final IOException | RuntimeException ex) {
            close();
            throw ex;
        }
    }

    FencegateServer server() {
        return server;
    }

    List<MeasuredSystem> subjects() {
        return subjects;
    }

    @Override
    public void close() {
        CloseHelper.quietClose(() -> server.setRunning(true));
        subjects.forEach(subject -> subject.load().close());
        server.close();
    }

    private void addClient(
            final String name, final Class<? extends Peer> adapter, final String address, final Path directory)
            throws IOException {
        final List<String> command =
                Programs.ownJava(adapter, server.endpointsFile().toString(), address);
        final List<String> placed = server.spins()
                ? PinnedLayout.besideServer(command, Programs.ofMachine().find("taskset"))
                : command;
        subjects.add(new MeasuredSystem(
                name, List.of(server.handle()), new LoadProcess(placed, Files.createDirectories(directory))));
    }
}
