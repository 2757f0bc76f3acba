package io.fencegate.verification.pods;

import io.fencegate.app.output.Terminal;
import io.fencegate.verification.container.OciImage;
import io.fencegate.verification.harness.IsolatedCommand;
import io.fencegate.verification.harness.MountNamespace;
import io.fencegate.verification.harness.ResultLine;
import io.fencegate.verification.harness.SeedOption;
import io.fencegate.verification.harness.deployment.Evidence;
import io.fencegate.verification.harness.host.Installation;
import io.fencegate.verification.harness.host.Network;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code chaos chart}: the image and the Helm chart, from empty volumes through faults. */
@Command(
        name = "chart",
        description = {
            "Run the image with the Helm chart's manifests, under load and through faults.",
            "Each pod runs in namespaces, with its rendered command, environment, volumes, probes and network policy."
                    + " Clients log in, and use the proxy over TLS. The history and all journals are checked."
                    + " Needs root, Debian or Ubuntu, helm, openssl, nftables and iproute2."
        },
        footer = {
            "",
            "Example:",
            "  $ fencegate chaos chart --only lose-member,node-down",
            "",
            "Exit codes: 0 every check passed; 2 usage error; 3 this machine cannot run the test; 4 a check failed."
        })
public final class ChartCommand extends IsolatedCommand {
    @Option(
            names = "--only",
            paramLabel = "STEP",
            split = ",",
            description = "Take only these steps: install, lose-member, lose-node, node-down, kill-all, server.")
    private List<String> only = new ArrayList<>();

    @Option(
            names = "--image",
            paramLabel = "FILE",
            description = "Use this archive from build-image; default: build this checkout's.")
    private Path archive;

    @Option(
            names = "--keep",
            paramLabel = "DIR",
            description = "Save the manifests, logs and volumes in this new directory.")
    private Path keep;

    @Mixin
    private SeedOption seedOption;

    /** Creates a command that prints to a terminal. */
    public ChartCommand(final Terminal terminal) {
        super(terminal);
    }

    /** Returns why this machine cannot run the test, or null if it can. */
    static String obstacle() {
        final String missing = Chart.obstacle();
        return missing != null ? missing : Network.obstacle();
    }

    @Override
    public Integer call() {
        final Set<Step> steps = only.isEmpty() ? EnumSet.allOf(Step.class) : EnumSet.noneOf(Step.class);
        only.forEach(name -> steps.add(Stream.of(Step.values())
                .filter(step -> step.toString().equals(name))
                .findFirst()
                .orElseThrow(() -> usage("no such step: " + name + "; choose from " + List.of(Step.values())))));
        if (archive != null && !Files.isRegularFile(archive)) {
            throw usage("no such file: --image " + archive);
        }
        final Path checkout = Installation.checkout();
        return isolate(ChartCommand::obstacle, keep, () -> run(checkout, steps, seedOption.draw()));
    }

    private boolean run(final Path checkout, final Set<Step> steps, final long seed) {
        // The clients cache addresses as briefly as the image's runtime does.
        Security.setProperty("networkaddress.cache.ttl", "2");
        Security.setProperty("networkaddress.cache.negative.ttl", "1");
        final Network network = new Network(0);
        final Path unpacked = MountNamespace.ROOT.resolveSibling("image");
        final OciImage image =
                archive == null ? OciImage.build(checkout, checkout, unpacked) : new OciImage(archive, unpacked);
        final Chart chart = Chart.render(checkout, image, MountNamespace.ROOT);
        final ChartRun.Context context = new ChartRun.Context(terminal(), image, chart, network, new Random(seed));
        try {
            for (final List<Step> deployment : deploymentsOf(steps)) {
                if (!passes(context, deployment, seed)) {
                    return false;
                }
            }
            return true;
        } finally {
            Evidence.saveFiles(MountNamespace.ROOT, keep);
        }
    }

    private boolean passes(final ChartRun.Context context, final List<Step> steps, final long seed) {
        final long fromNs = System.nanoTime();
        final String name = steps.get(0).toString();
        final ResultLine summary =
                new ResultLine().with("deployment", name).with("seed", seed).with("steps", steps.size());
        final List<String> violations = new ChartRun(context, MountNamespace.ROOT.resolve(name), summary).run(steps);
        violations.forEach(terminal()::printError);
        print(summary.with("seconds", TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - fromNs))
                .with("violations", violations.size()));
        return violations.isEmpty();
    }

    /** Returns the steps of each deployment. */
    private static List<List<Step>> deploymentsOf(final Set<Step> steps) {
        final List<Step> installed = Stream.concat(Stream.of(Step.INSTALL), steps.stream())
                .filter(step -> step != Step.SERVER)
                .distinct()
                .toList();
        final List<List<Step>> deployments = new ArrayList<>();
        if (steps.stream().anyMatch(installed::contains)) {
            deployments.add(installed);
        }
        if (steps.contains(Step.SERVER)) {
            deployments.add(List.of(Step.SERVER, Step.LOSE_MEMBER, Step.KILL_ALL));
        }
        return deployments;
    }
}
