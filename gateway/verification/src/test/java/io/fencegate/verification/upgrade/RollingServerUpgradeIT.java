package io.fencegate.verification.upgrade;

import static io.fencegate.verification.upgrade.LoopbackHosts.THIS_RELEASE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.app.process.ChildProcess;
import io.fencegate.app.process.LocalDeployment;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLock;
import io.fencegate.sequencer.bootstrap.FeatureLevel;
import io.fencegate.testsupport.Await;
import io.fencegate.verification.harness.TestPython;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three hosts of {@code fencegate server} go from release 0.5.0 to this one, one at a time, and back, while clients of both
 * releases hold locks with the default TTL. The system property {@code release.a32f0bee7} may name a built checkout, and
 * {@code python} an interpreter that has redis-py; otherwise the test builds the one and installs the other.
 *
 * <p>It runs alone, because the released servers keep deposing their leaders on an overloaded machine.
 */
@Tag("full")
@Timeout(890)
class RollingServerUpgradeIT {
    private static final int RELEASED_LEVEL = 7;
    private static final long TIMEOUT_MS = 120_000;
    private static final String NEW_TLS = "new-tls";

    /** The released clients. Each holds the lock of its own name. */
    private final List<ChildProcess> holders = new ArrayList<>();

    private final List<HeldLock> newLocks = new ArrayList<>();

    @TempDir
    private Path buildDirectory;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path dataAndLogs;

    private Path checkout;
    private List<String> released;
    private LocalDeployment stage;
    private LoopbackHosts hosts;
    private long rounds;

    @BeforeEach
    void prepare() throws Exception {
        stage = LocalDeployment.open(dataAndLogs, "unused");
        hosts = new LoopbackHosts(stage, "sequencer.snapshot.length=64k", "gateway.snapshot.length=1m");
    }

    @AfterEach
    void stop() {
        holders.forEach(ChildProcess::kill);
        stage.close();
    }

    @Test
    void noLockOrWriteIsLost() throws Throwable {
        assertNothingIsLostDuring(gate -> upgrade());
    }

    @Test
    void withAHeldLevelAnUpgradedClusterGoesBack() throws Throwable {
        assertNothingIsLostDuring(this::upgradeAndGoBack);
    }

    private void assertNothingIsLostDuring(final ThrowingConsumer<FencegateConnection> change) throws Throwable {
        createReleasedCluster();
        try (FencegateConnection tls = FencegateConnection.connect(hosts.tlsUrl("app"));
                FencegateConnection direct = FencegateConnection.connect(hosts.directUrl("app"))) {
            newLocks.add(tls.mutex(NEW_TLS).acquire());
            newLocks.add(direct.mutex("new-direct").acquire());
            startReleasedHolders();
            everyHolderWrites();

            change.accept(tls);

            for (final ChildProcess holder : holders) {
                assertOneTenureHasEveryWrite(holder, tls);
            }
            assertJournalsAgreeUpTo(tls.mutex("last").write(new byte[1]).position());
        }
        hosts.stop(0, 1, 2);
        hosts.assertNothingWasSetAside();
    }

    private void createReleasedCluster() throws Exception {
        checkout = Programs.build("a32f0bee7", buildDirectory);
        released = Programs.classPathOf(checkout);
        Programs.runRelease(checkout, "server", "secret", hosts.secret().toString(), "--client=" + hosts.login("app"));
        Programs.runRelease(checkout, "server", "create", "--node=0", "--dir=" + hosts.data(0), hosts.configOption());
        hosts.start(released, "server", 0, 1, 2);
        Programs.runRelease(
                checkout, "sequencer", "access", "allow", "app", "", "acquire", "watch", hosts.configOption());
        hosts.awaitFeatureLevel(RELEASED_LEVEL);
    }

    private void upgrade() {
        // The first host leads nothing, so that a new follower meets old leaders.
        final List<Integer> followers = new ArrayList<>(List.of(0, 1, 2));
        followers.removeAll(List.of(hosts.leaderOf("sequencer"), hosts.leaderOf("gateway")));
        final int first = followers.get(0);
        final int last = (first + 2) % LoopbackHosts.COUNT;
        restart(first, THIS_RELEASE);
        restart((first + 1) % LoopbackHosts.COUNT, THIS_RELEASE);

        // The last host first returns on the old release, so that an old follower meets new leaders.
        restart(last, released);
        assertTrue(isUnsealed());
        restart(last, THIS_RELEASE);

        // The old clients reconnect once more, under the rules of the newest feature level.
        hosts.awaitNewestFeatureLevel();
        awaitSealed();
        restart(hosts.leaderOf("sequencer"), THIS_RELEASE);

        // Not even a wiped host that holds the level stays unsealed.
        hosts.stop(first);
        IoUtil.delete(hosts.data(first).toFile(), false);
        hosts.startThisReleaseWith("--set=sequencer.feature.level=" + RELEASED_LEVEL);
        hosts.start(THIS_RELEASE, "server", first);
        awaitSealed();
        everyHolderWrites();
    }

    private void awaitSealed() {
        Await.slowlyUntil(() -> !isUnsealed(), () -> String.join("\n", hosts.awaitHealthy()));
    }

    private boolean isUnsealed() {
        return String.join("\n", hosts.awaitHealthy()).contains("is not sealed yet");
    }

    private void upgradeAndGoBack(final FencegateConnection gate) throws Exception {
        hosts.startThisReleaseWith("--set=sequencer.feature.level=" + RELEASED_LEVEL);
        for (int host = 0; host < LoopbackHosts.COUNT; host++) {
            restart(host, THIS_RELEASE);
        }

        // The earlier release must read the snapshots of this one, and a directory that this one has filled alone.
        writeUntilSnapshots(gate);
        hosts.stop(2);
        IoUtil.delete(hosts.data(2).toFile(), false);
        hosts.start(THIS_RELEASE, "server", 2);
        final String status = String.join("\n", hosts.awaitHealthy());
        assertEquals(
                FeatureLevel.SUPPORTED > RELEASED_LEVEL,
                status.contains("the feature level is held at " + RELEASED_LEVEL),
                status);
        assertTrue(isUnsealed());
        final String backups = dataAndLogs.resolve("backups").toString();
        Programs.fencegate("", "backup", hosts.data(0).toString(), backups, hosts.configOption());
        Programs.runRelease(checkout, "audit", "--verify", backups);

        for (int host = LoopbackHosts.COUNT - 1; host >= 0; host--) {
            assertEquals(RELEASED_LEVEL, hosts.counter(host, "sequencer", "featureLevel"));
            restart(host, released);
            Programs.runRelease(
                    checkout, "audit", "--verify", hosts.member(host).toString());
        }
    }

    private void writeUntilSnapshots(final FencegateConnection gate) throws InterruptedException {
        for (final String role : List.of("sequencer", "gateway")) {
            final int leader = hosts.leaderOf(role);
            final long committed = hosts.counter(leader, role, "positionCommitted");
            while (hosts.counter(leader, role, "positionSnapshot") <= committed) {
                for (int i = 0; i < 50; i++) {
                    gate.mutex("filler/" + i).write(new byte[8 << 10]);
                }
            }
        }
    }

    private void restart(final int host, final List<String> release) {
        hosts.stop(host);
        everyHolderWrites();
        hosts.start(release, "server", host);
        hosts.awaitHealthy();
        everyHolderWrites();
    }

    private void startReleasedHolders() throws Exception {
        final String main = ReleasedHolder.class.getName();
        holders.add(launchReleased("old-tls", main, hosts.tlsUrl("app"), "old-tls", NEW_TLS));
        holders.add(launchReleased("old-direct", main, hosts.directUrl("app"), "old-direct", NEW_TLS));
        final String path = "PYTHONPATH=" + checkout.resolve("gateway/clients/python/src");
        final List<String> command = List.of(
                "env",
                path,
                TestPython.findOrInstall(buildDirectory),
                "-B",
                "released/a32f0bee7/holder.py",
                hosts.tlsUrl("app"),
                "old-python",
                NEW_TLS);
        holders.add(ChildProcess.startCommand("old-python", dataAndLogs.resolve("log"), command));
    }

    private void everyHolderWrites() {
        holders.forEach(holder -> holder.send("go"));
        for (final HeldLock held : newLocks) {
            assertEquals(rounds, held.write(new byte[1]).offset(), held.name());
            assertTrue(held.isHeld(), held.name());
        }
        rounds++;
        holders.forEach(holder -> holder.await(TIMEOUT_MS));
    }

    private void assertOneTenureHasEveryWrite(final ChildProcess holder, final FencegateConnection gate) {
        final String lease = Programs.fencegate("", "leases", holder.name(), "--json", hosts.configOption());
        holder.send("stop");
        final long writes = Long.parseLong(holder.await(TIMEOUT_MS));

        final List<String> records = new ArrayList<>();
        gate.read(holder.name(), 0, record -> {
            assertTrue(lease.contains("\"token\":" + record.token() + ","), holder.name() + ": " + lease);
            records.add(record.text());
        });
        assertEquals(LongStream.rangeClosed(1, writes).mapToObj(Long::toString).toList(), records, holder.name());
    }

    private void assertJournalsAgreeUpTo(final long position) {
        final Set<String> digests = new HashSet<>();
        for (int host = 0; host < LoopbackHosts.COUNT; host++) {
            final String member = hosts.member(host).toString();
            final String[] digest = {"journal", "digest", member, "--to=" + position};
            Await.slowlyUntil(
                    () -> Programs.attempt("", digest).out().contains("positionLast=" + position + " "),
                    () -> Programs.attempt("", digest).toString());
            digests.add(Programs.fencegate("", digest).replaceFirst("(?s).*sha256=(\\w+).*", "$1"));
            Programs.fencegate("", "audit", "--verify", member);
        }
        assertEquals(1, digests.size(), digests::toString);
    }

    private ChildProcess launchReleased(final String name, final String... main) {
        final List<String> command = new ArrayList<>(released);
        command.addAll(List.of(main));
        return stage.launchWorker(name, ChildProcess.flags(), command);
    }
}
