package io.fencegate.assembly.change;

import io.fencegate.assembly.control.ControlClient;
import io.fencegate.assembly.control.HostList;
import io.fencegate.assembly.control.HostState;
import io.fencegate.assembly.control.ProxyState;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.sequencer.bootstrap.FeatureLevel;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * The states of a cluster's hosts at one time. Methods throw {@link AssemblyException}. Immutable.
 *
 * @param states of the hosts that have responded, by their addresses
 * @param current the newest list that any of them uses
 */
record Survey(Map<String, HostState> states, HostList current) {
    private static final Duration READY_WAIT = Duration.ofMinutes(10);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(250);

    /** Asks some hosts, and then all that those name. */
    static Survey of(final ControlClient client, final List<String> known) {
        final Map<String, HostState> states = new LinkedHashMap<>(client.statesOf(known));
        final Set<String> asked = new LinkedHashSet<>(known);
        // A new JVM on a busy machine can spend the whole time limit on its own part of the first handshakes.
        states.putAll(client.statesOf(silentOf(known, states)));
        askNamed(client, states, asked);
        if (states.values().stream().noneMatch(HostState::hasCluster)) {
            // Without the short limit, each host either responds or explains why it does not.
            silentOf(known, states).forEach(host -> states.put(host, client.stateOf(host)));
            askNamed(client, states, asked);
        }
        final List<HostList> lists = states.values().stream()
                .filter(HostState::hasCluster)
                .map(HostState::list)
                .toList();
        if (lists.isEmpty()) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    "none of these hosts belongs to a cluster: hosts=" + String.join(",", asked)
                            + "; name the current hosts with --members");
        }
        if (lists.stream().map(HostList::cluster).distinct().count() > 1) {
            throw new AssemblyException(
                    FailureKind.REFUSED,
                    "these hosts belong to different clusters: "
                            + String.join(
                                    " and ",
                                    lists.stream()
                                            .map(HostList::membersText)
                                            .distinct()
                                            .toList())
                            + "; start a new host with an empty directory, and without server create");
        }
        return new Survey(
                states,
                lists.stream().max(Comparator.comparingLong(HostList::order)).orElseThrow());
    }

    private static List<String> silentOf(final List<String> hosts, final Map<String, HostState> states) {
        return hosts.stream().filter(host -> !states.containsKey(host)).toList();
    }

    /** Adds the states of the hosts that the states name, until all have been asked. */
    private static void askNamed(
            final ControlClient client, final Map<String, HostState> states, final Set<String> asked) {
        final List<String> next = states.values().stream()
                .flatMap(state -> Stream.concat(Stream.of(state.list()), state.plans().stream()))
                .flatMap(list -> list.members().stream())
                .filter(host -> !asked.contains(host))
                .toList();
        if (asked.addAll(next)) {
            states.putAll(client.statesOf(next));
            askNamed(client, states, asked);
        }
    }

    /** Waits until hosts are ready and have a list. One that has to copy the journal may take long. */
    static void awaitReady(final ControlClient client, final HostList list, final Collection<String> hosts) {
        final long deadlineNs = System.nanoTime() + READY_WAIT.toNanos();
        for (final String host : hosts) {
            while (!isReady(client.stateOf(host), list)) {
                if (System.nanoTime() - deadlineNs > 0) {
                    throw new AssemblyException(
                            FailureKind.UNREACHABLE,
                            host + " is not ready after " + READY_WAIT.toMinutes() + " minutes; see its log");
                }
                LockSupport.parkNanos(POLL_NS);
            }
        }
    }

    /** Returns the plan of a resize that has retired the current sequencer, or seems to. */
    Optional<HostList> unfinished() {
        return states.values().stream()
                .flatMap(state -> plan(state.decided()).stream())
                .filter(plan -> plan.cluster() == current.cluster() && plan.epoch() == current.epoch() + 1)
                .findFirst();
    }

    Optional<HostList> plan(final long id) {
        return states.values().stream()
                .flatMap(state -> state.plan(id).stream())
                .findFirst();
    }

    /** Returns the hosts of the current list that are ready. */
    List<String> ready() {
        return current.members().stream()
                .filter(host -> states.containsKey(host) && states.get(host).status() == HostState.Status.READY)
                .toList();
    }

    /** Returns a host's state, or throws why there is none. */
    HostState require(final ControlClient client, final String host) {
        return states.containsKey(host) ? states.get(host) : client.stateOf(host);
    }

    /** Throws unless a host can join without giving up data. */
    void requireEmpty(final ControlClient client, final String host) {
        if (require(client, host).status() != HostState.Status.EMPTY) {
            throw new AssemblyException(
                    FailureKind.REFUSED, host + " has data, so it cannot be added; start it with an empty directory");
        }
    }

    /** Throws unless the command's secret file is that of a host. An outdated one may still have a live key. */
    void requireCurrentSecretFile(final ControlClient client) {
        if (states.values().stream().filter(HostState::hasCluster).noneMatch(client::hasSecretFileOf)) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    "this command's secret file differs from every host's, so nothing was changed; pass the current"
                            + " one as --secret, or copy this one to the hosts");
        }
    }

    /** Throws unless a host has the logins and keys of one that serves. Without a live key, its sequencer node stops. */
    void requireSameSecrets(final ControlClient client, final String host) {
        final String secrets = require(client, host).secrets();
        if (ready().stream().noneMatch(member -> states.get(member).secrets().equals(secrets))) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    host + " has a different secret file, so nothing was changed; copy the current one to every host");
        }
    }

    /** Throws if a host's proxy cannot start, or if it is the first whose certificate clients would refuse. */
    void requireUsableProxy(final ControlClient client, final String host) {
        final ProxyState proxy = require(client, host).proxy();
        if (proxy.obstacle().isPresent()) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    host + " cannot start its proxy, so nothing was changed: "
                            + proxy.obstacle().get());
        }
        final List<ProxyState> serving = servingProxies();
        if (proxy.equals(ProxyState.UNNAMED) && !serving.isEmpty() && !serving.contains(ProxyState.UNNAMED)) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    host + " has a proxy.tls.certificate that does not name it, so clients would refuse it, and nothing"
                            + " was changed; add its name or address to the certificate");
        }
    }

    /** Throws if the cluster has a proxy, and a new list of hosts would have none. */
    void requireSomeProxy(final ControlClient client, final List<String> hosts) {
        if (!servingProxies().isEmpty()
                && hosts.stream().allMatch(host -> require(client, host).proxy().equals(ProxyState.NONE))) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    "none of the new hosts runs a proxy, so clients would lose their locks, and nothing was changed:"
                            + " hosts=" + String.join(",", hosts) + "; set proxy.listen on them, or first restart the"
                            + " current hosts without it");
        }
    }

    /** Throws unless every host has a release that knows of changes, and the cluster can no longer go back. */
    void requireUpgraded() {
        final int level =
                states.values().stream().mapToInt(HostState::featureLevel).max().orElse(0);
        if (level < FeatureLevel.HOST_CHANGES) {
            throw new AssemblyException(
                    FailureKind.REFUSED,
                    "a cluster changes its hosts only from feature level " + FeatureLevel.HOST_CHANGES
                            + ": featureLevel=" + level + "; upgrade every host, and hold back no level");
        }
    }

    private List<ProxyState> servingProxies() {
        return ready().stream()
                .map(host -> states.get(host).proxy())
                .filter(ProxyState::canServe)
                .toList();
    }

    private static boolean isReady(final HostState state, final HostList list) {
        return state.status() == HostState.Status.READY && state.list().order() >= list.order();
    }
}
