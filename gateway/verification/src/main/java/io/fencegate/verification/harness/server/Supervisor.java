package io.fencegate.verification.harness.server;

import io.fencegate.verification.harness.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Supervises servers whenever its thread waits. A timeout, a server's unexpected exit or a failed check is thrown as a
 * VIOLATION. Not thread-safe.
 */
public final class Supervisor {
    /** Starting several JVMs at once can take over a minute on a busy machine. */
    private static final long LIMIT_NS = TimeUnit.MINUTES.toNanos(3);

    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(15);

    private final List<SupervisedServer> servers = new ArrayList<>();
    private final List<Runnable> checks = new ArrayList<>();

    /** Supervises a server from now on, and returns it. */
    public SupervisedServer add(final SupervisedServer server) {
        servers.add(server);
        return server;
    }

    /** Adds a check that runs whenever this waits. */
    public void whileWaiting(final Runnable check) {
        checks.add(check);
    }

    /** Waits for a condition, for at most three minutes. */
    public void await(final String what, final BooleanSupplier condition) {
        await(what, LIMIT_NS, condition);
    }

    /** Waits for a condition. */
    public void await(final String what, final long limitNs, final BooleanSupplier condition) {
        Await.until(what, limitNs, () -> {
            servers.forEach(SupervisedServer::supervise);
            checks.forEach(Runnable::run);
            if (condition.getAsBoolean()) {
                return true;
            }
            LockSupport.parkNanos(POLL_NS);
            return false;
        });
    }

    /** Waits for a condition, but gives up silently after a time. */
    public void awaitAtMost(final long durationMs, final BooleanSupplier condition) {
        final long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(durationMs);
        await("time to pass", Long.MAX_VALUE, () -> condition.getAsBoolean() || System.nanoTime() - deadlineNs > 0);
    }

    /** Lets time pass. */
    public void sleep(final long durationMs) {
        awaitAtMost(durationMs, () -> false);
    }

    /** Starts those of the servers that are down, and waits until all are ready. */
    public void start(final List<SupervisedServer> wanted) {
        wanted.stream()
                .filter(SupervisedServer::isDown)
                .forEach(server -> server.server().start());
        await(wanted + " to be ready", () -> wanted.stream().allMatch(SupervisedServer::isReady));
    }

    /** Kills every server. */
    public void killAll() {
        servers.stream().filter(server -> server.server().isAlive()).forEach(SupervisedServer::kill);
    }
}
