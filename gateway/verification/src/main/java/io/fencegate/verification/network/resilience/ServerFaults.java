package io.fencegate.verification.network.resilience;

import io.fencegate.app.process.ChildProcess;
import io.fencegate.verification.harness.Shell;
import io.fencegate.verification.harness.server.SupervisedServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Faults of the sequencer, the gateway and its journal, as client A sees them. */
final class ServerFaults {
    private static final long IN_FLIGHT_MS = 200;

    /** How long a resumed node is given to exit, if the others went on without it for too long. */
    private static final long NODE_EXIT_NS = TimeUnit.SECONDS.toNanos(3);

    private ServerFaults() {}

    static void pauseLeader(final Scenario scenario) {
        scenario.prepare(scenario.timeouts().leaseElectionMs());
        final LoopbackDeployment deployment = scenario.deployment();
        final int leader = deployment.sequencer().awaitLeader();
        final SupervisedServer node = deployment.nodes().get(leader);
        node.takeExits();
        node.pause();
        scenario.onInjected();
        scenario.awaitResumedDespiteFault();
        node.resume();
        final long deadlineNs = System.nanoTime() + NODE_EXIT_NS;
        deployment
                .supervisor()
                .await(
                        node + " to follow or exit",
                        () -> !node.isAlive()
                                || !deployment.sequencer().leads(leader) && System.nanoTime() - deadlineNs > 0);
        deployment.supervisor().await(node + " to be ready", node::isReady);
        scenario.onRemoved();
        scenario.remark(node
                + (node.takeExits().isEmpty()
                        ? " continued, follows the new leader"
                        : " continued, ended by itself, restarted"));
    }

    static void killLeader(final Scenario scenario) {
        scenario.prepare(scenario.timeouts().leaseElectionMs());
        final LoopbackDeployment deployment = scenario.deployment();
        scenario.killAndRestart(
                List.of(deployment.nodes().get(deployment.sequencer().awaitLeader())));
    }

    static void killSequencer(final Scenario scenario) {
        scenario.prepare(scenario.timeouts().leaseElectionMs());
        scenario.killAndRestart(scenario.deployment().nodes());
    }

    static void killGateway(final Scenario scenario) {
        scenario.prepare(scenario.timeouts().leaseMs());
        scenario.killAndRestart(List.of(scenario.deployment().gateway()));
    }

    /** The gateway stays down until the client's writes have timed out. */
    static void loseGateway(final Scenario scenario) {
        scenario.prepare(scenario.timeouts().leaseMs());
        scenario.deployment().gateway().kill();
        scenario.onInjected();
        scenario.onRemoved();
        scenario.awaitStopped();
        scenario.deployment().startGateway(0);
    }

    /** A is disconnected until another holder has opened, so that it cannot resolve its pending writes first. */
    static void killGatewayAndRevoke(final Scenario scenario) {
        scenario.prepare(scenario.timeouts().leaseOutageMs());
        final LoopbackDeployment deployment = scenario.deployment();
        deployment.gateway().pause();
        scenario.onInjected();
        deployment.supervisor().sleep(IN_FLIGHT_MS);
        deployment.gateway().kill();
        deployment.disconnectClient();
        deployment.startGateway(0);
        scenario.revoke();
        deployment.reconnectClient();
        scenario.onRemoved();
        scenario.awaitLost();
        scenario.awaitStopped();
    }

    static void emptyJournal(final Scenario scenario) {
        scenario.prepare(scenario.timeouts().leaseMs());
        replaceJournal(scenario, "journal-emptied", null);
    }

    /** The gateway is paused during the copy, which therefore equals a file system snapshot. */
    static void restoreJournal(final Scenario scenario) {
        scenario.prepare(scenario.timeouts().leaseMs());
        final Path journal = scenario.deployment().journal();
        final Path older = journal.resolveSibling("journal-older");
        final ChildProcess gateway = scenario.deployment().gateway().process();
        gateway.suspend();
        Shell.run("cp", "-r", journal.toString(), older.toString());
        gateway.resume();
        scenario.awaitWrites(scenario.a(), System.nanoTime());
        replaceJournal(scenario, "journal-newer", older);
    }

    /** Moves the journal aside, and restarts the gateway on a replacement, or without a journal if that is null. */
    private static void replaceJournal(final Scenario scenario, final String asideName, final Path replacement) {
        final LoopbackDeployment deployment = scenario.deployment();
        deployment.gateway().kill();
        scenario.onInjected();
        try {
            scenario.onJournalReplaced(
                    Files.move(deployment.journal(), deployment.journal().resolveSibling(asideName)));
            if (replacement != null) {
                Files.move(replacement, deployment.journal());
            }
        } catch (final IOException failed) {
            throw new UncheckedIOException(failed);
        }
        deployment.startGateway(scenario.token());
        scenario.onRemoved();
        scenario.awaitStopped();
    }
}
