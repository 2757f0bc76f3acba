package io.fencegate.app.cores;

import io.fencegate.app.output.Json;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.tuning.cpu.CorePlan;
import io.fencegate.tuning.cpu.CpuList;
import io.fencegate.tuning.cpu.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.node.ObjectNode;

/**
 * A core plan as {@code fencegate plan} prints it.
 *
 * @param profile the one that the printed settings select
 */
record PlanReport(CorePlan plan, Configuration configuration, String profile) {
    ObjectNode json() {
        return Json.object()
                .put("usableCores", CpuList.format(plan.topology().ids()))
                .put("eventLoopCore", plan.eventLoop().id())
                .put("eventLoopCores", CpuList.join(plan.eventLoopIds()))
                .put("numaNode", plan.eventLoop().node())
                .put("isolated", plan.isIsolated())
                .put("reservedCores", CpuList.format(plan.reserved()))
                .put("otherCores", CpuList.format(plan.others()))
                .set("settings", Json.strings(settings()))
                .set("systemd", Json.strings(systemd()))
                .put("kernelArguments", plan.kernelArguments())
                .set("warnings", Json.strings(warnings()));
    }

    String text() {
        final List<String> lines = new ArrayList<>();
        lines.add("Usable cores:   " + CpuList.format(plan.topology().ids()));
        plan.eventLoops().forEach(cpu -> lines.add("Event loop:     " + cpu.id() + " (NUMA node " + cpu.node() + ")"));
        lines.add("Keep free:      " + CpuList.format(plan.reserved()));
        lines.add("Other threads:  " + CpuList.format(plan.others()));
        warnings().forEach(warning -> lines.add("Warning:        " + warning));
        section(lines, "Settings, for --profile " + profile + " --config FILE", settings());
        section(lines, "systemd: systemctl edit " + unit(), systemd());
        section(
                lines,
                "systemd: " + (isClusterHost() ? "other services" : "the driver, sequencer and clients")
                        + " on this host",
                List.of("[Service]", "CPUAffinity=" + CpuList.format(plan.others())));
        section(lines, "Kernel arguments", List.of(plan.kernelArguments()));
        return String.join("\n", lines);
    }

    private boolean isClusterHost() {
        return !configuration.get(Settings.CLUSTER_MEMBERS).isEmpty();
    }

    private String unit() {
        if (isClusterHost()) {
            return "fencegate-server";
        }
        return Settings.isReplicated(configuration) ? "fencegate-gateway-member@" : "fencegate-gateway";
    }

    private List<String> warnings() {
        return Settings.isReplicated(configuration) ? plan.memberWarnings() : plan.warnings();
    }

    private List<String> settings() {
        return List.of(Settings.THREADS_CORES.name() + "=" + CpuList.join(plan.eventLoopIds()));
    }

    private List<String> systemd() {
        final Set<Integer> all = new TreeSet<>(plan.others());
        all.addAll(plan.eventLoopIds());
        final List<String> lines = new ArrayList<>(
                List.of("[Service]", "Environment=FENCEGATE_PROFILE=" + profile, "CPUAffinity=" + CpuList.format(all)));
        if (nodes(plan.topology().usable()) > 1 && nodes(plan.eventLoops()) == 1) {
            lines.addAll(List.of(
                    "NUMAPolicy=preferred", "NUMAMask=" + plan.eventLoop().node()));
        }
        return lines;
    }

    private static long nodes(final List<Topology.Cpu> cpus) {
        return cpus.stream().map(Topology.Cpu::node).distinct().count();
    }

    private static void section(final List<String> lines, final String title, final List<String> body) {
        lines.add("");
        lines.add("# " + title);
        lines.addAll(body);
    }
}
