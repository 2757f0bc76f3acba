package io.fencegate.benchmarks.steps;

import io.fencegate.benchmarks.measure.Figure;
import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.run.Benchmark;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.run.Transport;
import io.fencegate.benchmarks.testbed.Installation;
import io.fencegate.benchmarks.testbed.Testbed;
import java.util.List;

/** The heap use of locks in the thread-safe API. {@link LockMemory} measures it, against a server in another process. */
public final class LockMemoryBenchmark implements Benchmark {
    private static final Goal GOAL = Goal.atMost(2048);
    private static final String CYCLE = "allocation per lock, write and unlock, on all threads";
    private static final String IDLE = "heap per idle held lock";

    /** By default a full collection leaves some garbage in place, which would count as heap in use. */
    private static final List<String> FLAGS = List.of("-Xmx512m", "-XX:+UseSerialGC", "-XX:MarkSweepDeadRatio=0");

    private final Installation installation;

    public LockMemoryBenchmark(final Installation installation) {
        this.installation = installation;
    }

    @Override
    public List<Measure> run(final Run run) throws Exception {
        final int locks = run.byEffort(1_000, 10_000, 50_000);
        final int cycles = locks / 5;
        final String line;
        run.reportProgress(String.format("%,d lock cycles, then %,d held locks", cycles, locks));
        try (Testbed testbed = new Testbed(installation, run)) {
            // Not the local URL, with which the client reads a file every second: that would count as allocation.
            final String url =
                    testbed.startServer(Testbed.DEFAULT_PROFILE, false).url(Transport.IPC);
            final List<String> arguments = List.of(url, Integer.toString(cycles), Integer.toString(locks));
            line = ChildJvm.lineOf(FLAGS, LockMemory.class, arguments, run);
        }
        if (line == null) {
            return List.of(
                    Measure.skipped("P11", CYCLE, GOAL, "stopped"), Measure.skipped("P11", IDLE, GOAL, "stopped"));
        }
        final String[] values = line.split(" ");
        return List.of(
                row(CYCLE, values[0]).withNote("mean of cycles=" + cycles + ", after as many for warm-up"),
                row(IDLE, values[1]).withNote("in use after a collection, with locks=" + locks));
    }

    private static Measure row(final String what, final String bytes) {
        return Measure.value("P11", what, GOAL, new Figure("client", Math.rint(Double.parseDouble(bytes)), "B"));
    }
}
