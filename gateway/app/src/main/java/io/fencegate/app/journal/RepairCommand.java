package io.fencegate.app.journal;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.Formats;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Terminal;
import io.fencegate.journal.BackupGuard;
import io.fencegate.journal.JournalLoss;
import io.fencegate.journal.JournalRepair;
import io.fencegate.journal.JournalRole;
import io.fencegate.journal.recovery.JournalCorruptException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code fencegate journal repair}: reports journal damage, and truncates a damaged tail on request. */
@Command(
        name = "repair",
        description = {
            "Report journal damage, or truncate a damaged tail.",
            "Shows the damage that the gateway would find at start-up, and what truncating there"
                    + " would lose. Changes nothing without --cut-at."
        },
        footer = {
            "",
            "Example:",
            "  $ fencegate journal repair /var/lib/fencegate",
            "  $ fencegate journal repair /var/lib/fencegate --cut-at 4711",
            "",
            "Exit codes: 0 no damage, or truncated; 2 invalid usage, no journal, or the journal is in"
                    + " use by a gateway; 4 damage found."
        })
public final class RepairCommand extends JournalDirectoryCommand {
    private static final String MEMBER_ADVICE = "if the other members are serving, stop this one, delete its directory"
            + " (gateway/nodeI) and start it: it copies the journal from them. Otherwise delete nothing, and see"
            + " \"Repair a damaged journal\" in docs/reference/restores.md";

    @Option(
            names = "--cut-at",
            paramLabel = "POSITION",
            description =
                    "Truncate from POSITION, saving the removed records in aside/." + " The gateway must be stopped.")
    private Long truncatePosition;

    public RepairCommand(final Terminal terminal) {
        super(terminal);
    }

    @Override
    protected int execute(final Path directory) {
        final Path journal = JournalChoice.only(directory);
        final JournalRepair repair = new JournalRepair(journal);
        try {
            final JournalRole role = JournalRole.of(journal);
            final String advice = adviceFor(role);
            if (truncatePosition != null) {
                BackupGuard.requireOutside(journal);
                if (advice != null) {
                    throw new CommandException(
                            ExitCode.USAGE, "cannot truncate a member's journal: dir=" + journal + "; " + advice);
                }
            }
            return (truncatePosition == null ? inspect(repair, advice) : truncate(repair, journal)).code();
        } catch (final IllegalArgumentException refused) {
            throw new CommandException(ExitCode.USAGE, refused.getMessage());
        }
    }

    @Override
    protected String outcomeOfFailure() {
        return truncatePosition == null ? super.outcomeOfFailure() : "the truncation is not complete";
    }

    /** Returns null if the journal can be repaired in place. */
    private static String adviceFor(final JournalRole role) {
        if (role.equals(JournalRole.BACKUP)) {
            return "a backup cannot be repaired: use an earlier one, or copy this one again";
        }
        return role.equals(JournalRole.SINGLE) || role.equals(JournalRole.RETIRED) ? null : MEMBER_ADVICE;
    }

    private ExitCode inspect(final JournalRepair repair, final String adviceForRole) {
        final JournalRepair.Finding finding = repair.look();
        final JournalCorruptException damage = finding.damage();
        if (damage == null) {
            print(Json.object().put("state", "INTACT"), "no damage found");
            return ExitCode.DONE;
        }
        final String state = stateOf(finding);
        print(
                Json.object()
                        .put("state", state)
                        .put("file", damage.file())
                        .put("position", damage.position())
                        .put("reason", damage.reason()),
                "damaged: file=" + damage.file() + " position=" + damage.position() + " reason: " + damage.reason());
        if (finding.loss() != null) {
            printLoss(finding.loss(), "would be lost");
        }
        terminal().printNotice(adviceForRole == null ? advice(finding) : adviceForRole);
        return ExitCode.VIOLATION;
    }

    private static String stateOf(final JournalRepair.Finding finding) {
        if (finding.isMendedByStart()) {
            return finding.loss() == null ? "REBUILT_BY_START" : "CUT_BY_START";
        }
        return finding.loss() == null ? "LOST" : "CUTTABLE";
    }

    private static String advice(final JournalRepair.Finding finding) {
        if (finding.isMendedByStart() && finding.loss() == null) {
            return "only the checkpoint is damaged: at its next start the gateway rebuilds it from the"
                    + " journal and keeps a copy of the damaged file";
        }
        if (finding.isMendedByStart()) {
            return "only the unsynced tail is damaged, as after a power loss;"
                    + " no write acknowledged with journal.durability=disk is affected."
                    + " At its next start the gateway truncates the tail and keeps a copy if there is space";
        }
        return finding.loss() == null
                ? "truncating cannot repair this, because fences may be damaged too:"
                        + " restore a backup, or start without the data with fencegate init --replace"
                : "the gateway will not start. To discard the records listed above, run this"
                        + " command with --cut-at " + finding.damage().position();
    }

    private ExitCode truncate(final JournalRepair repair, final Path journal) {
        final JournalLoss loss = repair.cutAt(truncatePosition);
        printLoss(loss, "lost");
        terminal()
                .printNotice("truncated: the removed records are saved in " + journal.resolve("aside")
                        + (loss.floor() == 0
                                ? "; no fence was lost"
                                : "; a fence was lost: start the gateway with --floor " + loss.floor()));
        return ExitCode.DONE;
    }

    private void printLoss(final JournalLoss loss, final String prefix) {
        print(
                Json.object()
                        .put("positionFirst", loss.positionFirst())
                        .put("positionLast", loss.positionLast())
                        .put("records", loss.records())
                        .put("unreadable", loss.unreadable())
                        .setAll(Json.exact("floor", loss.floor())),
                prefix + ": positionFirst=" + loss.positionFirst() + " positionLast=" + loss.positionLast()
                        + " records=" + loss.records() + " unreadable=" + loss.unreadable());
        for (final JournalLoss.OfResource resource : loss.resources()) {
            print(
                    Formats.putToken(
                                    Json.object()
                                            .put("resource", resource.resource())
                                            .put("writes", resource.writes()),
                                    resource.token())
                            .put("sequence", resource.sequence())
                            .put("emptied", resource.isEmptied()),
                    prefix + ": resource=" + resource.resource() + " writes="
                            + resource.writes() + " token="
                            + Formats.token(resource.token()) + " sequence=" + resource.sequence()
                            + (resource.isEmptied() ? " emptied=true" : ""));
        }
    }
}
