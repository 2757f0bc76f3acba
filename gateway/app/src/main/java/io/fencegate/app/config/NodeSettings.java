package io.fencegate.app.config;

import java.util.List;

/** Settings of a deployed sequencer's nodes. Constants; any thread. */
public final class NodeSettings {
    private NodeSettings() {}

    static List<Setting<?>> all() {
        return List.of();
    }
}
