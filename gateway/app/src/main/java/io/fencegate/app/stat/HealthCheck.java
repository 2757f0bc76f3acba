package io.fencegate.app.stat;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.assembly.config.Configuration;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Compares the servers that run with those that should. A server should run if the data directory has its files, or if
 * an earlier check saw it.
 *
 * <p>Thread-safe.
 */
final class HealthCheck {
    static final List<String> ROLES = List.of("gateway", "driver", "sequencer", ProxyStats.ROLE);

    private final Map<String, ServerHealth> expected = new TreeMap<>();
    private final Supplier<List<ServerStats>> running;
    private final Supplier<List<ServerHealth>> stored;
    private final String role;
    private final UnaryOperator<List<ServerHealth>> correction;

    HealthCheck(
            final Supplier<List<ServerStats>> running, final Supplier<List<ServerHealth>> stored, final String role) {
        this(running, stored, role, UnaryOperator.identity());
    }

    /** Creates a check whose results pass through {@code correction}, which knows more than the counters. */
    HealthCheck(
            final Supplier<List<ServerStats>> running,
            final Supplier<List<ServerHealth>> stored,
            final String role,
            final UnaryOperator<List<ServerHealth>> correction) {
        this.correction = correction;
        this.running = running;
        this.stored = stored;
        this.role = role;
    }

    /** Creates a check of one role, or of all if {@code role} is null. */
    static HealthCheck of(final Configuration configuration, final Path directory, final String role) {
        if (role != null && !ROLES.contains(role)) {
            throw new CommandException(
                    ExitCode.USAGE, "no such role: " + role + "; expected one of " + String.join(", ", ROLES));
        }
        return new HealthCheck(
                () -> RunningServers.of(configuration, directory).read(),
                () -> StoredServers.of(configuration, directory),
                role);
    }

    /** Returns whether there are servers, and all of them pass. */
    static boolean passes(final List<ServerHealth> servers, final boolean isLiveEnough) {
        return !servers.isEmpty()
                && servers.stream().allMatch(isLiveEnough ? ServerHealth::isLive : ServerHealth::isReady);
    }

    List<ServerStats> read() {
        return running.get().stream().filter(found -> isChecked(found.role())).toList();
    }

    /** Returns every expected server, given the result of {@link #read()}. */
    synchronized List<ServerHealth> evaluate(final List<ServerStats> found) {
        stored.get().forEach(this::expect);
        found.forEach(stat -> expect(ServerHealth.gone(stat.role(), stat.name())));
        final Map<String, ServerHealth> servers = new TreeMap<>(expected);
        found.stream().map(ServerHealth::of).forEach(server -> servers.put(server.title(), server));
        return correction.apply(List.copyOf(servers.values()));
    }

    private void expect(final ServerHealth gone) {
        if (isChecked(gone.role())) {
            expected.put(gone.title(), gone);
        }
    }

    private boolean isChecked(final String ofRole) {
        return role == null || role.equals(ofRole);
    }
}
