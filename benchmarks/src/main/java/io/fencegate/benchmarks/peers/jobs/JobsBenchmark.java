package io.fencegate.benchmarks.peers.jobs;

import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.peers.PeerSystem;
import io.fencegate.benchmarks.peers.client.MeasuredSystem;
import io.fencegate.benchmarks.peers.server.FencegateServer;
import io.fencegate.benchmarks.run.Benchmark;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.run.Transport;
import io.fencegate.benchmarks.testbed.Build;
import io.fencegate.benchmarks.testbed.Installation;
import io.fencegate.benchmarks.testbed.Testbed;
import java.util.ArrayList;
import java.util.List;

/**
 * Compares whole jobs through the thread-safe API with peers. Each job and profile gets new processes: the packaged
 * server, the peers' servers, and their clients. A job that cannot be measured gets a row that says why.
 */
public final class JobsBenchmark implements Benchmark {
    private final Installation installation;
    private final JobsSize size;
    private final List<PeerSystem> systems;

    /** This checkout's build, and then those that it is compared with. */
    private final List<Build> builds = new ArrayList<>();

    public JobsBenchmark(final Installation installation, final JobsSize size) {
        this(installation, size, PeerSystem.all(installation.programs(), installation.libraries()));
    }

    JobsBenchmark(final Installation installation, final JobsSize size, final List<PeerSystem> systems) {
        this.installation = installation;
        this.size = size;
        this.systems = List.copyOf(systems);
        builds.add(Build.own(installation));
        builds.addAll(size.otherBuilds());
    }

    @Override
    public List<Measure> run(final Run run) throws Exception {
        final List<Measure> rows = new ArrayList<>();
        for (final Job job : Job.ALL) {
            if (size.jobs().contains(job.name())) {
                rows.addAll(compare(run, job));
            }
        }
        final OverheadJobs overhead = new OverheadJobs(run, size, installation);
        for (final String name : OverheadJobs.NAMES) {
            if (size.jobs().contains(name)) {
                for (final String profile : size.profiles()) {
                    rows.addAll(run.attempt(name + "; " + profile, () -> overhead.measure(name, profile)));
                }
            }
        }
        return rows;
    }

    private List<Measure> compare(final Run run, final Job job) throws Exception {
        final List<Measure> rows = new ArrayList<>();
        final List<PeerSystem> peers = installedPeers(job, rows);
        if (peers.isEmpty() && size.otherBuilds().isEmpty()) {
            return rows;
        }
        final List<Transport> transports =
                job.transports().stream().filter(size.transports()::contains).toList();
        // Many idle clients of one transport would disturb the other's blocks, and a shared server is not cold.
        final boolean isApart = job.load().processes() > 1 || job.load().isCold();
        final List<List<Transport>> groups =
                isApart ? transports.stream().map(List::of).toList() : List.of(transports);
        for (final String profile : size.profiles()) {
            final String what = job.title() + "; " + profile;
            final String obstacle = transports.isEmpty() ? "it uses only " + job.transports() : obstacle(job, profile);
            if (obstacle != null) {
                rows.add(Measure.skipped("", what, Goal.reported(), obstacle));
                continue;
            }
            for (final List<Transport> group : groups) {
                rows.addAll(run.attempt(what, () -> measure(run, job, profile, group, peers)));
            }
        }
        return rows;
    }

    /** Returns the chosen peers of a job that are installed, and adds a row for the others, or if none is chosen. */
    private List<PeerSystem> installedPeers(final Job job, final List<Measure> rows) {
        final List<PeerSystem> suitable = systems.stream()
                .filter(system -> job.load().peers().contains(system.name()))
                .filter(system -> system.durabilities().contains(job.durability()))
                .toList();
        final List<PeerSystem> chosen = suitable.stream()
                .filter(system -> size.blocks().names().contains(system.name()))
                .toList();
        if (chosen.isEmpty()) {
            final List<String> names = suitable.stream().map(PeerSystem::name).toList();
            rows.add(Measure.skipped("", job.title(), Goal.reported(), "it needs one of the peers " + names));
        }
        final List<PeerSystem> installed = new ArrayList<>();
        for (final PeerSystem system : chosen) {
            final String missing = system.missing(installation);
            if (missing == null) {
                installed.add(system);
            } else {
                rows.add(Measure.skipped("", job.title() + " against " + system.title(), Goal.reported(), missing));
            }
        }
        return installed;
    }

    private String obstacle(final Job job, final String profile) {
        if (job.variant() == Job.Variant.TLS && builds.size() > 1) {
            return "it is compared only with peers";
        }
        if (job.needsSleepingServer() && !profile.equals(Testbed.DEFAULT_PROFILE)) {
            return "this profile would spin during the peers' blocks";
        }
        if (job.variant() != Job.Variant.ONE_CORE) {
            return null;
        }
        if (!profile.equals(Testbed.DEFAULT_PROFILE)) {
            return "this profile needs two cores";
        }
        return Testbed.taskset() == null ? "no taskset found" : null;
    }

    private List<Measure> measure(
            final Run run,
            final Job job,
            final String profile,
            final List<Transport> transports,
            final List<PeerSystem> peers)
            throws Exception {
        final List<List<JobRun.Result>> starts = new ArrayList<>();
        do {
            starts.add(measureStart(run, job, profile, transports, peers));
        } while (starts.size() < size.startsOf(job) && !run.isStopped());
        final List<JobRow> rows = new ArrayList<>();
        final int firstPeer = builds.size() * transports.size();
        for (final Job.Target target : job.targets()) {
            final int own = transports.indexOf(target.transport());
            if (own < 0) {
                continue;
            }
            final List<JobRun.Result> ours = column(starts, own);
            for (int peer = 0; peer < peers.size(); peer++) {
                rows.add(new JobRow(job, target, profile, ours, column(starts, firstPeer + peer)));
            }
            for (int other = own + transports.size(); other < firstPeer; other += transports.size()) {
                rows.add(new JobRow(job, target.againstAnotherBuild(), profile, ours, column(starts, other)));
            }
        }
        return rows.stream()
                .map(row -> row.measure(size.startsOf(job), size.blocks().rounds()))
                .toList();
    }

    /** Returns the results of each build's transports, followed by those of the peers. */
    private List<JobRun.Result> measureStart(
            final Run run,
            final Job job,
            final String profile,
            final List<Transport> transports,
            final List<PeerSystem> peers)
            throws Exception {
        try (Testbed testbed = new Testbed(installation, run, job.variant() == Job.Variant.ONE_CORE)) {
            if (job.variant() == Job.Variant.TLS) {
                return measureOverTls(run, job, profile, new TlsSystems(testbed), peers);
            }
            final List<FencegateServer> servers = new ArrayList<>();
            final List<MeasuredSystem> subjects = new ArrayList<>();
            for (final Build build : builds) {
                final FencegateServer server =
                        testbed.startServer(build, profile, job.durability().isSynced(), job.settings());
                servers.add(server);
                for (final Transport transport : transports) {
                    subjects.add(JobRun.startClients(
                            testbed, build, server, transport, job.load().processes()));
                }
            }
            for (final PeerSystem peer : peers) {
                subjects.add(peer.start(testbed, job.durability(), job.load().processes()));
            }
            return new JobRun(run, size, job, servers, subjects).measure();
        }
    }

    private List<JobRun.Result> measureOverTls(
            final Run run, final Job job, final String profile, final TlsSystems tls, final List<PeerSystem> peers)
            throws Exception {
        final FencegateServer server = tls.startServer(profile, job);
        final List<MeasuredSystem> subjects = new ArrayList<>(List.of(tls.startClient(builds.get(0), server)));
        for (final PeerSystem peer : peers) {
            subjects.add(tls.startPeer(peer, job));
        }
        return new JobRun(run, size, job, List.of(server), subjects).measure();
    }

    private static List<JobRun.Result> column(final List<List<JobRun.Result>> starts, final int subject) {
        return starts.stream().map(start -> start.get(subject)).toList();
    }
}
