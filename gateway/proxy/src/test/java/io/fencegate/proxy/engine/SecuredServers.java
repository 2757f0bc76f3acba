package io.fencegate.proxy.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.link.ClientDriverDirectories;
import io.fencegate.cluster.config.MemberAddress;
import io.fencegate.cluster.config.PortReservation;
import io.fencegate.cluster.driver.WakingDriver;
import io.fencegate.cluster.login.LoginConfig;
import io.fencegate.cluster.maintenance.NodeState;
import io.fencegate.codecs.WireLimits;
import io.fencegate.core.access.Principal;
import io.fencegate.core.fence.GatewayScope;
import io.fencegate.core.fence.IssuerRule;
import io.fencegate.core.grant.Partition;
import io.fencegate.core.grant.SealKey;
import io.fencegate.core.grant.Verdict;
import io.fencegate.core.login.Credentials;
import io.fencegate.journal.Floor;
import io.fencegate.journal.JournalConfig;
import io.fencegate.sequencer.SequencerCluster;
import io.fencegate.sequencer.SequencerConfig;
import io.fencegate.sequencer.service.StopListener;
import io.fencegate.storage.FenceLimits;
import io.fencegate.storage.Gateway;
import io.fencegate.storage.GatewayConfig;
import io.fencegate.storage.Threading;
import io.fencegate.storage.admission.Endpoints;
import io.fencegate.storage.durability.Durability;
import io.fencegate.storage.session.SessionLimits;
import io.fencegate.testsupport.Await;
import io.fencegate.transport.driver.server.ReservedPortBinder;
import io.fencegate.transport.wakeup.LocalDriver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;

/** A sequencer and a gateway with credentials and a small fence table, which the test kit does not offer. */
public final class SecuredServers implements AutoCloseable {
    static final int FENCES_MAX = 16;

    private static final String HOST = "127.0.0.1";

    private final PortReservation ports = PortReservation.udp(HOST, 4 + MemberAddress.PORTS);
    private final List<MemberAddress> members = List.of(MemberAddress.of(HOST, ports.first() + 4));
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final Queue<String> notices = new ConcurrentLinkedQueue<>();
    private final SequencerCluster sequencer;
    private final MediaDriver driver;
    private final Gateway gateway;
    private final int partitions;

    /** The gateway is partition 0. If there are two, the other one never runs. */
    public SecuredServers(
            final Path directory, final int partitions, final Credentials atSequencer, final Credentials atGateway)
            throws IOException {
        this(directory, partitions, atSequencer, atGateway, Floor.NOTHING_LOST, 0);
    }

    /** The gateway expects the sequencer to know a bound floor, but leaves its registration to the test. */
    SecuredServers(
            final Path directory,
            final int partitions,
            final Credentials atSequencer,
            final Credentials atGateway,
            final Floor floor,
            final long grantDelayMs)
            throws IOException {
        this.partitions = partitions;
        final SealKey.Source keys =
                SealKey.Source.of(SealKey.parse(UUID.randomUUID().toString().replace("-", "")));
        final Path aeron = directory.resolve("aeron");
        final SequencerConfig node = SequencerConfig.embedded(members, directory.resolve("sequencer"), aeron, keys)
                .get(0)
                .withGrantDelayMs(grantDelayMs)
                .with(new LoginConfig(LoginConfig.SESSIONS_MAX_DEFAULT, atSequencer, Principal.ANONYMOUS));
        sequencer = SequencerCluster.launch(List.of(node), new StopListener() {
            @Override
            public void onStopped(final int member, final Reason reason, final String details, final Throwable cause) {
                failures.add(details);
            }

            @Override
            public void onProgress(final int member, final String message) {
                notices.add(message);
            }
        });
        final MediaDriver.Context context = ClientDriverDirectories.newContext(directory)
                .aeronDirectoryName(aeron.toString())
                .threadingMode(ThreadingMode.SHARED)
                .publicationTermBufferLength(1 << 20)
                .ipcTermBufferLength(1 << 20)
                .termBufferSparseFile(true);
        ReservedPortBinder.install(context);
        driver = MediaDriver.launch(WakingDriver.configure(
                context.sharedThreadFactory(Thread::new), new LocalDriver(context.aeronDirectoryName())));
        final Path journal = Files.createDirectories(directory.resolve("journal"));
        final GatewayConfig config = new GatewayConfig(
                aeron.toString(),
                new Endpoints(true, address(0), address(1)),
                new JournalConfig(journal, 8 << 20, 0, JournalConfig.FENCE_LOG_RESERVE_LENGTH_DEFAULT),
                Durability.PROCESS,
                new FenceLimits(FENCES_MAX, 4096, WireLimits.PAYLOAD_LENGTH_MAX),
                SessionLimits.DEFAULT,
                Threading.SHARED.withWakeUps(),
                keys,
                atGateway,
                new GatewayScope(IssuerRule.SEQUENCER, new Partition(0, partitions), true));
        gateway = Gateway.launch(config, floor, (agent, cause) -> failures.add(agent + ": " + cause));
        Await.until(() -> sequencer.nodes().get(0).readiness() == NodeState.READY);
    }

    private String address(final int index) {
        return HOST + ":" + (ports.first() + index);
    }

    /** Returns a name with a prefix that belongs to the given partition. */
    public static String nameIn(final int partition, final String prefix) {
        return IntStream.range(0, 1000)
                .mapToObj(i -> prefix + "." + i)
                .filter(name -> Partition.indexOf(name, 2) == partition)
                .findFirst()
                .orElseThrow();
    }

    public ClientConfig clientConfig() {
        final String udp = "aeron:udp?endpoint=" + address(2) + "|control=" + address(3);
        return ClientConfig.of(driver.aeronDirectoryName())
                .withSequencer(MemberAddress.ingressEndpoints(members))
                .withGateway(partitions == 1 ? "aeron:ipc" : "aeron:ipc;" + udp);
    }

    /** Returns the first node's address, where a test may serve a status report. */
    int sequencerPort() {
        return ports.first() + 4;
    }

    String url() {
        return "fencegate://" + address(4) + "?gateway=" + address(0);
    }

    /** Returns what the sequencer has logged. */
    List<String> notices() {
        return List.copyOf(notices);
    }

    long responses(final Verdict verdict) {
        return gateway.counters().responses(verdict);
    }

    public void stopSequencer() {
        CloseHelper.closeAll(sequencer.nodes());
    }

    void stopGateway() {
        gateway.close();
    }

    @Override
    public void close() {
        CloseHelper.closeAll(gateway, () -> CloseHelper.closeAll(sequencer.nodes()), driver, ports);
        assertEquals(List.of(), List.copyOf(failures));
    }
}
