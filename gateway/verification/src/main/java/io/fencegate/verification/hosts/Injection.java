package io.fencegate.verification.hosts;

import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.harness.ResultLine;
import io.fencegate.verification.harness.client.Operation;
import io.fencegate.verification.harness.deployment.Member;
import io.fencegate.verification.harness.server.Role;
import io.fencegate.verification.harness.server.Supervisor;
import io.fencegate.verification.harness.workload.Case;
import io.fencegate.verification.harness.workload.ClusterRun;
import io.fencegate.verification.harness.workload.ClusterWorkload;
import io.fencegate.verification.harness.workload.QueuedHolder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Injects faults into the hosts of a run, and has what they work with. The cluster is healthy when one begins. */
final class Injection {
    private static final int EXTRA_PAUSES_MAX = 20;

    private final Map<Role, List<Long>> failoversMs = new EnumMap<>(Role.class);
    private final Hosts hosts;
    private final ClusterRun run;
    private final Holders holders;
    private final ChangeSteps changes;
    private Fault fault;
    private Member target;

    /**
     * Starts nothing yet.
     *
     * @param python the interpreter for the {@link Holders}
     * @param killSteps the steps of a resize or a replacement at which its command or a host is killed
     */
    Injection(final Hosts hosts, final ClusterRun run, final String python, final List<String> killSteps) {
        this.hosts = hosts;
        this.run = run;
        holders = new Holders(hosts, run.workload(), python);
        changes = new ChangeSteps(hosts, run, holders, killSteps);
    }

    /** Injects one fault after another, and adds their counts to the summary. */
    void injectAll(final List<Fault> plan, final boolean usesHolders) {
        if (hosts.needsUpgrade()) {
            run.take("upgrade", () -> ProcessFaults.upgrade(this));
        }
        for (final Fault next : plan) {
            if (usesHolders && next.kind().hasHolders() && !holders.areStarted()) {
                run.take("holders", holders::start);
            }
            if (next.kind() == FaultKind.RESTORE) {
                // A restore loses the workload's writes and leases.
                run.finish();
                run.time(next.toString(), () -> inject(next));
            } else {
                run.take(next.toString(), () -> inject(next));
            }
        }
        if (plan.stream().anyMatch(each -> each.target() == Fault.Target.PROXY)) {
            requireFailover();
        }
        summarize(run.summary().with("faults", plan.size()));
    }

    private void inject(final Fault next) {
        fault = next;
        if (next.target() == Fault.Target.PROXY) {
            workload().whileAppending(() -> {
                target = hosts.withProxy(run.tunnel().lastUsed());
                next.kind().inject(this);
            });
        } else {
            target = next.target() == Fault.Target.NONE ? null : choose(next.target());
            next.kind().inject(this);
        }
    }

    private Member choose(final Fault.Target wanted) {
        final Member sequencer = servers().get(run.leaderOf(Role.SEQUENCER));
        final Member gateway = servers().get(run.leaderOf(Role.GATEWAY));
        final List<Member> followers = servers().stream()
                .filter(host -> host != sequencer && host != gateway)
                .toList();
        return switch (wanted) {
            case SEQUENCER -> sequencer;
            case GATEWAY -> gateway;
            default -> followers.get(random().nextInt(followers.size()));
        };
    }

    /** On a slow machine, a holder can lose its lease before it reaches another proxy. */
    private void requireFailover() {
        final Fault pause = new Fault(FaultKind.PAUSE, Fault.Target.PROXY);
        for (int pauses = 0; workload().coverage().count(Case.FAILOVER) == 0; pauses++) {
            Checks.require(pauses < EXTRA_PAUSES_MAX, () -> "no append has moved to another proxy");
            run.take(pause.toString(), () -> inject(pause));
        }
    }

    private void summarize(final ResultLine summary) {
        failoversMs.forEach((role, times) -> {
            final String name = role == Role.GATEWAY ? "writesResume" : "leasesResume";
            Collections.sort(times);
            summary.with(role + "LeaderKills", times.size())
                    .with(name + "P50Ms", times.get((times.size() - 1) / 2))
                    .with(name + "MaxMs", times.getLast());
        });
        changes.summarize(summary);
        holders.summarize(summary);
        hosts.network().check(summary);
    }

    /** Kills a host, waits for service, and notes how long that took for the roles that it led. */
    void killAndAwaitService(final Member host, final List<Role> led) {
        final long fromNs = System.nanoTime();
        host.kill();
        // Only calls made after the exit prove a failover, but the time counts from the signal.
        final long exitNs = System.nanoTime() - fromNs;
        final Map<Operation, Long> delaysNs = workload().awaitService();
        for (final Role role : led) {
            final long resumedMs = TimeUnit.NANOSECONDS.toMillis(
                    exitNs + delaysNs.get(role == Role.GATEWAY ? Operation.WRITE : Operation.LEASE));
            failoversMs.computeIfAbsent(role, key -> new ArrayList<>()).add(resumedMs);
            run.notice("the " + role + " has resumed: afterMs=" + resumedMs);
        }
    }

    boolean hasKilledLeader() {
        return !failoversMs.isEmpty();
    }

    /** Runs a fault while a {@link QueuedHolder} checks what the client library resumes. */
    void withQueuedHolder(final boolean outlastsShortLease, final Runnable action) {
        new QueuedHolder(workload().clients(), outlastsShortLease).around(supervisor(), run.clientConfig(), action);
    }

    /** Lets the fault last for a random 1 to 4 s. */
    void hold() {
        supervisor().sleep(durationMs());
    }

    long durationMs() {
        return 1_000 + random().nextInt(3_000);
    }

    /** Returns the host that the fault hits. */
    Member target() {
        return target;
    }

    /** Returns the role for whose leader the host was chosen. */
    Optional<Role> targetedRole() {
        return Stream.of(Role.values())
                .filter(role -> role.name().equals(fault.target().name()))
                .findFirst();
    }

    Hosts hosts() {
        return hosts;
    }

    List<Member> servers() {
        return hosts.servers();
    }

    ClusterRun run() {
        return run;
    }

    ClusterWorkload workload() {
        return run.workload();
    }

    Supervisor supervisor() {
        return run.supervisor();
    }

    Random random() {
        return run.random();
    }

    Holders holders() {
        return holders;
    }

    ChangeSteps changes() {
        return changes;
    }
}
