package io.fencegate.verification.hosts;

import io.fencegate.verification.harness.deployment.Member;
import io.fencegate.verification.harness.host.Network;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Faults of a host's link. */
final class NetworkFaults {
    private NetworkFaults() {}

    static void minorityPartition(final Injection fault) {
        final List<Integer> minority = minority(fault);
        network(fault).partition(minority, hostsExcept(fault, minority));
        healAfterService(fault);
    }

    static void majorityPartition(final Injection fault) {
        final List<Integer> minority = minority(fault);
        final List<Integer> majority = hostsExcept(fault, minority);
        minority.add(Network.CLIENTS);
        network(fault).partition(minority, majority);
        fault.workload().expectNoService(fault.durationMs());
        network(fault).heal();
    }

    static void split(final Injection fault) {
        final List<Integer> minority = minority(fault);
        final List<Integer> rest = hostsExcept(fault, minority);
        network(fault).partition(minority, rest);
        network(fault).partition(rest.subList(0, 1), rest.subList(1, rest.size()));
        fault.workload().expectNoService(fault.durationMs());
        network(fault).heal();
    }

    static void oneWay(final Injection fault) {
        network(fault).drop(List.of(fault.target().id()), everyoneElse(fault), 100);
        healAfterService(fault);
    }

    static void sendError(final Injection fault) {
        final List<Integer> target = List.of(fault.target().id());
        network(fault).refuse(everyoneElse(fault), target);
        network(fault).refuse(target, everyoneElse(fault));
        healAfterService(fault);
    }

    /** The restarted host must open its sockets without the route. */
    static void noRoute(final Injection fault) {
        network(fault).blackhole(everyoneElse(fault), fault.target().id());
        fault.hold();
        fault.workload().awaitService();
        final Member other = fault.servers().stream()
                .filter(member -> member != fault.target())
                .findFirst()
                .orElseThrow();
        other.kill();
        other.start();
        fault.workload().awaitService();
        network(fault).heal();
    }

    static void slowLink(final Injection fault) {
        network(fault).throttle(fault.target().id());
        healAfterService(fault);
    }

    static void packetLoss(final Injection fault) {
        final int percent = 5 + fault.random().nextInt(26);
        final List<Integer> target = List.of(fault.target().id());
        network(fault).drop(target, everyoneElse(fault), percent);
        network(fault).drop(everyoneElse(fault), target, percent);
        healAfterService(fault);
    }

    private static List<Integer> everyoneElse(final Injection fault) {
        final List<Integer> others = hostsExcept(fault, List.of(fault.target().id()));
        others.add(Network.CLIENTS);
        return others;
    }

    private static Network network(final Injection fault) {
        return fault.hosts().network();
    }

    /** Clients must be served although the fault persists. */
    private static void healAfterService(final Injection fault) {
        fault.hold();
        fault.workload().awaitService();
        network(fault).heal();
    }

    /** Returns the target, with random others up to the largest minority. */
    private static List<Integer> minority(final Injection fault) {
        final List<Integer> hosts = hostsExcept(fault, List.of(fault.target().id()));
        Collections.shuffle(hosts, fault.random());
        hosts.addFirst(fault.target().id());
        return new ArrayList<>(hosts.subList(0, hosts.size() / 2));
    }

    private static List<Integer> hostsExcept(final Injection fault, final List<Integer> excluded) {
        return new ArrayList<>(fault.servers().stream()
                .map(Member::id)
                .filter(host -> !excluded.contains(host))
                .toList());
    }
}
