package io.fencegate.verification.combined;

import io.aeron.driver.MediaDriver;
import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.driver.Drivers;
import io.fencegate.codecs.internal.FileTree;
import io.fencegate.verification.combined.client.Count;
import io.fencegate.verification.harness.Coverage;
import io.fencegate.verification.harness.Faults;
import io.fencegate.verification.harness.IsolatedCommand;
import io.fencegate.verification.harness.MountNamespace;
import io.fencegate.verification.harness.ResultLine;
import io.fencegate.verification.harness.SeedOption;
import io.fencegate.verification.harness.deployment.Evidence;
import io.fencegate.verification.harness.deployment.PackagedDeployment;
import io.fencegate.verification.harness.host.Installation;
import io.fencegate.verification.harness.host.Network;
import io.fencegate.verification.harness.host.SyncDelay;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code chaos combined}: the packaged product's features used together, against a model of its contents. */
@Command(
        name = "combined",
        description = {
            "Test the packaged product's features together.",
            "Clients write, delete, follow, take over, share permits and run jobs on a single and a replicated partition, also"
                    + " through proxies, while checkpoints, retention, backups, restores, rollbacks, imports, full disks,"
                    + " slow disks, secret rotations, pauses, stops and kills happen in random order."
                    + " The gateways, the readers and every backup are"
                    + " compared with a model."
                    + " Needs root, nftables, iproute2 and a C compiler."
        },
        footer = {
            "",
            "Example:",
            "  $ fencegate chaos combined --minutes 30",
            "",
            "Exit codes: 0 every check passed; 2 usage error; 3 this machine cannot run the test; 4 a check failed."
        })
public final class CombinedCommand extends IsolatedCommand {
    private static final int STEPS_PER_ROUND = 30;

    /** Outages are intended here. The field keeps the logger, and so its level, from being collected. */
    private static final Logger CLIENT_LOG = Logger.getLogger("io.fencegate.client");

    @Option(
            names = "--minutes",
            paramLabel = "N",
            description = "Start rounds of 30 random steps, each with the next seed, for this long; default: one"
                    + " short round.")
    private Integer minutes;

    @Option(
            names = "--only",
            paramLabel = "STEP",
            split = ",",
            description = "Take only these of a round's steps, and its import.")
    private List<String> only = new ArrayList<>();

    @Option(names = "--checkout", paramLabel = "DIR", description = "Test the product built in another checkout.")
    private Path checkout;

    @Option(
            names = "--keep",
            paramLabel = "DIR",
            description = "Save the logs, disks and backups of a failed round in this new directory.")
    private Path keep;

    @Mixin
    private SeedOption seedOption;

    /** Creates a command that prints to a terminal. */
    public CombinedCommand(final Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() {
        requirePositive("the time", "--minutes", minutes);
        final List<Step> steps = Faults.select("--only", only, List.of(Step.values()));
        return isolate(CombinedCommand::obstacle, keep, () -> run(steps, seedOption.draw()));
    }

    /** Returns why this machine cannot run the test, or null if it can. */
    static String obstacle() {
        final String obstacle = Network.obstacle();
        return obstacle != null ? obstacle : SyncDelay.obstacle();
    }

    private boolean run(final List<Step> steps, final long first) {
        CLIENT_LOG.setLevel(Level.SEVERE);
        final Path home = MountNamespace.ROOT.resolve("product");
        final Installation installation = new Installation(
                home,
                checkout == null ? Installation.checkout() : checkout,
                isQuickCheck() ? Installation.Kind.QUICK_LINKED : Installation.Kind.QUICK);
        SyncDelay.build();
        final long fromNs = System.nanoTime();

        final Coverage<Count> totals = new Coverage<>(Count.class);
        int rounds = 0;
        try (MediaDriver driver = Drivers.launchEmbedded(Configuration.of(Settings.own(), List.of()))) {
            do {
                runRound(installation, driver.aeronDirectoryName(), steps, first + rounds++, totals);
            } while (minutes != null && System.nanoTime() - fromNs < TimeUnit.MINUTES.toNanos(minutes));
        }
        final ResultLine summary = new ResultLine()
                .with("seed", first)
                .with("rounds", rounds)
                .with("seconds", TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - fromNs));
        print(totals.appendTo(summary, EnumSet.allOf(Count.class)));
        return true;
    }

    /** The short round on this checkout is part of every build, so it saves JVM starts where it can. */
    private boolean isQuickCheck() {
        return minutes == null && checkout == null;
    }

    private void runRound(
            final Installation installation,
            final String aeronDirectory,
            final List<Step> steps,
            final long roundSeed,
            final Coverage<Count> totals) {
        // The first numbers of Random differ little between neighbouring seeds.
        final Random random = new Random(new Random(roundSeed).nextLong());
        final Plan plan = (minutes == null ? Plan.brief(random) : Plan.draw(STEPS_PER_ROUND, random)).only(steps);
        printNotice("round: seed=" + roundSeed + " settings=" + plan.settings());
        final Path root = MountNamespace.ROOT.resolve("round" + roundSeed);
        final PackagedDeployment deployment = new PackagedDeployment(installation, root, isQuickCheck());
        try {
            new Round(terminal(), deployment, aeronDirectory, plan, random).run(totals);
        } catch (final RuntimeException failed) {
            Evidence.saveFiles(root, keep);
            throw failed;
        }
        FileTree.tryDelete(root);
    }
}
