package io.fencegate.app.stat;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.storage.eventloop.EventLoopState;
import java.nio.file.Path;
import java.util.OptionalInt;

/** Finds the leader among the gateway members on this host, from their counters. */
public final class GatewayLeader {
    private GatewayLeader() {}

    /** Returns the ID of the member in the data directory that serves clients, if one does. */
    public static OptionalInt find(final Configuration configuration, final Path directory) {
        return RunningServers.of(configuration, directory).read().stream()
                .filter(stat -> stat.role().equals("gateway") && stat.name().startsWith("node"))
                .filter(stat -> stat.text("state").equals(EventLoopState.SERVING.name()))
                .mapToInt(stat -> Integer.parseInt(stat.name().substring("node".length())))
                .findFirst();
    }
}
