package io.fencegate.verification.combined;

import io.fencegate.app.cli.ExitCode;
import io.fencegate.assembly.config.Settings;
import io.fencegate.verification.combined.client.Logins;
import io.fencegate.verification.harness.Shell;
import io.fencegate.verification.harness.deployment.PackagedDeployment;
import io.fencegate.verification.harness.server.SupervisedServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/** The sequencer of a round, on which the threads of all partitions act. Thread-safe. */
final class SharedSequencer {
    private final ReadWriteLock turns = new ReentrantReadWriteLock(true);
    private final PackagedDeployment deployment;
    private SupervisedServer node;

    /** Starts nothing yet. Nothing else may use the product's supervisor. */
    SharedSequencer(final PackagedDeployment deployment) {
        this.deployment = deployment;
    }

    /** Runs a partition's step, alone or beside those of the other partitions. */
    void runStep(final boolean isAlone, final Runnable step) {
        final Lock turn = isAlone ? turns.writeLock() : turns.readLock();
        turn.lock();
        try {
            step.run();
        } finally {
            turn.unlock();
        }
    }

    Path directory() {
        return deployment.sequencerDirectory();
    }

    /** Starts it, and waits until it is ready. */
    void start() {
        start(List.of());
    }

    private synchronized void start(final List<String> options) {
        launch(options);
        deployment.await("the sequencer to be ready", node::isReady);
    }

    private void launch(final List<String> options) {
        final List<String> all = new ArrayList<>(options);
        all.add("--set=" + Settings.SEQUENCER_CREDENTIALS_FILE.name() + "=" + new Logins(deployment).credentials());
        node = deployment.startSequencer(all);
    }

    /** Starts it on an earlier state of its directory, and waits until it has found that out and exited. */
    synchronized void awaitRefusal() {
        launch(List.of());
        node.tolerate(ExitCode.USAGE);
        deployment.await("the sequencer to refuse its directory", node::isDown);
    }

    /** Stops it with SIGTERM or SIGKILL. */
    synchronized void stop(final boolean isClean) {
        if (isClean) {
            node.stop();
        } else {
            node.kill();
        }
    }

    /** Kills it, and follows the manual's procedure for a lost one. */
    void rebuild(final Duration grantDelay) {
        stop(false);
        Shell.run("rm", "-r", directory().toString());
        start(List.of("--set", Settings.SEQUENCER_GRANT_DELAY.name() + "=" + grantDelay.toMillis() + "ms"));
    }

    /** Sends it SIGSTOP, and SIGCONT after a time. */
    synchronized void pause(final long durationMs) {
        SupervisedServer.whilePaused(
                List.of(node), () -> deployment.supervisor().sleep(durationMs));
    }

    /** Throws a VIOLATION if it has exited by itself. */
    synchronized void supervise() {
        node.supervise();
    }
}
