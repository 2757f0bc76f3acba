package io.fencegate.app.status;

import io.fencegate.journal.chain.ChainCheckpoint;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Shows and compares the hash chain checkpoints that gateways report. Stateless. */
final class ChainCheckpoints {
    private ChainCheckpoints() {}

    /** Returns a gateway's latest checkpoint, if it has one. */
    static Optional<ChainCheckpoint> of(final Server server) {
        return ChainCheckpoint.parse(server.fields().getOrDefault("chain", ""));
    }

    /** Returns a line for each distinct checkpoint, with the gateways that report it. */
    static List<String> lines(final List<Server> servers) {
        final List<String> lines = new ArrayList<>();
        group(servers)
                .forEach((checkpoint, members) -> lines.add("chain=" + checkpoint + " gateways="
                        + members.stream()
                                .map(member -> member.partition() + "/" + member.node())
                                .collect(Collectors.joining(","))));
        return lines;
    }

    /** Returns a line if members of one cluster report different hashes for the same range, and otherwise none. */
    static List<String> conflicts(final String cluster, final List<Server> members) {
        return group(members).keySet().stream()
                .collect(Collectors.groupingBy(
                        checkpoint -> checkpoint.positionFirst() + "-" + checkpoint.positionLast(),
                        Collectors.counting()))
                .entrySet()
                .stream()
                .filter(range -> range.getValue() > 1)
                .map(range -> "the journals of " + cluster + " differ: positions=" + range.getKey()
                        + "; run fencegate audit --against on each host")
                .toList();
    }

    private static Map<ChainCheckpoint, List<Server>> group(final List<Server> servers) {
        final Map<ChainCheckpoint, List<Server>> groups = new LinkedHashMap<>();
        for (final Server server : servers) {
            of(server)
                    .ifPresent(checkpoint -> groups.computeIfAbsent(checkpoint, _ -> new ArrayList<>())
                            .add(server));
        }
        return groups;
    }
}
