package io.fencegate.benchmarks.peers.jobs;

import io.fencegate.benchmarks.peers.client.MeasuredSystem;
import io.fencegate.benchmarks.peers.fleet.FencegateHosts;
import io.fencegate.benchmarks.peers.fleet.ZooKeeperHosts;
import io.fencegate.benchmarks.peers.server.Hosts;
import io.fencegate.benchmarks.peers.server.ServerGroup;
import io.fencegate.benchmarks.peers.usage.CpuShares;
import io.fencegate.benchmarks.peers.usage.GcLogs;
import io.fencegate.benchmarks.run.ProgramOutput;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.testbed.Build;
import io.fencegate.benchmarks.testbed.Installation;
import io.fencegate.benchmarks.testbed.Testbed;
import io.fencegate.harness.SelfSigned;
import io.fencegate.harness.SlowDisk;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** The running clusters of one start, and their clients. The testbed stops them. One thread. */
final class Clusters {
    private final List<Cluster> all = new ArrayList<>();
    private final List<Client> clients = new ArrayList<>();
    private final CpuShares shares = new CpuShares();
    private final Testbed testbed;
    private final Run run;
    private final ClusterSize size;
    private final Path logs;
    private final SelfSigned tls;
    private final SlowDisk disk;
    private final Hosts.Launch jvmLaunch;
    private final Hosts.Launch goLaunch;

    /** The servers of one system, on a testbed of their own. */
    record Cluster(String name, Hosts hosts, Testbed testbed) {
        List<ProcessHandle> servers() {
            return hosts.servers().handles();
        }
    }

    /** A load process, and the version that its servers report. */
    record Client(Cluster cluster, ClusterSize.Link link, MeasuredSystem system, String version) {}

    /** A client with a sync delay. */
    record Turn(Client client, Duration delay) {
        String system() {
            return client.cluster.name;
        }

        String title() {
            return client.link + (delay.isZero() ? "" : " with " + delay.toMillis() + " ms syncs");
        }
    }

    /** Starts the servers of one system. */
    @FunctionalInterface
    private interface Starter {
        Hosts start(Testbed own) throws IOException;
    }

    /** The processes' logs are kept in {@code logs}, unless that is null. */
    Clusters(final Testbed testbed, final Run run, final ClusterSize size, final Path logs) throws IOException {
        this.testbed = testbed;
        this.run = run;
        this.size = size;
        this.logs = logs;
        final Path directory = testbed.newDirectory();
        tls = SelfSigned.create(directory, "IP:127.0.0.1,DNS:localhost");
        disk = new SlowDisk(directory.resolve("sync-delay"));
        final List<String> jvmPrefix = new ArrayList<>(List.of("env"));
        final List<String> goPrefix = new ArrayList<>();
        if (size.delaysSyncs()) {
            final Path library = directory.resolve("sync-delay.so");
            final Path wrapper = directory.resolve("sync-delay-exec");
            ProgramOutput.of(new ProcessBuilder(SlowDisk.compileLibrary(Installation.home(), library)))
                    .checked("cc");
            ProgramOutput.of(new ProcessBuilder(SlowDisk.compileWrapper(Installation.home(), wrapper)))
                    .checked("cc");
            jvmPrefix.addAll(disk.environment(library));
            goPrefix.addAll(disk.prefix(wrapper));
        }
        jvmLaunch = new Hosts.Launch(jvmPrefix, GcLogs.JVM_FLAG);
        goLaunch = new Hosts.Launch(goPrefix, "");
    }

    /** Starts one cluster after the other. The peers are first, because they use the least CPU when idle. */
    void start(final List<String> peers) throws IOException {
        if (peers.contains("zookeeper")) {
            start(ClusterResults.ZOOKEEPER, own -> new ZooKeeperHosts(own, tls, jvmLaunch));
        }
        if (peers.contains("etcd")) {
            start("etcd", own -> new EtcdHosts(own, tls, goLaunch));
        }
        final List<Build> builds = new ArrayList<>(List.of(Build.own(testbed.installation())));
        builds.addAll(size.jobs().otherBuilds());
        for (final Build build : builds) {
            final Path sharedMemory = testbed.add(run.buffers()).directory().toAbsolutePath();
            start(build.name(), own -> new FencegateHosts(own, build, tls, sharedMemory, jvmLaunch));
        }
    }

    private void start(final String name, final Starter starter) throws IOException {
        if (run.isStopped()) {
            return;
        }
        run.reportProgress("starting " + name);
        final Testbed own = testbed.add(new Testbed(testbed.installation(), run));
        if (logs != null) {
            own.keepLogs(logs.resolve(name.toLowerCase(Locale.ROOT).replace(' ', '-')));
        }
        shares.favour(List.of());
        final Cluster cluster = new Cluster(name, starter.start(own), own);
        if (logs == null) {
            // Only a flight recording needs an orderly shutdown, which takes time.
            own.<Closeable>add(() -> IntStream.range(0, ServerGroup.MEMBERS).forEach(cluster.hosts.servers()::kill));
        }
        all.add(cluster);
        shares.add(cluster.servers());
    }

    List<Cluster> all() {
        return all;
    }

    CpuShares shares() {
        return shares;
    }

    /** Returns a client of each cluster for each link. The first call starts them. */
    List<Client> clients() throws IOException {
        if (clients.isEmpty()) {
            final List<Client> started = new ArrayList<>();
            for (final ClusterSize.Link link : size.links()) {
                for (final Cluster cluster : all) {
                    started.add(startClient(cluster, link));
                }
            }
            clients.addAll(started);
        }
        return clients;
    }

    private Client startClient(final Cluster cluster, final ClusterSize.Link link) throws IOException {
        final List<String> command = cluster.hosts.load(link == ClusterSize.Link.TLS);
        final MeasuredSystem system =
                new MeasuredSystem(cluster.name, cluster.servers(), cluster.testbed.startLoads(command, 1));
        final String version = system.load().call("version");
        shares.add(List.of(system.load().handle()));
        return new Client(cluster, link, system, version);
    }

    /** Returns the turns of a round. Those that a row compares are neighbours. */
    List<Turn> turns() throws IOException {
        final List<Turn> turns = new ArrayList<>();
        for (final Duration delay : size.syncDelays()) {
            clients().forEach(client -> turns.add(new Turn(client, delay)));
        }
        return turns;
    }

    /** Gives a client and its cluster priority, and sets the delay. */
    void begin(final Turn turn) throws IOException {
        shares.favour(turn.client.system.processes());
        disk.set(turn.delay);
    }

    /** Ends the current turn, and sends every client a command that is not measured. */
    void callAll(final String command) throws IOException {
        shares.reset();
        disk.set(Duration.ZERO);
        for (final Client client : clients()) {
            try {
                client.system.load().call(command);
            } catch (final IOException failure) {
                throw new IOException(client.cluster.name + " " + client.link + ": " + failure.getMessage(), failure);
            }
        }
    }
}
