package io.fencegate.verification.hosts;

import io.fencegate.app.process.ChildProcess;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLock;
import io.fencegate.client.error.InDoubtException;
import io.fencegate.client.error.LockLostException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.verification.harness.MountNamespace;
import io.fencegate.verification.harness.ResultLine;
import io.fencegate.verification.harness.Shell;
import io.fencegate.verification.harness.deployment.SecretRotation;
import io.fencegate.verification.harness.host.Installation;
import io.fencegate.verification.harness.server.Supervisor;
import io.fencegate.verification.harness.workload.ClusterWorkload;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * A Java and a Python application with default settings. Each holds one lock through the proxies, over TLS, and writes.
 * A third may join them over UDP. A lost lock or a failed write fails the run, until that is allowed. One thread controls
 * them.
 */
final class Holders {
    private static final String PRINCIPAL = "holder";
    static final Path LOGIN = MountNamespace.ROOT.resolve("holder.login");

    private static final long PACE_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long SILENCE_MAX_MS = 60_000;
    private static final int PROGRESS_WRITES = 10;

    private final HolderTracker java;
    private final HolderTracker python;
    private final HolderTracker direct;
    private final List<HolderTracker> trackers = new ArrayList<>();
    private final Hosts hosts;
    private final ClusterWorkload workload;
    private final Supervisor supervisor;
    private final String interpreter;
    private ChildProcess pythonProcess;

    Holders(final Hosts hosts, final ClusterWorkload workload, final String interpreter) {
        this.interpreter = interpreter;
        this.hosts = hosts;
        this.workload = workload;
        java = new HolderTracker("held-by-java", workload.history());
        python = new HolderTracker("held-by-python", workload.history());
        direct = new HolderTracker("held-over-udp", workload.history());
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
        hosts.changeCredentials("add", PRINCIPAL, "--client", LOGIN);
        hosts.allow(PRINCIPAL);
        supervisor.sleep(SecretRotation.RELOAD_MS);
        trackers.addAll(List.of(java, python));
        final Path checkout = Installation.checkout();
        final List<String> command = List.of(
                "env",
                "PYTHONPATH=" + checkout.resolve("gateway/clients/python/src"),
                interpreter,
                "-B",
                checkout.resolve("gateway/verification/src/main/python/holder.py")
                        .toString(),
                hosts.proxyUrl(1, LOGIN),
                python.resource());
        pythonProcess =
                ChildProcess.startCommand(python.resource(), hosts.deployment().logs(), command);
        workload.clients().start(python.resource(), this::followPython);
        startInJava(java, hosts.proxyUrl(0, LOGIN));
    }

    /** Adds the Java application that uses UDP. Writes may time out from now on, because a busy machine prolongs a pause. */
    void prepareForChanges() {
        if (!trackers.contains(direct)) {
            trackers.add(direct);
            startInJava(direct, hosts.url() + "&credentials=" + LOGIN);
        }
        trackers.forEach(HolderTracker::allowTimeouts);
    }

    /** From now on, a holder that loses its lock locks again. */
    void allowFailures() {
        trackers.forEach(HolderTracker::allowFailures);
    }

    /** Returns the longest time between two of a holder's acknowledgements since the last call. */
    long takeGapMaxMs() {
        return trackers.stream().map(HolderTracker::takeGapMaxMs).reduce(0L, Math::max);
    }

    /** Waits until each has had further writes acknowledged. */
    void awaitWrites() {
        for (final HolderTracker tracker : trackers) {
            final int expected = tracker.writes() + PROGRESS_WRITES;
            supervisor.await("writes to " + tracker.resource(), () -> tracker.writes() >= expected);
        }
    }

    /** Adds the counts to a summary, if they have run. */
    void summarize(final ResultLine summary) {
        if (areStarted()) {
            summary.with("javaWrites", java.writes())
                    .with("pythonWrites", python.writes())
                    .with("udpWrites", direct.writes())
                    .with(
                            "holderTimeouts",
                            trackers.stream().mapToInt(HolderTracker::timeouts).sum())
                    .with(
                            "holderFailures",
                            trackers.stream().mapToInt(HolderTracker::failures).sum())
                    .with(
                            "holderGapMaxMs",
                            trackers.stream().map(HolderTracker::gapMaxMs).reduce(0L, Math::max));
        }
    }

    private void startInJava(final HolderTracker tracker, final String url) {
        workload.clients().start(tracker.resource(), () -> {
            try (FencegateConnection gate = FencegateConnection.connect(url)) {
                while (workload.clients().isRunning()) {
                    hold(gate, tracker);
                }
            }
        });
        awaitWrites();
    }

    private void hold(final FencegateConnection gate, final HolderTracker tracker) {
        try (HeldLock held = gate.lock(tracker.resource()).acquire()) {
            while (workload.clients().isRunning()) {
                try {
                    held.write(tracker.next());
                    tracker.onAcknowledged(held.token());
                } catch (final NotReachableException unanswered) {
                    tracker.onUnanswered(unanswered.toString());
                }
                LockSupport.parkNanos(PACE_NS);
            }
            if (!held.isHeld()) {
                tracker.onFailed("not held: " + held);
            }
        } catch (final LockLostException | InDoubtException | NotReachableException failed) {
            tracker.onFailed(failed.toString());
        } catch (final InterruptedException interrupted) {
            throw new IllegalStateException("interrupted while acquiring " + tracker.resource(), interrupted);
        }
    }

    private void followPython() {
        while (workload.clients().isRunning()) {
            onPython(nextLine());
        }
        pythonProcess.send("release");
        for (String line = nextLine(); !line.equals("released"); line = nextLine()) {
            onPython(line);
        }
    }

    private void onPython(final String line) {
        if (line.startsWith("failed")) {
            python.onFailed(line);
        } else if (line.startsWith("unanswered")) {
            python.onUnanswered(line);
        } else {
            python.onAcknowledged(Long.parseLong(line));
        }
    }

    private String nextLine() {
        return pythonProcess.await(SILENCE_MAX_MS);
    }
}
