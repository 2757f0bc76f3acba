package io.fencegate.verification.harness.server;

import io.fencegate.verification.harness.Await;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * The members of one Raft cluster, each a process. Not thread-safe.
 *
 * @param <S> the type of its members
 */
public final class ServerCluster<S extends SupervisedServer> {
    private final String name;
    private final List<S> members;
    private final IntFunction<Path> aeronDirectory;

    /** Creates a cluster from its members and the directory of each one's media driver. */
    public ServerCluster(final String name, final List<S> members, final IntFunction<Path> aeronDirectory) {
        this.name = name;
        this.members = members;
        this.aeronDirectory = aeronDirectory;
    }

    /** Returns the members in order. */
    public List<S> members() {
        return members;
    }

    /** Returns a member's own view of its state. */
    public RaftStatus status(final int index) {
        final S member = members.get(index);
        return member.isAlive()
                ? RaftStatus.read(aeronDirectory.apply(index), member.process().pid())
                : RaftStatus.UNKNOWN;
    }

    /** Returns whether a member is alive and considers itself the leader. */
    public boolean leads(final int index) {
        return status(index).leads();
    }

    /** Waits until a member considers itself the leader, and returns the first that does. */
    public int awaitLeader() {
        final int[] leader = {-1};
        Await.until("a leader of the " + name, () -> {
            leader[0] = indexes().filter(this::leads).findFirst().orElse(-1);
            return leader[0] >= 0;
        });
        return leader[0];
    }

    /** Returns whether there is one leader, and all members are ready, out of elections and committed up to a position. */
    public boolean isHealthy(final long position) {
        int leaders = 0;
        for (int index = 0; index < members.size(); index++) {
            final RaftStatus status = status(index);
            if (!members.get(index).isReady() || status.isElecting() || status.commitPosition() < position) {
                return false;
            }
            leaders += status.leads() ? 1 : 0;
        }
        return leaders == 1;
    }

    /** Returns the highest commit position. */
    public long commitPosition() {
        return indexes()
                .mapToLong(index -> status(index).commitPosition())
                .max()
                .orElseThrow();
    }

    private IntStream indexes() {
        return IntStream.range(0, members.size());
    }
}
