package io.fencegate.verification.kills;

import io.fencegate.app.cli.OutputOptions;
import io.fencegate.app.process.LocalDeployment;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.output.CommandException;
import io.fencegate.assembly.output.ExitCode;
import io.fencegate.assembly.output.Terminal;
import io.fencegate.verification.harness.JournalDirectories;
import io.fencegate.verification.harness.ResultLine;
import io.fencegate.verification.harness.SeedOption;
import io.fencegate.verification.harness.load.ComparisonResult;
import io.fencegate.verification.harness.load.CrashRounds;
import io.fencegate.verification.harness.server.GatewayHost;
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
        terminal.printNotice("killing " + rounds + " gateways: durability=" + durability + " seed=" + drawn + " ...");
        final long fromNs = System.nanoTime();
        ComparisonResult result = ComparisonResult.NOTHING;
        int done = 0;
        try (LocalDeployment deployment = LocalDeployment.open(null, "fencegate-kills-");
                JournalDirectories journals = JournalDirectories.open(directory, "fencegate-kills-");
                GatewayHost host =
                        new GatewayHost(deployment, List.of(Settings.JOURNAL_DURABILITY.name() + "=" + durability))) {
            host.hasten(journals.next());
            final CrashRounds run = new CrashRounds(host, host::kill, drawn);
            while (done < rounds && result.isKept()) {
                final int count = Math.min(ROUNDS_PER_JOURNAL, rounds - done);
                result = result.plus(run.survive(journals.next(), count));
                done += count;
                terminal.printNotice(String.format(
                        Locale.ROOT,
                        "round %d: acknowledged=%d lost=%d repeated=%d (%.0f s)",
                        done,
                        result.acknowledged(),
                        result.lost(),
                        result.repeated(),
                        (System.nanoTime() - fromNs) / 1e9));
            }
            print(run, done, result);
            if (!result.isKept()) {
                terminal.printError(result.first() + "; see: fencegate audit " + journals.keep());
            }
        }
        return (result.isKept() ? ExitCode.DONE : ExitCode.VIOLATION).code();
    }

    private void print(final CrashRounds run, final int done, final ComparisonResult result) {
        terminal.print(result.appendTo(new ResultLine()
                        .with("rounds", done)
                        .with("durability", durability)
                        .with("killedInStart", run.endedInStart())
                        .with("pendingMost", run.pendingMost()))
                .line(output.json()));
    }
}
