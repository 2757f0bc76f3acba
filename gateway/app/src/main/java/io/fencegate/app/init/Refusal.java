package io.fencegate.app.init;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.Formats;
import io.fencegate.app.cli.JsonObject;
import io.fencegate.core.registry.JournalChange;
import io.fencegate.core.registry.JournalEntry;
import io.fencegate.core.registry.RegistryAction;
import io.fencegate.core.registry.RegistryOutcome;
import io.fencegate.core.registry.RegistryPage;
import java.nio.file.Path;
import java.util.HexFormat;

/** The errors for a journal that may not serve, each with its remedy. */
final class Refusal {
    static final String NEW_TOKEN = "a newly issued token (fencegate acquire ANY-NAME --ttl 1s --json)";

    private static final String IF_LOST =
            "If its volume is not mounted, mount it. If it is lost, run fencegate restore,"
                    + " or start without its data: pass --floor TOKEN once, with " + NEW_TOKEN;

    private Refusal() {}

    /** Returns the error for a directory that shows by itself that its journal is gone. */
    static CommandException ofLost(final Path journal) {
        return new CommandException(
                ExitCode.REFUSED,
                "LOST: this gateway has had a journal, which is missing: dir=" + journal + ". " + IF_LOST,
                new JsonObject().put("verdict", "LOST"));
    }

    /** Returns the error for a request that the registry has refused. */
    static CommandException of(final JournalChange change, final RegistryPage response, final Path journal) {
        final JsonObject details =
                new JsonObject().put("verdict", response.outcome().name());
        final String own = "partition=" + change.journal().partition() + " dir=" + journal;
        if (response.outcome() == RegistryOutcome.UNPROVEN) {
            return new CommandException(
                    ExitCode.REFUSED,
                    "UNPROVEN: the sequencer has served gateways that it has no record of, so this one may have had a"
                            + " journal: " + own + ". If it is new, pass --floor 0 once. " + IF_LOST,
                    details);
        }
        final JournalEntry known = response.journals().get(0);
        details.put("registered", toJson(known));
        final String problem = response.outcome() == RegistryOutcome.OVERLAP
                ? "another journal has some of this partition's names"
                : "the partition already has a journal, and this directory does not hold it";
        return new CommandException(
                ExitCode.REFUSED,
                response.outcome() + ": " + problem + ": " + own + "; registered: " + toText(known) + ". "
                        + remedy(change, response.outcome(), known),
                details);
    }

    static JsonObject toJson(final JournalEntry entry) {
        return new JsonObject()
                .put("partition", entry.partition().toString())
                .put("journalId", idOf(entry.journalId()))
                .putExact("floor", entry.floor())
                .put("replicated", entry.isReplicated())
                .put("location", entry.location());
    }

    static String toText(final JournalEntry entry) {
        return "partition=" + entry.partition() + " journalId=" + idOf(entry.journalId()) + " floor=" + entry.floor()
                + " replicated=" + entry.isReplicated() + " location=" + entry.location();
    }

    static String idOf(final long journalId) {
        return HexFormat.of().toHexDigits(journalId);
    }

    private static String remedy(final JournalChange change, final RegistryOutcome outcome, final JournalEntry known) {
        final JournalEntry own = change.journal();
        final String forget = " If that journal was given up on purpose, run: fencegate sequencer journals forget "
                + known.partition();
        if (outcome == RegistryOutcome.OVERLAP) {
            final int count = known.partition().count();
            return "Check gateway.partition. A journal that was split never serves again."
                    + (count % own.partition().count() == 0
                            ? " To replace a lost partition from a backup from before the split, first run:"
                                    + " fencegate journal split --partitions " + count
                            : forget);
        }
        final String warning = "If the gateway at " + known.location() + " still runs, do not start this one. ";
        if (change.action() == RegistryAction.ADOPT) {
            return warning
                    + "This is a second gateway, or one that was replaced. To serve from it, stop the other one for good"
                    + " and pass --floor TOKEN once, with " + NEW_TOKEN + "." + forget;
        }
        if (own.floor() > 0) {
            return warning + "A replacement needs a floor above " + Formats.token(known.floor()) + "; use " + NEW_TOKEN;
        }
        return warning
                + (own.isReplicated() ? "If another member has that journal, run fencegate init there first. " : "")
                + IF_LOST + "." + forget;
    }
}
