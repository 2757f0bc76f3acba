package io.fencegate.verification.network.resilience;

import io.fencegate.app.process.ChildProcess;
import java.util.List;

/** Faults of client A, its media driver and its network. */
final class ClientFaults {
    private ClientFaults() {}

    static void pausePastLease(final Scenario scenario) {
        scenario.prepare(scenario.timeouts().leaseShortMs());
        scenario.process().suspend();
        scenario.onInjected();
        scenario.takeOver();
        scenario.process().resume();
        scenario.onRemoved();
        scenario.awaitLost();
        scenario.awaitStopped();
    }

    static void pausePastLiveness(final Scenario scenario) {
        pause(scenario, scenario.process(), scenario.timeouts().pauseLivenessMs());
    }

    static void pausePastDriverTimeout(final Scenario scenario) {
        pause(scenario, scenario.process(), scenario.timeouts().pauseDriverMs());
    }

    static void pauseDriver(final Scenario scenario) {
        pause(
                scenario,
                scenario.deployment().clientDriver().process(),
                scenario.timeouts().pauseDriverMs());
    }

    static void killDriver(final Scenario scenario) {
        scenario.prepare(scenario.timeouts().leaseMs());
        scenario.killAndRestart(List.of(scenario.deployment().clientDriver()));
    }

    static void disconnect(final Scenario scenario) {
        scenario.prepare(scenario.timeouts().leaseOutageMs());
        scenario.deployment().disconnectClient();
        scenario.onInjected();
        final long cpuNs = scenario.process().cpuTimeNs();
        scenario.deployment().supervisor().sleep(scenario.timeouts().outageMs());
        scenario.cpuShare(
                (scenario.process().cpuTimeNs() - cpuNs) / (double) (System.nanoTime() - scenario.injectedNs()));
        scenario.deployment().reconnectClient();
        scenario.onRemoved();
        scenario.awaitResumed();
    }

    private static void pause(final Scenario scenario, final ChildProcess process, final long durationMs) {
        scenario.prepare(scenario.timeouts().leaseMs());
        process.suspend();
        scenario.onInjected();
        scenario.deployment().supervisor().sleep(durationMs);
        process.resume();
        scenario.onRemoved();
        scenario.awaitResumed();
    }
}
