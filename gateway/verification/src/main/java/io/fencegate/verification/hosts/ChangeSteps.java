package io.fencegate.verification.hosts;

import io.fencegate.app.cli.ExitCode;
import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.harness.ResultLine;
import io.fencegate.verification.harness.deployment.Invocation;
import io.fencegate.verification.harness.deployment.Member;
import io.fencegate.verification.harness.host.Network;
import io.fencegate.verification.harness.server.Role;
import io.fencegate.verification.harness.server.Supervisor;
import io.fencegate.verification.harness.workload.ClusterRun;
import io.fencegate.verification.harness.workload.ClusterWorkload;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;

/** Resizes the cluster and replaces its hosts under load, with and without kills. Not thread-safe. */
final class ChangeSteps {
    /** A command may exit with 3 while a restarted host still opens its ports. */
    private static final int RERUNS_MAX = 3;

    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final int POLLS_PER_WAIT = 200;

    private final Hosts hosts;
    private final List<Member> servers;
    private final Supervisor supervisor;
    private final ClusterWorkload workload;
    private final Holders holders;
    private final ClusterRun run;
    private final List<String> killSteps;
    private final Random random;
    private int changes;
    private int kills;
    private long pauseMaxMs;

    ChangeSteps(final Hosts hosts, final ClusterRun run, final Holders holders, final List<String> killSteps) {
        this.hosts = hosts;
        this.run = run;
        this.holders = holders;
        this.killSteps = killSteps;
        workload = run.workload();
        random = run.random();
        servers = hosts.servers();
        supervisor = run.supervisor();
    }

    /** From one host to 3, two replacements, then to 5 and back to 3. The holders must keep their locks. */
    void changeWithoutKills() {
        holders.prepareForChanges();
        if (servers.size() > 1) {
            complete(resize(0, 1));
        }
        complete(resize(1, 2));
        replaceDeadHost();
        replaceHiddenHost();
        complete(resize(3, 2));
        complete(resize(3, 0));
    }

    /** Kills the command at each chosen step of each change, and runs it again. */
    void killCommand() {
        killSteps.forEach(step -> changeWithKills(step, (change, command) -> {
            command.process().kill();
            run.notice(change + ": killed the command in step " + lastStepOf(command));
        }));
    }

    /** Kills any old or new host at each chosen step of each change, starts it, and runs the command again. */
    void killHost() {
        killSteps.forEach(step -> changeWithKills(step, (change, command) -> {
            final List<Member> running =
                    change.all().stream().filter(Member::isAlive).toList();
            final Member victim = running.get(random.nextInt(running.size()));
            victim.kill();
            run.notice(change + ": killed " + victim + " in step " + lastStepOf(command));
            victim.start();
            hosts.awaitResponse(victim);
        }));
    }

    /** Adds the counts to a summary, if there has been a change. */
    void summarize(final ResultLine summary) {
        if (changes > 0) {
            summary.with("changes", changes).with("kills", kills).with("changePauseMaxMs", pauseMaxMs);
        }
    }

    private void changeWithKills(final String step, final BiConsumer<Change, Invocation> kill) {
        holders.prepareForChanges();
        holders.allowFailures();
        if (Change.REPLACE_STEPS.contains(step)) {
            if (servers.size() == 1) {
                complete(resize(1, 2));
            }
            interrupt(replace("replace"), step, kill);
            return;
        }
        if (servers.size() > 1) {
            interrupt(resize(1, 0), step, kill);
        }
        interrupt(resize(1, 2), step, kill);
        interrupt(resize(3, 2), step, kill);
        interrupt(resize(3, 0), step, kill);
    }

    /** The last hosts stay, so that they change their slots, and no host of the clients' URL is left in the end. */
    private Change resize(final int kept, final int added) {
        final List<Member> stay = servers.subList(servers.size() - kept, servers.size());
        return Change.resize(hosts, servers, hosts.startNew(stay, kept, added));
    }

    private Change replace(final String name) {
        final List<Member> stay = new ArrayList<>(servers);
        final int slot = random.nextBoolean() ? run.leaderOf(Role.GATEWAY) : random.nextInt(servers.size());
        stay.remove(slot);
        return Change.replace(hosts, name, servers, hosts.startNew(stay, slot, 1));
    }

    private void replaceDeadHost() {
        final Change change = replace("replace-dead");
        change.leaving().get(0).kill();
        workload.awaitService();
        complete(change);
    }

    /** The command cannot stop the old host, which still runs beside its peers and has to find out by itself. */
    private void replaceHiddenHost() {
        final Change change = replace("replace-hidden");
        hosts.network().block(Network.CLIENTS, change.leaving().get(0).id(), Hosts.CONTROL_PORT);
        complete(change);
        hosts.network().heal();
    }

    private void complete(final Change change) {
        begin(change);
        final long fromNs = System.nanoTime();
        final Invocation command = hosts.deployment().finish(hosts.startCommand(change));
        final long tookMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - fromNs);
        final long pauseMs = end(change, command);
        pauseMaxMs = Math.max(pauseMaxMs, pauseMs);
        run.notice(change + ": commandMs=" + tookMs + " pauseMs=" + pauseMs);
    }

    private void interrupt(final Change change, final String step, final BiConsumer<Change, Invocation> kill) {
        begin(change);
        Invocation command = hosts.startCommand(change);
        awaitStep(command, step);
        kill.accept(change, command);
        kills++;
        hosts.deployment().finish(command);
        if (change.steps().equals(Change.REPLACE_STEPS)) {
            supervisor.start(change.after().stream().filter(servers::contains).toList());
        }
        int reruns = 0;
        do {
            if (command.err().contains("a majority of the hosts must be ready")) {
                // The only host was killed. An operator would let it start.
                workload.awaitService();
            }
            command = hosts.deployment().finish(hosts.startCommand(change));
        } while (++reruns < RERUNS_MAX && command.process().exitCode() == ExitCode.NOT_REACHABLE.code());
        run.notice(change + ": reruns=" + reruns + " pauseMs=" + end(change, command));
    }

    /** Polls faster than the supervisor, because some steps take only milliseconds. */
    private void awaitStep(final Invocation command, final String step) {
        supervisor.await("step " + step + " of " + command, () -> {
            for (int i = 0; i < POLLS_PER_WAIT; i++) {
                final boolean hasEnded = command.hasEnded();
                if (stepsOf(command).contains(step)) {
                    return true;
                }
                if (hasEnded) {
                    throw Checks.violation(command + " ended before step " + step + ": " + command.err());
                }
                LockSupport.parkNanos(POLL_NS);
            }
            return false;
        });
    }

    private static List<String> stepsOf(final Invocation command) {
        return command.err()
                .lines()
                .filter(line -> line.startsWith("fencegate: step "))
                .map(line -> line.split("\\W+")[2])
                .toList();
    }

    private static String lastStepOf(final Invocation command) {
        final List<String> steps = stepsOf(command);
        return steps.get(steps.size() - 1);
    }

    private void begin(final Change change) {
        workload.clients().recorder().fault(change.name());
        change.leaving().forEach(host -> host.tolerate(ExitCode.DONE, ExitCode.USAGE));
        holders.awaitWrites();
        holders.takeGapMaxMs();
        if (change.joining().stream().anyMatch(Member::isReady)) {
            throw Checks.violation("a host is ready before it has joined: " + change.joining());
        }
    }

    /** Checks what a change has left, and returns the holders' longest wait for a write. */
    private long end(final Change change, final Invocation command) {
        if (!command.requireSuccess().out().startsWith(change.result() + " members=")) {
            throw Checks.violation(command + " printed: " + command.out());
        }
        changes++;
        final List<Member> before = change.before();
        hosts.onChanged(change.after());
        hosts.awaitHealthy();
        workload.awaitService();
        holders.awaitWrites();
        supervisor.await(
                change.leaving() + " to exit", () -> change.leaving().stream().allMatch(Member::isDown));
        holders.awaitWrites();
        final long pauseMs = holders.takeGapMaxMs();
        expectRefusal(change.leaving());
        for (final Member host : change.leaving()) {
            run.replicas().beforeDestroying(host.toString(), Hosts.journalOf(host, before));
            hosts.discard(host);
        }

        workload.awaitProgress();
        return pauseMs;
    }

    /** They start together, because they may be a majority of the old list. */
    private void expectRefusal(final List<Member> removed) {
        for (final Member host : removed) {

            host.tolerate(ExitCode.USAGE);
            host.start();
        }
        supervisor.await(removed + " to be refused", () -> {
            if (removed.stream().anyMatch(Member::isReady)) {
                throw Checks.violation("a host that has left the cluster is ready again: " + removed);
            }
            return removed.stream().allMatch(Member::isDown);
        });
    }
}
