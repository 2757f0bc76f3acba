package io.fencegate.benchmarks.peers.server;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Three servers that take connections with and without TLS on the loopback interface. One thread. */
public interface Hosts {
    ServerGroup servers();

    /** Returns the hosts that lead, one for each replicated log; none unless every server is ready. */
    List<Integer> leaders();

    /** Returns the command of a process that takes the commands of {@code PeerLoad}. */
    List<String> load(boolean isTls);

    /** Returns how long the cluster took from its first command until it was healthy. */
    Duration startTime();

    /** Waits until every server is ready, and returns the leaders. */
    default List<Integer> awaitLeaders() throws IOException {
        final List<Integer> found = new ArrayList<>();
        servers().await(() -> found.addAll(leaders()));
        return found;
    }

    /**
     * What a benchmark adds to the command of each server.
     *
     * @param prefix the words before it
     * @param jvmFlag for a server that is a JVM
     */
    record Launch(List<String> prefix, String jvmFlag) {
        public ServerGroup.Command prefixed(final ServerGroup.Command command) {
            return (member, directory, ports) -> Stream.concat(
                            prefix.stream(), command.of(member, directory, ports).stream())
                    .toList();
        }
    }
}
