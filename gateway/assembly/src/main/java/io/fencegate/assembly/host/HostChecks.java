package io.fencegate.assembly.host;

import io.fencegate.assembly.config.ClusterSecret;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.ConfigurationException;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.control.HostReports;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.directory.GatewayDirectory;
import io.fencegate.assembly.init.HostBootstrap;
import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.registry.Site;
import io.fencegate.assembly.report.AssemblyListener;
import io.fencegate.assembly.report.Event;
import io.fencegate.assembly.restore.OldHostCheck;
import io.fencegate.client.connection.address.HostPort;
import io.fencegate.client.connection.address.StatusReport;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Refuses to start a host whose directory, members or secret show a mistake in its set-up. Thread-safe. */
final class HostChecks {
    private static final String OTHER_SECRET = "another host has a different secret file";
    private static final String COPY_ADVICE = "; copy one file to every host, and pass it as --secret";

    private HostChecks() {}

    /** Makes all checks, and has the one for a restored cluster repeated while the host runs. */
    static void run(final HostSetup setup, final HostReports reports, final Components components) {
        final Configuration configuration = setup.configuration();
        final List<String> members = configuration.get(Settings.SEQUENCER_MEMBERS);
        final HostFiles files = new HostFiles(setup.directory());
        OldHostCheck.start(
                new Site(configuration, setup.directory(), setup.plan().node()),
                () -> files.slot().map(slot -> slot.list().members()).orElse(members),
                reports,
                components);
        if (!setup.listedHosts().isEmpty() && !setup.listedHosts().equals(members)) {
            final String reason = files.slot().isEmpty()
                    ? "the cluster keeps its hosts until you run fencegate server resize"
                    : "the stored list takes the place of --members";
            setup.listener().onEvent(Event.notice(reason + ": members={}", String.join(",", members)));
        }
        final List<StatusReport> others = askOthers(members, setup.node(), reports, setup.listener());
        if (files.slot().isEmpty()) {
            requireSameOrder(members, others);
            requireOwnData(setup.directory(), setup.node());
        }
        if (!new HostBootstrap(configuration, setup.directory(), setup.node()).isMember()) {
            requireSameSecret(ClusterSecret.fingerprint(configuration), others);
        }
    }

    /** A host would otherwise ignore that data, and commands would take it for the host's. */
    static void requireOwnData(final Path directory, final int node) {
        final Path members = GatewayDirectory.member(directory, node).getParent();
        for (final Path role : List.of(DataDirectory.sequencer(directory), members)) {
            final File[] others =
                    role.toFile().listFiles((parent, name) -> name.matches("node\\d+") && !name.equals("node" + node));
            if (others != null && others.length > 0) {
                throw new ConfigurationException("this host is member " + node + ", but has another member's data: "
                        + others[0] + "; check --node and the order of --members. Move the data away if it was copied"
                        + " from another host, or imported without --node " + node);
            }
        }
    }

    /** Returns the reports of the other hosts that run. Of two that start together, at least one sees the other. */
    private static List<StatusReport> askOthers(
            final List<String> members, final int node, final HostReports reports, final AssemblyListener listener) {
        final List<CompletableFuture<StatusReport>> queries = new ArrayList<>();
        for (int other = 0; other < members.size(); other++) {
            final String host = members.get(other);
            if (other != node) {
                queries.add(reports.ask(HostPort.parse("member", host, 0)).exceptionally(failure -> {
                    if (HostReports.isWrongKey(failure)) {
                        listener.onBackgroundEvent(Event.warning(OTHER_SECRET + ": host=" + host + COPY_ADVICE));
                    }
                    return null;
                }));
            }
        }
        return queries.stream()
                .map(CompletableFuture::join)
                .filter(Objects::nonNull)
                .toList();
    }

    /** One host that agrees suffices, so that another host's mistake does not keep this one down. */
    static void requireSameOrder(final List<String> members, final List<StatusReport> others) {
        final List<List<String>> orders = others.stream()
                .map(report -> List.of(report.sequencer().split(",")))
                .filter(order -> Set.copyOf(order).equals(Set.copyOf(members)))
                .toList();
        if (!orders.isEmpty() && !orders.contains(members)) {
            throw new ConfigurationException("another host lists the members in another order: here="
                    + String.join(",", members) + " there=" + String.join(",", orders.get(0))
                    + "; give every host the order with which the cluster was created");
        }
    }

    /**
     * For a host without a log. A new cluster takes the key of its first leader, and then needs it for good. One host that
     * agrees suffices here too.
     */
    static void requireSameSecret(final String fingerprint, final List<StatusReport> others) {
        final List<String> theirs = others.stream()
                .map(report -> report.process().getOrDefault("secret", ""))
                .filter(other -> !other.isEmpty())
                .toList();
        if (!fingerprint.isEmpty() && !theirs.isEmpty() && !theirs.contains(fingerprint)) {
            throw new ConfigurationException(OTHER_SECRET + COPY_ADVICE);
        }
    }
}
