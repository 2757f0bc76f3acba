package io.fencegate.app.status;

import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** Describes the effect of {@code sequencer.feature.level} on a deployment. Stateless. */
final class HeldLevel {
    private HeldLevel() {}

    /** Returns one line if any node holds back the feature level, and otherwise none. */
    static List<String> notes(final List<Server> servers) {
        final List<Server> nodes = servers.stream()
                .filter(server -> server.role().equals(Server.SEQUENCER))
                .toList();
        final OptionalLong held = nodes.stream()
                .flatMapToLong(node -> node.number("featureLevelHeld").stream())
                .min();
        if (held.isEmpty()) {
            return List.of();
        }
        final String holders = nodes.stream()
                .filter(node -> node.number("featureLevelHeld").isPresent())
                .map(Server::address)
                .collect(Collectors.joining(" and "));
        final long level = nodes.stream()
                .flatMapToLong(node -> node.number("featureLevel").stream())
                .max()
                .orElse(0);
        return List.of(
                level > held.getAsLong()
                        ? "sequencer.feature.level=" + held.getAsLong() + " has no effect on " + holders
                                + ": the cluster is already at level " + level + ", and cannot go back"
                        : "the feature level is held at " + held.getAsLong() + " by " + holders
                                + "; to finish the upgrade, restart without sequencer.feature.level");
    }
}
