package io.fencegate.benchmarks.proxy;

import io.fencegate.benchmarks.driver.Block;
import io.fencegate.benchmarks.driver.WrongResponseException;
import io.fencegate.benchmarks.run.ProgramOutput;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/** Runs blocks of {@code redis-benchmark} that repeat one command at one server. One thread. */
final class RedisBenchmark {
    private static final double RATE_FIRST = 2_000;

    private final List<String> options;
    private final List<String> command;
    private final int window;
    private double rate = RATE_FIRST;

    /**
     * How a server is loaded.
     *
     * @param connections their number
     * @param depth the commands that each sends before it waits for their replies
     */
    record Load(int connections, int depth) {}

    RedisBenchmark(final Path program, final Load load, final int port, final List<String> command) {
        this.command = command;
        window = load.connections * load.depth;
        options = Stream.of(program, "-h", "127.0.0.1", "-p", port, "-c", load.connections, "-P", load.depth, "--csv")
                .map(Object::toString)
                .toList();
    }

    /** Sends as many commands as the last block's rate allows in that time. The histogram holds only their median. */
    Block block(final long durationNs) throws IOException {
        // With a multiple of the depth, the program sends exactly this many.
        final long requests = Math.max(1, Math.round(rate * durationNs / 1e9 / window)) * window;
        final List<String> words = Stream.of(options, List.of("-n", Long.toString(requests)), command)
                .flatMap(List::stream)
                .toList();
        final ProgramOutput output = ProgramOutput.of(new ProcessBuilder(words));
        final Block block = parse(output.exitCode(), output.text(), requests);
        rate = Math.min(block.rate(), 10 * rate);
        return block;
    }

    /** Reads the program's CSV output. It reports an error reply on a line of its own, and then exits with 1. */
    static Block parse(final int exitCode, final String output, final long requests) {
        final List<String> lines = output.lines().toList();
        if (exitCode != 0 || lines.size() < 2 || output.contains("Error from server")) {
            throw new WrongResponseException("redis-benchmark failed: exitCode=" + exitCode + " output=" + lines);
        }
        final List<String> names = fields(lines.get(lines.size() - 2));
        final List<String> values = fields(lines.getLast());
        if (!names.contains("p50_latency_ms")) {
            throw new IllegalStateException("redis-benchmark reports no p50; version 6.2 or newer is needed");
        }
        final double rate = Double.parseDouble(values.get(names.indexOf("rps")));
        final double p50Ms = Double.parseDouble(values.get(names.indexOf("p50_latency_ms")));
        final Histogram histogram = Block.emptyHistogram();
        histogram.recordValueWithCount(Math.round(p50Ms * 1e6), requests);
        return new Block(Math.round(requests / rate * 1e9), histogram);
    }

    private static List<String> fields(final String line) {
        return List.of(line.replace("\"", "").split(","));
    }
}
