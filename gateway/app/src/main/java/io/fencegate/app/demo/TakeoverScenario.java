package io.fencegate.app.demo;

import io.fencegate.app.cli.Formats;
import io.fencegate.app.process.LineMessage;
import io.fencegate.app.process.LocalDeployment;
import io.fencegate.app.process.ServerProcess;
import io.fencegate.app.process.WorkerProcess;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.journal.JournalVerifier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * The demo with a ledger: its leader is paused, and a hot standby continues with the same balances.
 *
 * <p>Not thread-safe.
 */
final class TakeoverScenario {
    private static final String RESOURCE = "ledger";
    private static final long TTL_A_MS = 2_500;
    private static final long TTL_B_MS = 60_000;
    private static final long WAIT_MS = 30_000;
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private final LocalDeployment deployment;
    private final DemoReport report;
    private WorkerProcess clientA;
    private WorkerProcess clientB;

    TakeoverScenario(final LocalDeployment deployment, final DemoReport report) {
        this.deployment = deployment;
        this.report = report;
    }

    void run() {
        report.title("Two clients keep a ledger in a log. The leader is paused, and the hot standby takes over.");
        start();
        final long tokenA = acquire(clientA, TTL_A_MS);
        takeOver(clientA);
        append(clientA, "alice=100");
        append(clientA, "alice=-30 bob=30");
        final LineMessage snapshot = clientA.call(LineMessage.of("snapshot"), "accepted");
        report.step("client A", "stores a snapshot at offset " + snapshot.text("offset"));
        final LineMessage lastOfA = append(clientA, "bob=-5 carol=5");
        final LineMessage standbyB = awaitStandby(clientB, lastOfA);

        clientA.process().suspend();
        report.step("client A", "is paused (SIGSTOP), as in a long garbage collection; its lease expires");
        // A performs this write when it resumes, as if it had checked its lease just before the pause.
        clientA.send(LineMessage.of("write").with("text", "alice=-70 dave=70"));
        final long tokenB = acquire(clientB, TTL_B_MS);
        final LineMessage takenOver = takeOver(clientB);
        final LineMessage lastOfB = append(clientB, "alice=-60 carol=60");

        clientA.process().resume();
        report.step("client A", "resumes (SIGCONT), unaware of the pause, and appends 'alice=-70 dave=70'");
        final LineMessage late = clientA.await();
        report.step("gateway", ScenarioSteps.describeLateWrite(late));
        final LineMessage standbyA = awaitStandby(clientA, lastOfB);

        report.blankLine();
        report.check("the standby had A's balances before it took over", isSameState(standbyB, lastOfA));
        report.check(
                "B continued with those balances, at the next offset",
                isSameState(takenOver, lastOfA)
                        && lastOfB.number("offset") == lastOfA.number("nextOffset")
                        && lastOfB.text("balances").equals("{alice=10, bob=25, carol=65}"));
        report.check(
                "A's late transfer was refused: STALE_TOKEN, naming both tokens",
                ScenarioSteps.isStale(late, tokenA, tokenB));
        report.check("A became a standby, and has B's balances", isSameState(standbyA, lastOfB));
        report.check(
                "audit --verify passes: checksums, token order, offsets and batches",
                JournalVerifier.verify(DataDirectory.journal(deployment.directory()))
                        .isIntact());
    }

    private void start() {
        final ServerProcess up = deployment.startServer("up", "up");
        report.step("gateway", "started with a sequencer, pid=" + up.process().pid());
        final String aeron = up.endpoint(Settings.CLIENT_AERON_DIRECTORY);
        final String endpoints = up.endpoint(Settings.CLIENT_SEQUENCER_ENDPOINTS);
        final String channel = up.endpoint(Settings.CLIENT_GATEWAY_CHANNEL);
        clientA = deployment.startWorker("client A", DemoClient.class, aeron, endpoints, channel, "client A", RESOURCE);
        clientB = deployment.startWorker("client B", DemoClient.class, aeron, endpoints, channel, "client B", RESOURCE);
        report.step(
                "clients",
                "follow '" + RESOURCE + "' as standbys: A pid="
                        + clientA.process().pid() + "; B pid="
                        + clientB.process().pid());
    }

    /** Waits for the lease, and returns its token. */
    private long acquire(final WorkerProcess client, final long ttlMs) {
        final LineMessage request = LineMessage.of("acquire")
                .with("resource", RESOURCE)
                .with("ttlMs", ttlMs)
                .with("waitMs", WAIT_MS);
        final long token = client.call(request, "granted").number("token");
        report.step(client.process().name(), "acquires the lease: token " + Formats.token(token));
        return token;
    }

    private LineMessage takeOver(final WorkerProcess client) {
        final LineMessage opened = client.call(LineMessage.of("open"), "opened");
        report.step(client.process().name(), "raises the fence, and takes over " + describe(opened));
        return opened;
    }

    private LineMessage append(final WorkerProcess client, final String entries) {
        final LineMessage written = client.call(LineMessage.of("write").with("text", entries), "accepted");
        report.step(
                client.process().name(),
                "appends '" + entries + "' at offset " + written.text("offset") + ": " + written.text("balances"));
        return written;
    }

    /** Returns a standby's state once it has reached the leader's offset, or when time is up. */
    private LineMessage awaitStandby(final WorkerProcess standby, final LineMessage leader) {
        final long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(WAIT_MS);
        LineMessage state = standby.call(LineMessage.of("state"), "state");
        while (state.number("nextOffset") < leader.number("nextOffset") && System.nanoTime() - deadlineNs < 0) {
            LockSupport.parkNanos(POLL_NS);
            state = standby.call(LineMessage.of("state"), "state");
        }
        report.step(standby.process().name(), "follows as a standby, and is " + describe(state));
        return state;
    }

    private static String describe(final LineMessage state) {
        return "at offset " + state.text("nextOffset") + ": " + state.text("balances");
    }

    private static boolean isSameState(final LineMessage one, final LineMessage other) {
        return describe(one).equals(describe(other));
    }
}
