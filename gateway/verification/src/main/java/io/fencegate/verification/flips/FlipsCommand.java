package io.fencegate.verification.flips;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.OutputOptions;
import io.fencegate.app.cli.Terminal;
import io.fencegate.verification.promise.Figures;
import io.fencegate.verification.promise.SeedOption;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code chaos flips}: what is made of a damaged journal or sequencer directory. */
@Command(
        name = "flips",
        description =
                "Damage copies of a journal in thousands of places, one at a time: flip a bit, zero a page, cut, exchange"
                        + " or remove a file; each damage is found and named, cut where power loss leaves such, or harmless.",
        footer = {
            "",
            "Example:",
            "  $ fencegate chaos flips --places 10000 --seed 1",
            "",
            "Exit codes: 0 every damage was dealt with; 2 wrong usage; 4 one was not: the first ones are named."
        })
public final class FlipsCommand implements Callable<Integer> {
    private static final int TOLD_MAX = 20;
    private static final int JOURNAL_PLACES = 10_000;
    private static final int SEQUENCER_PLACES = 500;

    private final Terminal terminal;

    @Mixin
    private OutputOptions output;

    @Option(names = "--places", paramLabel = "N", description = "Default: 10000, or 500 with --sequencer.")
    private Integer chosenPlaces;

    @Option(names = "--sequencer", description = "Damage a sequencer node's log, snapshot and metadata instead.")
    private boolean sequencer;

    @Mixin
    private SeedOption seed;

    @Option(names = "--profile", hidden = true, description = "Chosen by the launcher.")
    private String profile;

    /**
     * The command.
     *
     * @param terminal that it talks to
     */
    public FlipsCommand(final Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        final int places = Objects.requireNonNullElse(chosenPlaces, sequencer ? SEQUENCER_PLACES : JOURNAL_PLACES);
        if (places < 1) {
            throw new CommandException(ExitCode.USAGE, "no such number of places: --places " + places);
        }
        final long drawn = seed.draw();
        terminal.say("damaging a " + (sequencer ? "sequencer node" : "journal") + " in " + places + " places: seed="
                + drawn + " ...");
        if (sequencer) {
            final SequencerFlips run = SequencerFlips.of(places, drawn);
            return report(run.rows(), run.broken());
        }
        final FlipsRun run = FlipsRun.of(places, drawn);
        return report(run.rows(), run.broken());
    }

    private int report(final List<Figures> rows, final List<String> broken) {
        rows.forEach(row -> terminal.print(row.line(output.json())));
        broken.stream().limit(TOLD_MAX).forEach(terminal::complain);
        return (broken.isEmpty() ? ExitCode.DONE : ExitCode.VIOLATION).code();
    }
}
