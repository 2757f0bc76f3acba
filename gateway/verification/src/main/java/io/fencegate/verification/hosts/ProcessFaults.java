package io.fencegate.verification.hosts;

import io.fencegate.app.cli.ExitCode;
import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.harness.deployment.Member;
import io.fencegate.verification.harness.host.Clock;
import io.fencegate.verification.harness.server.Role;
import io.fencegate.verification.harness.server.SupervisedServer;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Kills, restarts, pauses and clock steps of hosts. */
final class ProcessFaults {
    private static final long LONG_PAUSE_MS = 60_000;
    /** Long enough for the others to elect a leader. */
    private static final long ELECTION_MS = 2_000;

    private static final long[] CLOCK_STEPS_S = {30, -30, 3_600, -3_600};
    /** Longer than libfaketime caches the offset. */
    private static final long CLOCK_SETTLE_MS = 1_200;

    private ProcessFaults() {}

    static void kill(final Injection fault) {
        fault.withQueuedHolder(false, () -> {
            fault.killAndAwaitService(
                    fault.target(), fault.targetedRole().stream().toList());
            fault.target().start();
        });
    }

    static void killAll(final Injection fault) {
        fault.withQueuedHolder(false, () -> {
            SupervisedServer.killTogether(fault.servers());
            fault.servers().forEach(Member::start);
            fault.workload().awaitService();
        });
    }

    /** The first time, the host also loses its disk. */
    static void killBothLeaders(final Injection fault) {
        final Member host = gatherLeaders(fault);
        final boolean losesDisk = !fault.hasKilledLeader();
        fault.workload().awaitService();
        fault.killAndAwaitService(host, List.of(Role.values()));
        awaitStatusWithout(fault, host);
        if (losesDisk) {
            fault.run().replicas().beforeDestroying(host.toString(), host.journal());
            host.disk().wipe();
        }
        fault.supervisor().start(List.of(host));
    }

    /** Pauses the host of one leader or the other, until the same host has both. */
    private static Member gatherLeaders(final Injection fault) {
        Status status = fault.hosts().awaitHealthyStatus();
        while (status.leaderOf(Role.SEQUENCER) != status.leaderOf(Role.GATEWAY)) {
            final Member host =
                    fault.servers().get(status.leaderOf(fault.random().nextBoolean() ? Role.SEQUENCER : Role.GATEWAY));
            SupervisedServer.whilePaused(List.of(host), () -> fault.supervisor().sleep(ELECTION_MS));
            fault.workload().awaitService();
            status = fault.hosts().awaitHealthyStatus();
        }
        return fault.servers().get(status.leaderOf(Role.GATEWAY));
    }

    static void loseQuorum(final Injection fault) {
        final int size = fault.servers().size();
        final List<Member> lost = fault.servers().subList(0, size / 2 + 1);
        SupervisedServer.killTogether(lost);
        final Status status = Status.of(fault.hosts());
        final List<String> states = status.of(Role.GATEWAY, "state");
        Checks.require(
                status.exitCode() == ExitCode.NOT_REACHABLE.code()
                        && states.lastIndexOf("UNREACHABLE") == lost.size() - 1
                        && states.size() == size,
                () -> "the status does not show no service, and every host: " + status);
        fault.workload().expectNoService(1_000);
        lost.forEach(Member::start);
    }

    static void stop(final Injection fault) {
        restart(fault, fault.target());
    }

    static void restartEach(final Injection fault) {
        fault.servers().forEach(host -> restart(fault, host));
    }

    /** The restarts end every session that the old secret has opened. */
    static void rotateSecret(final Injection fault) {
        fault.hosts()
                .rotationOf(Holders.LOGIN)
                .run((name, secret) -> fault.run().tunnel().ask(false, "AUTH", name, secret));
        restartEach(fault);
    }

    private static void restart(final Injection fault, final Member host) {
        host.stop();
        fault.workload().awaitService();
        awaitStatusWithout(fault, host);
        host.start();
        fault.hosts().awaitHealthy();
        fault.holders().awaitWrites();
    }

    static void upgrade(final Injection fault) {
        for (int slot = 0; slot < fault.servers().size(); slot++) {
            fault.servers().get(slot).stop();
            fault.hosts().upgrade(slot).start();
            fault.hosts().awaitHealthy();
            fault.workload().awaitService();
        }
    }

    /** The status must never claim more than is true, and must come to show the service of the others. */
    private static void awaitStatusWithout(final Injection fault, final Member host) {
        fault.hosts().awaitStatus("service without " + host, status -> {
            Checks.require(
                    status.exitCode() != 0 && (fault.servers().size() > 3 || !status.canLoseHost()),
                    () -> "a host is down, but the status is " + status);
            return status.exitCode() == ExitCode.REFUSED.code()
                    && status.of(Role.SEQUENCER, "state").get(host.id()).equals("UNREACHABLE");
        });
    }

    static void pause(final Injection fault) {
        fault.withQueuedHolder(false, () -> SupervisedServer.whilePaused(List.of(fault.target()), fault::hold));
    }

    /** The host never handles the commands that reached it during the pause. */
    static void pauseAndKill(final Injection fault) {
        fault.target().pause();
        fault.hold();
        fault.target().kill();
        fault.target().start();
    }

    static void longPause(final Injection fault) {
        final long fromNs = System.nanoTime();
        SupervisedServer.whilePaused(List.of(fault.target()), () -> {
            fault.workload().awaitService();
            fault.supervisor().sleep(LONG_PAUSE_MS - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - fromNs));
        });
        // Until it has run for a moment, it still reports the state from before the pause.
        fault.hold();
    }

    static void clockStep(final Injection fault) {
        final Clock clock = fault.hosts().clock(fault.target().id());
        for (final long offset : new long[] {CLOCK_STEPS_S[fault.random().nextInt(CLOCK_STEPS_S.length)], 0}) {
            clock.offset(offset);
            fault.supervisor().sleep(CLOCK_SETTLE_MS);
            fault.workload().awaitService();
        }
    }
}
