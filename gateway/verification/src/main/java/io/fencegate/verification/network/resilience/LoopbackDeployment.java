package io.fencegate.verification.network.resilience;

import io.fencegate.app.process.ChildProcess;
import io.fencegate.app.process.LocalDeployment;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Setting;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.config.Source;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.driver.SharedMemory;
import io.fencegate.assembly.secret.SealKeyFile;
import io.fencegate.cluster.config.PortFinder;
import io.fencegate.sequencer.MemberEndpoints;
import io.fencegate.verification.harness.deployment.Addresses;
import io.fencegate.verification.harness.server.ServerCluster;
import io.fencegate.verification.harness.server.SupervisedServer;
import io.fencegate.verification.harness.server.Supervisor;
import io.fencegate.verification.network.resilience.client.ClientDriver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Three sequencer nodes and a single gateway on the loopback interface, which needs no privileges. Each part is a process:
 *
 * <pre>
 *   3 sequencer nodes ─────────UDP──┬── {@link ClientDriver} ── remote clients
 *   media driver ── gateway ───UDP──┘
 *        └── local clients
 * </pre>
 *
 * <p>The {@link LocalDeployment} ends them. Not thread-safe.
 */
final class LoopbackDeployment {
    private static final int NODES = 3;
    private static final String HOST = "localhost";
    private static final Path MEMORY = Path.of("/dev/shm");
    private static final long COMMAND_TIMEOUT_MS = 10_000;

    private final Supervisor supervisor = new Supervisor();
    private final int portFirst = PortFinder.inARow(HOST, NODES * MemberEndpoints.PORTS + 2);
    private final Addresses nodeAddresses =
            new Addresses(Collections.nCopies(NODES, HOST), portFirst, MemberEndpoints.PORTS);
    private final Addresses gatewayAddress = new Addresses(List.of(HOST), portFirst + NODES * MemberEndpoints.PORTS, 0);
    private final LocalDeployment processes;
    private final Path memory;
    private final List<SupervisedServer> nodes;
    private final ServerCluster<SupervisedServer> sequencer;
    private final SupervisedServer driver;
    private final SupervisedServer gateway;
    private final SupervisedServer clientDriver;
    private long floor;

    /** Starts nothing yet. The client's media driver gives up on a client that is silent for {@code livenessMs}. */
    public LoopbackDeployment(final LocalDeployment processes, final long livenessMs) {
        this.processes = processes;
        memory = createMemoryDirectory();
        processes.removeAtEnd(memory);
        SealKeyFile.create(DataDirectory.sealKey(processes.directory()));
        nodes = IntStream.range(0, NODES)
                .mapToObj(id -> supervise("node " + id, name -> launchNode(name, id)))
                .toList();
        sequencer = new ServerCluster<>("sequencer", nodes, this::aeronDirectoryOf);
        driver = supervise("driver", name -> launchServer(name, List.of("driver"), Map.of()));
        gateway = supervise("gateway", this::launchGateway);
        final List<String> main =
                List.of(ClientDriver.class.getName(), remoteAeronDirectory(), Long.toString(livenessMs));
        clientDriver = supervise("client's driver", name -> processes.launchWorker(name, ChildProcess.flags(), main));
    }

    /** Starts every process that is down, resumes every paused one, and reconnects the client's driver. */
    public void startAll() {
        final List<SupervisedServer> all = new ArrayList<>(List.of(driver, clientDriver, gateway));
        all.addAll(nodes);
        for (final SupervisedServer server : all) {
            if (server.isAlive()) {
                server.resume();
            } else if (server != gateway) {
                server.start();
            }
        }
        supervisor.start(List.of(driver));
        floor = 0;
        supervisor.start(all);
        reconnectClient();
    }

    /** Starts the gateway with a token floor, and waits until it is ready. */
    public void startGateway(final long tokenFloor) {
        floor = tokenFloor;
        supervisor.start(List.of(gateway));
    }

    /** Drops all packets to and from the client's driver. */
    public void disconnectClient() {
        command(ClientDriver.DISCONNECT);
    }

    /** Undoes {@link #disconnectClient}. */
    public void reconnectClient() {
        command(ClientDriver.RECONNECT);
    }

    /** Returns the supervisor of all servers. */
    public Supervisor supervisor() {
        return supervisor;
    }

    /** Returns the sequencer's nodes. */
    public List<SupervisedServer> nodes() {
        return nodes;
    }

    /** Returns the sequencer as a cluster. */
    public ServerCluster<SupervisedServer> sequencer() {
        return sequencer;
    }

    /** Returns the gateway. */
    public SupervisedServer gateway() {
        return gateway;
    }

    /** Returns the media driver of the remote clients. */
    public SupervisedServer clientDriver() {
        return clientDriver;
    }

    /** Returns the gateway's journal directory. */
    public Path journal() {
        return DataDirectory.journal(processes.directory());
    }

    /** Returns the sequencer's endpoints for clients. */
    public String sequencerEndpoints() {
        return nodeAddresses.sequencerEndpoints();
    }

    /** Returns the gateway's channel for remote clients. */
    public String gatewayChannel() {
        return gatewayAddress.gatewayChannels();
    }

    /** Returns the media driver directory for remote clients. */
    public String remoteAeronDirectory() {
        return memory.resolve("client").toString();
    }

    /** Returns the media driver directory for clients that reach the gateway over IPC. The driver must be running. */
    public String localAeronDirectory() {
        return driver.awaitEndpoint(Settings.CLIENT_AERON_DIRECTORY);
    }

    private void command(final String command) {
        clientDriver.process().send(command);
        clientDriver.process().await(COMMAND_TIMEOUT_MS);
    }

    private SupervisedServer supervise(final String name, final Function<String, ChildProcess> launcher) {
        return supervisor.add(
                new SupervisedServer(name, processes.directory().resolve("log"), () -> launcher.apply(name)));
    }

    private ChildProcess launchNode(final String name, final int id) {
        return launchServer(
                name,
                List.of("sequencer", "--node", Integer.toString(id)),
                Map.of(Settings.SEQUENCER_MEMBERS, nodeAddresses.members()));
    }

    private ChildProcess launchGateway(final String name) {
        return launchServer(
                name,
                List.of("gateway", "--floor", Long.toString(floor)),
                Map.of(
                        Settings.GATEWAY_UDP_REQUESTS,
                        gatewayAddress.endpoint(0, 0),
                        Settings.GATEWAY_UDP_RESPONSES,
                        gatewayAddress.endpoint(0, 1)));
    }

    private ChildProcess launchServer(
            final String name, final List<String> command, final Map<Setting<?>, String> own) {
        final Map<Setting<?>, String> settings = new HashMap<>(own);
        settings.put(Settings.MEMORY_DIRECTORY, memory.toString());
        settings.put(
                Settings.SEAL_KEY_FILE,
                DataDirectory.sealKey(processes.directory()).toString());
        final List<String> args = new ArrayList<>(command);
        settings.forEach((setting, value) -> args.addAll(List.of("--set", setting.name() + "=" + value)));
        return processes.launchServer(name, args.toArray(String[]::new));
    }

    private Path aeronDirectoryOf(final int id) {
        final Source source = new Source("harness", Map.of(Settings.MEMORY_DIRECTORY.name(), memory.toString()));
        return SharedMemory.of(Configuration.of(Settings.own(), List.of(source)))
                .deployedNode(DataDirectory.sequencer(processes.directory()), id);
    }

    private static Path createMemoryDirectory() {
        final Path parent = Files.isWritable(MEMORY) ? MEMORY : Path.of(System.getProperty("java.io.tmpdir"));
        try {
            return Files.createTempDirectory(parent, "fencegate-chaos-");
        } catch (final IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
