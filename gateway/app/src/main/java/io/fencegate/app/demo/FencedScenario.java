package io.fencegate.app.demo;

import io.fencegate.app.audit.AuditReport;
import io.fencegate.app.process.LineMessage;
import io.fencegate.app.process.LocalDeployment;
import io.fencegate.app.process.ServerProcess;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.secret.SealKeyFile;
import io.fencegate.core.grant.Verdict;
import io.fencegate.journal.JournalReport;
import io.fencegate.journal.JournalVerifier;
import java.nio.file.Path;
import java.util.List;

/**
 * The demo with a gateway: the late write is refused, and acknowledged writes survive a crash of the gateway.
 *
 * <p>Not thread-safe.
 */
final class FencedScenario {
    private final LocalDeployment deployment;
    private final DemoReport report;

    FencedScenario(final LocalDeployment deployment, final DemoReport report) {
        this.deployment = deployment;
        this.report = report;
    }

    void run() {
        report.title("A client is paused until its lease expires. Another client takes over, then the first one"
                + " resumes and writes.");
        final Path key = DataDirectory.sealKey(deployment.directory());
        SealKeyFile.create(key);
        final String sealKey = Settings.SEAL_KEY_FILE.name() + "=\"" + key + '"';

        final ServerProcess sequencer = deployment.startNewSequencer("--set", sealKey);
        report.step(
                "sequencer", "started with 3 nodes, pid=" + sequencer.process().pid());
        final ServerProcess driver = deployment.startServer("driver", "driver");
        final ServerProcess gateway = deployment.startServer("gateway", "gateway", "--floor", "0", "--set", sealKey);
        report.step("gateway", "started, pid=" + gateway.process().pid());

        final ScenarioSteps steps = new ScenarioSteps(deployment, report, sequencer, driver);
        steps.startClients(gateway.endpoint(Settings.CLIENT_GATEWAY_CHANNEL));
        steps.runFirstHolder();
        steps.runSecondHolder();
        final LineMessage late = steps.resumeFirstHolder();
        report.step("gateway", ScenarioSteps.describeLateWrite(late));

        gateway.process().kill();
        report.step("gateway", "is killed (kill -9)");
        final ServerProcess second = deployment.startServer("gateway again", "gateway", "--set", sealKey);
        report.step(
                "gateway",
                "restarted and recovered from its journal, pid="
                        + second.process().pid());
        final LineMessage found =
                steps.clientB().call(LineMessage.of("read").with("resource", ScenarioSteps.RESOURCE), "found");
        report.step(
                "client B",
                "reads '" + found.text("text") + "': generation=" + found.text("generation") + " position="
                        + found.text("position"));
        final LineMessage next = steps.write(steps.clientB(), "line 4 by B, after the restart");

        checkResponses(steps, late, found, next);
        checkJournal(steps);
    }

    private void checkResponses(
            final ScenarioSteps steps, final LineMessage late, final LineMessage found, final LineMessage next) {
        final LineMessage last = steps.lastOfB();
        report.blankLine();
        report.check("B's token is higher than A's", steps.tokenB() > steps.tokenA());
        report.check(
                "A's late write was refused: STALE_TOKEN, naming both tokens",
                ScenarioSteps.isStale(late, steps.tokenA(), steps.tokenB()));
        report.check(
                "the last acknowledged record survived kill -9 at the same position",
                found.text("text").equals("line 3 by B")
                        && found.number("token") == steps.tokenB()
                        && found.text("sequence").equals(last.text("sequence"))
                        && found.text("generation").equals(last.text("generation"))
                        && found.text("position").equals(last.text("position")));
        report.check(
                "B continued with the next sequence number",
                next.text("verdict").equals(Verdict.ACCEPTED.name())
                        && next.number("sequence") == last.number("sequence") + 1
                        && next.number("generation") > last.number("generation")
                        && next.number("position") > last.number("position"));
    }

    private void checkJournal(final ScenarioSteps steps) {
        final Path journal = DataDirectory.journal(deployment.directory());
        final JournalContent content = JournalContent.of(journal);
        report.check(
                "the journal contains exactly the acknowledged writes, in order",
                content.accepted().equals(steps.acknowledged()));
        report.check(
                "the journal records the refused write",
                content.refused().equals(List.of("STALE_TOKEN " + steps.tokenA() + " " + steps.tokenB())));
        final JournalReport verification = JournalVerifier.verify(journal);
        report.check("audit --verify passes: checksums, positions, token order and sequences", verification.isIntact());
        report.blankLine();
        report.step("audit", AuditReport.text(verification));
    }
}
