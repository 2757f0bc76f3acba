package io.fencegate.benchmarks.peers.fleet;

import io.fencegate.benchmarks.peers.client.LoadProcess;
import io.fencegate.benchmarks.peers.load.FleetLoad;
import io.fencegate.benchmarks.peers.server.Programs;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.testbed.Testbed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/** The process in which the clients of one step run, under a {@link FleetLoad}. One call at a time. */
final class ClientGroup implements AutoCloseable {
    private static final int BATCH = 500;

    private final FleetStep step;
    private final Run run;
    private final FleetResults results;
    private final LoadProcess load;

    ClientGroup(
            final FleetStep step,
            final FleetCluster cluster,
            final Testbed testbed,
            final Run run,
            final FleetResults results)
            throws IOException {
        this.step = step;
        this.run = run;
        this.results = results;
        final Path directory = Files.createTempDirectory(testbed.scratch().directory(), step.kind() + "-");
        load = testbed.add(new LoadProcess(Programs.withFlags(cluster.clients(step.kind()), "-Xmx8g"), directory));
        call("connect 0");
        results.print(step + ": clients have pid=" + load.handle().pid());
    }

    LoadProcess load() {
        return load;
    }

    /** Connects more clients, and returns the seconds that it took. */
    double connect(final int count) throws IOException {
        final long startNs = System.nanoTime();
        for (int left = count; left > 0; left -= BATCH) {
            call("connect " + Math.min(BATCH, left));
            results.print(step + ": connected=" + Math.min(count, count - left + BATCH));
        }
        return FleetResults.secondsSince(startNs);
    }

    /**
     * Runs a command, prints the clients' errors, and returns its figure.
     *
     * @throws IOException if clients did not finish in time
     * @throws CancellationException after Ctrl-C
     */
    long call(final String command) throws IOException {
        if (run.isStopped()) {
            throw new CancellationException();
        }
        final List<String> fields = List.of(load.call(command).split("\t"));
        fields.stream().skip(2).forEach(error -> results.print(step + ": error " + error));
        if (!fields.get(1).equals("0")) {
            throw new IOException("clients of " + step + " did not finish: command=" + command + " unfinished="
                    + fields.get(1) + " lost=" + fields.get(0));
        }
        return Long.parseLong(fields.get(0));
    }

    /** Starts {@link #call} on another thread. */
    Future<Long> start(final String command) {
        final FutureTask<Long> result = new FutureTask<>(() -> call(command));
        final Thread thread = new Thread(result, "fleet-command");
        thread.setDaemon(true);
        thread.start();
        return result;
    }

    @Override
    public void close() {
        load.close();
    }

    @Override
    public String toString() {
        return step.toString();
    }
}
