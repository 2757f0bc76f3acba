package io.fencegate.app.config;

import java.util.List;

/** Settings of media drivers on this host. Constants; any thread. */
public final class HostSettings {
    private HostSettings() {}

    static List<Setting<?>> all() {
        return List.of();
    }
}
