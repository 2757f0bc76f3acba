package io.fencegate.verification.network;

import io.fencegate.verification.harness.deployment.Member;
import io.fencegate.verification.harness.host.Network;
import java.util.List;

/** Faults of a host's link, which hit both of its members. */
final class NetworkFaults {
    private NetworkFaults() {}

    static void minorityPartition(final Injection fault) {
        final List<Integer> minority = fault.minority();
        network(fault).partition(minority, fault.hostsExcept(minority));
        fault.holdAndExpectService();
        network(fault).heal();
    }

    static void majorityPartition(final Injection fault) {
        final List<Integer> minority = fault.minority();
        final List<Integer> majority = fault.hostsExcept(minority);
        minority.add(Network.CLIENTS);
        network(fault).partition(minority, majority);
        fault.workload().expectNoService(fault.durationMs());
        network(fault).heal();
    }

    static void split(final Injection fault) {
        final List<Integer> minority = fault.minority();
        final List<Integer> rest = fault.hostsExcept(minority);
        network(fault).partition(minority, rest);
        network(fault).partition(rest.subList(0, 1), rest.subList(1, rest.size()));
        fault.workload().expectNoService(fault.durationMs());
        network(fault).heal();
    }

    static void oneWay(final Injection fault) {
        network(fault).drop(List.of(fault.target().id()), everyoneElse(fault), 100);
        fault.holdAndExpectService();
        network(fault).heal();
    }

    static void sendError(final Injection fault) {
        final List<Integer> target = List.of(fault.target().id());
        network(fault).refuse(everyoneElse(fault), target);
        network(fault).refuse(target, everyoneElse(fault));
        fault.holdAndExpectService();
        network(fault).heal();
    }

    /** The restarted member must open its sockets without the route. */
    static void noRoute(final Injection fault) {
        network(fault).blackhole(everyoneElse(fault), fault.target().id());
        fault.holdAndExpectService();
        final Member other = fault.cluster().members().stream()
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
        fault.holdAndExpectService();
        network(fault).heal();
    }

    static void packetLoss(final Injection fault) {
        final int percent = 5 + fault.random().nextInt(26);
        final List<Integer> target = List.of(fault.target().id());
        network(fault).drop(target, everyoneElse(fault), percent);
        network(fault).drop(everyoneElse(fault), target, percent);
        fault.holdAndExpectService();
        network(fault).heal();
    }

    private static List<Integer> everyoneElse(final Injection fault) {
        final List<Integer> others = fault.hostsExcept(List.of(fault.target().id()));
        others.add(Network.CLIENTS);
        return others;
    }

    private static Network network(final Injection fault) {
        return fault.deployment().network();
    }
}
