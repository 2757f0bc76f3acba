package io.fencegate.app.demo;

import io.fencegate.app.cli.Formats;
import io.fencegate.app.process.LineMessage;
import io.fencegate.app.process.LocalDeployment;
import io.fencegate.app.process.ServerProcess;
import io.fencegate.app.process.WorkerProcess;
import io.fencegate.assembly.config.Settings;
import io.fencegate.core.grant.Verdict;
import java.util.ArrayList;
import java.util.List;

/**
 * The steps that the demo scenarios share: client A is paused until its lease expires, and client B takes over.
 *
 * <p>Not thread-safe.
 */
final class ScenarioSteps {
    static final String RESOURCE = "orders";

    private static final long TTL_A_MS = 2_500;
    private static final long TTL_B_MS = 60_000;
    private static final long WAIT_B_MS = 30_000;
    private static final int LINES = 3;

    private final LocalDeployment deployment;
    private final DemoReport report;
    private final ServerProcess sequencer;
    private final ServerProcess driver;
    private final List<String> acknowledged = new ArrayList<>();
    private WorkerProcess clientA;
    private WorkerProcess clientB;
    private long tokenA;
    private long tokenB;
    private LineMessage lastOfB;

    ScenarioSteps(
            final LocalDeployment deployment,
            final DemoReport report,
            final ServerProcess sequencer,
            final ServerProcess driver) {
        this.deployment = deployment;
        this.report = report;
        this.sequencer = sequencer;
        this.driver = driver;
    }

    /** Starts both clients. {@code storage} is the gateway's channel, or the path of a file. */
    void startClients(final String storage) {
        final String aeronDirectory = driver.endpoint(Settings.CLIENT_AERON_DIRECTORY);
        final String endpoints = sequencer.endpoint(Settings.CLIENT_SEQUENCER_ENDPOINTS);
        clientA = deployment.startWorker("client A", DemoClient.class, aeronDirectory, endpoints, storage, "client A");
        clientB = deployment.startWorker("client B", DemoClient.class, aeronDirectory, endpoints, storage, "client B");
        report.step(
                "clients",
                "A pid=" + clientA.process().pid() + " clientId="
                        + clientA.ready().text("clientId") + "; B pid="
                        + clientB.process().pid() + " clientId="
                        + clientB.ready().text("clientId"));
    }

    /** Client A acquires the lease, writes, and is paused before its next write. */
    void runFirstHolder() {
        final LineMessage granted = clientA.call(acquire(TTL_A_MS, 0), "granted");
        tokenA = granted.number("token");
        report.step(
                "client A",
                "acquires the lease on '" + RESOURCE + "' for " + TTL_A_MS / 1000.0 + " s: token "
                        + Formats.token(tokenA));
        clientA.call(LineMessage.of("open"), "opened");
        for (int i = 1; i <= LINES; i++) {
            write(clientA, "line " + i + " by A");
        }
        clientA.process().suspend();
        report.step("client A", "is paused (SIGSTOP), as in a long garbage collection; its lease expires");
        // A performs this write when it resumes, as if it had checked its lease just before the pause.
        clientA.send(LineMessage.of("write").with("text", "line 4 by A, written too late"));
    }

    /** Client B waits until A's lease expires, acquires it, and writes. */
    void runSecondHolder() {
        report.step("client B", "requests the lease and waits in the queue");
        final LineMessage granted = clientB.call(acquire(TTL_B_MS, WAIT_B_MS), "granted");
        tokenB = granted.number("token");
        report.step("client B", "acquires the lease after A's has expired: token " + Formats.token(tokenB));
        clientB.call(LineMessage.of("open"), "opened");
        report.step("client B", "opens '" + RESOURCE + "' with its token");
        for (int i = 1; i <= LINES; i++) {
            lastOfB = write(clientB, "line " + i + " by B");
        }
    }

    /** Resumes client A, and returns the response to its late write. */
    LineMessage resumeFirstHolder() {
        clientA.process().resume();
        report.step("client A", "resumes (SIGCONT), unaware of the pause, and writes");
        return clientA.await();
    }

    /** Makes client A open the resource with its old token, and returns the response. */
    LineMessage reopenAsFirstHolder() {
        clientA.send(LineMessage.of("open"));
        return clientA.await();
    }

    /** Makes a client write one line, which must be accepted, and returns the receipt. */
    LineMessage write(final WorkerProcess client, final String text) {
        final LineMessage written = client.call(LineMessage.of("write").with("text", text), "accepted");
        acknowledged.add(text);
        report.step(client.process().name(), "writes '" + text + "': " + describe(written));
        return written;
    }

    WorkerProcess clientB() {
        return clientB;
    }

    long tokenA() {
        return tokenA;
    }

    long tokenB() {
        return tokenB;
    }

    /** Returns the receipt of the last line that B wrote when it took over. */
    LineMessage lastOfB() {
        return lastOfB;
    }

    /** Returns every acknowledged line, in order. */
    List<String> acknowledged() {
        return acknowledged;
    }

    /** Describes the gateway's response to A's late write. */
    static String describeLateWrite(final LineMessage late) {
        return late.type().equals("refused")
                ? "refuses A's write: " + late.text("verdict") + ", token " + Formats.token(late.number("token"))
                        + " is fenced by token " + Formats.token(late.number("fenceToken"))
                : "responds to A's write: " + late.describe();
    }

    /** Returns whether a response refuses a token as stale, and names the fence. */
    static boolean isStale(final LineMessage response, final long token, final long fenceToken) {
        return response.type().equals("refused")
                && response.text("verdict").equals(Verdict.STALE_TOKEN.name())
                && response.number("token") == token
                && response.number("fenceToken") == fenceToken;
    }

    private static String describe(final LineMessage written) {
        return written.text("position") == null
                ? "written at offset " + written.text("offset")
                : written.text("verdict") + " sequence=" + written.text("sequence") + " generation="
                        + written.text("generation") + " position=" + written.text("position");
    }

    private static LineMessage acquire(final long ttlMs, final long waitMs) {
        return LineMessage.of("acquire")
                .with("resource", RESOURCE)
                .with("ttlMs", ttlMs)
                .with("waitMs", waitMs);
    }
}
