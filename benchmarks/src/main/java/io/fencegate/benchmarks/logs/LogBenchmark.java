package io.fencegate.benchmarks.logs;

import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.peers.load.LogLoad;
import io.fencegate.benchmarks.peers.server.FencegateServer;
import io.fencegate.benchmarks.run.Benchmark;
import io.fencegate.benchmarks.run.Rounds;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.run.Transport;
import io.fencegate.benchmarks.testbed.Installation;
import io.fencegate.benchmarks.testbed.Testbed;
import io.fencegate.client.FencegateClient;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** What the benchmarks of logs share: their sizes, and a {@link Testbed} for each run. */
public abstract class LogBenchmark implements Benchmark {
    /** Writes per second: back to back, and a rate at which every thread sleeps between two writes. */
    static final List<Integer> RATES = List.of(0, 200);

    @Override
    public final List<Measure> run(final Run run) throws Exception {
        try (Testbed testbed = new Testbed(Installation.ofCheckout(), run)) {
            return measure(run, testbed);
        }
    }

    abstract List<Measure> measure(Run run, Testbed testbed) throws Exception;

    /** Starts a server with the default profile, and settings of the form {@code name=value}. */
    static FencegateServer startServer(final Testbed testbed, final String... settings) throws IOException {
        return testbed.startServer(Testbed.DEFAULT_PROFILE, false, settings);
    }

    /** Opens a log with the polling client over IPC. */
    static LogLoad openLog(final Testbed testbed, final FencegateServer server, final String name) {
        final FencegateClient client = testbed.client(server, Transport.IPC);
        return testbed.add(new LogLoad(new PollingLog(client, client, name)));
    }

    static Rounds rounds(final Run run) {
        return run.rounds(run.byEffort(0, 2, 5), run.byEffort(1, 10, 20));
    }

    static long blockNs(final Run run) {
        return TimeUnit.MILLISECONDS.toNanos(run.byEffort(20, 200, 1_000));
    }

    /** Returns the number of records of a long history. */
    static int history(final Run run) {
        return run.byEffort(10_000, 10_000_000, 10_000_000);
    }

    static String describeRate(final int rate) {
        return rate == 0 ? "back to back" : rate + "/s";
    }
}
