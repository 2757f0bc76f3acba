package io.fencegate.verification.hosts;

import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.harness.Shell;
import io.fencegate.verification.harness.deployment.Member;
import io.fencegate.verification.harness.host.Network;
import io.fencegate.verification.harness.server.SupervisedServer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Faults of the clients, which run in this process, and of their media driver. The library must resume by itself. */
final class ClientFaults {
    /** Longer than the clients' and Aeron's default timeouts. */
    private static final long OUTAGE_MS = 15_000;

    private static final double CORES_MAX = 0.6;

    private ClientFaults() {}

    static void pause(final Injection fault) {
        final String pid = Long.toString(ProcessHandle.current().pid());
        final String seconds = Long.toString(TimeUnit.MILLISECONDS.toSeconds(OUTAGE_MS));
        fault.withQueuedHolder(
                true, () -> Shell.run("sh", "-c", "kill -STOP $0; sleep $1; kill -CONT $0", pid, seconds));
    }

    /** The clients must wait without spinning. */
    static void disconnect(final Injection fault) {
        fault.withQueuedHolder(true, () -> {
            fault.hosts()
                    .network()
                    .partition(
                            List.of(Network.CLIENTS),
                            fault.servers().stream().map(Member::id).toList());
            final Duration before = cpuTime();
            fault.workload().expectNoService(OUTAGE_MS);
            final double cores = cpuTime().minus(before).toMillis() / (double) OUTAGE_MS;
            Checks.require(cores < CORES_MAX, () -> "the clients spin during an outage: cores=" + cores);
            fault.hosts().network().heal();
        });
    }

    static void pauseDriver(final Injection fault) {
        fault.withQueuedHolder(
                true,
                () -> SupervisedServer.whilePaused(
                        List.of(fault.run().driver()), () -> fault.supervisor().sleep(OUTAGE_MS)));
    }

    static void killDriver(final Injection fault) {
        fault.withQueuedHolder(false, () -> {
            fault.run().driver().kill();
            fault.supervisor().start(List.of(fault.run().driver()));
        });
    }

    private static Duration cpuTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
    }
}
