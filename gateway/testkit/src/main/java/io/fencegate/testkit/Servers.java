package io.fencegate.testkit;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.fencegate.client.connection.address.LocalEndpoints;
import io.fencegate.client.link.ClientDriverDirectories;
import io.fencegate.cluster.config.PortReservation;
import io.fencegate.cluster.driver.WakingDriver;
import io.fencegate.codecs.wakeup.LocalDriver;
import io.fencegate.core.fence.GatewayScope;
import io.fencegate.core.fence.IssuerRule;
import io.fencegate.core.grant.Partition;
import io.fencegate.core.grant.SealKey;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.journal.Floor;
import io.fencegate.journal.JournalConfig;
import io.fencegate.sequencer.MemberEndpoints;
import io.fencegate.sequencer.SequencerCluster;
import io.fencegate.sequencer.SequencerConfig;
import io.fencegate.sequencer.SequencerNode;
import io.fencegate.sequencer.upkeep.Readiness;
import io.fencegate.storage.FenceLimits;
import io.fencegate.storage.Gateway;
import io.fencegate.storage.GatewayConfig;
import io.fencegate.storage.Threading;
import io.fencegate.storage.admission.Endpoints;
import io.fencegate.storage.durability.Durability;
import io.fencegate.storage.session.SessionLimits;
import io.fencegate.transport.driver.server.ReservedPortBinder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;

/** The media driver, sequencer and gateway of one {@link EmbeddedFencegate}. Not thread-safe. */
final class Servers implements AutoCloseable {
    private static final String HOST = "127.0.0.1";
    private static final int GATEWAY_PORTS = 2;
    private static final long LEADER_TIMEOUT_MS = 60_000;
    private static final int SEGMENT_LENGTH = 8 << 20;
    private static final int TERM_LENGTH = 1 << 20;

    private final AtomicReference<IllegalStateException> failure = new AtomicReference<>();
    private final SealKey.Source keys =
            SealKey.Source.of(SealKey.parse(UUID.randomUUID().toString().replace("-", "")));
    private final List<SequencerNode> running = new ArrayList<>();
    private final PortReservation ports;
    private final int gatewayPort;
    private final List<MemberEndpoints> members;
    private final Path directory;
    private final IssuerRule issuer;
    private MediaDriver driver;
    private Gateway gateway;

    Servers(final Path directory, final int nodes, final IssuerRule issuer) {
        this.issuer = issuer;
        this.directory = directory;
        ports = PortReservation.udp(HOST, GATEWAY_PORTS + nodes * MemberEndpoints.PORTS);
        gatewayPort = ports.first();
        members = IntStream.range(0, nodes)
                .mapToObj(node -> MemberEndpoints.of(HOST, gatewayPort + GATEWAY_PORTS + node * MemberEndpoints.PORTS))
                .toList();
    }

    void start() throws IOException {
        // The election runs while the gateway starts.
        if (!issuer.isExternal()) {
            launchSequencer();
        }
        final MediaDriver.Context context = ClientDriverDirectories.newContext(directory)
                .aeronDirectoryName(endpoints().aeronDirectory())
                .threadingMode(ThreadingMode.SHARED)
                .publicationTermBufferLength(TERM_LENGTH)
                .ipcTermBufferLength(TERM_LENGTH)
                .termBufferSparseFile(true);
        ReservedPortBinder.install(context);
        driver = MediaDriver.launch(WakingDriver.configure(
                context.sharedThreadFactory(Thread::new), new LocalDriver(context.aeronDirectoryName())));
        Files.createDirectories(journalDirectory());
        startGateway();
        if (!issuer.isExternal()) {
            awaitLeader();
        }
        endpoints().write(directory);
    }

    LocalEndpoints endpoints() {
        return new LocalEndpoints(
                directory.resolve("aeron").toString(),
                issuer.isExternal() ? null : MemberEndpoints.ingressEndpoints(members),
                Endpoints.IPC_REQUESTS);
    }

    String udpUrl() {
        return members.stream()
                .map(member -> HOST + ":" + member.ingressPort())
                .collect(Collectors.joining(",", "fencegate://", "?gateway=" + HOST + ":" + gatewayPort));
    }

    Path journalDirectory() {
        return directory.resolve("journal");
    }

    boolean hasGateway() {
        return gateway != null;
    }

    void startGateway() {
        startGateway(Floor.NONE);
    }

    void startGateway(final Floor floor) {
        if (gateway == null) {
            final GatewayConfig config = new GatewayConfig(
                    driver.aeronDirectoryName(),
                    new Endpoints(true, HOST + ":" + gatewayPort, HOST + ":" + (gatewayPort + 1)),
                    new JournalConfig(
                            journalDirectory(), SEGMENT_LENGTH, 0, JournalConfig.FENCE_LOG_RESERVE_LENGTH_DEFAULT),
                    Durability.PROCESS,
                    FenceLimits.DEFAULT,
                    SessionLimits.DEFAULT,
                    Threading.SHARED.withWakeUps(),
                    issuer.isExternal() ? SealKey.Source.of() : keys,
                    CredentialBook.NONE,
                    new GatewayScope(issuer, Partition.WHOLE));
            gateway = Gateway.launch(config, floor, (agent, cause) -> onFailure("gateway failed in " + agent, cause));
        }
    }

    void stopGateway() {
        CloseHelper.close(gateway);
        gateway = null;
    }

    void startSequencer() {
        stopSequencer();
        launchSequencer();
        awaitLeader();
    }

    void stopSequencer() {
        CloseHelper.closeAll(running);
        running.clear();
    }

    void stopLeader() {
        final SequencerNode leader = awaitLeader();
        running.remove(leader);
        leader.close();
    }

    private void launchSequencer() {
        final List<SequencerConfig> configs =
                SequencerConfig.embedded(members, directory.resolve("sequencer"), directory.resolve("aeron"), keys);
        running.addAll(SequencerCluster.launch(
                        configs, (member, reason, details, cause) -> onFailure("sequencer failed: " + details, cause))
                .nodes());
    }

    private SequencerNode awaitLeader() {
        final long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(LEADER_TIMEOUT_MS);
        while (running.size() > members.size() / 2 && failure.get() == null && System.nanoTime() - deadlineNs < 0) {
            for (final SequencerNode node : running) {
                if (node.isLeader() && node.readiness() == Readiness.READY) {
                    return node;
                }
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
        }
        throw new IllegalStateException(
                "The embedded sequencer has no leader: " + running.size() + " of " + members.size()
                        + " nodes are running.",
                failure.get());
    }

    /** A deployed server would halt its process here. */
    private void onFailure(final String what, final Throwable cause) {
        failure.compareAndSet(null, new IllegalStateException("The embedded " + what, cause));
    }

    @Override
    public void close() {
        final IllegalStateException earlier = failure.get();
        CloseHelper.closeAll(this::stopGateway, this::stopSequencer, driver, ports);
        if (earlier != null) {
            throw earlier;
        }
    }
}
