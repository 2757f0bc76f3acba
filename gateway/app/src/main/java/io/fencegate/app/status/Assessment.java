package io.fencegate.app.status;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** What the reports of a deployment's servers say about the whole. It errs towards less. Immutable. */
final class Assessment {
    private static final long SLOW_COMMIT_MS = 1000;

    /** The default timeout of clients. */
    private static final long STALLED_COMMIT_MS = 10_000;

    /** With less free space, a node stops at its next election or snapshot, because Aeron's archive records neither. */
    private static final long FREE_BYTES_MIN = 128 << 20;

    private final List<Server> servers;
    private final SecretFiles secrets;
    private final Optional<String> ownSecret;
    private final Map<String, List<Server>> clusters;
    private final List<String> outages = new ArrayList<>();
    private final List<String> weaknesses = new ArrayList<>();
    private final List<String> impairments = new ArrayList<>();

    /** The state of a deployment. */
    enum State {
        /** Every server is ready, and a write would commit now. */
        HEALTHY,
        /** It serves, but a server is slow or not ready, secrets differ, or no gateway is known. */
        DEGRADED,
        /** The sequencer or a partition does not serve, or is not known to. */
        UNAVAILABLE
    }

    Assessment(final List<Server> servers) {
        this(servers, Optional.empty());
    }

    /** {@code ownSecret} is the text of the command's own secret file. */
    Assessment(final List<Server> servers, final Optional<String> ownSecret) {
        secrets = new SecretFiles(servers, ownSecret);
        this.ownSecret = ownSecret;
        this.servers = List.copyOf(servers);
        clusters = servers.stream()
                .filter(server -> !server.role().equals(Server.PROXY))
                .collect(Collectors.groupingBy(Server::cluster, LinkedHashMap::new, Collectors.toList()));
        clusters.forEach(this::assess);
        clusters.forEach(this::assessDisksAndCommits);
        clusters.forEach((cluster, members) -> impairments.addAll(ChainCheckpoints.conflicts(cluster, members)));
        servers.stream()
                .filter(server -> server.role().equals(Server.SEQUENCER) && isLeader(server))
                .flatMap(leader -> leader.sealingKey().stream())
                .forEach(this::assessKeys);
        impairments.addAll(SealedTraffic.wrongSecrets(clusters));
        servers.stream()
                .filter(Server::isAboutToStop)
                .map(Server::host)
                .distinct()
                .forEach(host -> impairments.add(host + " is stopping"));
        weaknesses.addAll(impairments);
        weaknesses.addAll(secrets.differences());
        if (!hasGateway()) {
            weaknesses.add("no gateway is known: add gateway=HOSTS to the connection string, or set"
                    + " client.gateway.channel on the sequencer's nodes");
        }
    }

    List<Server> servers() {
        return servers;
    }

    State state() {
        if (!outages.isEmpty()) {
            return State.UNAVAILABLE;
        }
        final boolean areAllReady = servers.stream().allMatch(this::isInService);
        return areAllReady && impairments.isEmpty() && hasGateway() && !secrets.differ()
                ? State.HEALTHY
                : State.DEGRADED;
    }

    /** Returns whether every cluster would keep a majority of ready servers, whichever host failed now. */
    boolean canLoseHost() {
        return outages.isEmpty() && weaknesses.isEmpty();
    }

    /** Returns why it does not serve, or cannot lose a host. */
    List<String> reasons() {
        final List<String> reasons = new ArrayList<>(outages);
        reasons.addAll(weaknesses);
        return reasons;
    }

    /** Returns what the operator should know, although it does not keep a host from stopping. */
    List<String> notes() {
        final List<String> notes = new ArrayList<>(secrets.notes());
        notes.addAll(LosingAccess.notes(servers, ownSecret));
        notes.addAll(HeldLevel.notes(servers));
        notes.addAll(SealedTraffic.notes(clusters));
        servers.stream()
                .filter(server -> server.role().equals(Server.PROXY) ? outages.isEmpty() : canLoseHost())
                .filter(server -> !isInService(server))
                .forEach(server -> notes.add(describe(server)));
        servers.stream()
                .map(server -> server.fields().get("nextHosts"))
                .filter(hosts -> hosts != null && !outages.isEmpty())
                .distinct()
                .forEach(hosts -> notes.add("a resize to " + hosts
                        + " has begun; if the outage lasts, start those hosts and" + " run its command again"));
        return notes;
    }

    /** Returns whether a server leads its cluster in the latest term that a leader has reported. */
    boolean isLeader(final Server server) {
        return leaderOf(server.cluster()).equals(Optional.of(server));
    }

    /** Returns how far a server is behind the most advanced one of its cluster. */
    OptionalLong lagOf(final Server server) {
        final OptionalLong highest = clusters.getOrDefault(server.cluster(), List.of()).stream()
                .flatMapToLong(member -> member.position().stream())
                .max();
        return server.position().stream().map(own -> highest.orElse(own) - own).findFirst();
    }

    private boolean hasGateway() {
        return servers.stream().anyMatch(server -> server.role().equals(Server.GATEWAY));
    }

    private Optional<Server> leaderOf(final String cluster) {
        return clusters.getOrDefault(cluster, List.of()).stream()
                .filter(Server::leads)
                .max(Comparator.comparingLong(Server::term));
    }

    private boolean isInService(final Server server) {
        return server.role().equals(Server.PROXY) ? server.isReady() : counts(server);
    }

    /** Returns why a server is not in service. */
    private static String describe(final Server server) {
        final String name = "the " + server.role() + " at " + server.address();
        return server.isReady()
                ? name + " is not in the term of its leader: term=" + server.term()
                : name + " is not ready: state=" + server.state();
    }

    /** Only a server that is ready in its leader's term helps that leader to a majority. */
    private boolean counts(final Server server) {
        return server.isReady()
                && leaderOf(server.cluster())
                        .filter(leader -> leader.term() == server.term())
                        .isPresent();
    }

    private void assess(final String cluster, final List<Server> members) {
        final String count = members.stream().filter(Server::isReady).count() + " of " + members.size() + " are ready";
        if (members.stream().anyMatch(server -> server.state().equals("MISPLACED"))) {
            weaknesses.add(
                    "the connection string and a server of " + cluster + " list the members in different orders");
        }
        if (!hasMajority(members, server -> true)) {
            outages.add(
                    cluster + " does not serve: " + count + (leaderOf(cluster).isEmpty() ? ", and none leads" : ""));
            return;
        }
        final long withheldMs =
                leaderOf(cluster).orElseThrow().number("grantsWithheldMs").orElse(0);
        if (withheldMs > 0) {
            outages.add(cluster + " withholds grants after a restore or rebuild: remainingMs=" + withheldMs
                    + "; if the earlier leases end sooner, run fencegate sequencer grant-delay TIME");
        }
        final List<String> needed = members.stream()
                .map(Server::host)
                .distinct()
                .filter(host -> !hasMajority(members, server -> !server.host().equals(host)))
                .toList();
        if (!needed.isEmpty()) {
            weaknesses.add(cluster + " needs " + String.join(" and ", needed) + ": " + count);
        }
    }

    private void assessDisksAndCommits(final String cluster, final List<Server> members) {
        members.stream()
                .filter(Server::hasSlowDisk)
                .forEach(slow -> impairments.add(slow.address() + " has a slow disk: syncMs=" + slow.syncMs()));
        members.stream()
                .filter(member ->
                        members.size() > 1 && member.number("diskFreeBytes").orElse(FREE_BYTES_MIN) < FREE_BYTES_MIN)
                .forEach(full -> impairments.add(full.address() + " has too little disk space for an election"));
        final long pendingMs = leaderOf(cluster).map(Server::commitPendingMs).orElse(0L);
        if (pendingMs >= STALLED_COMMIT_MS) {
            outages.add(cluster + " does not commit: pendingMs=" + pendingMs);
        } else if (pendingMs >= SLOW_COMMIT_MS) {
            impairments.add(cluster + " commits slowly: pendingMs=" + pendingMs);
        }
    }

    /** Only the gateway that leads checks seals, but any member may be the next one. */
    private void assessKeys(final String sealingKey) {
        for (final Server server : servers) {
            if (server.role().equals(Server.GATEWAY) && server.refusesKey(sealingKey)) {
                (isLeader(server) ? outages : impairments)
                        .add("the gateway at " + server.address() + " refuses new grants, because its key file lacks"
                                + " the sequencer's key or marks it as retired: key=" + sealingKey);
            }
        }
    }

    private boolean hasMajority(final List<Server> members, final Predicate<Server> remains) {
        return 2 * members.stream().filter(remains).filter(this::counts).count() > members.size();
    }
}
