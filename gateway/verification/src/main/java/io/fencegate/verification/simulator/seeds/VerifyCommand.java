package io.fencegate.verification.simulator.seeds;

import io.fencegate.app.output.Json;
import io.fencegate.app.output.Terminal;
import io.fencegate.verification.checker.fact.Property;
import io.fencegate.verification.harness.TestCommand;
import io.fencegate.verification.simulator.environment.FaultKind;
import io.fencegate.verification.simulator.plan.SimulationMode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/** {@code verify}: simulates many seeds, and checks the properties in each run. */
@Command(
        name = "verify",
        description = {
            "Check safety and liveness in a deterministic simulation.",
            "Runs the production state machines under injected faults, once per seed, and checks"
                    + " properties S1 to S9, L1 and L2. A violation is reported with its seed, a minimised"
                    + " list of steps and a timeline."
        },
        footer = {
            "",
            "Example:",
            "  $ fencegate verify --seeds 10000 --from 1",
            "",
            "Exit codes: 0 every property held; 2 usage error; 4 a property was violated."
        })
public final class VerifyCommand extends TestCommand {
    private static final long PROGRESS_MS = 5000;
    private static final double NANOS_PER_SECOND = 1e9;
    private static final double NANOS_PER_HOUR = 3.6e12;

    @Option(
            names = "--seeds",
            paramLabel = "N",
            defaultValue = "2000",
            description = "Number of simulation runs. Default: 2000.")
    private long seeds;

    @Option(names = "--from", paramLabel = "SEED", defaultValue = "1", description = "The first seed. Default: 1.")
    private long from;

    @Option(names = "--replicated", description = "Simulate a replicated gateway of 3 or 5 members.")
    private boolean isReplicated;

    @Option(
            names = "--rollbacks",
            description = "Simulate a gateway that checks in, and roll back, copy and restore its directories.")
    private boolean hasRollbacks;

    @Option(names = "--resizes", description = "Retire the sequencer, and continue it with 1, 3 or 5 nodes.")
    private boolean hasResizes;

    @Option(names = "--settled", description = "Add many short tenures, whose locks skip the open if they can.")
    private boolean isSettled;

    @Option(names = "--threads", paramLabel = "N", description = "Number of parallel runs. Default: one per processor.")
    private int threads = Runtime.getRuntime().availableProcessors();

    @Option(
            names = "--keep",
            paramLabel = "FILE",
            description = "Write the history of the failing seed, or else of the last seed, to FILE as text.")
    private Path keep;

    /** Creates a command that prints to a terminal. */
    public VerifyCommand(final Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws InterruptedException {
        if (seeds < 1 || threads < 1 || from > Long.MAX_VALUE - seeds) {
            throw usage("invalid options: --seeds " + seeds + " --from " + from + " --threads " + threads
                    + "; --seeds and --threads must be at least 1, and --from plus --seeds must be below 2^63");
        }
        if (hasResizes && (isReplicated || hasRollbacks)) {
            throw usage("--resizes chooses its gateways itself; leave out --replicated and --rollbacks");
        }
        if (isSettled && (isReplicated || hasRollbacks || hasResizes)) {
            throw usage("--settled chooses its gateways itself; leave out --replicated, --rollbacks and --resizes");
        }
        final long beginNs = System.nanoTime();
        final SeedRun run = new SeedRun(mode(), from, seeds);
        run.start(threads);
        while (!run.await(PROGRESS_MS)) {
            printNotice(rate(run.totals(), beginNs));
        }
        printNotice(rate(run.totals(), beginNs));
        final CheckedRun broken = run.broken();
        keep(broken);
        print(run.totals(), broken);
        return exitCode(broken == null);
    }

    private SimulationMode mode() {
        if (isSettled) {
            return SimulationMode.SETTLED;
        }
        return hasResizes ? SimulationMode.RESIZES : SimulationMode.of(isReplicated, hasRollbacks);
    }

    private String rate(final SeedTotals totals, final long beginNs) {
        final double seconds = Math.max(1, System.nanoTime() - beginNs) / NANOS_PER_SECOND;
        final double hours = totals.virtualNs() / NANOS_PER_HOUR;
        return String.format(
                Locale.ROOT,
                "%d of %d seeds, %.1f simulated hours in %.0f s: %.0f seeds and %.2f simulated hours a second",
                totals.seeds(),
                seeds,
                hours,
                seconds,
                totals.seeds() / seconds,
                hours / seconds);
    }

    private void keep(final CheckedRun broken) {
        if (keep == null) {
            return;
        }
        final CheckedRun kept = broken == null ? CheckedRun.of(mode().plan(from + seeds - 1)) : broken;
        try {
            kept.outcome().history().write(keep);
        } catch (final IOException e) {
            throw new UncheckedIOException("history cannot be written: file=" + keep, e);
        }
        printNotice("kept file=" + keep);
    }

    private void print(final SeedTotals totals, final CheckedRun broken) {
        if (isJson()) {
            final ObjectNode json = Json.object()
                    .put("seeds", totals.seeds())
                    .put("from", from)
                    .put("simulatedSeconds", TimeUnit.NANOSECONDS.toSeconds(totals.virtualNs()))
                    .put("events", totals.events());
            for (final Property property : Property.values()) {
                json.put("checked" + property, totals.checked(property));
            }
            for (final FaultKind fault : mode().faultKinds()) {
                json.put(fault.name(), totals.faults().of(fault));
            }
            print(Json.text(
                    json.put("broken", broken == null ? "" : broken.failure().property())));
        } else {
            table(totals).forEach(terminal()::print);
        }
        if (broken != null) {
            FailureReport.of(broken).forEach(isJson() ? terminal()::printError : terminal()::print);
        }
    }

    private List<String> table(final SeedTotals totals) {
        final List<String> lines = new ArrayList<>();
        lines.add(String.format(
                Locale.ROOT,
                "%d seeds, %.1f simulated hours, %d events, %d faults",
                totals.seeds(),
                totals.virtualNs() / NANOS_PER_HOUR,
                totals.events(),
                totals.faults().total()));
        for (final Property property : Property.values()) {
            if (totals.checked(property) > 0) {
                lines.add(String.format(Locale.ROOT, "  %-36s %12d facts checked", property, totals.checked(property)));
            }
        }
        for (final FaultKind fault : mode().faultKinds()) {
            lines.add(String.format(
                    Locale.ROOT, "  %-36s %12d", fault.text(), totals.faults().of(fault)));
        }
        return lines;
    }
}
