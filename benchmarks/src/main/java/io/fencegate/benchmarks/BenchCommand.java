package io.fencegate.benchmarks;

import io.fencegate.assembly.output.ExitCode;
import io.fencegate.assembly.output.Terminal;
import io.fencegate.benchmarks.logs.DiskUseBenchmark;
import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.measure.Outcome;
import io.fencegate.benchmarks.run.Benchmark;
import io.fencegate.benchmarks.run.Effort;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code bench}: runs the rigs that were chosen, one after the other, and prints the table. */
@Command(
        name = "bench",
        description = {
            "Run benchmarks against their baselines.",
            "Fencegate and a baseline built from its raw components run in alternating blocks, and the"
                    + " ratio is reported."
        },
        footer = {
            "",
            "Without RIG, all benchmarks run. Ctrl-C stops after the current block and prints the" + " results so far.",
            "Exit codes: 0 measured, whether the goals were met or not; 2 invalid usage;"
                    + " 4 a measurement failed or a response was wrong; 130 stopped by Ctrl-C."
        })
final class BenchCommand implements Callable<Integer> {
    private static final DateTimeFormatter FOLDER_TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd-HHmm");
    private static final int DISK_SECONDS_MAX = 86_400;

    private final Terminal terminal;
    private final List<Benchmark> benchmarks;
    private final Interruption interruption;

    @Mixin
    private RunOptions options;

    @Parameters(
            arity = "0..*",
            paramLabel = "RIG",
            description = "Benchmarks to run; see --list. logs stands for every logs-*.")
    private List<String> names = List.of();

    @Option(names = "--list", description = "List the benchmarks and what each measures.")
    private boolean isList;

    @Option(
            names = "--smoke",
            description = "Run each benchmark briefly to check that it works. The figures are not meaningful.")
    private boolean isSmoke;

    @Option(
            names = "--full",
            description = "Run long enough for publishable figures. Saves them in a dated directory under"
                    + " benchmarks/results unless --results is given.")
    private boolean isFull;

    @Option(
            names = "--disk-seconds",
            paramLabel = "N",
            description = "Duration of logs-disk in seconds (default: 30; with --full, 3600).")
    private Integer diskSeconds;

    @Mixin
    private IdleOptions idle;

    BenchCommand(final Terminal terminal, final List<Benchmark> benchmarks, final Interruption interruption) {
        this.terminal = terminal;
        this.benchmarks = benchmarks;
        this.interruption = interruption;
    }

    @Override
    public Integer call() throws IOException {
        final List<Benchmark> chosen = chosen();
        if (isList) {
            benchmarks.forEach(benchmark -> terminal.print(
                    String.format("%-12s %-8s %s", benchmark.name(), String.join(" ", benchmark.goals()), benchmark.description())));
            return ExitCode.DONE.code();
        }
        if (isSmoke && isFull) {
            throw options.wrong("--smoke and --full cannot be combined");
        }
        if (diskSeconds != null) {
            options.check("--disk-seconds", diskSeconds, 1, DISK_SECONDS_MAX);
        }
        final Effort effort = isSmoke ? Effort.SMOKE : isFull ? Effort.FULL : Effort.QUICK;
        final Report report = options.begin(
                "Table of goals, effort=" + effort.name().toLowerCase(Locale.ROOT),
                terminal,
                interruption,
                isFull ? dated() : null);
        for (final Benchmark benchmark : chosen) {
            report.measure(
                    benchmark.name(),
                    effort,
                    idle.idling(report.cores()),
                    (diskSeconds != null && benchmark instanceof DiskUseBenchmark disk ? disk.lasting(diskSeconds) : benchmark)::run,
                    (outcome, reason) -> broken(benchmark, outcome, reason));
        }
        return report.show();
    }

    private List<Benchmark> chosen() {
        final List<Benchmark> chosen = new ArrayList<>();
        for (final String name : names) {
            final List<Benchmark> named = benchmarks.stream()
                    .filter(benchmark -> benchmark.name().equals(name) || benchmark.name().startsWith(name + "-"))
                    .toList();
            if (named.isEmpty()) {
                throw options.wrong("no such benchmark: " + name + "; choose one of: "
                        + benchmarks.stream().map(Benchmark::name).collect(Collectors.joining(", ")));
            }
            chosen.addAll(named);
        }
        return chosen.isEmpty() ? benchmarks : chosen;
    }

    private static Path dated() {
        return Path.of(System.getProperty("fencegate.home", "."), "benchmarks", "results")
                .resolve(LocalDateTime.now(ZoneOffset.UTC).format(FOLDER_TIME) + "-jdk"
                        + Runtime.version().feature());
    }

    private static List<Measure> broken(final Benchmark benchmark, final Outcome outcome, final String reason) {
        final List<String> ids = benchmark.goals().isEmpty() ? List.of("") : benchmark.goals();
        return ids.stream()
                .map(id -> new Measure(id, benchmark.description(), Goal.reported(), outcome, List.of(), List.of(reason)))
                .toList();
    }
}
