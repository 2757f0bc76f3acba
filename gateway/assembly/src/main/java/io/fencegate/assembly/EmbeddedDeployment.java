package io.fencegate.assembly;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.embedded.EmbeddedGateway;
import io.fencegate.assembly.embedded.EmbeddedSequencer;
import io.fencegate.assembly.embedded.EmbeddedSettings;
import io.fencegate.assembly.embedded.ReplicatedGateway;
import io.fencegate.assembly.embedded.ServerFailures;
import io.fencegate.assembly.embedded.SingleGateway;
import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.role.Gateways;
import io.fencegate.assembly.role.MemberAddresses;
import io.fencegate.assembly.role.MemberSettings;
import io.fencegate.assembly.role.Sequencers;
import io.fencegate.client.connection.address.LocalEndpoints;
import io.fencegate.client.link.ClientDriverDirectories;
import io.fencegate.cluster.config.MemberAddress;
import io.fencegate.cluster.config.PortReservation;
import io.fencegate.cluster.driver.WakingDriver;
import io.fencegate.cluster.login.LoginConfig;
import io.fencegate.core.access.Principal;
import io.fencegate.core.fence.IssuerRule;
import io.fencegate.core.grant.SealKey;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.core.login.Credentials;
import io.fencegate.core.login.RuleRelay;
import io.fencegate.journal.Floor;
import io.fencegate.replica.MemberConfig;
import io.fencegate.sequencer.SequencerConfig;
import io.fencegate.storage.GatewayConfig;
import io.fencegate.transport.driver.server.ReservedPortBinder;
import io.fencegate.transport.wakeup.LocalDriver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;

/**
 * A media driver, a sequencer and a gateway inside another program's JVM, on loopback ports. Its servers are configured
 * by the same code as those of a {@link Deployment}, but it leaves the process alone: it installs no hook, pins no
 * thread, writes no server log, and keeps all files in its directory. It has no check-ins. A fatal error does not halt
 * the JVM, but is thrown by {@link #close()}.
 *
 * <p>Not thread-safe, except for the addresses. Several can run at once.
 */
public final class EmbeddedDeployment implements AutoCloseable {
    private static final String HOST = "127.0.0.1";
    private static final int SINGLE_GATEWAY_PORTS = 2;
    private static final int TERM_LENGTH = 1 << 20;

    private final ServerFailures failures = new ServerFailures();
    private final Components ports = new Components(() -> false, failures);
    private final Path directory;
    private final Path aeronDirectory;
    private final Credentials credentials;
    private final List<MemberAddress> nodes;
    private final EmbeddedSequencer sequencer;
    private final EmbeddedGateway gateway;
    private MediaDriver driver;

    /**
     * Reserves the ports and configures the servers. Starts nothing. Close it, also if {@link #start()} fails.
     *
     * @param directory an empty directory, which the caller deletes after closing
     * @param nodeCount the sequencer's nodes: 1, 3 or 5, or 0 if tokens are external
     * @param gatewayCount 1, or 3 or 5 members of a replicated gateway
     */
    public EmbeddedDeployment(
            final Path directory, final int nodeCount, final int gatewayCount, final IssuerRule issuer) {
        this(directory, nodeCount, gatewayCount, issuer, CredentialBook.NONE);
    }

    /** Like the other constructor, for servers that require a login unless the credentials are empty. */
    public EmbeddedDeployment(
            final Path directory,
            final int nodeCount,
            final int gatewayCount,
            final IssuerRule issuer,
            final Credentials credentials) {
        this.credentials = nodeCount == 0 ? credentials : new RuleRelay().ofSequencer(credentials, Principal.ANONYMOUS);
        this.directory = directory;
        aeronDirectory = directory.resolve("aeron");
        final Configuration configuration = EmbeddedSettings.of(issuer);
        final SealKey.Source keys = issuer.isExternal() ? SealKey.Source.of() : randomKey();
        try {
            final int gatewayPorts = gatewayCount == 1 ? SINGLE_GATEWAY_PORTS : 0;
            final int first = ports.add(PortReservation.udp(HOST, gatewayPorts + nodeCount * MemberAddress.PORTS))
                    .first();
            nodes = IntStream.range(0, nodeCount)
                    .mapToObj(node -> MemberAddress.of(HOST, first + gatewayPorts + node * MemberAddress.PORTS))
                    .toList();
            sequencer = new EmbeddedSequencer(nodeConfigs(configuration, keys), failures);
            gateway = gatewayCount == 1
                    ? new SingleGateway(gatewayConfig(configuration, first, keys), failures)
                    : new ReplicatedGateway(memberConfigs(configuration, gatewayCount, keys), failures);
        } catch (final RuntimeException | Error failure) {
            ports.close();
            throw failure;
        }
    }

    /**
     * Starts the servers, and waits until they are ready.
     *
     * @throws IOException if the directory cannot be written
     * @throws IllegalStateException if a cluster elects no leader
     */
    public void start() throws IOException {
        // 1. Start the sequencer, whose election runs during the next two steps.
        if (!nodes.isEmpty()) {
            sequencer.launch();
        }

        // 2. Start the media driver of the clients and of a single gateway.
        driver = launchDriver();

        // 3. Start the gateway, or its members.
        if (gateway instanceof SingleGateway) {
            Files.createDirectories(gateway.journalDirectory());
        }
        gateway.start();

        // 4. Wait for the sequencer's leader, and publish the endpoints for local connection strings.
        if (!nodes.isEmpty()) {
            sequencer.awaitLeader();
        }
        endpoints().write(directory);
    }

    /** Returns the sequencer, to stop and start it. */
    public EmbeddedSequencer sequencer() {
        return sequencer;
    }

    /** Returns the gateway, to stop and start it. */
    public EmbeddedGateway gateway() {
        return gateway;
    }

    /** Returns the addresses for clients that share the media driver. */
    public LocalEndpoints endpoints() {
        return new LocalEndpoints(
                aeronDirectory.toString(),
                nodes.isEmpty() ? null : MemberAddress.ingressEndpoints(nodes),
                gateway.channel());
    }

    /** Returns a connection string for clients that have their own media driver. */
    public String udpUrl() {
        final String gateways = String.join(",", gateway.udpEndpoints());
        return nodes.stream()
                .map(node -> HOST + ":" + node.ingressPort())
                .collect(Collectors.joining(",", "fencegate://", "?gateway=" + gateways));
    }

    /**
     * Stops the gateway, the sequencer and the media driver, and releases the ports.
     *
     * @throws IllegalStateException if a server failed before this call
     */
    @Override
    public void close() {
        final IllegalStateException earlier = failures.first();
        CloseHelper.closeAll(gateway::stop, sequencer::stop, driver, ports);
        if (earlier != null) {
            throw earlier;
        }
    }

    private static SealKey.Source randomKey() {
        return SealKey.Source.of(SealKey.parse(UUID.randomUUID().toString().replace("-", "")));
    }

    private List<SequencerConfig> nodeConfigs(final Configuration configuration, final SealKey.Source keys) {
        final Path state = DataDirectory.sequencer(directory);
        final LoginConfig admission =
                new LoginConfig(LoginConfig.SESSIONS_MAX_DEFAULT, credentials, Principal.ANONYMOUS);
        return Sequencers.configs(configuration, nodes, state, aeronDirectory, keys, admission);
    }

    private GatewayConfig gatewayConfig(final Configuration configuration, final int port, final SealKey.Source keys) {
        return Gateways.config(
                        EmbeddedSettings.withUdp(configuration, HOST, port), directory, aeronDirectory.toString(), keys)
                .withCredentials(credentials);
    }

    private List<MemberConfig> memberConfigs(
            final Configuration configuration, final int count, final SealKey.Source keys) {
        final List<MemberAddress> addresses = MemberAddresses.reserve(HOST, count, ports);
        final MemberSettings settings = new MemberSettings(configuration, count);
        final List<MemberConfig> configs = new ArrayList<>();
        for (int id = 0; id < count; id++) {
            final Path own = directory.resolve("aeron-member" + id);
            final GatewayConfig shared = Gateways.config(configuration, directory, own.toString(), keys)
                    .withCredentials(credentials);
            configs.add(settings.config(id, addresses, directory, shared, Floor.NOTHING_LOST));
        }
        return configs;
    }

    private MediaDriver launchDriver() {
        final MediaDriver.Context context = ClientDriverDirectories.newContext(directory)
                .aeronDirectoryName(aeronDirectory.toString())
                .threadingMode(ThreadingMode.SHARED)
                .publicationTermBufferLength(TERM_LENGTH)
                .ipcTermBufferLength(TERM_LENGTH)
                .termBufferSparseFile(true);
        ReservedPortBinder.install(context);
        return MediaDriver.launch(WakingDriver.configure(
                context.sharedThreadFactory(Thread::new), new LocalDriver(context.aeronDirectoryName())));
    }
}
