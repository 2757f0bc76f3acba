package io.fencegate.verification.pods.kubernetes;

import io.fencegate.verification.harness.Shell;
import io.fencegate.verification.harness.host.Network;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Enforces the ingress rules of NetworkPolicies with nftables, in each pod's namespace. */
final class NetworkPolicies {
    private NetworkPolicies() {}

    /** Replaces the rules of all pods. */
    static void enforce(final Collection<Manifest> policies, final List<Pod> pods) {
        for (final Pod pod : pods) {
            final List<Manifest> selecting = policies.stream()
                    .filter(policy -> pod.matches(policy.map("spec.podSelector.matchLabels")))
                    .toList();
            if (!selecting.isEmpty()) {
                final List<String> command = new ArrayList<>(Network.enter(pod.host()));
                command.addAll(List.of("nft", ruleset(pod, selecting, pods)));
                Shell.run(command.toArray(String[]::new));
            }
        }
    }

    /** A real node may reach every port. The clients share its address here, so it reaches only that of the probes. */
    private static String ruleset(final Pod pod, final List<Manifest> policies, final List<Pod> pods) {
        final List<String> matches = new ArrayList<>(List.of(
                "iif lo",
                "ct state established,related",
                "ip saddr " + pod.kubeletAddress() + " tcp dport " + pod.port("metrics")));
        for (final Manifest policy : policies) {
            policy.get("spec").requireOnly("a NetworkPolicy", "podSelector", "policyTypes", "ingress");
            for (final Manifest rule : policy.list("spec.ingress")) {
                for (final String source : sources(rule, pods)) {
                    ports(rule).forEach(port -> matches.add(source + " " + port));
                }
            }
        }
        return "flush ruleset\ntable inet kubernetes {\nchain input {\ntype filter hook input priority 0; policy drop\n"
                + String.join(" accept\n", matches) + " accept\n}\n}\n";
    }

    private static List<String> sources(final Manifest rule, final List<Pod> pods) {
        if (rule.list("from").isEmpty()) {
            return List.of("");
        }
        return rule.list("from").stream()
                .flatMap(peer -> addresses(peer, pods))
                .map(address -> "ip saddr " + address)
                .toList();
    }

    private static Stream<String> addresses(final Manifest peer, final List<Pod> pods) {
        peer.requireOnly("a NetworkPolicy peer", "podSelector", "ipBlock");
        if (peer.has("ipBlock")) {
            return Stream.of(peer.text("ipBlock.cidr"));
        }
        return pods.stream()
                .filter(pod -> pod.matches(peer.map("podSelector.matchLabels")))
                .map(Pod::address);
    }

    private static List<String> ports(final Manifest rule) {
        final List<String> ports = new ArrayList<>();
        for (final Manifest port : rule.list("ports")) {
            final String protocol = port.has("protocol") ? port.text("protocol").toLowerCase(Locale.ROOT) : "tcp";
            final int first = port.number("port", 0);
            final int last = port.number("endPort", first == 0 ? 65535 : first);
            ports.add(protocol + " dport " + (first == last ? first : first + "-" + last));
        }
        return ports.isEmpty() ? List.of("") : ports;
    }
}
