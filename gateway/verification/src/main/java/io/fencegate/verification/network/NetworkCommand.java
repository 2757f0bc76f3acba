package io.fencegate.verification.network;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.Terminal;
import io.fencegate.verification.harness.IsolatedCommand;
import io.fencegate.verification.harness.ResultLine;
import io.fencegate.verification.network.host.Clock;
import io.fencegate.verification.network.host.Deployment;
import io.fencegate.verification.network.host.Network;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code chaos network}: both clusters in network namespaces, under faults of links, processes, clocks and disks. */
@Command(
        name = "network",
        description = {
            "Test the sequencer and the replicated gateway on a faulty network.",
            "Runs both clusters in private network namespaces and injects one fault after another while clients"
                    + " acquire, write and read. Checks the history and every member's journal. Needs root, nftables,"
                    + " iproute2 and faketime."
        },
        footer = {
            "",
            "Example:",
            "  $ fencegate chaos network --members 5 --faults 100",
            "",
            "Exit codes: 0 every check passed; 2 usage error; 3 this machine cannot run the test; 4 a check failed."
        })
public final class NetworkCommand extends IsolatedCommand {
    @Option(
            names = "--members",
            paramLabel = "N",
            defaultValue = "3",
            description = "Members of each cluster, 3 or 5; default: ${DEFAULT-VALUE}.")
    private int members;

    @Option(
            names = "--faults",
            paramLabel = "N",
            description = "Number of faults, drawn by weight; default: each fault once, in order.")
    private Integer count;

    @Option(
            names = "--only",
            paramLabel = "NAME",
            split = ",",
            description = "Use only the faults with these names or parts of names, such as kill/leader,wipe.")
    private List<String> only = new ArrayList<>();

    @Option(names = "--list", description = "List the faults with their weights, and exit.")
    private boolean list;

    @Option(names = "--set", paramLabel = "NAME=VALUE", description = "Override a setting of all members.")
    private Map<String, String> settings = new LinkedHashMap<>();

    @Option(
            names = "--keep",
            paramLabel = "DIR",
            description = "Save the history, logs and disks in this new directory.")
    private Path keep;

    @Option(names = "--short-run", hidden = true, description = "Tune the members' JVMs for start-up.")
    private boolean isShortRun;

    /**
     * Creates the command.
     *
     * @param terminal receives its output
     */
    public NetworkCommand(final Terminal terminal) {
        super(terminal);
    }

    /** Returns why the faults cannot be injected on this machine, or null if they can. */
    static String obstacle(final List<Fault> faults) {
        return stepsClocks(faults) && Clock.library().isEmpty()
                ? "clock steps need the package faketime"
                : Network.obstacle();
    }

    @Override
    public Integer call() {
        if (members != 3 && members != 5) {
            throw new CommandException(ExitCode.USAGE, "a cluster has 3 or 5 members: --members " + members);
        }
        if (count != null && count < 1) {
            throw new CommandException(ExitCode.USAGE, "the number of faults must be at least 1: --faults " + count);
        }
        final List<Fault> faults = Fault.matching(only);
        if (list) {
            faults.forEach(fault -> terminal()
                    .print(String.format(
                            Locale.ROOT,
                            "%-38s %2d  %s",
                            fault,
                            fault.weight(),
                            fault.kind().description())));
            return ExitCode.DONE.code();
        }
        return isolate(() -> obstacle(faults), keep, seed -> run(faults, seed));
    }

    private ExitCode run(final List<Fault> faults, final long seed) {
        final Random random = new Random(seed);
        final List<Fault> plan = count == null ? faults : Fault.draw(faults, count, random);
        terminal()
                .printNotice("starting " + members + " sequencer nodes and " + members + " gateway members: seed="
                        + seed + " ...");
        final Deployment deployment = new Deployment(members, stepsClocks(plan), settings, isShortRun);
        final ResultLine summary = new ResultLine().with("members", members).with("seed", seed);
        final List<String> violations = new NetworkRun(terminal(), deployment).run(plan, random, summary, keep);
        print(summary);
        violations.forEach(terminal()::printError);
        return violations.isEmpty() ? ExitCode.DONE : ExitCode.VIOLATION;
    }

    private static boolean stepsClocks(final List<Fault> faults) {
        return faults.stream().anyMatch(fault -> fault.kind() == FaultKind.CLOCK_STEP);
    }
}
