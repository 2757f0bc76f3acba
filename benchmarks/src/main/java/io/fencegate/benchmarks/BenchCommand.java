package io.fencegate.benchmarks;

import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.output.Terminal;
import io.fencegate.benchmarks.run.Effort;
import io.fencegate.benchmarks.testbed.Installation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code bench}: runs the chosen benchmarks of the catalog, and prints the report. */
@Command(
        name = "bench",
        description = {
            "Run benchmarks against their baselines.",
            "Fencegate and a baseline built from its raw components run in alternating blocks, and the"
                    + " ratio is reported."
        },
        footer = {
            "",
            "Without NAME, all benchmarks run. Ctrl-C stops after the current block and prints the"
                    + " results so far.",
            "Exit codes: 0 measured, whether the goals were met or not; 2 invalid usage;"
                    + " 4 a measurement failed or a response was wrong; 130 stopped by Ctrl-C."
        })
final class BenchCommand implements Callable<Integer> {
    private static final DateTimeFormatter FOLDER_TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd-HHmm");
    private static final int DISK_SECONDS_MAX = 86_400;

    private final Terminal terminal;
    private final IntFunction<List<NamedBenchmark>> catalog;

    @Mixin
    private final RunOptions options;

    @Parameters(
            arity = "0..*",
            paramLabel = "NAME",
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

    /** The catalog lists the benchmarks for a value of {@code --disk-seconds}, or for 0 without that option. */
    BenchCommand(
            final Terminal terminal, final IntFunction<List<NamedBenchmark>> catalog, final Interruption interruption) {
        this.terminal = terminal;
        this.catalog = catalog;
        options = new RunOptions(terminal, interruption);
    }

    @Override
    public Integer call() throws IOException {
        final List<NamedBenchmark> benchmarks = catalog.apply(diskSeconds == null ? 0 : diskSeconds);
        final List<NamedBenchmark> chosen = chosen(benchmarks);
        if (isList) {
            benchmarks.forEach(benchmark -> terminal.print(String.format(
                    "%-12s %-8s %s", benchmark.name(), String.join(" ", benchmark.goals()), benchmark.description())));
            return ExitCode.DONE.code();
        }
        if (isSmoke && isFull) {
            throw options.wrong("--smoke and --full cannot be combined");
        }
        if (diskSeconds != null) {
            options.check("--disk-seconds", diskSeconds, 1, DISK_SECONDS_MAX);
        }
        final Effort effort = isSmoke ? Effort.SMOKE : isFull ? Effort.FULL : Effort.QUICK;

        final Runner runner = options.begin(
                "Table of goals, effort=" + effort.name().toLowerCase(Locale.ROOT), isFull ? dated() : null);
        chosen.forEach(benchmark -> runner.run(benchmark, effort));
        return runner.finish();
    }

    private List<NamedBenchmark> chosen(final List<NamedBenchmark> benchmarks) {
        final List<NamedBenchmark> chosen = new ArrayList<>();
        for (final String name : names) {
            final List<NamedBenchmark> named = benchmarks.stream()
                    .filter(benchmark ->
                            benchmark.name().equals(name) || benchmark.name().startsWith(name + "-"))
                    .toList();
            if (named.isEmpty()) {
                throw options.wrong("no such benchmark: " + name + "; choose one of: "
                        + benchmarks.stream().map(NamedBenchmark::name).collect(Collectors.joining(", ")));
            }
            chosen.addAll(named);
        }
        return chosen.isEmpty() ? benchmarks : chosen;
    }

    private static Path dated() {
        return Installation.home()
                .resolve("benchmarks/results")
                .resolve(LocalDateTime.now(ZoneOffset.UTC).format(FOLDER_TIME) + "-jdk"
                        + Runtime.version().feature());
    }
}
