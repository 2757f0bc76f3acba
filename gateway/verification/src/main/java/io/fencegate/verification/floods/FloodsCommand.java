package io.fencegate.verification.floods;

import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.output.Terminal;
import io.fencegate.verification.harness.Faults;
import io.fencegate.verification.harness.TestCommand;
import io.fencegate.verification.harness.host.Installation;
import java.util.List;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code chaos floods}: what a hostile client can do to the one writer that matters. */
@Command(
        name = "floods",
        description = {
            "Measure how request floods affect another client.",
            "Floods a gateway from one thread while a well-behaved client, the neighbour, writes one"
                    + " record at a time. Reports the neighbour's latency, journal and memory growth, and refusals."
        },
        footer = {
            "",
            "In the baseline, the flooding client spins but sends nothing. The goal is a p99 of at"
                    + " most twice the baseline. With fewer than four cores, the neighbour also competes for"
                    + " CPU time with the flooding client and the gateway's event loop; --cores compensates for that.",
            "",
            "Example:",
            "  $ fencegate chaos floods --flood stale,reads --blocks 3",
            "",
            "Exit codes: 0 all of the neighbour's writes were accepted; 2 usage error; 3 a" + " process did not start."
        })
public final class FloodsCommand extends TestCommand {
    private static final long BLOCK_NS = TimeUnit.SECONDS.toNanos(1);

    @Option(
            names = "--flood",
            paramLabel = "NAME",
            split = ",",
            description = "Only these floods: garbage, hellos, crowds, handles, names, forgeries, stale, gaps, reads,"
                    + " longreads, deaf, replays.")
    private List<String> names = List.of();

    @Option(
            names = "--blocks",
            paramLabel = "N",
            defaultValue = "10",
            description = "Number of one-second blocks per flood, alternating with baseline blocks;"
                    + " default: ${DEFAULT-VALUE}.")
    private int blocks;

    @Option(
            names = "--cores",
            description = "Approximate dedicated cores: prioritise the gateway's event loop and run the flooding"
                    + " client at idle priority. Needs root and chrt.")
    private boolean isLendingCores;

    /** Creates a command that prints to a terminal. */
    public FloodsCommand(final Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() {
        requirePositive("the number of blocks", "--blocks", blocks);
        final List<Flood> floods = Faults.select("--flood", names, List.of(Flood.values()));
        printNotice("starting a media driver, a gateway and a hostile client ...");
        try (FloodedGateway gateway = new FloodedGateway(Installation.Kind.AS_SHIPPED)) {
            if (isLendingCores) {
                gateway.prioritiseGateway();
            }
            gateway.warmUp();

            for (final Flood flood : floods) {
                print(gateway.measure(flood, blocks, BLOCK_NS).line());
            }
        }
        return ExitCode.DONE.code();
    }
}
