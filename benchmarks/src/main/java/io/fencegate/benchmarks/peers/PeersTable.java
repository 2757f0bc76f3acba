package io.fencegate.benchmarks.peers;

import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.peers.client.MeasuredSystem.Sample;
import io.fencegate.benchmarks.peers.load.Block;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.harness.Paired;
import io.fencegate.harness.Spread;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The report of {@code bench peers}: one table for each peer and workload. One thread. */
final class PeersTable {
    private static final String HEAD = """
            | system | p50 µs | p99 µs | per second | server CPU | client CPU | %s, Fencegate / peer |
            |---|---:|---:|---:|---:|---:|---:|
            """;

    /** The method of the comparison with one server each. */
    static final String SINGLE = """
            Every server and every load is a process of its own. Each client is a thread that makes blocking calls, back to
            back or, at a stated rate, with a sleep between them; a call is timed from when it is made. Latencies and rates
            are medians of blocks that took turns. A ratio is the median (min to max) of the ratios within a round. CPU is
            the mean, in percent of one core. Each system refused a stale write, or a second lock holder, before and after.

            What is unlike:
            - **Fencegate**: `up --nodes 1` with the named profile, not replicated; checks the token of every write and
              keeps a record of each. UDP clients have their own media driver. IPC clients use the server's, through which
              their lease commands travel over UDP. A spinning server is stopped (SIGSTOP) while others are measured.
            """;

    /** The method of the comparison with three members each. */
    static final String REPLICATED = """
            Every system has three members on this machine, and syncs a write on a majority before it is acknowledged. Every
            member and every load is a process of its own, and clients connect to the leader. A blocking writer sends back to
            back or at a stated rate. A pipelined writer keeps a window of writes to one resource pending on one connection.
            Latencies and rates are medians of alternating blocks. A ratio is the median (min to max) of the ratios within a
            round. CPU is the mean, in percent of one core, summed over the members. Except for the echoing cluster, each
            system refused a stale write before and after.

            What is unlike:
            - **Fencegate**: `gateway --node I` with the default profile, over UDP, without seals or login; checks the token
              of every write and keeps a record of each, in its Raft log and in each member's journal.
            """;

    private final String method;
    private final StringBuilder tables = new StringBuilder();
    private final Map<String, String> unlike = new LinkedHashMap<>();
    private final List<String> skipped = new ArrayList<>();

    PeersTable(final String method) {
        this.method = method;
    }

    void add(final PeerLine line) {
        final boolean isPipelined = line.workload().isPipelined();
        tables.append("### " + line.title() + ": " + line.what() + "\n")
                .append(HEAD.formatted(isPipelined ? "per second" : "p50"));
        tables.append(row(line.title() + " " + line.version(), line.peer(), ""));
        for (final PeerLine.Series ours : line.ours()) {
            tables.append(row(
                    ours.title(),
                    ours,
                    ratio(line.peer().blocks(), ours.blocks(), isPipelined ? Block::rate : Block::p50Us)));
        }
        tables.append('\n');
        unlike.putIfAbsent(line.title(), line.unlike());
    }

    /** A peer that is not in the table, and why. */
    void skip(final String title, final String reason) {
        skipped.add("- **" + title + "** is not measured: " + reason);
    }

    /** Notes a comparison that failed, and returns its row. */
    Measure fail(final String what, final Exception failure) {
        final String reason = Run.reasonOf(failure);
        skipped.add("- **" + what + "** FAILED: " + reason);
        return Measure.failed("", what, Goal.reported(), reason);
    }

    private static String row(final String title, final PeerLine.Series series, final String ratio) {
        final List<Block> blocks = series.blocks();
        return Stream.of(
                        title,
                        absolute(blocks, Block::p50Us),
                        absolute(blocks, Block::p99Us),
                        absolute(blocks, Block::rate),
                        series.cpuPercent(Sample::serverCores) + " %",
                        series.cpuPercent(Sample::clientCores) + " %",
                        ratio)
                .collect(Collectors.joining(" | ", "| ", " |\n"));
    }

    private static String absolute(final List<Block> blocks, final ToDoubleFunction<Block> value) {
        return number(Spread.of(blocks, value).median());
    }

    private static String ratio(final List<Block> peer, final List<Block> ours, final ToDoubleFunction<Block> value) {
        final Spread spread = new Paired<>(ours, peer, ours.size()).ratio(value);
        return number(spread.median()) + " (" + number(spread.min()) + " to " + number(spread.max()) + ")";
    }

    /** Formats three significant digits. */
    static String number(final double value) {
        return String.format(
                Locale.ROOT, value >= 100 ? "%,.0f" : value >= 10 ? "%.1f" : value >= 1 ? "%.2f" : "%.3f", value);
    }

    /** Returns the tables, followed by the method and by what was not measured. */
    String markdown() {
        final StringBuilder text = new StringBuilder(tables);
        if (!unlike.isEmpty()) {
            text.append(method);
            unlike.forEach((title, what) -> text.append("- **")
                    .append(title)
                    .append("**: ")
                    .append(what)
                    .append(".\n"));
        }
        skipped.forEach(line -> text.append(line).append('\n'));
        return text.toString();
    }
}
