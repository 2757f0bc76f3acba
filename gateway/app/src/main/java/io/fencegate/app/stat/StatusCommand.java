package io.fencegate.app.stat;

import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Terminal;
import io.fencegate.app.output.TextStyle;
import io.fencegate.cluster.maintenance.NodeState;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code fencegate sequencer status}: shows the state of the sequencer nodes on this host. */
@Command(
        name = "status",
        description = {
            "Show the state of the sequencer nodes on this host.",
            "Prints each node's role, readiness, term, committed and applied positions, lease"
                    + " count, limits and live keys, read from its memory-mapped counters."
        },
        footer = {
            "",
            "Example:",
            "  $ fencegate sequencer status",
            "  $ fencegate sequencer status --watch 5s --json",
            "",
            "Exit codes: 0 success; 2 invalid usage, or the counters cannot be read;"
                    + " 3 no node is running on this host, or one is not ready."
        })
public final class StatusCommand implements Callable<Integer> {
    private static final String ROW = "%-4s  %-9s  %-9s  %5s  %11s  %11s  %6s  %8s  %8s  %8s  %8s  %8s";

    private final Terminal terminal;

    @Mixin
    private StatOptions options;

    public StatusCommand(final Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        return options.run(terminal, RunningServers::readNodes, this::print);
    }

    private ExitCode print(final List<ServerStats> nodes) {
        if (options.json()) {
            nodes.forEach(node -> terminal.print(Json.text(node.json())));
        } else {
            printTable(nodes);
        }
        final List<ServerStats> unready = nodes.stream()
                .filter(node -> !node.text("readiness").equals(NodeState.READY.name()))
                .toList();
        unready.forEach(
                node -> terminal.printNotice("not ready: node=" + node.name().replace("node", "") + " readiness="
                        + node.text("readiness") + " state=" + node.text("state") + " election=" + node.text("election")
                        + " behind=" + lag(node) + " membersHeard=" + node.text("membersHeard")));
        return unready.isEmpty() ? ExitCode.DONE : ExitCode.NOT_REACHABLE;
    }

    private void printTable(final List<ServerStats> nodes) {
        terminal.print(terminal.screen()
                .out(
                        TextStyle.BOLD,
                        String.format(
                                ROW,
                                "NODE",
                                "ROLE",
                                "READINESS",
                                "TERM",
                                "COMMITTED",
                                "APPLIED",
                                "BEHIND",
                                "LEASES",
                                "WAITERS",
                                "CLIENTS",
                                "WATCHES",
                                "SESSIONS")));
        for (final ServerStats node : nodes) {
            terminal.print(String.format(
                    ROW,
                    node.name().replace("node", ""),
                    node.text("nodeRole"),
                    node.text("readiness"),
                    node.text("leadershipTerm"),
                    node.text("positionCommitted"),
                    node.text("positionApplied"),
                    lag(node),
                    node.text("leases"),
                    node.text("waiters"),
                    node.text("clients"),
                    node.text("watches"),
                    node.text("sessions")));
        }
        terminal.print(leader(nodes));
        nodes.stream()
                .filter(node -> node.number("positionApplied", 0) > 0)
                .mapToLong(node -> node.number("grantsWithheldMs", 0))
                .min()
                .ifPresent(this::printWithheld);
        nodes.forEach(node -> terminal.print("log: node=" + node.name().replace("node", "")
                + " start=" + node.text("positionLogStart")
                + " snapshot=" + node.text("positionSnapshot")
                + " snapshotsFailed=" + node.text("snapshotsFailed")
                + " membersHeard=" + node.text("membersHeard")
                + " strangersHeard=" + node.text("strangersHeard")
                + " errors=" + node.text("errors")));
        nodes.stream().map(node -> "limits: " + node.group("limits")).distinct().forEach(terminal::print);
        nodes.stream()
                .map(node -> "keys: " + node.lines(true).get("keys"))
                .distinct()
                .forEach(terminal::print);
    }

    private void printWithheld(final long remainingMs) {
        if (remainingMs > 0) {
            terminal.print(
                    "grants: withheld after a restore or rebuild (sequencer.grant.delay): remainingMs=" + remainingMs);
        }
    }

    private static String lag(final ServerStats node) {
        final long applied = node.number("positionApplied", -1);
        return applied < 0 ? "-" : Long.toString(Math.max(0, node.number("positionCommitted", 0) - applied));
    }

    private static String leader(final List<ServerStats> nodes) {
        final String leaders = nodes.stream()
                .filter(node -> node.text("nodeRole").equals("LEADER"))
                .map(node -> node.name().replace("node", ""))
                .collect(Collectors.joining(", "));
        return leaders.isEmpty() ? "leader: none on this host" : "leader: node " + leaders;
    }
}
