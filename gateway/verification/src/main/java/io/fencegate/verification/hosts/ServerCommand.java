package io.fencegate.verification.hosts;

import io.fencegate.app.output.Terminal;
import io.fencegate.verification.harness.Faults;
import io.fencegate.verification.simulator.plan.Plan;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code chaos server}: a cluster from empty hosts through lost hosts, faulty disks, changes and restores. */
@Command(
        name = "server",
        description = {
            "Set up a cluster as the manual says, lose hosts, resize it and restore it.",
            "Each host is a network namespace. Under load, the host of both leaders dies with its disk, every host is"
                    + " restarted, and the quorum is lost. Then each host's disk is slow, hangs and is full, and a secret"
                    + " is rotated, while a Java and a Python client must keep their locks. So they must while the"
                    + " cluster goes to 1, 3, 5 and 3 hosts, and hosts are replaced. These changes are repeated with kills,"
                    + " and the cluster is restored twice. Checks fencegate status at"
                    + " each step, the history and all journals. Needs root, openssl, nftables, iproute2, cc, and"
                    + " Python 3.10 or newer."
        },
        footer = {"", "Example:", "  $ fencegate chaos server --only death --deaths 11", "", HostsCommand.EXIT_CODES})
public final class ServerCommand extends HostsCommand {
    private static final List<String> KILL_STEPS = Stream.concat(
                    Change.RESIZE_STEPS.stream(), Change.REPLACE_STEPS.stream())
            .toList();

    @Option(
            names = "--deaths",
            paramLabel = "N",
            defaultValue = "1",
            description = "How often the host of both leaders dies; default: ${DEFAULT-VALUE}.")
    private int deaths;

    @Option(
            names = "--kill-at",
            paramLabel = "STEP",
            split = ",",
            description = "Kill only at these steps of server resize and server replace, such as retire or switch.")
    private List<String> killAt = new ArrayList<>();

    @Option(
            names = "--release",
            paramLabel = "DIR",
            description = "Create the cluster with the release that is built in this checkout, and upgrade it first.")
    private Path release;

    @Option(
            names = "--python",
            paramLabel = "PROGRAM",
            defaultValue = "python3",
            description = "Python 3.10 or newer; default: ${DEFAULT-VALUE}.")
    private String python;

    /** Creates a command that prints to a terminal. */
    public ServerCommand(final Terminal terminal) {
        super(terminal);
    }

    @Override
    List<FaultKind> kinds() {
        return FaultKind.OF_SERVER;
    }

    @Override
    Plan plan(final List<Fault> selected, final Random random) {
        requirePositive("the number of deaths", "--deaths", deaths);
        if (release != null && !Files.isDirectory(release.resolve("gateway/app/target/lib"))) {
            throw usage("--release " + release + " is not a built checkout; run its ./fencegate --version");
        }
        final List<Fault> faults = Faults.pool(selected, fault -> fault.kind() == FaultKind.DEATH ? deaths : 1);
        final int size = release == null && faults.getFirst().kind().changesHosts() ? 1 : 3;
        return new Plan(faults, size, Map.of(), false, release, python, Faults.select("--kill-at", killAt, KILL_STEPS));
    }
}
