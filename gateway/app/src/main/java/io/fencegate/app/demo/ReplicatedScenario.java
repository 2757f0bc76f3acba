package io.fencegate.app.demo;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.process.ChildProcess;
import io.fencegate.app.process.LineMessage;
import io.fencegate.app.process.LocalDeployment;
import io.fencegate.app.process.ServerProcess;
import io.fencegate.app.process.WorkerProcess;
import io.fencegate.app.stat.GatewayLeader;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.directory.GatewayDirectory;
import io.fencegate.assembly.driver.SharedMemory;
import io.fencegate.assembly.role.MemberAddresses;
import io.fencegate.assembly.secret.SealKeyFile;
import io.fencegate.codecs.internal.FileTree;
import io.fencegate.journal.JournalHash;
import io.fencegate.journal.JournalVerifier;
import io.fencegate.replica.MemberConfig;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The demo with three gateway members: the leader is killed and its data deleted while a client writes.
 *
 * <p>One thread.
 */
final class ReplicatedScenario {
    static final int MEMBERS = 3;
    private static final int START_ATTEMPTS = 3;
    private static final int STREAM_LENGTH = 100;

    /** The number of writes that are queued at the client, so that it is busy when the leader is killed. */
    private static final int BACKLOG = 30;

    private static final long WAIT_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final Configuration defaults = Configuration.of(Settings.all(), List.of());
    private final List<ChildProcess> members = new ArrayList<>();
    private final LocalDeployment deployment;
    private final DemoReport report;
    private final String sealKey;
    private String addresses;

    ReplicatedScenario(final LocalDeployment deployment, final DemoReport report) {
        this.deployment = deployment;
        this.report = report;
        sealKey = Settings.SEAL_KEY_FILE.name() + "=\"" + DataDirectory.sealKey(deployment.directory()) + '"';
    }

    void run() {
        report.title("A paused client is fenced. While its successor writes, the gateway's leader is killed and its"
                + " data is deleted.");
        final ScenarioSteps steps = start();
        steps.runFirstHolder();
        steps.runSecondHolder();
        final LineMessage late = steps.resumeFirstHolder();
        report.step("gateway", "responds to A's write: " + late.describe());

        final int leader = leader();
        final boolean isInOrder = streamAndKill(steps, leader);
        final LineMessage reopened = steps.reopenAsFirstHolder();
        report.step("gateway", "responds to A's open at the new leader: " + reopened.describe());

        deployment.awaitServer(launchMember(leader, "member " + leader + " again"));
        report.step("member " + leader, "restarted with an empty directory, and copied the others' data");
        final List<JournalHash> digests =
                await(this::digests, found -> found.stream().distinct().count() == 1);
        report.show(digests.stream().map(JournalHash::toString).toList());

        report.blankLine();
        report.check("A's late write was refused: STALE_TOKEN", isStale(late, steps));
        report.check("the new leader refuses A's token too", isStale(reopened, steps));
        report.check("B's sequence numbers continued without a gap or a repeat", isInOrder);
        report.check(
                "every member's journal contains exactly the acknowledged writes, in order",
                journals().stream()
                        .allMatch(
                                journal -> JournalContent.of(journal).accepted().equals(steps.acknowledged())));
        report.check("the members' digests agree", digests.stream().distinct().count() == 1);
        report.check(
                "audit --verify passes on every member",
                journals().stream()
                        .allMatch(journal -> JournalVerifier.verify(journal).isIntact()));
    }

    private ScenarioSteps start() {
        SealKeyFile.create(DataDirectory.sealKey(deployment.directory()));
        report.step("gateway", "starting " + MEMBERS + " members, which form a cluster and elect a leader");
        launchMembers();
        // With this setting, a pinned sequencer and driver stay off the cores of all members.
        final String count = Settings.GATEWAY_NODES.name() + "=" + MEMBERS;
        final ServerProcess sequencer = deployment.startNewSequencer("--nodes", "1", "--set", sealKey, "--set", count);
        report.step("sequencer", "started, pid=" + sequencer.process().pid());
        final ServerProcess driver = deployment.startServer("driver", "driver", "--set", count);
        final List<ServerProcess> ready = awaitMembers();
        report.step(
                "gateway",
                "started with " + MEMBERS + " members, pids="
                        + members.stream().map(ChildProcess::pid).toList());
        final ScenarioSteps steps = new ScenarioSteps(deployment, report, sequencer, driver);
        steps.startClients(ready.get(0).endpoint(Settings.CLIENT_GATEWAY_CHANNEL));
        return steps;
    }

    private void launchMembers() {
        addresses = MemberAddresses.free(MEMBERS).stream()
                .map(member -> member.endpoint(member.ingressPort()))
                .collect(Collectors.joining(",", Settings.GATEWAY_MEMBERS.name() + "=", ""));
        for (int id = 0; id < MEMBERS; id++) {
            deployment.removeAtEnd(SharedMemory.of(defaults).gatewayMember(deployment.directory(), id));
            members.add(launchMember(id, "member " + id, "--floor", "0"));
        }
    }

    /**
     * Another program can take a port before a member binds it. That member exits, and all start again on other ports.
     */
    private List<ServerProcess> awaitMembers() {
        for (int attempt = 1; ; attempt++) {
            try {
                return awaitReady();
            } catch (final CommandException failed) {
                final boolean wasRefused = members.stream()
                        .anyMatch(member -> !member.isAlive() && member.exitCode() == ExitCode.USAGE.code());
                if (!wasRefused || attempt == START_ATTEMPTS) {
                    throw failed;
                }
            }
            for (int id = 0; id < MEMBERS; id++) {
                members.get(id).close();
                FileTree.deleteUnchecked(GatewayDirectory.member(deployment.directory(), id));
            }
            members.clear();
            launchMembers();
        }
    }

    /** Polls all members in turn, because the others wait for ever for one that has exited. */
    private List<ServerProcess> awaitReady() {
        final Map<ChildProcess, String> readyLines = new HashMap<>();
        await(
                () -> {
                    members.forEach(member -> readyLines.computeIfAbsent(member, ChildProcess::poll));
                    return readyLines.size();
                },
                count -> count == MEMBERS);
        return members.stream()
                .map(member -> readyLines.containsKey(member)
                        ? new ServerProcess(member, readyLines.get(member))
                        : deployment.awaitServer(member))
                .toList();
    }

    private ChildProcess launchMember(final int id, final String name, final String... more) {
        final List<String> args = new ArrayList<>(List.of("gateway", "--node", Integer.toString(id)));
        args.addAll(List.of("--set", "journal.durability=replicated", "--set", addresses, "--set", sealKey));
        args.addAll(List.of(more));
        return deployment.launchServer(name, args.toArray(String[]::new));
    }

    /** Returns whether each write was accepted with the next sequence number. */
    private boolean streamAndKill(final ScenarioSteps steps, final int leader) {
        final WorkerProcess client = steps.clientB();
        report.step("client B", "writes " + STREAM_LENGTH + " records");
        boolean isInOrder = true;
        int requested = 0;
        long lastNs = System.nanoTime();
        long pauseMaxNs = 0;
        for (int done = 0; done < STREAM_LENGTH; done++) {
            for (; requested < Math.min(STREAM_LENGTH, done + BACKLOG); requested++) {
                client.send(LineMessage.of("write").with("text", "record " + requested));
            }
            if (done == STREAM_LENGTH / 2) {
                members.get(leader).kill();
                FileTree.deleteUnchecked(GatewayDirectory.member(deployment.directory(), leader));
                report.step("member " + leader, "the leader is killed (kill -9), and its directory is deleted");
            }
            final LineMessage written = client.await();
            if (!written.type().equals("accepted")) {
                throw new CommandException(
                        ExitCode.VIOLATION, "the scenario failed: a write got " + written.describe());
            }
            steps.acknowledged().add("record " + done);
            isInOrder &= written.number("sequence") == steps.lastOfB().number("sequence") + done + 1;
            pauseMaxNs = Math.max(pauseMaxNs, System.nanoTime() - lastNs);
            lastNs = System.nanoTime();
        }
        report.step(
                "client B",
                "finished at the new leader without an error; its longest wait was "
                        + TimeUnit.NANOSECONDS.toMillis(pauseMaxNs) + " ms");
        return isInOrder;
    }

    private int leader() {
        return await(() -> GatewayLeader.find(defaults, deployment.directory()), found -> found.isPresent())
                .orElseThrow(() -> new CommandException(ExitCode.NOT_REACHABLE, "the gateway elected no leader"));
    }

    private List<Path> journals() {
        return IntStream.range(0, MEMBERS)
                .mapToObj(id -> MemberConfig.journalOf(GatewayDirectory.member(deployment.directory(), id)))
                .toList();
    }

    private List<JournalHash> digests() {
        return journals().stream()
                .map(journal -> JournalHash.ofLogical(journal, 1, Long.MAX_VALUE))
                .toList();
    }

    private static boolean isStale(final LineMessage response, final ScenarioSteps steps) {
        return ScenarioSteps.isStale(response, steps.tokenA(), steps.tokenB());
    }

    /** Returns the first value that passes, or the last one when time is up. */
    private static <T> T await(final Supplier<T> values, final Predicate<T> isDone) {
        final long startNs = System.nanoTime();
        T value = values.get();
        while (!isDone.test(value) && System.nanoTime() - startNs < WAIT_NS) {
            LockSupport.parkNanos(POLL_NS);
            value = values.get();
        }
        return value;
    }
}
