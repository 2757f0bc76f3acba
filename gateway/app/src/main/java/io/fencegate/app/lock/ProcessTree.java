package io.fencegate.app.lock;

import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The processes that this process starts from now on, and all their descendants. While it is open this process is a
 * child subreaper, so no descendant can leave the tree, not even with a double fork or {@code setsid}.
 *
 * <p>One thread.
 */
final class ProcessTree implements AutoCloseable {
    /** The result of terminating a tree. */
    enum Outcome {
        /** Nothing was running. */
        EMPTY,
        /** SIGTERM was enough. */
        TERMINATED,
        /** SIGKILL was needed. */
        KILLED,
        /** A process belongs to another user, or hangs in the kernel. */
        SURVIVED
    }

    /** Starts a process. */
    interface Starter {
        Process start() throws IOException;
    }

    /** Longer than the kernel needs, unless a process hangs in I/O. */
    static final long KILL_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);

    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(10);

    /** Children inherited through {@code exec}, such as a shell's process substitutions. */
    private final List<ProcessHandle> unrelated =
            ProcessHandle.current().children().toList();

    private final Set<ProcessHandle> members = new LinkedHashSet<>();
    private long rootPid;

    ProcessTree() {
        ProcessCalls.setSubreaper(true);
    }

    /** Starts the root of the tree. */
    Process start(final Starter starter) throws IOException {
        final Process root = starter.start();
        rootPid = root.pid();
        return root;
    }

    /** Reaps adopted processes that have exited. The JDK reaps the root, and needs its exit code. */
    void reapOrphans() {
        for (int pid = ProcessCalls.exitedChild(); pid > 0 && pid != rootPid; pid = ProcessCalls.exitedChild()) {
            ProcessCalls.reap(pid);
        }
    }

    /** Sends SIGTERM to every process, and SIGKILL to those that are left when the grace period is over. */
    Outcome terminate(final BooleanSupplier isGraceOver) {
        return terminate(isGraceOver, _ -> false);
    }

    /** Like the other form, but sends no SIGTERM to the processes that have already had one. */
    Outcome terminate(final BooleanSupplier isGraceOver, final Predicate<ProcessHandle> hasHadSigterm) {
        if (!scan()) {
            return Outcome.EMPTY;
        }
        final Set<ProcessHandle> terminated = new HashSet<>();
        do {
            members.stream()
                    .filter(terminated::add)
                    .filter(hasHadSigterm.negate())
                    .forEach(ProcessHandle::destroy);
            LockSupport.parkNanos(POLL_NS);
            if (!scan()) {
                return Outcome.TERMINATED;
            }
        } while (!isGraceOver.getAsBoolean());
        final long killedNs = System.nanoTime();
        do {
            members.forEach(ProcessHandle::destroyForcibly);
            LockSupport.parkNanos(POLL_NS);
            if (!scan()) {
                return Outcome.KILLED;
            }
        } while (System.nanoTime() - killedNs < KILL_TIMEOUT_NS);
        return Outcome.SURVIVED;
    }

    @Override
    public void close() {
        ProcessCalls.setSubreaper(false);
    }

    /** Updates the members, and returns whether any process is left. */
    private boolean scan() {
        ProcessHandle.current().descendants().filter(this::isRelated).forEach(members::add);
        members.stream().map(ProcessHandle::pid).filter(pid -> pid != rootPid).forEach(ProcessCalls::reap);
        members.removeIf(member -> !member.isAlive());
        // A scan can miss a process that forks and exits meanwhile; the kernel's list of children cannot.
        return !members.isEmpty() || unrelated.isEmpty() && ProcessCalls.exitedChild() != ProcessCalls.NO_CHILDREN;
    }

    private boolean isRelated(final ProcessHandle process) {
        return unrelated.isEmpty()
                || Stream.iterate(
                                process,
                                Objects::nonNull,
                                child -> child.parent().orElse(null))
                        .noneMatch(unrelated::contains);
    }
}
