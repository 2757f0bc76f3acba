package io.fencegate.benchmarks.logs;

import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.peers.DurabilityClass;
import io.fencegate.benchmarks.peers.PeerSystem;
import io.fencegate.benchmarks.peers.client.LoadProcess;
import io.fencegate.benchmarks.peers.load.LogLoad;
import io.fencegate.benchmarks.peers.server.FencegateServer;
import io.fencegate.benchmarks.run.Rounds;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.run.Transport;
import io.fencegate.benchmarks.testbed.Testbed;
import io.fencegate.harness.Paired;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;

/**
 * One measure against Redis, with a row for each system. A block of Redis alternates with one block of every system.
 *
 * @param what the start of each row's title
 * @param ipc the goal over IPC
 * @param udp the goal over UDP
 * @param unit of a block's value
 */
record RedisComparison(String what, Goal ipc, Goal udp, String unit) {

    /** A Java API over a transport. */
    record LogClient(Transport transport, String api) {
        @Override
        public String toString() {
            return transport.name() + ", " + api;
        }
    }

    /** Returns why Redis cannot be measured, or null. */
    static String missing(final Testbed testbed) {
        return redis(testbed).missing(testbed.installation());
    }

    /** Starts Redis and its client's process, and opens an empty stream. */
    static LoadProcess startRedis(final Testbed testbed) throws IOException {
        final LoadProcess load =
                redis(testbed).start(testbed, DurabilityClass.PAGE_CACHE, 1).load();
        load.call("log");
        return load;
    }

    private static PeerSystem redis(final Testbed testbed) {
        return PeerSystem.redis(testbed.installation().programs());
    }

    /**
     * Opens a log with each API over each transport. Writer and reader are separate clients.
     *
     * @param names gives the resource for a client's name
     */
    static Map<LogClient, LogLoad> openLogs(
            final Testbed testbed, final FencegateServer server, final UnaryOperator<String> names) {
        final Map<LogClient, LogLoad> loads = new LinkedHashMap<>();
        for (final Transport transport : Transport.values()) {
            final PollingLog polling = new PollingLog(
                    testbed.client(server, transport),
                    testbed.client(server, transport),
                    names.apply("polling-" + transport));
            loads.put(new LogClient(transport, "polling client"), testbed.add(new LogLoad(polling)));
            final ConnectionLog shared = new ConnectionLog(
                    testbed.connect(server, transport),
                    testbed.connect(server, transport),
                    names.apply("shared-" + transport));
            loads.put(new LogClient(transport, "FencegateConnection"), testbed.add(new LogLoad(shared)));
        }
        return loads;
    }

    List<Measure> measure(
            final Run run,
            final Map<LogClient, LogLoad> loads,
            final Rounds.Turn<LogLoad, Double> ours,
            final Callable<Double> redis)
            throws Exception {
        run.reportProgress(what);
        final Callable<List<Double>> round = () -> {
            final List<Double> values = new ArrayList<>();
            for (final LogLoad load : loads.values()) {
                values.add(ours.measure(load));
            }
            return values;
        };
        final Paired<List<Double>> pairs =
                LogBenchmark.rounds(run).compare(round, () -> Collections.nCopies(loads.size(), redis.call()));
        final List<Measure> rows = new ArrayList<>();
        for (final LogClient subject : loads.keySet()) {
            final int index = rows.size();
            rows.add(Measure.ratio(
                    "",
                    what + ", " + subject,
                    subject.transport() == Transport.IPC ? ipc : udp,
                    pairs,
                    values -> values.get(index),
                    new Measure.Names("Fencegate", "Redis"),
                    unit));
        }
        return rows;
    }
}
