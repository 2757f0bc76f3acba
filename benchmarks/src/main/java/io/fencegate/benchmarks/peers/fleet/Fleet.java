package io.fencegate.benchmarks.peers.fleet;

import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.peers.load.FleetClient;
import io.fencegate.benchmarks.peers.server.ServerGroup;
import io.fencegate.benchmarks.peers.usage.ThreadUsage;
import io.fencegate.benchmarks.run.Run;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** The steps of clients that stay connected: what they cost while idle, and whether they keep their locks. One thread. */
final class Fleet {
    /** A lease that nobody renews has ended by then. */
    private static final long EXPIRY_NS = TimeUnit.MILLISECONDS.toNanos(FleetClient.TTL_MS + 5_000);

    private static final int READY_LIMIT_S = 300;
    private static final int BASELINE_S = 5;
    private static final long POLL_MS = 500;

    private final List<ClientGroup> groups = new ArrayList<>();
    private final FleetCluster cluster;
    private final ServerGroup servers;
    private final Run run;
    private final FleetResults results;
    private int clients;
    private int kills;
    private Usage baseline;

    /** CPU use is in percent of a core, without the JIT compilers. */
    private record Usage(double serverCpu, double clientCpu, ServerMemory memory) {}

    Fleet(final FleetCluster cluster, final Run run, final FleetResults results) {
        this.cluster = cluster;
        this.run = run;
        this.results = results;
        servers = cluster.servers();
    }

    /** Waits until every server is ready, and returns the leaders. */
    List<Integer> awaitReady() throws IOException, InterruptedException {
        final long startNs = System.nanoTime();
        List<Integer> leaders = cluster.leaders();
        while (leaders.isEmpty()) {
            if (!servers.isAlive() || FleetResults.secondsSince(startNs) > READY_LIMIT_S) {
                throw new IOException("the servers did not get ready: running="
                        + servers.handles().stream().map(ProcessHandle::isAlive).toList());
            }
            sleepUntil(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(POLL_MS));
            leaders = cluster.leaders();
        }
        results.print("ready: leaders=" + leaders + " pids=" + servers.handles());
        return leaders;
    }

    /** With {@code needsBaseline}, the servers are first measured without clients, for {@link #idle}. */
    void connect(final ClientGroup group, final int count, final boolean needsBaseline) throws Exception {
        groups.add(group);
        if (needsBaseline && baseline == null) {
            baseline = measureUsage(BASELINE_S);
        }
        results.addRelative(group + ": connect and lock", group.connect(count), "s", 1.5);
        clients += count;
    }

    /** Runs a step that needs connected clients. */
    void run(final FleetStep step) throws Exception {
        if (step.kind() == FleetStep.Kind.IDLE) {
            idle(step.size());
            return;
        }
        for (int i = 0; i < step.size(); i++) {
            if (step.kind() == FleetStep.Kind.RESTART) {
                restartAll();
            } else {
                kill(step.kind() != FleetStep.Kind.KILL_FOLLOWER, step.kind() == FleetStep.Kind.FREEZE);
            }
        }
    }

    private void idle(final int seconds) throws Exception {
        final Usage usage = measureUsage(seconds);
        results.addRelative(groups + " idle: CPU added to servers", usage.serverCpu() - baseline.serverCpu(), "%", 1);
        results.addRelative(groups + " idle: CPU added to clients", usage.clientCpu() - baseline.clientCpu(), "%", 1);
        final double live = usage.memory().heapAndDirect() - baseline.memory().heapAndDirect();
        final double pss = usage.memory().pss() - baseline.memory().pss();
        results.add(groups + " idle: heap and direct memory a client", live / clients, "KiB", Goal.atMost(64));
        results.add(groups + " idle: PSS a client", pss / clients, "KiB", Goal.reported());
        results.addLost(groups + " idle: lost", countLost("confirm"));
    }

    /** The host stays down until every client has been served without it. Successive kills take the leaders in turn. */
    private void kill(final boolean isLeader, final boolean isSilent) throws Exception {
        final List<Integer> leaders = awaitReady();
        final int host = isLeader
                ? leaders.get(kills++ % leaders.size())
                : IntStream.range(0, ServerGroup.MEMBERS)
                        .filter(other -> !leaders.contains(other))
                        .min()
                        .orElseThrow();
        final String what = groups + (isLeader ? " leader" : " follower") + (isSilent ? " frozen: " : " killed: ");
        results.print("killing host " + host);
        final long killedNs = System.nanoTime();
        if (isSilent) {
            servers.suspend(host);
        } else {
            servers.kill(host);
        }
        long lost = countLost("write");
        if (lost == 0) {
            results.addRelative(what + "all have written", FleetResults.secondsSince(killedNs), "s", 1.5);
        }
        lost += countLost("confirm");
        results.print("starting host " + host);
        servers.kill(host);
        servers.restart(host);
        awaitReady();
        results.addLost(what + "lost", lost + countLostAfterTtl(killedNs));
    }

    private void restartAll() throws Exception {
        long stoppedNs = 0;
        for (int host = 0; host < ServerGroup.MEMBERS; host++) {
            results.print("restarting host " + host);
            servers.restart(host);
            stoppedNs = System.nanoTime();
            awaitReady();
        }
        results.addLost(groups + " all restarted: lost", countLostAfterTtl(stoppedNs));
    }

    /** Checks the locks, if there are any, after a step of other clients. */
    void checkAfter(final FleetStep step) throws Exception {
        if (!groups.isEmpty()) {
            results.addLost(groups + " beside " + step + ": lost", countLost("confirm"));
        }
    }

    private long countLostAfterTtl(final long faultNs) throws Exception {
        sleepUntil(faultNs + EXPIRY_NS);
        return countLost("write") + countLost("confirm");
    }

    private long countLost(final String command) throws Exception {
        final List<Future<Long>> calls =
                groups.stream().map(group -> group.start(command)).toList();
        long lost = 0;
        for (int i = 0; i < calls.size(); i++) {
            final long ofGroup = calls.get(i).get();
            results.print(groups.get(i) + ": " + command + " done, lost=" + ofGroup);
            lost += ofGroup;
        }
        return lost;
    }

    private Usage measureUsage(final int seconds) throws IOException, InterruptedException {
        final long startNs = System.nanoTime();
        final ThreadUsage.Meter ofServers = new ThreadUsage.Meter(servers.handles());
        final ThreadUsage.Meter ofClients = new ThreadUsage.Meter(
                groups.stream().map(group -> group.load().handle()).toList());
        sleepUntil(System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds));
        final double percentNs = (System.nanoTime() - startNs) / 100.0;
        final Usage usage = new Usage(
                ofServers.read().cpuNs() / percentNs,
                ofClients.read().cpuNs() / percentNs,
                ServerMemory.of(servers.handles()));
        results.print(String.format(
                Locale.ROOT,
                "clients=%d serverCpu=%.1f%% clientCpu=%.1f%% %s",
                clients,
                usage.serverCpu(),
                usage.clientCpu(),
                usage.memory()));
        return usage;
    }

    private void sleepUntil(final long endNs) throws InterruptedException {
        for (long leftNs = endNs - System.nanoTime(); leftNs > 0; leftNs = endNs - System.nanoTime()) {
            if (run.isStopped()) {
                throw new CancellationException();
            }
            TimeUnit.NANOSECONDS.sleep(Math.min(leftNs, TimeUnit.MILLISECONDS.toNanos(POLL_MS)));
        }
    }
}
