package io.fencegate.benchmarks;

import io.fencegate.benchmarks.peers.PeersSize;
import io.fencegate.benchmarks.peers.jobs.ClusterBenchmark;
import io.fencegate.benchmarks.peers.jobs.ClusterSize;
import io.fencegate.benchmarks.peers.jobs.JobsSize;
import io.fencegate.benchmarks.run.Transport;
import io.fencegate.benchmarks.testbed.Build;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options of {@code bench peers --jobs}. */
final class JobOptions {
    private static final String ALL = "all";
    private static final String REPLICATED = "replicated";
    private static final int SYNC_DELAY_MAX_MS = 100;
    private static final int WARM_UP_DEFAULT_S = 30;
    private static final int WARM_UP_MAX_S = 600;
    private static final int STARTS_MAX = 100;

    @Option(
            names = "--jobs",
            required = true,
            split = ",",
            paramLabel = "JOB",
            description = "Measure whole jobs through the thread-safe API, against their goals: all, or some of cycle,"
                    + " everyday, cycle-3, everyday-3, cycle-synced, single-call,"
                    + " async, async-synced, threads, threads-synced,"
                    + " write, starts, paced, slow-synced, one-core, write-tls, async-tls, own-locks,"
                    + " contended, contended-synced,"
                    + " connect, cli, idle. On three hosts: replicated, or some of idle-replicated,"
                    + " everyday-replicated, everyday-update-replicated, write-replicated, read-replicated,"
                    + " single-call-replicated, cycle-replicated, update-replicated, no-wait-replicated,"
                    + " new-cycle-replicated, new-update-replicated, new-no-wait-replicated, cost-replicated,"
                    + " async-replicated, large-replicated.")
    private List<String> jobs;

    @Option(
            names = "--profiles",
            split = ",",
            paramLabel = "PROFILE",
            description = "With --jobs, the profiles of Fencegate's server (default: laptop,pinned).")
    private List<String> profiles = JobsSize.allProfiles();

    @Option(
            names = "--transports",
            split = ",",
            paramLabel = "TRANSPORT",
            description = "With --jobs, the transports of Fencegate's clients (default: ipc,udp; on three hosts,"
                    + " tls,udp).")
    private List<String> transports;

    @Option(
            names = "--warmup",
            paramLabel = "SECONDS",
            description = "With --jobs, the longest warm-up of each system; it ends earlier once the JIT compilers"
                    + " have settled (default: " + WARM_UP_DEFAULT_S + ").")
    private int warmUpSeconds = WARM_UP_DEFAULT_S;

    @Option(
            names = "--starts",
            paramLabel = "N",
            description = "With --jobs, how often the processes of a comparison are started (default: 1; 10 for the"
                    + " jobs starts, everyday and everyday-3).")
    private Integer starts;

    @Option(
            names = "--checkout",
            paramLabel = "DIR",
            description = "With --jobs, also compare with the server and client that are built in another checkout.")
    private Path checkout;

    @Option(
            names = "--sync-delays",
            split = ",",
            paramLabel = "MS",
            description = "With jobs on three hosts, the milliseconds that are added to every sync (default: 0,5).")
    private List<Integer> syncDelays;

    /** Returns whether a job on three hosts is chosen. */
    boolean hasCluster() {
        return jobs().stream().anyMatch(ClusterBenchmark.jobs()::contains);
    }

    /** Refuses invalid values. */
    void check(final RunOptions options) {
        if (syncDelays != null && !hasCluster()) {
            throw options.wrong("--sync-delays needs a job on three hosts, such as --jobs replicated");
        }

        options.checkAmong(
                "job",
                jobs,
                Stream.concat(Stream.of(ALL, REPLICATED), JobsSize.allJobs().stream())
                        .toList());
        options.checkAmong("profile", profiles, JobsSize.allProfiles());
        options.checkAmong(
                "transport",
                Objects.requireNonNullElse(transports, List.of()),
                hasCluster() ? List.of("ipc", "udp", "tls") : List.of("ipc", "udp"));
        for (final int delay : syncDelays()) {
            options.check("--sync-delays", delay, 0, SYNC_DELAY_MAX_MS);
        }
        options.check("--warmup", warmUpSeconds, 0, WARM_UP_MAX_S);
        options.check("--starts", Objects.requireNonNullElse(starts, 1), 1, STARTS_MAX);
        if (checkout != null && !Files.isDirectory(Build.jarsOf(checkout))) {
            throw options.wrong("--checkout=" + checkout + " is not a built checkout; run ./fencegate --version in it");
        }
    }

    JobsSize size(final PeersSize blocks) {
        return new JobsSize(
                jobs(),
                profiles,
                Stream.of(Transport.values())
                        .filter(transport -> transports == null || transports.contains(transport.toString()))
                        .toList(),
                blocks,
                Objects.requireNonNullElse(starts, 0),
                Duration.ofSeconds(warmUpSeconds),
                checkout == null ? List.of() : List.of(Build.of(checkout)));
    }

    ClusterSize clusterSize(final PeersSize blocks) {
        return new ClusterSize(
                size(blocks),
                Stream.of(ClusterSize.Link.values())
                        .filter(link -> transports == null
                                || transports.contains(link.name().toLowerCase(Locale.ROOT)))
                        .toList(),
                syncDelays().stream().distinct().map(Duration::ofMillis).toList());
    }

    private List<String> jobs() {
        return JobsSize.allJobs().stream()
                .filter(job -> jobs.contains(job)
                        || jobs.contains(ALL)
                        || (jobs.contains(REPLICATED) && ClusterBenchmark.jobs().contains(job)))
                .toList();
    }

    private List<Integer> syncDelays() {
        return Objects.requireNonNullElse(syncDelays, List.of(0, 5));
    }
}
