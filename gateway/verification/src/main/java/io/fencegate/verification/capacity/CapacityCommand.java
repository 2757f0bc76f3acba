package io.fencegate.verification.capacity;

import io.fencegate.app.output.Terminal;
import io.fencegate.app.process.LocalDeployment;
import io.fencegate.verification.harness.TestCommand;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code chaos capacity}: what as many leases as a sequencer may hold do to it. */
@Command(
        name = "capacity",
        description = {
            "Measure a sequencer filled with leases.",
            "Reports memory per lease, and latency during mass expiry, a snapshot and a restart."
        },
        footer = {
            "",
            "A million leases need more than the default heap:",
            "  $ FENCEGATE_JVM_ARGS=-Xmx6g fencegate chaos capacity",
            "",
            "Exit codes: 0 leases were kept and expired correctly, with no leader change; 2 usage"
                    + " error; 4 a check failed."
        })
public final class CapacityCommand extends TestCommand {
    private static final long BYTES_PER_LEASE_MAX = 1_500;
    private static final int NAME_LENGTH_MIN = 9;
    private static final int NAME_LENGTH_MAX = 128;
    private static final int LEASES_MAX = 9_000_000;
    private static final int WORK_PER_TICK_MAX = 1_000;

    @Option(
            names = "--leases",
            paramLabel = "N",
            defaultValue = "1000000",
            description = "Number of leases; default: ${DEFAULT-VALUE}.")
    private int leases;

    @Option(
            names = "--clients",
            paramLabel = "N",
            description = "Number of clients, which share the leases equally; default: one per lease.")
    private Integer clients;

    @Option(
            names = "--name-length",
            paramLabel = "BYTES",
            defaultValue = "128",
            description = "Length of each resource name, 9 to 128; default: ${DEFAULT-VALUE}.")
    private int nameLength;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            defaultValue = "1",
            description = "Number of nodes, all in this process: 1, 3 or 5; default: ${DEFAULT-VALUE}.")
    private int nodes;

    @Option(names = "--service", description = "Measure only the state machine, without a cluster.")
    private boolean serviceOnly;

    @Option(names = "--keep", paramLabel = "DIR", description = "Run in this new directory and keep it afterwards.")
    private Path keep;

    /** Creates a command that prints to a terminal. */
    public CapacityCommand(final Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() {
        final Load load = load();
        printNotice("filling the state machine with " + leases + " leases, then expiring them ...");
        final ServiceFigures service = new ServiceRun(load).run();
        print(service.line(load));
        boolean holds = service.granted() == leases && service.ticks().workMost() <= WORK_PER_TICK_MAX;
        if (!serviceOnly) {
            try (LocalDeployment deployment = LocalDeployment.open(keep, "fencegate-capacity-")) {
                final ClusterRun run = new ClusterRun(load, nodes, deployment.directory());
                printNotice("filling a cluster, then restarting it from a snapshot ...");
                final ClusterFigures cluster = run.snapshotAndStart();
                print(cluster.line().with("nodes", nodes));
                holds &= cluster.termsLost() == 0 && cluster.leasesLoaded() == leases;
                printNotice("filling a cluster, then expiring all leases at once ...");
                print(ClusterFigures.line("expiry", run.expire(cluster.fillNs())));
            }
        }
        return exitCode(holds);
    }

    private Load load() {
        final int holders = clients == null ? leases : clients;
        if (leases < 1
                || leases > LEASES_MAX
                || holders < 1
                || holders > leases
                || nameLength < NAME_LENGTH_MIN
                || nameLength > NAME_LENGTH_MAX) {
            throw usage("invalid load: --leases " + leases + " --clients " + holders + " --name-length " + nameLength
                    + "; use 1 to " + LEASES_MAX
                    + " leases, at most one client per lease, and names of 9 to 128 bytes");
        }
        final long needed = leases * BYTES_PER_LEASE_MAX * (serviceOnly ? 1 : nodes);
        final long there = Runtime.getRuntime().maxMemory();
        if (needed > there) {
            throw usage("the heap is too small for this many leases: needed=" + needed + " available=" + there
                    + "; set FENCEGATE_JVM_ARGS=-Xmx" + (needed >> 30) + "g or more");
        }
        return new Load(leases, holders, nameLength);
    }
}
