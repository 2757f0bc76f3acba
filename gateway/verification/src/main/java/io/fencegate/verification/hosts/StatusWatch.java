package io.fencegate.verification.hosts;

import io.fencegate.verification.harness.deployment.Member;
import io.fencegate.verification.harness.server.Supervisor;
import java.util.List;
import java.util.function.Predicate;

/** Waits for {@code fencegate status} to show a state, while the hosts are supervised. Not thread-safe. */
final class StatusWatch {
    private static final long INTERVAL_MS = 250;

    private final Hosts hosts;
    private final List<Member> servers;
    private final Supervisor supervisor;

    StatusWatch(final Hosts hosts) {
        this.hosts = hosts;
        servers = hosts.servers();
        supervisor = hosts.deployment().supervisor();
    }

    Status awaitHealthy() {
        supervisor.await("all hosts to be ready", () -> servers.stream().allMatch(Member::isReady));
        return await(
                "a healthy cluster", status -> status.exitCode() == 0 && status.canLoseHost() == servers.size() > 1);
    }

    Status await(final String what, final Predicate<Status> isExpected) {
        final Status[] last = {null};
        supervisor.awaitEach("the status to show " + what, () -> {
            last[0] = Status.of(hosts);
            if (isExpected.test(last[0])) {
                return List.of();
            }
            supervisor.sleep(INTERVAL_MS);
            return List.of("change from " + last[0]);
        });
        return last[0];
    }
}
