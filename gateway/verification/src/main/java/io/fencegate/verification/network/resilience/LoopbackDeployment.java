package io.fencegate.verification.network.resilience;

import io.fencegate.app.process.ChildProcess;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.config.Source;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.driver.SharedMemory;
import io.fencegate.assembly.role.Creation;
import io.fencegate.cluster.config.MemberAddress;
import io.fencegate.cluster.config.PortFinder;
import io.fencegate.verification.harness.JournalDirectories;
import io.fencegate.verification.harness.deployment.Addresses;
import io.fencegate.verification.harness.deployment.ClassPathDeployment;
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
 * <p>The {@link ClassPathDeployment} ends them. Not thread-safe.
 */
final class LoopbackDeployment {
    private static final int NODES = 3;
    private static final String HOST = "localhost";
    private static final long COMMAND_TIMEOUT_MS = 10_000;

    private final Supervisor supervisor;
    private final int portFirst = PortFinder.inARow(HOST, NODES * MemberAddress.PORTS + 2);
    private final Addresses nodeAddresses =
            new Addresses(Collections.nCopies(NODES, HOST), portFirst, MemberAddress.PORTS);
    private final Addresses gatewayAddress = new Addresses(List.of(HOST), portFirst + NODES * MemberAddress.PORTS, 0);
    private final ClassPathDeployment deployment;
    private final Path memory;
    private final List<SupervisedServer> nodes;
    private final ServerCluster<SupervisedServer> sequencer;
    private final SupervisedServer driver;
    private final SupervisedServer gateway;
    private final SupervisedServer clientDriver;
    private long floor;

    /** Starts nothing yet. The client's media driver gives up on a client that is silent for {@code livenessMs}. */
    LoopbackDeployment(final ClassPathDeployment deployment, final long livenessMs) {
        this.deployment = deployment;
        supervisor = deployment.supervisor();
        memory = createMemoryDirectory();
        deployment.processes().removeAtEnd(memory);
        final List<String> members = options(Map.of(Settings.SEQUENCER_MEMBERS.name(), nodeAddresses.members()));
        new Creation(deployment.processes().directory()).request();
        nodes = IntStream.range(0, NODES)
                .mapToObj(id -> deployment.server("node " + id, "sequencer", "--node", id, members))
                .toList();
        sequencer = new ServerCluster<>("sequencer", nodes, this::aeronDirectoryOf);
        driver = deployment.server("driver", "driver", options(Map.of()));
        gateway = deployment.supervise("gateway", this::launchGateway);
        final List<String> main =
                List.of(ClientDriver.class.getName(), remoteAeronDirectory(), Long.toString(livenessMs));
        clientDriver = deployment.supervise(
                "client's driver", name -> deployment.processes().launchWorker(name, ChildProcess.flags(), main));
    }

    /** Starts every process that is down, resumes every paused one, and reconnects the client's driver. */
    void startAll() {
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
    void startGateway(final long tokenFloor) {
        floor = tokenFloor;
        supervisor.start(List.of(gateway));
    }

    /** Drops all packets to and from the client's driver. */
    void disconnectClient() {
        command(ClientDriver.DISCONNECT);
    }

    /** Undoes {@link #disconnectClient}. */
    void reconnectClient() {
        command(ClientDriver.RECONNECT);
    }

    /** Returns the supervisor of all servers. */
    Supervisor supervisor() {
        return supervisor;
    }

    /** Returns the sequencer's nodes. */
    List<SupervisedServer> nodes() {
        return nodes;
    }

    /** Returns the sequencer as a cluster. */
    ServerCluster<SupervisedServer> sequencer() {
        return sequencer;
    }

    /** Returns the gateway. */
    SupervisedServer gateway() {
        return gateway;
    }

    /** Returns the media driver of the remote clients. */
    SupervisedServer clientDriver() {
        return clientDriver;
    }

    /** Returns the gateway's journal directory. */
    Path journal() {
        return DataDirectory.journal(deployment.root());
    }

    /** Returns the sequencer's endpoints for clients. */
    String sequencerEndpoints() {
        return nodeAddresses.sequencerEndpoints();
    }

    /** Returns the gateway's channel for remote clients. */
    String gatewayChannel() {
        return gatewayAddress.gatewayChannels();
    }

    /** Returns the media driver directory for remote clients. */
    String remoteAeronDirectory() {
        return memory.resolve("client").toString();
    }

    /** Returns the media driver directory for clients that reach the gateway over IPC. The driver must be running. */
    String localAeronDirectory() {
        return driver.awaitEndpoint(Settings.CLIENT_AERON_DIRECTORY);
    }

    private void command(final String command) {
        clientDriver.process().send(command);
        clientDriver.process().await(COMMAND_TIMEOUT_MS);
    }

    private ChildProcess launchGateway(final String name) {
        return deployment.launchServer(
                name, "gateway", "--floor", floor, options(gatewayAddress.singleGatewaySettings()));
    }

    private List<String> options(final Map<String, String> own) {
        final Map<String, String> settings = new HashMap<>(own);
        settings.put(Settings.MEMORY_DIRECTORY.name(), memory.toString());
        return deployment.options(settings);
    }

    private Path aeronDirectoryOf(final int id) {
        final Source source = new Source("harness", Map.of(Settings.MEMORY_DIRECTORY.name(), memory.toString()));
        return SharedMemory.of(Configuration.of(Settings.own(), List.of(source)))
                .deployedNode(DataDirectory.sequencer(deployment.root()), id);
    }

    private static Path createMemoryDirectory() {
        try {
            return Files.createTempDirectory(JournalDirectories.memory(), "fencegate-chaos-");
        } catch (final IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
