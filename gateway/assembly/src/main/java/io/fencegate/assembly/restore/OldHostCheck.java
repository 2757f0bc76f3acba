package io.fencegate.assembly.restore;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.control.HostReports;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.registry.Site;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.assembly.secret.SealKeyFile;
import io.fencegate.client.connection.address.HostPort;
import io.fencegate.client.connection.address.StatusQuery;
import io.fencegate.client.connection.address.StatusReport;
import io.fencegate.core.registry.BoundFloor;
import io.fencegate.journal.backup.RestoreRecord;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Keeps the hosts of a cluster from running beside the one that was restored in its place. Hosts compare their
 * {@link FloorReport}s.
 *
 * <p>Runs on the main thread.
 */
public final class OldHostCheck {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** In runs of the main thread's tasks, which are a second apart. */
    private static final int INTERVAL = 15;

    private final Site site;
    private final Supplier<List<String>> hosts;
    private final HostReports reports;
    private final FloorReport journal;
    private Map<String, CompletableFuture<StatusReport>> queries = Map.of();
    private long runs;

    private OldHostCheck(final Site site, final Supplier<List<String>> hosts, final HostReports reports) {
        this.site = site;
        this.hosts = hosts;
        this.reports = reports;
        journal = new FloorReport(site.directory());
    }

    /**
     * Checks a host before it starts its nodes, and then regularly while it serves.
     *
     * @throws AssemblyException INVALID if it must not run
     */
    public static void start(
            final Site site,
            final Supplier<List<String>> hosts,
            final HostReports reports,
            final Components components) {
        DataDirectory.requireNoRestore(site.directory());
        final OldHostCheck check = new OldHostCheck(site, hosts, reports);
        // A directory of that name is what the released way to restore may have left.
        if (Files.isRegularFile(site.directory().resolve(RestoreRecord.FILE_NAME))) {
            throw check.outdated("a new cluster was restored from this directory");
        }
        reportsOf(ask(check.others(), reports::ask)).forEach(check::checkAtStart);
        components.addTask(check::poll);
    }

    /**
     * Throws REFUSED if a host that has data runs at one of the new addresses, or with this seal key at an old one.
     *
     * @param oldHosts those that the source of the restore knows
     */
    static void requireStopped(
            final Configuration configuration, final List<String> newHosts, final List<String> oldHosts) {
        final List<String> all =
                Stream.concat(newHosts.stream(), oldHosts.stream()).distinct().toList();
        // The old hosts may run 0.5.0, or have a key that was lost, so any report counts.
        reportsOf(ask(all, host -> StatusQuery.start(host, TIMEOUT))).forEach((host, report) -> {
            final boolean hasData = FloorReport.floorOf(report).isPresent()
                    || report.servers().stream().anyMatch(OldHostCheck::isReady);
            if (hasData && (newHosts.contains(host) || sharesKey(configuration, report))) {
                throw new AssemblyException(
                        FailureKind.REFUSED,
                        "IN_USE: a host of the old cluster is running, so nothing was restored: host=" + host
                                + ". If a majority of the hosts is intact, no restore is needed. Otherwise"
                                + " stop all of them, and run this command again");
            }
        });
    }

    private void checkAtStart(final String host, final StatusReport report) {
        final OptionalLong own = journal.floor();
        if (own.isEmpty() || own.equals(FloorReport.floorOf(report))) {
            return;
        }
        if (new RestoreRequest(site).exists()) {
            // An earlier release reports no floor.
            final boolean serves = report.servers().stream()
                    .anyMatch(server -> "gateway".equals(server.get("role")) && isReady(server));
            if (serves || FloorReport.floorOf(report).isPresent()) {
                throw new AssemblyException(
                        FailureKind.INVALID,
                        "this host was restored, but another runs with data of its own: host=" + host + ". Only one"
                                + " host is restored, and the others start empty: stop that host, move its data away,"
                                + " and start both again");
            }
        } else if (FloorReport.isRestoring(report)) {
            throw outdated("the cluster is being restored on " + host);
        } else if (showsSuccessor(report)) {
            throw replacedBy(host, report);
        }
    }

    /** The restored cluster may have been out of reach when this host started. Only a proven report stops a host. */
    private void poll() {
        if (++runs % INTERVAL == 0) {
            final Map<String, StatusReport> received = reportsOf(queries);
            queries = ask(others(), reports::askForProven);
            received.forEach((host, report) -> {
                if (showsSuccessor(report)) {
                    throw replacedBy(host, report);
                }
            });
        }
    }

    private boolean showsSuccessor(final StatusReport report) {
        final long floor = FloorReport.floorOf(report).orElse(0);
        return BoundFloor.is(floor)
                && !FloorReport.isRestoring(report)
                && floor > journal.floor().orElse(floor)
                && sharesKey(site.configuration(), report);
    }

    private AssemblyException replacedBy(final String host, final StatusReport report) {
        return outdated("the cluster was restored, and now runs on " + report.sequencer() + " (asked " + host + ")");
    }

    private AssemblyException outdated(final String evidence) {
        return new AssemblyException(
                FailureKind.INVALID,
                "this host has the data of a cluster that is replaced: " + evidence + ". Move " + site.directory()
                        + " away. If the new cluster lists this host, then start it empty, with that list");
    }

    private List<String> others() {
        final String own = site.configuration().get(Settings.SEQUENCER_MEMBERS).get(site.member());
        return hosts.get().stream().filter(host -> !host.equals(own)).toList();
    }

    private static boolean isReady(final Map<String, String> server) {
        return "READY".equals(server.get("state"));
    }

    /** An address may have passed to an unrelated cluster. */
    private static boolean sharesKey(final Configuration configuration, final StatusReport report) {
        final List<String> theirs =
                List.of(report.process().getOrDefault("keys", "").split(","));
        return SealKeyFile.configured(configuration).stream()
                .flatMap(file -> file.all().stream())
                .anyMatch(key -> theirs.contains(HexFormat.of().toHexDigits(key.fingerprint())));
    }

    private static Map<String, CompletableFuture<StatusReport>> ask(
            final List<String> addresses, final Function<HostPort, CompletableFuture<StatusReport>> query) {
        final Map<String, CompletableFuture<StatusReport>> started = new LinkedHashMap<>();
        addresses.forEach(host -> started.put(host, query.apply(HostPort.parse("host", host, 0))));
        return started;
    }

    private static Map<String, StatusReport> reportsOf(final Map<String, CompletableFuture<StatusReport>> started) {
        final Map<String, StatusReport> reports = new LinkedHashMap<>();
        started.forEach((host, query) -> {
            final StatusReport report = query.exceptionally(down -> null).join();
            if (report != null) {
                reports.put(host, report);
            }
        });
        return reports;
    }
}
