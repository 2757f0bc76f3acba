package io.fencegate.benchmarks;

import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.output.Progress;
import io.fencegate.app.output.Terminal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.measure.Outcome;
import io.fencegate.benchmarks.report.Report;
import io.fencegate.benchmarks.run.Effort;
import io.fencegate.benchmarks.run.Idling;
import io.fencegate.benchmarks.run.Run;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** Runs benchmarks one after the other, and adds their rows to a report. The command's thread. */
final class Runner {
    private final Path directory;
    private final Terminal terminal;
    private final Interruption interruption;
    private final Report report;

    /** From now on, Ctrl-C ends the run after the current block. The benchmarks work below {@code directory}. */
    Runner(final Path directory, final Terminal terminal, final Interruption interruption, final Report report) {
        this.directory = directory;
        this.terminal = terminal;
        this.interruption = interruption;
        this.report = report;
        interruption.watch(terminal);
    }

    /** Runs a benchmark. A failure becomes rows too, so that the next benchmark still runs. */
    void run(final NamedBenchmark named, final Effort effort) {
        report.add(
                interruption.isStopped() ? named.unmeasured(Outcome.SKIPPED, Run.NOT_STARTED) : measure(named, effort));
    }

    /** Prints the report, and returns the exit code. */
    int finish() {
        report.print();
        if (report.hasFailure()) {
            return ExitCode.VIOLATION.code();
        }
        return interruption.isStopped() ? Interruption.EXIT_CODE : ExitCode.DONE.code();
    }

    private List<Measure> measure(final NamedBenchmark named, final Effort effort) {
        final String title = "measuring " + named.name();
        try (Progress progress = Progress.start(terminal, title)) {
            final Consumer<String> onStep = step -> progress.update(title + ": " + step);
            return named.benchmark()
                    .run(new Run(directory, effort, Idling.fitting(), report, interruption::isStopped, onStep));
        } catch (final Exception failure) {
            return named.unmeasured(Outcome.FAILED, Run.reasonOf(failure));
        }
    }
}
