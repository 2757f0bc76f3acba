package io.fencegate.benchmarks.peers.server;

import io.fencegate.replica.MemberConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A replicated gateway: {@code fencegate gateway --node I} with the default profile and settings.
 *
 * @param launcher the command that stands for {@code fencegate}
 */
public record FencegateCluster(List<String> launcher) {
    /** The profile of the members. */
    static final String PROFILE = "laptop";

    /** Starts the members with their data below a directory, and waits until they have joined. */
    public ServerGroup start(final Path parent) throws IOException {
        return ServerGroup.start(parent, MemberConfig.PORTS, this::command, ServerProcess::hasPrintedReady);
    }

    private List<String> command(final int member, final Path directory, final List<Integer> ports) {
        final List<String> command = new ArrayList<>(launcher);
        command.addAll(List.of(
                "gateway",
                "--node=" + member,
                "--floor=0",
                "--attached",
                "--profile=" + PROFILE,
                "--dir=" + directory,
                "--set=seal.required=false",
                "--set=journal.durability=replicated",
                "--set=gateway.members="
                        + ports.stream().map(port -> "localhost:" + port).collect(Collectors.joining(","))));
        return command;
    }
}
