package io.fencegate.benchmarks.peers.fleet;

import io.fencegate.benchmarks.driver.Block;
import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.peers.fleet.client.JavaHolders;
import io.fencegate.benchmarks.peers.fleet.client.Workers;
import io.fencegate.benchmarks.peers.load.FleetClient;
import io.fencegate.benchmarks.peers.load.FleetLoad;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/** The steps that load Fencegate with clients of their own, which leave afterwards. One thread. */
record LoadSteps(FencegateHosts hosts, ClientGroup group, FleetResults results) {
    private static final String HAND_OVERS = "hand-over 4";
    private static final int CHURN_BLOCK_S = 10;
    private static final int MEMORY_INTERVAL_S = 60;
    private static final int ROUNDS = 10;
    private static final int BLOCK_MS = 500;
    private static final int WARM_UP_MS = 3_000;
    private static final long QUIET_PAUSE_MS = 5;

    void run(final FleetStep step) throws Exception {
        switch (step.kind()) {
            case ELECTION -> election(step.size());
            case SEMAPHORE -> semaphore(step.size());
            case CHURN -> churn(step.size());
            case BULK -> quietWrites(step.size(), "bulk " + BLOCK_MS, ROUNDS);
            case BURST -> quietWrites(1, "burst " + step.size(), 1);
            default -> throw new IllegalArgumentException("not a load: step=" + step);
        }
        group.call("close");
    }

    /** Two candidates are measured before and after the many, and the faster counts, because the JVMs get warmer. */
    private void election(final int candidates) throws IOException {
        group.connect(2);
        final long beforeNs = group.call(HAND_OVERS);
        group.connect(candidates - 2);
        final double manyNs = group.call(HAND_OVERS);
        results.add(group + ": hand-over, p50", manyNs / 1e6, "ms", Goal.reported());
        group.call("close");
        group.connect(2);
        final long twoNs = Math.min(beforeNs, group.call(HAND_OVERS));
        results.add(group + ": hand-over between two, p50", twoNs / 1e6, "ms", Goal.reported());
        results.add(group + ": hand-over against two", manyNs / twoNs, "", Goal.atMost(2));
    }

    private void semaphore(final int waiters) throws IOException {
        group.connect(Workers.PERMITS + waiters);
        group.call("slots " + WARM_UP_MS);
        group.call("plain " + WARM_UP_MS);
        for (int round = 0; round < ROUNDS; round++) {
            final double slotNs = group.call("slots " + 2 * BLOCK_MS);
            final double plainNs = group.call("plain " + 2 * BLOCK_MS);
            results.add(group + ": hand-over of a slot, p50", slotNs / 1e6, "ms", Goal.reported());
            results.add(group + ": hand-over of a plain lock, p50", plainNs / 1e6, "ms", Goal.reported());
            results.add(group + ": slot against plain lock", slotNs / plainNs, "", Goal.atMost(5));
        }
    }

    /** It ends early once most clients of a block fail. */
    private void churn(final int seconds) throws IOException {
        final List<ServerMemory> memory = new ArrayList<>();
        long failed = 0;
        double elapsedS = 0;
        for (int doneS = 0; doneS < seconds; ) {
            final int blockS = Math.min(CHURN_BLOCK_S, seconds - doneS);
            final long startNs = System.nanoTime();
            final long ofBlock = group.call("churn " + blockS);
            elapsedS += FleetResults.secondsSince(startNs);
            failed += ofBlock;
            doneS += blockS;
            results.print(group + ": clients=" + doneS * FleetLoad.CHURN_RATE + " failed=" + failed);
            if (ofBlock > blockS * FleetLoad.CHURN_RATE / 2) {
                throw new IOException("most short-lived clients fail: seconds=" + doneS);
            }
            if (memory.isEmpty() || doneS % MEMORY_INTERVAL_S == 0 || doneS == seconds) {
                memory.add(ServerMemory.of(hosts.servers().handles()));
                results.print(group + ": " + memory.getLast());
            }
        }
        final long growth = memory.getLast().heapAndDirect() - memory.get(0).heapAndDirect();
        results.add(group + ": refused or failed", failed, "clients", Goal.atMost(0));
        results.add(group + ": rate", seconds * FleetLoad.CHURN_RATE / elapsedS, "clients/s", Goal.reported());
        if (memory.size() > 1) {
            results.add(group + ": growth of heap and direct memory", growth, "KiB", Goal.reported());
        }
    }

    /** The quiet client is in this JVM, so that it shares only the proxy and the servers with the load. */
    private void quietWrites(final int loaders, final String load, final int rounds) throws Exception {
        group.connect(loaders);
        try (FleetClient quiet = new JavaHolders(hosts.urlOfOneProxy()).connect("quiet")) {
            medianMs(quiet, timer(WARM_UP_MS));
            for (int round = 0; round < rounds; round++) {
                final double aloneMs = medianMs(quiet, timer(BLOCK_MS));
                final Future<Long> calls = group.start(load);
                final double besideMs = medianMs(quiet, calls);
                results.add(group + ": successful calls of the load", calls.get(), "", Goal.reported());
                results.add(group + ": quiet write alone, p50", aloneMs, "ms", Goal.reported());
                results.add(group + ": quiet write beside it, p50", besideMs, "ms", Goal.reported());
                results.add(group + ": quiet write against alone", besideMs / aloneMs, "", Goal.atMost(10));
            }
        }
    }

    private static Future<Void> timer(final int millis) {
        return new CompletableFuture<Void>().completeOnTimeout(null, millis, TimeUnit.MILLISECONDS);
    }

    /** Each write is weighted by its share of the time, so that many quick ones do not hide a stall. */
    private static double medianMs(final FleetClient quiet, final Future<?> until) throws Exception {
        final Histogram times = Block.emptyHistogram();
        do {
            Thread.sleep(QUIET_PAUSE_MS);
            final long startNs = System.nanoTime();
            if (!quiet.write()) {
                throw new IOException("the quiet client lost its lock");
            }
            final long elapsedNs = System.nanoTime() - startNs;
            times.recordValueWithCount(elapsedNs, QUIET_PAUSE_MS + TimeUnit.NANOSECONDS.toMillis(elapsedNs));
        } while (!until.isDone());
        return times.getValueAtPercentile(50) / 1e6;
    }
}
