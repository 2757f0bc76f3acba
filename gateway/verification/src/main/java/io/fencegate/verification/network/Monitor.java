package io.fencegate.verification.network;

import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.harness.client.Clients;
import io.fencegate.verification.harness.client.Operation;
import io.fencegate.verification.harness.server.Supervisor;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Waits on a running deployment, supervising its members and watching its clients meanwhile. Not thread-safe. */
final class Monitor {
    private static final Set<Operation> SERVICE = EnumSet.of(Operation.LEASE, Operation.WRITE, Operation.READ);
    private static final long SERVICE_LIMIT_NS = TimeUnit.MINUTES.toNanos(1);

    private final Supervisor supervisor;
    private final NetworkDeployment deployment;
    private final Clients clients;

    Monitor(final NetworkDeployment deployment, final Clients clients) {
        this.deployment = deployment;
        this.clients = clients;
        supervisor = deployment.supervisor();
    }

    /** Waits for a condition. A timeout, an unexpected exit or a client's failure is thrown as a VIOLATION. */
    void await(final String what, final BooleanSupplier condition) {
        supervisor.await(what, condition);
    }

    void sleep(final long durationMs) {
        supervisor.sleep(durationMs);
    }

    /** Waits until a lease, a write and a read that are all requested from now on succeed, and returns how long each took. */
    Map<Operation, Long> awaitService() {
        clients.progress().mark();
        for (final Operation operation : SERVICE) {
            supervisor.await(
                    "a " + operation + " to be acknowledged",
                    SERVICE_LIMIT_NS,
                    () -> clients.progress().delaysNs().containsKey(operation));
        }
        return clients.progress().delaysNs();
    }

    /** Checks that no call made from now on succeeds for a while. */
    void expectNoService(final long durationMs) {
        clients.progress().mark();
        sleep(durationMs);
        final Set<Operation> acknowledged = clients.progress().delaysNs().keySet();
        if (!acknowledged.isEmpty()) {
            throw Checks.violation("acknowledged without a majority: " + acknowledged);
        }
    }

    /** Waits until clients are served and every member has caught up. */
    void awaitHealthy() {
        awaitService();
        awaitCaughtUp();
    }

    void awaitCaughtUp() {
        final Map<Service, Long> positions = new EnumMap<>(Service.class);
        for (final Service service : Service.values()) {
            positions.put(service, deployment.cluster(service).commitPosition());
        }
        await(
                "every member to join and catch up",
                () -> positions.keySet().stream()
                        .allMatch(service -> deployment.cluster(service).isHealthy(positions.get(service))));
    }
}
