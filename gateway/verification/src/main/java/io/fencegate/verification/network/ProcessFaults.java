package io.fencegate.verification.network;

import io.fencegate.verification.harness.deployment.Member;
import io.fencegate.verification.harness.host.Clock;
import io.fencegate.verification.harness.server.SupervisedServer;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Kills, restarts, pauses and clock steps. */
final class ProcessFaults {
    private static final long LONG_PAUSE_MS = 60_000;
    private static final long[] CLOCK_STEPS_S = {30, -30, 3_600, -3_600};

    /** Longer than libfaketime caches the offset. */
    private static final long CLOCK_SETTLE_MS = 1_200;

    private ProcessFaults() {}

    static void kill(final Injection fault) {
        final long fromNs = System.nanoTime();
        fault.target().kill();
        // Only calls made after the exit prove a failover, but the time counts from the signal.
        final long exitNs = System.nanoTime() - fromNs;
        fault.workload()
                .awaitService()
                .forEach((operation, delayNs) -> fault.failover().put(operation, exitNs + delayNs));
        fault.target().start();
    }

    static void killAll(final Injection fault) {
        final List<Member> servers = fault.cluster().members();
        SupervisedServer.killTogether(servers);
        servers.forEach(Member::start);
    }

    static void rollingRestart(final Injection fault) {
        for (final Member member : fault.cluster().members()) {
            member.stop();
            member.start();
            fault.workload().awaitService();
            fault.deployment().awaitCaughtUp();
        }
    }

    static void pause(final Injection fault) {
        fault.target().pause();
        fault.hold();
        fault.target().resume();
    }

    static void longPause(final Injection fault) {
        final long fromNs = System.nanoTime();
        fault.target().pause();
        fault.workload().awaitService();
        fault.supervisor().sleep(LONG_PAUSE_MS - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - fromNs));
        fault.target().resume();
        // Until it has run for a moment, its counters still show the state from before the pause.
        fault.hold();
    }

    static void clockStep(final Injection fault) {
        final Clock clock = fault.deployment().clock(fault.target().id());
        for (final long offset : new long[] {CLOCK_STEPS_S[fault.random().nextInt(CLOCK_STEPS_S.length)], 0}) {
            clock.offset(offset);
            fault.supervisor().sleep(CLOCK_SETTLE_MS);
            fault.workload().awaitService();
        }
    }
}
