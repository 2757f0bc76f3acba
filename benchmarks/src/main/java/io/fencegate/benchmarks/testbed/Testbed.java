package io.fencegate.benchmarks.testbed;

import io.aeron.CommonContext;
import io.fencegate.app.lifecycle.TerminalListener;
import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.process.Components;
import io.fencegate.benchmarks.local.WriteStream;
import io.fencegate.benchmarks.peers.client.ConnectionPeer;
import io.fencegate.benchmarks.peers.client.LoadProcess;
import io.fencegate.benchmarks.peers.client.MeasuredSystem;
import io.fencegate.benchmarks.peers.server.FencegateServer;
import io.fencegate.benchmarks.peers.server.PeerServer;
import io.fencegate.benchmarks.peers.server.Programs;
import io.fencegate.benchmarks.peers.server.ServerProcess;
import io.fencegate.benchmarks.run.PinnedLayout;
import io.fencegate.benchmarks.run.ProgramOutput;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.run.Scratch;
import io.fencegate.benchmarks.run.Transport;
import io.fencegate.client.EmbeddedDriver;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.address.LocalEndpoints;
import io.fencegate.tuning.cpu.CpuList;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The servers and clients of one measurement. Each process gets a new directory. Closing the testbed stops everything
 * in reverse order, and then deletes the directories. One thread.
 */
public final class Testbed implements AutoCloseable {
    /** The profile of a server that nobody has tuned. */
    public static final String DEFAULT_PROFILE = "laptop";

    private final Components components = new Components(() -> false, new TerminalListener(Terminal.ofProcess()));
    private final Installation installation;
    private final Scratch scratch;
    private final boolean isOneCore;

    public Testbed(final Installation installation, final Run run) throws IOException {
        this(installation, run, false);
    }

    /** With {@code isOneCore}, single servers and load processes are all confined to the same core. */
    public Testbed(final Installation installation, final Run run, final boolean isOneCore) throws IOException {
        this.installation = installation;
        this.isOneCore = isOneCore;
        scratch = components.add(run.scratch());
    }

    /** Returns the program that confines processes to cores, or null if there is none. */
    public static Path taskset() {
        return Programs.ofMachine().find("taskset");
    }

    public Installation installation() {
        return installation;
    }

    public Scratch scratch() {
        return scratch;
    }

    /** Closes something with the testbed, before everything that was started earlier. */
    public <T extends AutoCloseable> T add(final T component) {
        return components.add(component);
    }

    /** Copies the logs of the processes that start from now on to a directory, once those have stopped. */
    public void keepLogs(final Path kept) throws IOException {
        Files.createDirectories(kept);
        components.<Closeable>add(() -> copyLogs(scratch.directory(), kept));
    }

    /** Flight recordings are kept too. */
    private static void copyLogs(final Path directory, final Path kept) throws IOException {
        try (Stream<Path> files = Files.find(
                directory,
                3,
                (file, any) -> file.toString().matches(".*\\.(log|jfr)") && !file.endsWith("recording.log"))) {
            for (final Path file : files.toList()) {
                final String name = file.getParent().getFileName() + "-" + file.getFileName();
                Files.copy(file, kept.resolve(name), StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    public Path newDirectory() throws IOException {
        return newDirectory(scratch.directory().toAbsolutePath());
    }

    /** Starts the packaged {@code up --nodes 1}, with further settings of the form {@code name=value}. */
    public FencegateServer startServer(final String profile, final boolean isSynced, final String... settings)
            throws IOException {
        return startServer(Build.own(installation), profile, isSynced, settings);
    }

    /** Starts the packaged {@code up} of a build. */
    public FencegateServer startServer(
            final Build build, final String profile, final boolean isSynced, final String... settings)
            throws IOException {
        return add(new FencegateServer(confined(build.launcher()), profile, newDirectory(), isSynced, settings));
    }

    /** Starts a peer's server. */
    public ServerProcess startPeer(final PeerServer server, final boolean isSynced) throws IOException {
        final ServerProcess process = add(server.start(newDirectory(), isSynced));
        if (isOneCore) {
            final String pid = Long.toString(process.handle().pid());
            ProgramOutput.of(new ProcessBuilder(taskset().toString(), "-apc", firstCore(), pid))
                    .checked("taskset");
        }
        return process;
    }

    /** Starts load processes. Their directories have a common parent, in which they may share files. */
    public List<LoadProcess> startLoads(final List<String> command, final int count) throws IOException {
        final Path parent = newDirectory();
        final List<LoadProcess> loads = new ArrayList<>();
        while (loads.size() < count) {
            loads.add(add(new LoadProcess(confined(command), newDirectory(parent))));
        }
        return loads;
    }

    /** Starts load processes with the thread-safe API of a build. They stay off the core of a server that spins. */
    public MeasuredSystem startClients(
            final Build build, final FencegateServer server, final String url, final int count) throws IOException {
        final List<String> command = Programs.ownJava(
                build.classPath(), ConnectionPeer.class, server.directory().toString(), url);
        final List<String> placed = server.spins() ? PinnedLayout.besideServer(command, taskset()) : command;
        return new MeasuredSystem(build.name(), List.of(server.handle()), startLoads(placed, count));
    }

    /** Connects a polling client in this JVM. Over UDP it has its own media driver. */
    public FencegateClient client(final FencegateServer server, final Transport transport) {
        final LocalEndpoints endpoints = LocalEndpoints.read(server.directory());
        final boolean isIpc = transport == Transport.IPC;
        final String driver = isIpc
                ? endpoints.aeronDirectory()
                : add(EmbeddedDriver.launch()).aeronDirectoryName();
        return add(FencegateClient.connect(
                WriteStream.pauseTolerant(driver, isIpc ? CommonContext.IPC_CHANNEL : server.udpChannel())
                        .withSequencer(endpoints.sequencer())));
    }

    /** Connects in this JVM with the thread-safe API. */
    public FencegateConnection connect(final FencegateServer server, final Transport transport) {
        return add(FencegateConnection.connect(server.url(transport)));
    }

    /** A JVM must be confined before it starts, because it sizes its threads by the cores that it sees. */
    private List<String> confined(final List<String> command) throws IOException {
        return isOneCore
                ? Stream.concat(Stream.of(taskset().toString(), "-c", firstCore()), command.stream())
                        .toList()
                : command;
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
