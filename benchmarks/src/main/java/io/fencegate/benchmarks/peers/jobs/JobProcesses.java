package io.fencegate.benchmarks.peers.jobs;

import io.fencegate.assembly.process.Components;
import io.fencegate.benchmarks.peers.DurabilityClass;
import io.fencegate.benchmarks.peers.PeerSystem;
import io.fencegate.benchmarks.peers.client.ConnectionPeer;
import io.fencegate.benchmarks.peers.client.LoadProcess;
import io.fencegate.benchmarks.peers.client.MeasuredSystem;
import io.fencegate.benchmarks.peers.server.FencegateServer;
import io.fencegate.benchmarks.peers.server.Programs;
import io.fencegate.benchmarks.peers.server.ServerProcess;
import io.fencegate.benchmarks.run.PinnedLayout;
import io.fencegate.benchmarks.run.Scratch;
import io.fencegate.benchmarks.run.Transport;
import io.fencegate.tuning.cpu.CpuList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Starts the servers and client processes of one job, and ends them in reverse order. One thread. */
final class JobProcesses implements AutoCloseable {
    private final Components components = new Components(() -> false);
    private final Path directory;
    private final boolean isOneCore;
    private FencegateServer server;

    /** Takes ownership of the directory. */
    JobProcesses(final Scratch scratch, final boolean isOneCore) {
        directory = components.add(scratch).directory().toAbsolutePath();
        this.isOneCore = isOneCore;
    }

    /** Returns the program that confines processes to cores, or null if there is none. */
    static Path taskset() {
        return Programs.ofMachine().find("taskset");
    }

    /** Starts Fencegate's server. Call it once, before {@link #startClients}. */
    FencegateServer startServer(final List<String> launcher, final String profile, final DurabilityClass durability)
            throws IOException {
        server = components.add(
                new FencegateServer(confined(launcher), profile, newDirectory(directory), durability.isSynced()));
        return server;
    }

    /** Starts processes that use Fencegate's server through the thread-safe API. */
    MeasuredSystem startClients(final Transport transport, final int processes) throws IOException {
        final List<String> command = Programs.ownJava(
                ConnectionPeer.class,
                server.endpointsFile().toString(),
                transport == Transport.IPC ? server.ipcUrl() : server.udpUrl());
        return new MeasuredSystem(
                "Fencegate",
                List.of(server.handle()),
                startLoads(server.spins() ? PinnedLayout.besideServer(command, taskset()) : command, processes));
    }

    /** Starts a peer's server and its clients. */
    MeasuredSystem startPeer(final PeerSystem system, final String classPath, final Job job)
            throws IOException, InterruptedException {
        final ServerProcess peer = components.add(
                system.server().start(newDirectory(directory), job.durability().isSynced()));
        if (isOneCore) {
            confine(peer.handle());
        }
        final List<String> command = Programs.java(classPath, system.adapter(), Integer.toString(peer.port()));
        return new MeasuredSystem(
                system.title(),
                List.of(peer.handle()),
                startLoads(command, job.load().processes()));
    }

    private List<LoadProcess> startLoads(final List<String> command, final int count) throws IOException {
        final Path parent = newDirectory(directory);
        final List<LoadProcess> loads = new ArrayList<>();
        while (loads.size() < count) {
            loads.add(components.add(new LoadProcess(confined(command), newDirectory(parent))));
        }
        return loads;
    }

    /** A JVM must be confined before it starts, because it sizes its threads by the cores that it sees. */
    private List<String> confined(final List<String> command) throws IOException {
        return isOneCore
                ? Stream.concat(Stream.of(taskset().toString(), "-c", firstCore()), command.stream())
                        .toList()
                : command;
    }

    private static void confine(final ProcessHandle process) throws IOException, InterruptedException {
        final List<String> command = List.of(taskset().toString(), "-apc", firstCore(), Long.toString(process.pid()));
        final int exitCode = new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start()
                .waitFor();
        if (exitCode != 0) {
            throw new IOException("cannot confine the peer to one core: command=" + command + " exitCode=" + exitCode);
        }
    }

    private static String firstCore() throws IOException {
        return CpuList.allowedIn(Files.readString(Path.of("/proc/self/status")))
                .orElseThrow(() -> new IOException("/proc/self/status lists no allowed cores"))
                .first()
                .toString();
    }

    private static Path newDirectory(final Path parent) throws IOException {
        return Files.createTempDirectory(parent, "process-");
    }

    @Override
    public void close() {
        components.close();
    }
}
