package io.fencegate.verification.kills;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.OutputOptions;
import io.fencegate.app.cli.Terminal;
import io.fencegate.app.config.Settings;
import io.fencegate.app.process.Stage;
import io.fencegate.verification.promise.Figures;
import io.fencegate.verification.promise.Ground;
import io.fencegate.verification.promise.Kept;
import io.fencegate.verification.promise.Rounds;
import io.fencegate.verification.promise.SeedOption;
import io.fencegate.verification.site.Site;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code chaos kills}: a gateway that is killed with -9 again and again has kept what it acknowledged. */
@Command(
        name = "kills",
        description = {
            "Test that acknowledged writes survive kill -9.",
            "Kills a gateway at random times, during start-up or with thousands of writes in flight."
                    + " Restarts it and checks its journal against every response."
        },
        footer = {
            "",
            "Example:",
            "  $ fencegate chaos kills --rounds 100 --durability disk",
            "",
            "Exit codes: 0 every acknowledged write is stored exactly once; 2 usage error; 4 a check"
                    + " or a restart failed (the journal is kept and its path printed)."
        })
public final class KillsCommand implements Callable<Integer> {
    /** Kills of one journal, before it is compared and a new one begun: each start replays it. */
    private static final int ROUNDS_PER_JOURNAL = 25;

    private final Terminal terminal;

    @Mixin
    private OutputOptions output;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "1000",
            description = "Number of kills; default: ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(
            names = "--durability",
            paramLabel = "LEVEL",
            defaultValue = "process",
            description = "journal.durability of the gateway: process or disk; default: ${DEFAULT-VALUE}.")
    private String durability;

    @Mixin
    private SeedOption seed;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "Directory for the journals; default: the temporary directory.")
    private Path directory;

    @Option(names = "--profile", hidden = true, description = "Chosen by the launcher.")
    private String profile;

    /**
     * The command.
     *
     * @param terminal that it talks to
     */
    public KillsCommand(final Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        if (rounds < 1) {
            throw new CommandException(ExitCode.USAGE, "the number of rounds must be at least 1: --rounds " + rounds);
        }
        final long drawn = seed.draw();
        terminal.say("killing " + rounds + " gateways: durability=" + durability + " seed=" + drawn + " ...");
        final long fromNs = System.nanoTime();
        Kept kept = Kept.NOTHING;
        int done = 0;
        try (Stage stage = Stage.open(null, "fencegate-kills-");
                Ground ground = Ground.open(directory, "fencegate-kills-");
                Site site = new Site(stage, List.of(Settings.JOURNAL_DURABILITY.name() + "=" + durability))) {
            site.hasten(ground.next());
            final Rounds run = new Rounds(site, site::kill, drawn);
            while (done < rounds && kept.isKept()) {
                final int count = Math.min(ROUNDS_PER_JOURNAL, rounds - done);
                kept = kept.plus(run.survive(ground.next(), count));
                done += count;
                terminal.say(String.format(
                        Locale.ROOT,
                        "round %d: acknowledged=%d lost=%d repeated=%d (%.0f s)",
                        done,
                        kept.acknowledged(),
                        kept.lost(),
                        kept.repeated(),
                        (System.nanoTime() - fromNs) / 1e9));
            }
            print(run, done, kept);
            if (!kept.isKept()) {
                terminal.complain(kept.first() + "; see: fencegate audit " + ground.keep());
            }
        }
        return (kept.isKept() ? ExitCode.DONE : ExitCode.VIOLATION).code();
    }

    private void print(final Rounds run, final int done, final Kept kept) {
        terminal.print(new Figures()
                .with("rounds", done)
                .with("durability", durability)
                .with("killedInStart", run.endedInStart())
                .with("pendingMost", run.pendingMost())
                .with(kept)
                .line(output.json()));
    }
}
