package io.fencegate.verification.hosts;

import io.fencegate.app.process.ChildProcess;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLock;
import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.harness.MountNamespace;
import io.fencegate.verification.harness.ResultLine;
import io.fencegate.verification.harness.Shell;
import io.fencegate.verification.harness.host.Installation;
import io.fencegate.verification.harness.server.Supervisor;
import io.fencegate.verification.harness.workload.ClusterWorkload;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * A Java and a Python application with default settings. Each holds one lock through the proxies, over TLS, and writes.
 * They handle no error, so a lost lock or a failed write fails the run. One thread controls them.
 */
final class Holders {
    static final String PRINCIPAL = "holder";
    static final Path LOGIN = MountNamespace.ROOT.resolve("holder.login");

    private static final long PACE_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long SILENCE_MAX_MS = 60_000;
    private static final int PROGRESS_WRITES = 10;

    private final HolderTracker java = new HolderTracker("held-by-java");
    private final HolderTracker python = new HolderTracker("held-by-python");
    private final List<HolderTracker> trackers = List.of(java, python);
    private final Hosts hosts;
    private final ClusterWorkload workload;
    private final Supervisor supervisor;
    private final String interpreter;
    private ChildProcess pythonProcess;

    Holders(final Hosts hosts, final ClusterWorkload workload, final String interpreter) {
        this.interpreter = interpreter;
        this.hosts = hosts;
        this.workload = workload;
        supervisor = hosts.deployment().supervisor();
    }

    /** Returns why the Python application cannot run here, or null if it can. */
    static String obstacle(final String interpreter) {
        return Shell.tryRun(interpreter, "-c", "import sys; assert sys.version_info >= (3, 10)")
                ? null
                : "the steps from slow-disk on need Python 3.10 or newer: --python " + interpreter;
    }

    boolean areStarted() {
        return pythonProcess != null;
    }

    /** Returns once both write. They release their locks when the workload's clients stop. */
    void start() {
        final Path checkout = Installation.checkout();
        final List<String> command = List.of(
                "env",
                "PYTHONPATH=" + checkout.resolve("gateway/clients/python/src"),
                interpreter,
                "-B",
                checkout.resolve("gateway/verification/src/main/python/holder.py")
                        .toString(),
                Hosts.proxyUrl(1, LOGIN),
                python.resource());
        pythonProcess =
                ChildProcess.startCommand(python.resource(), hosts.deployment().logs(), command);
        workload.clients().start(python.resource(), this::followPython);
        workload.clients().start(java.resource(), this::holdInJava);
        awaitWrites();
        trackers.forEach(tracker -> workload.leaveOut(tracker.resource(), tracker.token()));
    }

    /** Waits until each has had further writes acknowledged. */
    void awaitWrites() {
        for (final HolderTracker tracker : trackers) {
            final int expected = tracker.writes() + PROGRESS_WRITES;
            supervisor.await("writes to " + tracker.resource(), () -> tracker.writes() >= expected);
        }
    }

    /** Compares the writes of the stopped holders with a journal, adds the counts to a summary, and returns the violations. */
    List<String> check(final Path journal, final ResultLine summary) {
        summary.with("javaWrites", java.writes())
                .with("pythonWrites", python.writes())
                .with("holderGapMaxMs", Math.max(java.gapMaxMs(), python.gapMaxMs()));
        return trackers.stream()
                .flatMap(tracker -> tracker.compare(journal).stream())
                .toList();
    }

    private void holdInJava() {
        try (FencegateConnection gate = FencegateConnection.connect(Hosts.proxyUrl(0, LOGIN));
                HeldLock held = gate.lock(java.resource()).acquire()) {
            while (workload.clients().isRunning()) {
                held.write(Integer.toString(java.writes()).getBytes(StandardCharsets.UTF_8));
                java.onAcknowledged(held.token());
                LockSupport.parkNanos(PACE_NS);
            }
            if (!held.isHeld()) {
                throw Checks.violation("a lock was lost: " + held);
            }
        } catch (final InterruptedException interrupted) {
            throw new IllegalStateException("interrupted while acquiring " + java.resource(), interrupted);
        }
    }

    private void followPython() {
        while (workload.clients().isRunning()) {
            python.onAcknowledged(Long.parseLong(nextLine()));
        }
        pythonProcess.send("release");
        for (String line = nextLine(); !line.equals("released"); line = nextLine()) {
            python.onAcknowledged(Long.parseLong(line));
        }
    }

    private String nextLine() {
        return pythonProcess.await(SILENCE_MAX_MS);
    }
}
