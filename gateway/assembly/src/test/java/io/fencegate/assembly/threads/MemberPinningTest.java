package io.fencegate.assembly.threads;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.aeron.driver.MediaDriver;
import io.fencegate.assembly.config.ThreadsIdle;
import io.fencegate.assembly.role.MemberAddresses;
import io.fencegate.assembly.threads.ProcessThreads.Task;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.EmbeddedDriver;
import io.fencegate.client.FencegateClient;
import io.fencegate.cluster.NodeListener;
import io.fencegate.cluster.config.ClusterTimings;
import io.fencegate.cluster.config.MemberAddress;
import io.fencegate.cluster.maintenance.NodeState;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Token;
import io.fencegate.journal.Floor;
import io.fencegate.journal.JournalConfig;
import io.fencegate.replica.GatewayMember;
import io.fencegate.replica.MemberConfig;
import io.fencegate.storage.FenceLimits;
import io.fencegate.storage.GatewayConfig;
import io.fencegate.testsupport.Await;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import net.openhft.affinity.Affinity;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three members in this process, and the affinities that the kernel reports for their threads. */
@Tag("system")
class MemberPinningTest {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);

    private final List<GatewayMember> members = new ArrayList<>();
    private final List<String> failures = new CopyOnWriteArrayList<>();
    private final NodeListener listener = (member, reason, message, cause) -> failures.add(message);

    @TempDir
    private Path directory;

    @AfterEach
    void stopMembers() {
        CloseHelper.closeAll(members);
    }

    @Test
    void onlyTheEventLoopsRunOnTheirCoreAndTheyServeWrites() {
        final BitSet cores = Affinity.getAffinity();
        assumeTrue(cores.cardinality() > 1, "needs two cores");
        final int other = cores.nextSetBit(0);
        final int core = cores.length() - 1;
        final ProcessThreads threads = new ProcessThreads();
        final Set<Integer> before = threads.list().stream().map(Task::id).collect(Collectors.toSet());
        // The three event loops share a core here, so they poll without spinning.
        final MemberPinning pinning = new MemberPinning(List.of(core, core, core), Set.of(other), ThreadsIdle.BACKOFF);
        final List<MemberAddress> addresses = MemberAddresses.free(3);
        for (int id = 0; id < addresses.size(); id++) {
            members.add(GatewayMember.launch(pinning.place(config(id, addresses)), listener));
        }
        Await.until(
                () -> members.stream().allMatch(member -> member.state() == NodeState.READY),
                () -> "waiting for the members: failures=" + failures + " states="
                        + members.stream().map(GatewayMember::state).toList());

        assertTrue(pinning.areAllPinned());
        final List<Task> tasks = threads.list().stream()
                .filter(task -> !before.contains(task.id()) && task.name().matches("(gw|gate)-.*"))
                .toList();
        assertEquals(
                List.of("gw-0-service", "gw-1-service", "gw-2-service"),
                tasks.stream()
                        .filter(pinning::isEventLoop)
                        .map(Task::name)
                        .sorted()
                        .toList());
        assertTrue(tasks.stream().anyMatch(task -> task.name().equals("gate-records")), tasks::toString);
        for (final Task task : tasks) {
            assertEquals(Set.of(pinning.isEventLoop(task) ? core : other), task.cpus(), task.name());
        }
        assertEquals(1, write(addresses));
        assertEquals(List.of(), failures);
    }

    private MemberConfig config(final int id, final List<MemberAddress> addresses) {
        return MemberConfig.of(id, addresses, directory.resolve("node" + id), directory.resolve("driver" + id))
                .withGateway(GatewayConfig.of("replaced", new JournalConfig(directory, 1 << 20, 0, 64 << 10))
                        .withFences(new FenceLimits(16, 1024, 1024)))
                .withNode(base -> base.with(new ClusterTimings(100, 3000, 750, 6000, 10_000)))
                .withFloor(Floor.NOTHING_LOST);
    }

    private static long write(final List<MemberAddress> addresses) {
        try (MediaDriver driver = EmbeddedDriver.launch();
                FencegateClient client = FencegateClient.connect(ClientConfig.of(driver.aeronDirectoryName())
                        .withGateway(MemberConfig.clientChannel(addresses))
                        .withTimeouts(TIMEOUT_NS, TimeUnit.SECONDS.toNanos(1), TIMEOUT_NS)
                        .withClientId(1))) {
            return client.open(new Grant("orders", Token.of(1, 1), 1, 30_000, 0))
                    .write(new byte[] {1})
                    .sequence();
        }
    }
}
