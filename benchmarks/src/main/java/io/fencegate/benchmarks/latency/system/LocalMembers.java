package io.fencegate.benchmarks.latency.system;

import io.fencegate.assembly.role.MemberAddresses;
import io.fencegate.benchmarks.driver.WrongResponseException;
import io.fencegate.cluster.config.ClusterThread;
import io.fencegate.cluster.config.MemberAddress;
import io.fencegate.cluster.maintenance.NodeState;
import io.fencegate.journal.Floor;
import io.fencegate.replica.GatewayMember;
import io.fencegate.replica.MemberConfig;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;

/** Three members of a replicated gateway in this JVM, with their default settings. One thread. */
public final class LocalMembers implements AutoCloseable {
    private static final int MEMBERS = 3;
    private static final long TIMEOUT_NS = TimeUnit.MINUTES.toNanos(3);
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(5);

    private final List<GatewayMember> members = new ArrayList<>();
    private final List<MemberAddress> addresses = MemberAddresses.free(MEMBERS);
    private volatile String failure;

    /** Starts the members with their media drivers in {@code buffers}, and waits until all are ready and one leads. */
    public LocalMembers(final Path directory, final Path buffers) {
        try {
            for (int id = 0; id < MEMBERS; id++) {
                members.add(GatewayMember.launch(
                        MemberConfig.of(id, addresses, directory.resolve("node" + id), buffers.resolve("aeron" + id))
                                .withFloor(Floor.NOTHING_LOST),
                        (member, reason, message, cause) -> failure = message));
            }
            await(
                    "a leader",
                    () -> leader() >= 0 && members.stream().allMatch(member -> member.state() == NodeState.READY));
        } catch (final RuntimeException e) {
            close();
            throw e;
        }
    }

    /** {@return the gateway channel for clients} */
    public String channel() {
        return MemberConfig.clientChannel(addresses);
    }

    /** {@return the ID of the member that leads, or -1} */
    public int leader() {
        return members.stream()
                .filter(GatewayMember::isLeader)
                .mapToInt(GatewayMember::memberId)
                .findFirst()
                .orElse(-1);
    }

    /** {@return the members' service threads, by member ID} */
    public List<Thread> serviceThreads() {
        return members.stream()
                .map(member -> MemberConfig.ROLE.threadName(member.memberId(), ClusterThread.SERVICE))
                .map(name -> Thread.getAllStackTraces().keySet().stream()
                        .filter(thread -> thread.getName().equals(name))
                        .findAny()
                        .orElseThrow(() -> new IllegalStateException("no such thread: " + name)))
                .toList();
    }

    /** Waits until every member has applied what any has. */
    public void awaitApplied() {
        await(
                "equal journal positions",
                () -> members.stream()
                                .mapToLong(GatewayMember::position)
                                .distinct()
                                .count()
                        == 1);
    }

    private void await(final String what, final BooleanSupplier condition) {
        final long startNs = System.nanoTime();
        while (failure != null || !condition.getAsBoolean()) {
            if (failure != null || System.nanoTime() - startNs > TIMEOUT_NS) {
                throw new WrongResponseException("gave up waiting for " + what + ": failure=" + failure + " states="
                        + members.stream().map(GatewayMember::state).toList());
            }
            LockSupport.parkNanos(PAUSE_NS);
        }
    }

    @Override
    public void close() {
        CloseHelper.closeAll(members);
    }
}
