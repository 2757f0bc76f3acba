package io.fencegate.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.app.cli.Failures;
import io.fencegate.app.output.Terminal;
import io.fencegate.benchmarks.driver.WrongResponseException;
import io.fencegate.benchmarks.measure.Figure;
import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.run.Benchmark;
import io.fencegate.harness.Spread;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** {@code bench} with benchmarks that measure nothing: what it makes of their rows. */
class BenchCommandTest {
    private static final Measure SLOW =
            Measure.value("P1", "slow", Goal.atMost(1), new Figure("ratio", new Spread(2, 2, 2), ""));

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final List<String> order = new ArrayList<>();
    private final Interruption interruption = new Interruption();

    @Test
    void aGoalThatIsNotMetIsAResult() {
        assertEquals(0, bench(benchmark("first", "P1", run -> List.of(SLOW))));
        assertTrue(out().contains("not met"), out());
    }

    @Test
    void runsWhatWasChosenInThatOrder() {
        final NamedBenchmark one = benchmark("one", "P1", run -> List.of(SLOW));
        final NamedBenchmark two = benchmark("two", "P2", run -> List.of(SLOW));
        assertEquals(0, bench(List.of(one, two), "two", "one"));
        assertEquals(List.of("two", "one"), order);
    }

    @Test
    void aBenchmarkThatBreaksIsKeptAsFailedAndTheOthersAreMeasured(@TempDir final Path directory) throws IOException {
        final NamedBenchmark broken = benchmark("broken", "P9", run -> {
            throw new IOException("no space left on device");
        });
        final NamedBenchmark wrong = benchmark("wrong", "P10", run -> {
            throw new WrongResponseException("number=3 first=4");
        });
        final Path kept = directory.resolve("kept");
        assertEquals(
                4,
                bench(
                        List.of(broken, wrong, benchmark("good", "P1", run -> List.of(SLOW))),
                        "--results",
                        kept.toString()));
        assertEquals(List.of("broken", "wrong", "good"), order);
        final String table = Files.readString(kept.resolve("table.md"));
        assertTrue(table.contains("| P9 |") && table.contains("no space left on device"), table);
        assertTrue(table.contains("| P10 |") && table.contains("wrong response: number=3 first=4"), table);
        assertTrue(table.contains("| P1 |"), table);
    }

    @Test
    void whatWasMeasuredBeforeCtrlCIsShownAndMarked() {
        final NamedBenchmark stopped = benchmark("stopped", "P1", run -> {
            interruption.stop();
            return run.isStopped() ? List.of(SLOW.partial("stopped after blocks=1 of 12")) : List.of(SLOW);
        });
        assertEquals(130, bench(List.of(stopped, benchmark("never", "P2", run -> List.of(SLOW)))));
        assertEquals(List.of("stopped"), order);
        assertTrue(out().contains("partial") && out().contains("stopped after blocks=1 of 12"), out());
        assertTrue(out().contains("skipped") && out().contains("stopped before it began"), out());
    }

    @Test
    void programsGetARowALine() {
        assertEquals(0, bench(List.of(benchmark("first", "P1", run -> List.of(SLOW, SLOW))), "--json"));
        assertEquals(2, out().lines().count(), out());
        assertTrue(out().lines()
                .allMatch(line -> line.startsWith("{\"id\":\"P1\"") && line.contains("\"environment\":{")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"nothing", "--smoke --full", "--nothing"})
    void wrongUsageIsOneSentenceAndExitCodeTwo(final String words) {
        assertEquals(2, bench(List.of(benchmark("first", "P1", run -> List.of(SLOW))), words.split(" ")));
        assertEquals(1, err().lines().count(), err());
        assertEquals(List.of(), order);
    }

    @Test
    void aFolderThatHoldsSomethingIsRefusedBeforeAnythingIsMeasured(@TempDir final Path folder) throws IOException {
        Files.writeString(folder.resolve("older.md"), "kept");
        assertEquals(2, bench(List.of(benchmark("first", "P1", run -> List.of(SLOW))), "--results", folder.toString()));
        assertEquals(List.of(), order);
    }

    @Test
    void everyBenchmarkIsNamedOnceAndNoBenchmarkIsNamedAsACommand() {
        final Set<String> words = new HashSet<>(Bench.commandLine(terminal())
                .getSubcommands()
                .get("bench")
                .getSubcommands()
                .keySet());
        Catalog.all(0).forEach(benchmark -> assertTrue(words.add(benchmark.name()), benchmark.name()));
    }

    /** A benchmark of one goal that records when it runs. */
    private NamedBenchmark benchmark(final String name, final String goal, final Benchmark benchmark) {
        return new NamedBenchmark(name, List.of(goal), "what " + name + " measures", run -> {
            order.add(name);
            return benchmark.run(run);
        });
    }

    private int bench(final NamedBenchmark benchmark) {
        return bench(List.of(benchmark));
    }

    private int bench(final List<NamedBenchmark> benchmarks, final String... words) {
        final Failures failures = new Failures(terminal());
        return new CommandLine(new BenchCommand(terminal(), diskSeconds -> benchmarks, interruption))
                .setParameterExceptionHandler(failures)
                .setExecutionExceptionHandler(failures)
                .execute(words);
    }

    private Terminal terminal() {
        return new Terminal(
                InputStream.nullInputStream(),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                Map.of());
    }

    private String out() {
        return out.toString(StandardCharsets.UTF_8);
    }

    private String err() {
        return err.toString(StandardCharsets.UTF_8);
    }
}
