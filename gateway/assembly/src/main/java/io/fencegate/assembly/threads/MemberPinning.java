package io.fencegate.assembly.threads;

import io.fencegate.assembly.config.ThreadsIdle;
import io.fencegate.assembly.threads.ProcessThreads.Task;
import io.fencegate.cluster.config.ClusterThread;
import io.fencegate.cluster.config.NodeConfig;
import io.fencegate.cluster.config.ThreadingConfig;
import io.fencegate.replica.MemberConfig;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Gives the service thread of each gateway member, which runs its event loop, a core. The threads place themselves,
 * because a member that repairs its files replaces all of them while the process runs.
 *
 * <p>Used by the main thread.
 */
final class MemberPinning {
    private final ProcessThreads threads = new ProcessThreads();
    private final Set<String> serviceNames = ConcurrentHashMap.newKeySet();
    private final Set<Integer> pinnedCores = ConcurrentHashMap.newKeySet();
    private final List<Integer> cores;
    private final Set<Integer> others;
    private final ThreadsIdle idle;
    private int placed;

    /**
     * Prepares for as many members as there are {@code cores}.
     *
     * @param others the cores of all other threads
     * @param idle how an event loop waits
     */
    MemberPinning(final List<Integer> cores, final Set<Integer> others, final ThreadsIdle idle) {
        this.cores = cores;
        this.others = others;
        this.idle = idle;
    }

    /** Returns the configuration of a member whose event loop takes the next core. */
    MemberConfig place(final MemberConfig config) {
        final int core = cores.get(placed++ % cores.size());
        final NodeConfig node = config.node();
        serviceNames.add(node.role().threadName(node.memberId(), ClusterThread.SERVICE));
        final ThreadingConfig threading = new ThreadingConfig(
                node.threading().idlePolicy(),
                thread -> this::newOtherThread,
                node.threading().idleDecorator());
        return config.withNode(base -> base.with(threading)).withEventLoop(current -> {
            if (!threads.tryMove(0, Set.of(core))) {
                // After a restart nothing checks this, and spinning would starve the member's other threads.
                return current;
            }
            pinnedCores.add(core);
            return idle == ThreadsIdle.WAKE ? current : idle.newStrategy();
        });
    }

    /** Returns whether the kernel has accepted the core of every member's event loop. */
    boolean areAllPinned() {
        return pinnedCores.containsAll(cores);
    }

    /** Returns whether a thread is a member's event loop that has taken its core. */
    boolean isEventLoop(final Task task) {
        return serviceNames.contains(task.name()) && task.cpus().size() == 1 && cores.containsAll(task.cpus());
    }

    private Thread newOtherThread(final Runnable task) {
        return new Thread(() -> {
            // If the kernel refuses, it also refuses the main thread's check before READY.
            threads.tryMove(0, others);
            task.run();
        });
    }
}
