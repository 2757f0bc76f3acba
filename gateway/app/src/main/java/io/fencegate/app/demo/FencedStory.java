package io.fencegate.app.demo;

import io.fencegate.app.audit.AuditReport;
import io.fencegate.app.cli.Shapes;
import io.fencegate.app.config.Settings;
import io.fencegate.app.launch.SealKeyFile;
import io.fencegate.app.launch.StateDirectory;
import io.fencegate.app.process.Facts;
import io.fencegate.app.process.Role;
import io.fencegate.app.process.Stage;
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
final class FencedStory {
    private final Stage stage;
    private final Timeline timeline;

    FencedStory(final Stage stage, final Timeline timeline) {
        this.stage = stage;
        this.timeline = timeline;
    }

    void play() {
        timeline.title("A client is paused until its lease expires. Another client takes over, then the first one"
                + " resumes and writes.");
        final Path key = StateDirectory.sealKey(stage.directory());
        SealKeyFile.create(key);
        final String sealKey = Settings.SEAL_KEY_FILE.name() + "=" + key;

        final Role sequencer = stage.startRole("sequencer", "sequencer", "--set", sealKey);
        timeline.tell(
                "sequencer", "started with 3 nodes, pid=" + sequencer.process().pid());
        final Role driver = stage.startRole("driver", "driver");
        final Role gateway = stage.startRole("gateway", "gateway", "--floor", "0", "--set", sealKey);
        timeline.tell("gateway", "started, pid=" + gateway.process().pid());

        final Cast cast = new Cast(stage, timeline, sequencer, driver);
        cast.enter(gateway.endpoint(Settings.CLIENT_GATEWAY_CHANNEL));
        cast.firstHolder();
        cast.secondHolder();
        final Facts late = cast.firstHolderWakes();
        tellRefusal(late);

        gateway.process().kill();
        timeline.tell("gateway", "is killed (kill -9)");
        final Role second = stage.startRole("gateway again", "gateway", "--set", sealKey);
        timeline.tell(
                "gateway",
                "restarted and recovered from its journal, pid="
                        + second.process().pid());
        final Facts found = cast.clientB().demand(Facts.of("read").with("resource", Cast.RESOURCE), "found");
        timeline.tell(
                "client B",
                "reads '" + found.text("text") + "': generation=" + found.text("generation") + " position="
                        + found.text("position"));
        final Facts next = cast.write(cast.clientB(), "line 4 by B, after the restart");

        checkStory(cast, late, found, next);
        checkJournal(cast);
    }

    private void tellRefusal(final Facts late) {
        timeline.tell(
                "gateway",
                late.word().equals("refused")
                        ? "refuses A's write: " + late.text("verdict") + ", token "
                                + Shapes.token(late.number("token")) + " is fenced by token "
                                + Shapes.token(late.number("fenceToken"))
                        : "responds to A's write: " + late.describe());
    }

    private void checkStory(final Cast cast, final Facts late, final Facts found, final Facts next) {
        final Facts last = cast.lastOfB();
        timeline.gap();
        timeline.check("B's token is higher than A's", cast.tokenB() > cast.tokenA());
        timeline.check(
                "A's late write was refused: STALE_TOKEN, naming both tokens",
                late.word().equals("refused")
                        && late.text("verdict").equals(Verdict.STALE_TOKEN.name())
                        && late.number("token") == cast.tokenA()
                        && late.number("fenceToken") == cast.tokenB());
        timeline.check(
                "the last acknowledged record survived kill -9 at the same position",
                found.text("text").equals("line 3 by B")
                        && found.number("token") == cast.tokenB()
                        && found.text("sequence").equals(last.text("sequence"))
                        && found.text("generation").equals(last.text("generation"))
                        && found.text("position").equals(last.text("position")));
        timeline.check(
                "B continued with the next sequence number",
                next.text("verdict").equals(Verdict.ACCEPTED.name())
                        && next.number("sequence") == last.number("sequence") + 1
                        && next.number("generation") > last.number("generation")
                        && next.number("position") > last.number("position"));
    }

    private void checkJournal(final Cast cast) {
        final Path journal = StateDirectory.journal(stage.directory());
        final JournalContent content = JournalContent.of(journal);
        timeline.check(
                "the journal contains exactly the acknowledged writes, in order",
                content.accepted().equals(cast.acknowledged()));
        timeline.check(
                "the journal records the refused write",
                content.refused().equals(List.of("STALE_TOKEN " + cast.tokenA() + " " + cast.tokenB())));
        final JournalReport report = JournalVerifier.verify(journal);
        timeline.check("audit --verify passes: checksums, positions, token order and sequences", report.isIntact());
        timeline.gap();
        timeline.tell("audit", AuditReport.text(report));
    }
}
