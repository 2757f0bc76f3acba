package io.fencegate.app;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Starts a test's processes, and stops them all at once after it. */
final class SpawnedServers implements AfterEachCallback {
    private final List<Spawned> servers = new ArrayList<>();

    Spawned start(final Path directory, final String... args) throws IOException {
        final Spawned server = Spawned.start(directory, args);
        servers.add(server);
        return server;
    }

    @Override
    public void afterEach(final ExtensionContext context) {
        servers.forEach(Spawned::terminate);
        CloseHelper.closeAll(servers);
    }
}
