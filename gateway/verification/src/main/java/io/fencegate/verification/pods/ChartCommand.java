package io.fencegate.verification.pods;

import io.fencegate.app.output.Terminal;
import io.fencegate.verification.container.OciImage;
import io.fencegate.verification.harness.Faults;
import io.fencegate.verification.harness.IsolatedCommand;
import io.fencegate.verification.harness.MountNamespace;
import io.fencegate.verification.harness.ResultLine;
import io.fencegate.verification.harness.SeedOption;
import io.fencegate.verification.harness.deployment.Evidence;
import io.fencegate.verification.harness.host.Installation;
import io.fencegate.verification.harness.host.Network;
import io.fencegate.verification.harness.workload.ClusterRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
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
        final List<Step> steps = Faults.select("--only", only, List.of(Step.values()));
        if (archive != null && !Files.isRegularFile(archive)) {
            throw usage("no such file: --image " + archive);
        }
        final Path checkout = Installation.checkout();
        return isolate(ChartCommand::obstacle, keep, () -> run(checkout, steps, seedOption.draw()));
    }

    private boolean run(final Path checkout, final List<Step> steps, final long seed) {
        // The clients cache addresses as briefly as the image's runtime does.
        Security.setProperty("networkaddress.cache.ttl", "2");
        Security.setProperty("networkaddress.cache.negative.ttl", "1");
        final Network network = new Network(0);
        final Path unpacked = MountNamespace.ROOT.resolveSibling("image");
        final OciImage image =
                archive == null ? OciImage.build(checkout, checkout, unpacked) : new OciImage(archive, unpacked);
        final Chart chart = Chart.render(checkout, image, network, MountNamespace.ROOT);
        final Function<Step, Pods> release = step -> new Pods(
                image, chart, network, step == Step.SERVER, MountNamespace.ROOT.resolve(step.toString()), terminal());
        final List<Step> faults = steps.stream()
                .filter(step -> step != Step.INSTALL && step != Step.SERVER)
                .toList();
        try {
            return (steps.equals(List.of(Step.SERVER)) || passes(release.apply(Step.INSTALL), faults, seed))
                    && (!steps.contains(Step.SERVER)
                            || passes(release.apply(Step.SERVER), List.of(Step.LOSE_MEMBER, Step.KILL_ALL), seed));
        } finally {
            Evidence.saveFiles(MountNamespace.ROOT, keep);
        }
    }

    private boolean passes(final Pods pods, final List<Step> steps, final long seed) {
        final ResultLine summary = new ResultLine()
                .with("deployment", pods.deployment().root().getFileName().toString())
                .with("seed", seed)
                .with("logBudget", Chart.LOG_BUDGET);
        final ClusterRun run = new ClusterRun(pods, terminal(), summary, new Random(seed));
        final PodFaults faults = new PodFaults(pods, run);
        final List<String> violations = run.run(
                () -> {
                    steps.forEach(step -> run.take(step.toString(), () -> faults.inject(step)));
                    run.time("status", () -> pods.exec("until fencegate status; do sleep 1; done"));
                },
                keep != null);
        print(summary.with("restarts", pods.restarts()));
        return report(violations);
    }
}
