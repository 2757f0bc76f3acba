package io.fencegate.app.stat;

import io.fencegate.app.config.Configuration;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Compares the servers that run with those that should. A server should run if the data directory has its files, or if
 * an earlier check saw it.
 *
 * <p>Thread-safe.
 */
final class HealthCheck {
    static final List<String> ROLES = List.of("gateway", "driver", "sequencer");

    private final Map<String, RoleHealth> expected = new TreeMap<>();
    private final Supplier<List<RoleStat>> running;
    private final Supplier<List<RoleHealth>> stored;
    private final String role;

    HealthCheck(final Supplier<List<RoleStat>> running, final Supplier<List<RoleHealth>> stored, final String role) {
        this.running = running;
        this.stored = stored;
        this.role = role;
    }

    /** Creates a check of one role, or of all if {@code role} is null. */
    static HealthCheck of(final Configuration configuration, final Path directory, final String role) {
        return new HealthCheck(
                () -> RunningRoles.of(configuration, directory).read(),
                () -> StoredServers.of(configuration, directory),
                role);
    }

    /** Returns whether there are servers, and all of them pass. */
    static boolean passes(final List<RoleHealth> servers, final boolean isLiveEnough) {
        return !servers.isEmpty() && servers.stream().allMatch(isLiveEnough ? RoleHealth::isLive : RoleHealth::isReady);
    }

    List<RoleStat> read() {
        return running.get().stream().filter(found -> isChecked(found.role())).toList();
    }

    /** Returns every expected server, given the result of {@link #read()}. */
    synchronized List<RoleHealth> evaluate(final List<RoleStat> found) {
        stored.get().forEach(this::expect);
        found.forEach(stat -> expect(RoleHealth.gone(stat.role(), stat.name())));
        final Map<String, RoleHealth> servers = new TreeMap<>(expected);
        found.stream().map(RoleHealth::of).forEach(server -> servers.put(server.title(), server));
        return List.copyOf(servers.values());
    }

    private void expect(final RoleHealth gone) {
        if (isChecked(gone.role())) {
            expected.put(gone.title(), gone);
        }
    }

    private boolean isChecked(final String ofRole) {
        return role == null || role.equals(ofRole);
    }
}
