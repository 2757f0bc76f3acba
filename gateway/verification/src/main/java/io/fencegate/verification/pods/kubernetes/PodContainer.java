package io.fencegate.verification.pods.kubernetes;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.process.ChildProcess;
import io.fencegate.verification.container.ContainerLaunch;
import io.fencegate.verification.harness.Await;
import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.harness.server.SupervisedServer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Starts, probes, restarts and stops one container. A kubelet restarts it after any exit. Here, only the exit codes 3 and
 * 6 lead to that; any other, and a failed startup or liveness probe, is thrown as a VIOLATION. Not thread-safe.
 */
final class PodContainer {
    private static final long BACK_OFF_NS = TimeUnit.SECONDS.toNanos(10);

    private final Manifest spec;
    private final ContainerLaunch launch;
    private final Site site;
    private final boolean isInit;
    private final String name;
    private final SupervisedServer server;
    private long dueNs = System.nanoTime();
    private boolean isRunning;
    private boolean hasCompleted;
    private boolean isSignalled;
    private ChildProcess preStop;
    private Probe startup;
    private Probe liveness;
    private Probe readiness;

    /**
     * Where a container runs.
     *
     * @param pod the pod's name
     * @param address the pod's address
     * @param logs the directory for its log
     * @param onRestart receives a description of each exit that leads to a restart
     */
    record Site(String pod, String address, Path logs, Consumer<String> onRestart) {}

    /** Completes a launch that has the pod's settings and this container's mounts. */
    PodContainer(final Manifest spec, final ContainerLaunch launch, final Site site, final boolean isInit) {
        this.spec = spec;
        this.launch = launch;
        this.site = site;
        this.isInit = isInit;
        name = site.pod() + "." + spec.text("name");
        final Map<String, String> environment = new HashMap<>();
        spec.list("env")
                .forEach(each ->
                        environment.put(each.text("name"), each.text("value").replace("$$", "$")));
        launch.environment(environment);
        if (spec.has("command")) {
            launch.entrypoint(spec.texts("command"));
        }
        server = new SupervisedServer(name, site.logs(), launch.command(spec.texts("args")), List.of());
        resetProbes();
    }

    /** Does what is due, without blocking. */
    void sync() {
        if (!isRunning) {
            if (!hasCompleted && System.nanoTime() - dueNs >= 0) {
                server.start();
                isRunning = true;
            }
        } else if (!server.isAlive()) {
            onExit(server.process().exitCode());
        } else if (!startup.isPassing()) {
            requirePassing(startup);
        } else {
            requirePassing(liveness);
            readiness.poll();
        }
    }

    private void requirePassing(final Probe probe) {
        probe.poll();
        if (probe.hasFailed()) {
            throw violation("would be killed, because its probe failed: " + probe);
        }
    }

    private void onExit(final int code) {
        isRunning = false;
        hasCompleted = isInit && code == 0;
        if (hasCompleted) {
            return;
        }
        if (code != ExitCode.NOT_REACHABLE.code() && code != ExitCode.LOST.code()) {
            throw violation("exited with " + code);
        }
        site.onRestart().accept(name + " exited with " + code + "; its log ends: " + server.logTail());
        dueNs = System.nanoTime() + BACK_OFF_NS;
        resetProbes();
    }

    private void resetProbes() {
        startup = new Probe(spec.get("startupProbe"), site.address());
        liveness = new Probe(spec.get("livenessProbe"), site.address());
        readiness = new Probe(spec.get("readinessProbe"), site.address());
    }

    /**
     * Advances a graceful stop, without blocking: the preStop hook, and then SIGTERM.
     *
     * @return whether the container has exited
     * @throws CommandException VIOLATION if the hook fails, or a server exits with another code than 0
     */
    boolean stop() {
        if (!server.isAlive()) {
            if (isSignalled && !isInit && server.process().exitCode() != 0) {
                throw violation("exited with " + server.process().exitCode() + " after SIGTERM");
            }
            return true;
        }
        if (preStop == null && spec.has("lifecycle")) {
            preStop = ChildProcess.startCommand(name, site.logs(), exec(spec.texts("lifecycle.preStop.exec.command")));
        } else if (!isSignalled && (preStop == null || !preStop.isAlive())) {
            if (preStop != null && preStop.exitCode() != 0) {
                throw violation("has a preStop hook that exited with " + preStop.exitCode());
            }
            processOne().ifPresent(ProcessHandle::destroy);
            isSignalled = true;
        }
        return false;
    }

    /** Sends SIGKILL, and waits for the exit. */
    void kill() {
        Await.system(
                () -> {
                    processOne().ifPresent(ProcessHandle::destroyForcibly);
                    return !server.isAlive();
                },
                name + " to exit");
    }

    /** Returns the command line that runs a program in the container. */
    List<String> exec(final List<String> program) {
        return launch.exec(
                processOne().orElseThrow(() -> violation("is not running")).pid(), program);
    }

    boolean hasCompleted() {
        return hasCompleted;
    }

    /** Returns whether its startup probe has passed, or it has none. */
    boolean hasStarted() {
        return startup.isPassing();
    }

    /** Without a readiness probe, this waits for the READY line. */
    boolean isReady() {
        return spec.has("readinessProbe") ? server.isAlive() && readiness.isPassing() : server.isReady();
    }

    /** Returns the number of a port in its spec, or -1. */
    int port(final String portName) {
        return spec.list("ports").stream()
                .filter(port -> port.text("name").equals(portName))
                .mapToInt(port -> port.number("containerPort", -1))
                .findFirst()
                .orElse(-1);
    }

    private Optional<ProcessHandle> processOne() {
        return server.isAlive()
                ? ProcessHandle.of(server.process().pid())
                        .flatMap(unshare -> unshare.children().findFirst())
                : Optional.empty();
    }

    private CommandException violation(final String problem) {
        return Checks.violation(name + " " + problem + "; its log ends: " + server.logTail());
    }

    @Override
    public String toString() {
        return name + " running=" + server.isAlive() + (isInit ? "" : " " + (hasStarted() ? readiness : startup));
    }
}
