package io.fencegate.verification.hosts;

import io.fencegate.app.output.Terminal;
import io.fencegate.verification.harness.Faults;
import io.fencegate.verification.simulator.plan.Plan;
import java.util.List;
import java.util.Map;
import java.util.Random;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code chaos network}: a cluster under faults of links, processes, clocks, disks and clients. */
@Command(
        name = "network",
        description = {
            "Test a cluster on a faulty network.",
            "Runs hosts of fencegate server in private network namespaces, and injects one fault after another while clients"
                    + " acquire, write, read, take logs over and trim them, directly and through the proxies. Checks the"
                    + " history and every host's journal. Needs root, openssl, nftables, iproute2 and faketime."
        },
        footer = {"", "Example:", "  $ fencegate chaos network --members 5 --faults 100", "", HostsCommand.EXIT_CODES})
public final class NetworkCommand extends HostsCommand {
    /** With the defaults, a light load would never lead to a snapshot or a purge. */
    private static final Map<String, String> SMALL_LOGS = Map.of(
            "sequencer.snapshot.length",
            "1m",
            "sequencer.log.budget",
            "4m",
            "gateway.snapshot.length",
            "1m",
            "gateway.log.budget",
            "4m");

    @Option(
            names = "--members",
            paramLabel = "N",
            defaultValue = "3",
            description = "Number of hosts, 3 or 5; default: ${DEFAULT-VALUE}.")
    private int members;

    @Option(
            names = "--faults",
            paramLabel = "N",
            description = "Number of faults, drawn by weight; default: each fault once, in order.")
    private Integer count;

    @Option(names = "--wireguard", description = "Send all traffic through tunnels of wireguard-go.")
    private boolean hasTunnels;

    /** Creates a command that prints to a terminal. */
    public NetworkCommand(final Terminal terminal) {
        super(terminal);
    }

    @Override
    List<FaultKind> kinds() {
        return FaultKind.OF_NETWORK;
    }

    @Override
    Plan plan(final List<Fault> selected, final Random random) {
        if (members != 3 && members != 5) {
            throw usage("a cluster has 3 or 5 members: --members " + members);
        }
        requirePositive("the number of faults", "--faults", count);
        final List<Fault> faults = count == null
                ? selected
                : Faults.draw(selected, fault -> fault.kind().weight(), count, random);
        return new Plan(faults, members, SMALL_LOGS, hasTunnels, null, null, List.of());
    }
}
