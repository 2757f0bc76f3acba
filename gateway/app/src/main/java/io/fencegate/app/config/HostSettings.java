package io.fencegate.app.config;

import java.util.List;
import java.util.Optional;

/** Settings of media drivers on this host. Constants; any thread. */
public final class HostSettings {
    /** The Unix group whose members may be clients of the media driver. */
    public static final Setting<Optional<String>> DRIVER_GROUP = new Setting<>(
            "driver.group",
            "",
            Readers.optional(Readers.text()),
            "Unix group, by name or number, whose members may use the media driver; empty: as the umask allows");

    private HostSettings() {}

    static List<Setting<?>> all() {
        return List.of(DRIVER_GROUP);
    }
}
