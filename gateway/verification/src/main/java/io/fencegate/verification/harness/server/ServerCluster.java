package io.fencegate.verification.harness.server;

import io.fencegate.verification.harness.Await;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** The members of one Raft cluster, each a process. Not thread-safe. */
public final class ServerCluster {
    private final String name;
    private final List<Server> members;
    private final IntFunction<Path> aeronDirectory;

    /** Creates a stopped cluster from each member's server and the directory of its media driver. */
    public ServerCluster(
            final String name,
            final int size,
            final IntFunction<Server> member,
            final IntFunction<Path> aeronDirectory) {
        this.name = name;
        this.aeronDirectory = aeronDirectory;
        members = IntStream.range(0, size).mapToObj(member).toList();
    }

    /** Returns the members in order. */
    public List<Server> members() {
        return members;
    }

    /** Returns one member. */
    public Server member(final int index) {
        return members.get(index);
    }

    /** Returns a member's own view of its state. */
    public RaftStatus status(final int index) {
        final Server member = member(index);
        return member.isAlive()
                ? RaftStatus.read(aeronDirectory.apply(index), member.process().pid())
                : RaftStatus.UNKNOWN;
    }

    /** Returns whether a member is alive and considers itself the leader. */
    public boolean leads(final int index) {
        return status(index).leads();
    }

    /** Returns the first member that considers itself the leader, or -1. */
    public int leader() {
        return IntStream.range(0, members.size())
                .filter(this::leads)
                .findFirst()
                .orElse(-1);
    }

    /** Waits for a leader and returns its index. */
    public int awaitLeader() {
        final int[] leader = {-1};
        Await.until("a leader of the " + name, () -> {
            leader[0] = leader();
            return leader[0] >= 0;
        });
        return leader[0];
    }
}
