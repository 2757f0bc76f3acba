package io.fencegate.app.status;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Describes whether the members of each Raft cluster seal their traffic, and can read each other's. Stateless. */
final class SealedTraffic {
    private SealedTraffic() {}

    /** Returns one line if any server shares a live key with no more than half of its cluster, and otherwise none. */
    static List<String> wrongSecrets(final Map<String, List<Server>> clusters) {
        final List<Server> wrong = new ArrayList<>();
        for (final List<Server> members : clusters.values()) {
            final List<Server> keyed =
                    members.stream().filter(member -> !keysOf(member).isEmpty()).toList();
            keyed.stream().filter(member -> isInMinority(member, keyed)).forEach(wrong::add);
        }
        return wrong.isEmpty()
                ? List.of()
                : List.of("wrong secret on " + addressesOf(wrong) + ": the other members have none of its live keys;"
                        + " copy the current secret or key file there");
    }

    /** Returns a line for each cluster of several processes in which a member still accepts unsealed traffic. */
    static List<String> notes(final Map<String, List<Server>> clusters) {
        final List<String> notes = new ArrayList<>();
        clusters.forEach((cluster, members) -> {
            final List<Server> open =
                    members.stream().filter(SealedTraffic::isOpen).toList();
            if (members.size() > 1 && !open.isEmpty()) {
                notes.add(
                        open.stream().anyMatch(member -> stateOf(member).equals("off"))
                                ? cluster + " is not sealed on " + addressesOf(open) + "; set seal.key.file"
                                : cluster + " is not sealed yet on " + addressesOf(open)
                                        + "; it will be once all members run this release without"
                                        + " sequencer.feature.level");
            }
        });
        return notes;
    }

    private static boolean isInMinority(final Server server, final List<Server> members) {
        final long sharing = members.stream()
                .filter(member -> !Collections.disjoint(keysOf(member), keysOf(server)))
                .count();
        return 2 * sharing <= members.size();
    }

    /** A server of 0.5.0 reports its version, but no state. */
    private static boolean isOpen(final Server server) {
        return server.fields().containsKey("version")
                && !List.of("sealed", "assumed", "local").contains(stateOf(server));
    }

    private static String stateOf(final Server server) {
        return server.fields().getOrDefault(server.role() + "Sealing", "");
    }

    private static List<String> keysOf(final Server server) {
        final String keys = server.fields().getOrDefault("acceptedKeys", "");
        return keys.isEmpty() ? List.of() : List.of(keys.split(","));
    }

    private static String addressesOf(final List<Server> servers) {
        return servers.stream().map(Server::address).collect(Collectors.joining(" and "));
    }
}
