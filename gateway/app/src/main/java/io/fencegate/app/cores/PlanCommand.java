package io.fencegate.app.cores;

import io.fencegate.app.cli.ConfigurationOptions;
import io.fencegate.app.cli.OutputOptions;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.output.ExitCode;
import io.fencegate.assembly.output.JsonObject;
import io.fencegate.assembly.output.Terminal;
import io.fencegate.assembly.threads.Pinning;
import io.fencegate.tuning.cpu.CorePlan;
import io.fencegate.tuning.cpu.CpuList;
import io.fencegate.tuning.cpu.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code fencegate plan}: proposes a core layout. */
@Command(
        name = "plan",
        description = {
            "Propose a core layout for the pinned profile.",
            "Reads this host's SMT siblings, NUMA nodes, isolated cores and cpuset, and prints"
                    + " settings, systemd affinity and kernel arguments. Changes nothing."
                    + " For a replicated gateway, each member on this host gets a core."
        },
        footer = {
            "",
            "Examples:",
            "  $ fencegate plan",
            "  $ fencegate plan --set threads.cores=1",
            "",
            "Exit codes: 0 success; 2 invalid usage, or too few usable cores."
        })
public final class PlanCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private OutputOptions output;

    @Mixin
    private ConfigurationOptions options;

    @Option(names = "--gateways", paramLabel = "N", description = "Plan for fencegate up --gateways N.")
    private String gateways;

    public PlanCommand(final Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        final Map<String, String> flags = gateways == null ? Map.of() : Map.of(Settings.GATEWAY_NODES.name(), gateways);
        return options.run(terminal, output.json(), flags, this::execute);
    }

    private int execute(final Configuration configuration) {
        final CorePlan plan = Pinning.plan(configuration);
        terminal.print(output.json() ? json(plan).toString() : text(plan, Settings.isReplicated(configuration)));
        return ExitCode.DONE.code();
    }

    private static List<String> settings(final CorePlan plan) {
        return List.of(Settings.THREADS_CORES.name() + "=" + CpuList.join(plan.eventLoopIds()));
    }

    private static List<String> systemd(final CorePlan plan) {
        final Set<Integer> all = new TreeSet<>(plan.others());
        all.addAll(plan.eventLoopIds());
        final List<String> lines = new ArrayList<>(
                List.of("[Service]", "Environment=FENCEGATE_PROFILE=pinned", "CPUAffinity=" + CpuList.format(all)));
        if (nodes(plan.topology().usable()) > 1 && nodes(plan.eventLoops()) == 1) {
            lines.addAll(List.of(
                    "NUMAPolicy=preferred", "NUMAMask=" + plan.eventLoop().node()));
        }
        return lines;
    }

    private static long nodes(final List<Topology.Cpu> cpus) {
        return cpus.stream().map(Topology.Cpu::node).distinct().count();
    }

    private static JsonObject json(final CorePlan plan) {
        return new JsonObject()
                .put("usableCores", CpuList.format(plan.topology().ids()))
                .put("eventLoopCore", plan.eventLoop().id())
                .put("eventLoopCores", CpuList.join(plan.eventLoopIds()))
                .put("numaNode", plan.eventLoop().node())
                .put("isolated", plan.isIsolated())
                .put("reservedCores", CpuList.format(plan.reserved()))
                .put("otherCores", CpuList.format(plan.others()))
                .put("settings", settings(plan))
                .put("systemd", systemd(plan))
                .put("kernelArguments", plan.kernelArguments())
                .put("warnings", plan.warnings());
    }

    private static String text(final CorePlan plan, final boolean isReplicated) {
        final List<String> lines = new ArrayList<>();
        lines.add("Usable cores:   " + CpuList.format(plan.topology().ids()));
        plan.eventLoops().forEach(cpu -> lines.add("Event loop:     " + cpu.id() + " (NUMA node " + cpu.node() + ")"));
        lines.add("Keep free:      " + CpuList.format(plan.reserved()));
        lines.add("Other threads:  " + CpuList.format(plan.others()));
        plan.warnings().forEach(warning -> lines.add("Warning:        " + warning));
        section(lines, "Settings, for --profile pinned --config FILE", settings(plan));
        section(lines, "systemd: systemctl edit fencegate-gateway" + (isReplicated ? "-member@" : ""), systemd(plan));
        section(
                lines,
                "systemd: the driver, sequencer and clients on this host",
                List.of("[Service]", "CPUAffinity=" + CpuList.format(plan.others())));
        section(lines, "Kernel arguments", List.of(plan.kernelArguments()));
        return String.join("\n", lines);
    }

    private static void section(final List<String> lines, final String title, final List<String> body) {
        lines.add("");
        lines.add("# " + title);
        lines.addAll(body);
    }
}
