package io.fencegate.verification.hosts;

import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.config.Settings;
import io.fencegate.client.connection.ConnectionString;
import io.fencegate.verification.harness.Faults;
import io.fencegate.verification.harness.IsolatedCommand;
import io.fencegate.verification.harness.MountNamespace;
import io.fencegate.verification.harness.ResultLine;
import io.fencegate.verification.harness.SeedOption;
import io.fencegate.verification.harness.Shell;
import io.fencegate.verification.harness.deployment.Evidence;
import io.fencegate.verification.harness.deployment.PackagedDeployment;
import io.fencegate.verification.harness.host.Clock;
import io.fencegate.verification.harness.host.Disk;
import io.fencegate.verification.harness.host.Installation;
import io.fencegate.verification.harness.host.Network;
import io.fencegate.verification.harness.host.NetworkOptions;
import io.fencegate.verification.harness.host.SyncDelay;
import io.fencegate.verification.harness.host.Tunnels;
import io.fencegate.verification.harness.workload.ClusterRun;
import io.fencegate.verification.harness.workload.ClusterWorkload;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What {@code chaos server} and {@code chaos network} share: the options of the hosts, and the run. */
abstract class HostsCommand extends IsolatedCommand {
    static final String EXIT_CODES =
            "Exit codes: 0 every check passed; 2 usage error; 3 this machine cannot run the test; 4 a check failed.";

    @Option(
            names = "--only",
            paramLabel = "NAME",
            split = ",",
            description = "Use only the faults with these names or parts of names; see --list.")
    private List<String> only = new ArrayList<>();

    @Option(names = "--list", description = "List the faults, and exit.")
    private boolean list;

    @Option(names = "--set", paramLabel = "NAME=VALUE", description = "Override a setting of all hosts.")
    private Map<String, String> settings = new LinkedHashMap<>();

    @Option(
            names = "--disk",
            paramLabel = "DIR",
            description =
                    "Give each host an ext4 image in this directory, so that syncs reach a real disk; default: a tmpfs.")
    private Path disk;

    @Option(
            names = "--quick-jvm",
            description = "Tune the servers' JVMs for start-up and skip most warm-up; default: the shipped settings.")
    private boolean isQuickJvm;

    @Option(names = "--short-run", hidden = true, description = "As --quick-jvm, on the checkout's own jars.")
    private boolean isShortRun;

    @Option(
            names = "--keep",
            paramLabel = "DIR",
            description = "Save the history, logs and disks in this new directory.")
    private Path keep;

    @Mixin
    private NetworkOptions links;

    @Mixin
    private SeedOption seedOption;

    /**
     * What one run does.
     *
     * @param size the number of hosts at first
     * @param settings those that the scenario needs, by name
     * @param hasTunnels whether all traffic goes through WireGuard
     * @param release the built checkout of a release that creates the cluster, or null
     * @param python the interpreter of the {@link Holders}, or null for a run without them. Half of the Java clients then use TLS.
     * @param killSteps the steps of a resize or a replacement at which its command or a host is killed
     */
    record Plan(
            List<Fault> faults,
            int size,
            Map<String, String> settings,
            boolean hasTunnels,
            Path release,
            String python,
            List<String> killSteps) {
        boolean has(final Predicate<FaultKind> wanted) {
            return faults.stream().map(Fault::kind).anyMatch(wanted);
        }
    }

    HostsCommand(final Terminal terminal) {
        super(terminal);
    }

    /** Returns the faults that the command knows, in order. */
    abstract List<FaultKind> kinds();

    /** Checks the command's own options, and returns the plan for the selected faults. */
    abstract Plan plan(List<Fault> selected, Random random);

    @Override
    public final Integer call() {
        final long seed = seedOption.draw();
        final List<Fault> selected = Faults.select("--only", only, Fault.of(kinds()));
        final Plan plan = plan(selected, new Random(seed));
        links.validate(plan.hasTunnels());
        if (list) {
            selected.forEach(fault -> print(fault.toString()));
            return ExitCode.DONE.code();
        }
        final String disks = describeDisks();
        return isolate(() -> obstacle(plan), keep, () -> run(plan, disks, seed));
    }

    /** Returns why this machine cannot run a plan, or null if it can. */
    private String obstacle(final Plan plan) {
        return Stream.of(
                        Network.obstacle(),
                        plan.has(FaultKind.CLOCK_STEP::equals)
                                        && Clock.library().isEmpty()
                                ? "clock steps need the package faketime"
                                : null,
                        plan.has(FaultKind::delaysSyncs) ? SyncDelay.obstacle() : null,
                        plan.python() != null && plan.has(FaultKind::hasHolders)
                                ? Holders.obstacle(plan.python())
                                : null,
                        plan.hasTunnels() ? Tunnels.obstacle() : null,
                        disk != null ? Disk.imageObstacle() : null)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    private String describeDisks() {
        if (disk == null) {
            return "tmpfs";
        }
        if (!Files.isDirectory(disk) || !Files.isWritable(disk)) {
            throw usage("not a writable directory: --disk " + disk);
        }
        final String type = Shell.output("findmnt", "-nf", "-d", "backward", "-o", "FSTYPE", "--target=" + disk);
        if (type.endsWith("tmpfs") || type.equals("ramfs")) {
            throw usage("syncs cost nothing on " + type + ": --disk " + disk + "; choose one on a disk");
        }
        return "ext4-image-on-" + type;
    }

    private boolean run(final Plan plan, final String disks, final long seed) {
        printNotice("starting " + plan.size() + " hosts: seed=" + seed + " ...");
        final Installation.Kind kind = isShortRun
                ? Installation.Kind.QUICK_LINKED
                : isQuickJvm ? Installation.Kind.QUICK : Installation.Kind.AS_SHIPPED;
        final Map<String, String> all = new TreeMap<>(plan.settings());
        all.put(Settings.FENCES_CAPACITY.name(), Integer.toString(ClusterWorkload.FENCES));
        if (kind != Installation.Kind.AS_SHIPPED) {
            all.put(Settings.GATEWAY_WARM_UP.name(), "100");
        }
        all.putAll(settings);
        final Hosts hosts = new Hosts(
                PackagedDeployment.install(MountNamespace.ROOT, kind),
                new Network(plan.size(), links, plan.hasTunnels()),
                plan,
                all,
                disk == null ? null : disk.toAbsolutePath());

        final boolean isCustom =
                !System.getenv().getOrDefault("FENCEGATE_JVM_ARGS", "").isBlank();
        final ResultLine summary = new ResultLine()
                .with("seed", seed)
                .with("members", plan.size())
                .with("disk", disks)
                .with("jvm", isCustom ? "custom" : kind == Installation.Kind.AS_SHIPPED ? "shipped" : "quick");
        final ClusterRun run = new ClusterRun(hosts, terminal(), summary, new Random(seed));
        if (plan.python() == null) {
            run.workload()
                    .clients()
                    .relay(() -> ConnectionString.parse(hosts.proxyUrl(0, Hosts.LOGIN))
                            .proxies()
                            .orElseThrow());
        }
        final Injection injection = new Injection(hosts, run, plan.python(), plan.killSteps());
        final List<String> violations =
                run.run(() -> injection.injectAll(plan.faults(), plan.python() != null), keep != null);
        Evidence.saveFiles(MountNamespace.ROOT, keep);
        print(summary);
        return report(violations);
    }
}
