package io.fencegate.verification.hosts;

import io.fencegate.assembly.output.Terminal;
import io.fencegate.verification.harness.IsolatedCommand;
import io.fencegate.verification.harness.MountNamespace;
import io.fencegate.verification.harness.ResultLine;
import io.fencegate.verification.harness.SeedOption;
import io.fencegate.verification.harness.deployment.Evidence;
import io.fencegate.verification.harness.host.Installation;
import io.fencegate.verification.harness.host.Network;
import java.nio.file.Path;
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
                    + " restarted, and the quorum is lost. Checks fencegate status at each step, the history and all"
                    + " journals. Needs root, openssl, nftables and iproute2."
        },
        footer = {
            "",
            "Example:",
            "  $ fencegate chaos server --deaths 11",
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
        return isolate(Network::obstacle, keep, () -> run(seedOption.draw()));
    }

    private boolean run(final long seed) {
        final Installation installation = new Installation(
                MountNamespace.ROOT.resolve("product"),
                Installation.checkout(),
                isShortRun ? Installation.Kind.QUICK_LINKED : Installation.Kind.AS_SHIPPED);
        final ResultLine summary = new ResultLine().with("seed", seed).with("jvm", isShortRun ? "quick" : "shipped");
        final List<String> violations =
                new HostsRun(new Hosts(installation), terminal(), summary).run(deaths, new Random(seed));
        Evidence.saveFiles(MountNamespace.ROOT, keep);
        print(summary.with("violations", violations.size()));
        return report(violations);
    }
}
