package io.fencegate.verification.hosts;

import io.fencegate.assembly.output.CommandException;
import io.fencegate.assembly.output.ExitCode;
import io.fencegate.assembly.output.Terminal;
import io.fencegate.verification.harness.IsolatedCommand;
import io.fencegate.verification.harness.MountNamespace;
import io.fencegate.verification.harness.ResultLine;
import io.fencegate.verification.harness.SeedOption;
import io.fencegate.verification.harness.deployment.Evidence;
import io.fencegate.verification.harness.host.Installation;
import io.fencegate.verification.harness.host.Network;
import io.fencegate.verification.harness.host.SyncDelay;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code chaos server}: a cluster of {@code fencegate server}, from empty hosts through the loss of one. */
@Command(
        name = "server",
        description = {
            "Set up three hosts as the manual says, and lose one.",
            "Each host is a network namespace. Under load, the host of both leaders dies with its disk, every host is"
                    + " restarted, and the quorum is lost. Then each host's disk is slow, hangs and is full, and a secret"
                    + " is rotated, while a Java and a Python client must keep their locks. Checks fencegate status at"
                    + " each step, the history and all journals. Needs root, openssl, nftables, iproute2, cc, and"
                    + " Python 3.10 or newer."
        },
        footer = {
            "",
            "Example:",
            "  $ fencegate chaos server --only death --deaths 11",
            "",
            "Exit codes: 0 every check passed; 2 usage error; 3 this machine cannot run the test; 4 a check failed."
        })
public final class HostsCommand extends IsolatedCommand {
    @Option(
            names = "--deaths",
            paramLabel = "N",
            defaultValue = "1",
            description = "How often the host of both leaders dies; default: ${DEFAULT-VALUE}.")
    private int deaths;

    @Option(
            names = "--only",
            paramLabel = "STEP",
            split = ",",
            description =
                    "Take only these steps: death, restarts, no-quorum, slow-disk, hung-disk, full-disk, rotation.")
    private List<String> only = new ArrayList<>();

    @Option(
            names = "--python",
            paramLabel = "PROGRAM",
            defaultValue = "python3",
            description = "Python 3.10 or newer; default: ${DEFAULT-VALUE}.")
    private String python;

    @Option(names = "--keep", paramLabel = "DIR", description = "Save the logs and disks in this new directory.")
    private Path keep;

    @Option(names = "--short-run", hidden = true, description = "Tune the JVMs for start-up, on the checkout's jars.")
    private boolean isShortRun;

    @Mixin
    private SeedOption seedOption;

    /** Creates a command that prints to a terminal. */
    public HostsCommand(final Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() {
        requirePositive("the number of deaths", "--deaths", deaths);
        final List<Step> steps = steps();
        return isolate(() -> obstacle(steps), keep, () -> run(steps, seedOption.draw()));
    }

    /** Returns why this machine cannot take some steps, or null if it can. */
    private String obstacle(final List<Step> steps) {
        String obstacle = Network.obstacle();
        if (obstacle == null && steps.stream().anyMatch(Step::delaysSyncs)) {
            obstacle = SyncDelay.obstacle();
        }
        if (obstacle == null && steps.stream().anyMatch(Step::hasHolders)) {
            obstacle = Holders.obstacle(python);
        }
        return obstacle;
    }

    private List<Step> steps() {
        final List<Step> all = List.of(Step.values());
        for (final String name : only) {
            if (all.stream().noneMatch(step -> step.toString().equals(name))) {
                throw new CommandException(ExitCode.USAGE, "no such step: --only " + name + "; choose from " + all);
            }
        }
        return all.stream()
                .filter(step -> only.isEmpty() || only.contains(step.toString()))
                .toList();
    }

    private boolean run(final List<Step> steps, final long seed) {
        final Installation installation = new Installation(
                MountNamespace.ROOT.resolve("product"),
                Installation.checkout(),
                isShortRun ? Installation.Kind.QUICK_LINKED : Installation.Kind.AS_SHIPPED);
        final ResultLine summary = new ResultLine().with("seed", seed).with("jvm", isShortRun ? "quick" : "shipped");
        final Hosts hosts = new Hosts(installation, steps.stream().anyMatch(Step::delaysSyncs));
        final List<String> violations =
                new HostsRun(hosts, python, terminal(), summary).run(steps, deaths, new Random(seed));
        Evidence.saveFiles(MountNamespace.ROOT, keep);
        print(summary.with("violations", violations.size()));
        return report(violations);
    }
}
