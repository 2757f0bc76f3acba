package io.fencegate.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.driver.MediaDriver;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.EmbeddedDriver;
import io.fencegate.cluster.NodeListener;
import io.fencegate.cluster.config.ClusterTimings;
import io.fencegate.cluster.config.MemberAddress;
import io.fencegate.cluster.config.PortFinder;
import io.fencegate.cluster.maintenance.NodeState;
import io.fencegate.journal.Floor;
import io.fencegate.journal.JournalConfig;
import io.fencegate.journal.JournalReader;
import io.fencegate.journal.JournalVerifier;
import io.fencegate.journal.LogicalRecord;
import io.fencegate.journal.Replay;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.recovery.RecordHandler;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.storage.FenceLimits;
import io.fencegate.storage.GatewayConfig;
import io.fencegate.testsupport.Await;
import io.fencegate.testsupport.TestCluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;

/** Three members in this process, on free loopback ports, and a media driver for their clients. */
final class GatewayTestCluster extends TestCluster<GatewayMember> implements NodeListener {
    static final int MEMBERS = 3;

    /** Longer than shipped, so that a busy machine causes no elections of its own. */
    private static final long LEADER_TIMEOUT_MS = 3000;

    /** As shipped, except that a starting member waits for an absent one as briefly as it may. */
    private static final ClusterTimings TIMINGS =
            new ClusterTimings(100, LEADER_TIMEOUT_MS, LEADER_TIMEOUT_MS / 4, 2 * LEADER_TIMEOUT_MS, 10_000);

    /** Every start of a member fills its tables, and no test here has more than a few resources. */
    private static final FenceLimits FENCES = new FenceLimits(1024, 64 << 10, FenceLimits.DEFAULT.payloadLengthMax());

    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);

    final List<String> notices = new CopyOnWriteArrayList<>();
    final List<String> failures = new CopyOnWriteArrayList<>();
    private final List<MemberAddress> addresses;
    private final Path root;
    private final UnaryOperator<MemberConfig> settings;
    private final MediaDriver clientDriver = EmbeddedDriver.launch();

    GatewayTestCluster(final Path root, final UnaryOperator<MemberConfig> settings) {
        super(MEMBERS, root);
        this.root = root;
        this.settings = settings;
        final int first = PortFinder.inARow("localhost", MEMBERS * MemberConfig.PORTS);
        addresses = IntStream.range(0, MEMBERS)
                .mapToObj(member -> MemberConfig.address("localhost", first + member * MemberConfig.PORTS))
                .toList();
    }

    /** Returns a cluster whose members are all ready. */
    static GatewayTestCluster started(final Path root, final UnaryOperator<MemberConfig> settings) {
        final GatewayTestCluster cluster = new GatewayTestCluster(root, settings);
        cluster.startAll();
        return cluster;
    }

    void start(final int member, final UnaryOperator<MemberConfig> ownSettings) {
        adopt(member, launch(member, ownSettings));
    }

    @Override
    protected GatewayMember launch(final int member) {
        return launch(member, UnaryOperator.identity());
    }

    @Override
    protected void awaitStarted() {
        awaitReady();
    }

    private GatewayMember launch(final int member, final UnaryOperator<MemberConfig> ownSettings) {
        final MemberConfig config = MemberConfig.of(member, addresses, directory(member), aeronDirectory(member))
                .withGateway(GatewayConfig.of("replaced", new JournalConfig(root, 1 << 20, 0, 64 << 10))
                        .withFences(FENCES))
                .withNode(base -> base.with(TIMINGS))
                .withFloor(Floor.NOTHING_LOST);
        return GatewayMember.launch(ownSettings.apply(settings.apply(config)), this);
    }

    int leader() {
        await("one leader", () -> running().filter(GatewayMember::isLeader).count() == 1);
        return running()
                .filter(GatewayMember::isLeader)
                .findAny()
                .map(GatewayMember::memberId)
                .orElseGet(this::leader);
    }

    int follower() {
        final int leader = leader();
        return running()
                .mapToInt(GatewayMember::memberId)
                .filter(member -> member != leader)
                .findFirst()
                .orElseThrow();
    }

    String consensusEndpoint(final int member) {
        return MemberAddress.consensusEndpoints(addresses).get(member);
    }

    Path journal(final int member) {
        return MemberConfig.journalOf(directory(member));
    }

    boolean isTrimmed(final int member) {
        return !new JournalDirectory(journal(member)).trimmed().isEmpty();
    }

    ClientConfig client(final long clientId) {
        return ClientConfig.of(clientDriver.aeronDirectoryName())
                .withGateway(MemberConfig.clientChannel(addresses))
                .withTimeouts(TIMEOUT_NS, TimeUnit.SECONDS.toNanos(1), TIMEOUT_NS)
                .withClientId(clientId);
    }

    void awaitReady() {
        await("all members ready", () -> running().allMatch(member -> member.state() == NodeState.READY));
    }

    void awaitEqualPositions() {
        await(
                "equal positions",
                () -> running().mapToLong(GatewayMember::position).distinct().count() == 1);
    }

    void awaitNotice(final String part) {
        await("a notice with: " + part, () -> notices.stream().anyMatch(notice -> notice.contains(part)));
    }

    void awaitFailure(final String part) {
        await("a failure with: " + part, () -> failures.stream().anyMatch(failure -> failure.contains(part)));
    }

    void await(final String what, final BooleanSupplier condition) {
        final Supplier<String> details = () -> "waiting for " + what + ": failures=" + failures + " notices=" + notices
                + " states=" + running().map(GatewayMember::state).toList();
        Await.until(
                () -> {
                    final boolean holds = condition.getAsBoolean();
                    assertTrue(holds || failures.isEmpty(), details);
                    return holds;
                },
                details);
    }

    /** Waits for all members, stops them, checks that their journals are equal, and returns the accepted payloads. */
    List<String> finish() {
        awaitReady();
        awaitEqualPositions();
        stopAll();
        assertEquals(List.of(), failures);
        for (int member = 0; member < MEMBERS; member++) {
            assertNull(JournalVerifier.verify(journal(member)).violation());
            assertEquals(fingerprints(0), fingerprints(member));
        }
        final List<String> payloads = new ArrayList<>();
        read(0, record -> {
            if (record.kind() == RecordView.Kind.WRITE_ACCEPTED) {
                payloads.add(record.bytes()
                        .getStringWithoutLengthAscii(0, record.bytes().capacity())
                        .strip());
            }
        });
        return payloads;
    }

    @Override
    public void onStopped(final int memberId, final Reason reason, final String message, final Throwable cause) {
        failures.add(reason + " " + message);
    }

    @Override
    public void onProgress(final int memberId, final String message) {
        notices.add(message);
    }

    @Override
    public void close() {
        CloseHelper.closeAll(this::stopAll, clientDriver);
    }

    private List<Integer> fingerprints(final int member) {
        final List<Integer> fingerprints = new ArrayList<>();
        final LogicalRecord logical = new LogicalRecord();
        read(member, record -> fingerprints.add(logical.of(record).fingerprint()));
        return fingerprints;
    }

    private void read(final int member, final RecordHandler handler) {
        try (JournalReader reader = Replay.of(journal(member)).open()) {
            int polled;
            do {
                polled = reader.poll(handler, 1000);
            } while (polled > 0);
        }
    }
}
