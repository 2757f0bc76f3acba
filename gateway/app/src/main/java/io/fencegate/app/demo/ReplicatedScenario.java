package io.fencegate.app.demo;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.config.Configuration;
import io.fencegate.app.config.Settings;
import io.fencegate.app.launch.GatewayDirectory;
import io.fencegate.app.launch.MemberAddresses;
import io.fencegate.app.launch.SealKeyFile;
import io.fencegate.app.launch.SharedMemory;
import io.fencegate.app.launch.StateDirectory;
import io.fencegate.app.process.Actor;
import io.fencegate.app.process.ChildProcess;
import io.fencegate.app.process.Facts;
import io.fencegate.app.process.Role;
import io.fencegate.app.process.Stage;
import io.fencegate.app.stat.GatewayLeader;
import io.fencegate.core.grant.Verdict;
import io.fencegate.journal.JournalHash;
import io.fencegate.journal.JournalVerifier;
import io.fencegate.journal.LogicalHash;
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
import org.agrona.IoUtil;

/**
 * The demo with three gateway members: the leader is killed and its data deleted while a client writes.
 *
 * <p>One thread.
 */
final class ReplicatedScenario {
    private static final int MEMBERS = 3;
    private static final int START_ATTEMPTS = 3;
    private static final int STREAM_LENGTH = 100;

    /** The number of writes that are queued at the client, so that it is busy when the leader is killed. */
    private static final int BACKLOG = 30;

    private static final long WAIT_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final Configuration defaults = Configuration.of(Settings.all(), List.of());
    private final List<ChildProcess> members = new ArrayList<>();
    private final Stage stage;
    private final Timeline timeline;
    private final String sealKey;
    private String addresses;

    ReplicatedScenario(final Stage stage, final Timeline timeline) {
        this.stage = stage;
        this.timeline = timeline;
        sealKey = Settings.SEAL_KEY_FILE.name() + "=" + StateDirectory.sealKey(stage.directory());
    }

    void play() {
        timeline.title("A paused client is fenced. While its successor writes, the gateway's leader is killed and its"
                + " data is deleted.");
        final Cast cast = start();
        cast.firstHolder();
        cast.secondHolder();
        final Facts late = cast.firstHolderWakes();
        timeline.tell("gateway", "responds to A's write: " + late.describe());

        final int leader = leader();
        final boolean isInOrder = streamAndKill(cast, leader);
        final Facts reopened = cast.firstHolderOpensAgain();
        timeline.tell("gateway", "responds to A's open at the new leader: " + reopened.describe());

        stage.awaitRole(launchMember(leader, "member " + leader + " again"));
        timeline.tell("member " + leader, "restarted with an empty directory, and copied the others' data");
        final List<JournalHash> digests =
                await(this::digests, found -> found.stream().distinct().count() == 1);
        timeline.show(digests.stream().map(JournalHash::toString).toList());

        timeline.gap();
        timeline.check("A's late write was refused: STALE_TOKEN", isStale(late, cast));
        timeline.check("the new leader refuses A's token too", isStale(reopened, cast));
        timeline.check("B's sequence numbers continued without a gap or a repeat", isInOrder);
        timeline.check(
                "every member's journal contains exactly the acknowledged writes, in order",
                journals().stream()
                        .allMatch(
                                journal -> JournalContent.of(journal).accepted().equals(cast.acknowledged())));
        timeline.check("the members' digests agree", digests.stream().distinct().count() == 1);
        timeline.check(
                "audit --verify passes on every member",
                journals().stream()
                        .allMatch(journal -> JournalVerifier.verify(journal).isIntact()));
    }

    private Cast start() {
        SealKeyFile.create(StateDirectory.sealKey(stage.directory()));
        timeline.tell("gateway", "starting " + MEMBERS + " members, which form a cluster and elect a leader");
        launchMembers();
        final Role sequencer = stage.startRole("sequencer", "sequencer", "--nodes", "1", "--set", sealKey);
        timeline.tell("sequencer", "started, pid=" + sequencer.process().pid());
        final Role driver = stage.startRole("driver", "driver");
        final List<Role> ready = awaitMembers();
        timeline.tell(
                "gateway",
                "started with " + MEMBERS + " members, pids="
                        + members.stream().map(ChildProcess::pid).toList());
        final Cast cast = new Cast(stage, timeline, sequencer, driver);
        cast.enter(ready.get(0).endpoint(Settings.CLIENT_GATEWAY_CHANNEL));
        return cast;
    }

    private void launchMembers() {
        addresses = MemberAddresses.free(MEMBERS).stream()
                .map(member -> member.at(member.ingressPort()))
                .collect(Collectors.joining(",", Settings.GATEWAY_MEMBERS.name() + "=", ""));
        for (int id = 0; id < MEMBERS; id++) {
            stage.removeAtEnd(SharedMemory.of(defaults).gatewayMember(stage.directory(), id));
            members.add(launchMember(id, "member " + id, "--floor", "0"));
        }
    }

    /**
     * Another program can take a port before a member binds it. That member exits, and all start again on other ports.
     */
    private List<Role> awaitMembers() {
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
                IoUtil.delete(GatewayDirectory.member(stage.directory(), id).toFile(), false);
            }
            members.clear();
            launchMembers();
        }
    }

    /** Polls all members in turn, because the others wait for ever for one that has exited. */
    private List<Role> awaitReady() {
        final Map<ChildProcess, String> readyLines = new HashMap<>();
        await(
                () -> {
                    members.forEach(member -> readyLines.computeIfAbsent(member, ChildProcess::poll));
                    return readyLines.size();
                },
                count -> count == MEMBERS);
        return members.stream()
                .map(member -> readyLines.containsKey(member)
                        ? new Role(member, readyLines.get(member))
                        : stage.awaitRole(member))
                .toList();
    }

    private ChildProcess launchMember(final int id, final String name, final String... more) {
        final List<String> args = new ArrayList<>(List.of("gateway", "--node", Integer.toString(id)));
        args.addAll(List.of("--set", "journal.durability=replicated", "--set", addresses, "--set", sealKey));
        args.addAll(List.of(more));
        return stage.launchRole(name, args.toArray(String[]::new));
    }

    /** Returns whether each write was accepted with the next sequence number. */
    private boolean streamAndKill(final Cast cast, final int leader) {
        final Actor client = cast.clientB();
        timeline.tell("client B", "writes " + STREAM_LENGTH + " records");
        boolean isInOrder = true;
        int asked = 0;
        long lastNs = System.nanoTime();
        long pauseMaxNs = 0;
        for (int done = 0; done < STREAM_LENGTH; done++) {
            for (; asked < Math.min(STREAM_LENGTH, done + BACKLOG); asked++) {
                client.tell(Facts.of("write").with("text", "record " + asked));
            }
            if (done == STREAM_LENGTH / 2) {
                members.get(leader).kill();
                IoUtil.delete(GatewayDirectory.member(stage.directory(), leader).toFile(), false);
                timeline.tell("member " + leader, "the leader is killed (kill -9), and its directory is deleted");
            }
            final Facts written = client.await();
            if (!written.word().equals("accepted")) {
                throw new CommandException(
                        ExitCode.VIOLATION, "the scenario failed: a write got " + written.describe());
            }
            cast.acknowledged().add("record " + done);
            isInOrder &= written.number("sequence") == cast.lastOfB().number("sequence") + done + 1;
            pauseMaxNs = Math.max(pauseMaxNs, System.nanoTime() - lastNs);
            lastNs = System.nanoTime();
        }
        timeline.tell(
                "client B",
                "finished at the new leader without an error; its longest wait was "
                        + TimeUnit.NANOSECONDS.toMillis(pauseMaxNs) + " ms");
        return isInOrder;
    }

    private int leader() {
        return await(() -> GatewayLeader.find(defaults, stage.directory()), found -> found.isPresent())
                .orElseThrow(() -> new CommandException(ExitCode.NOT_REACHABLE, "the gateway elected no leader"));
    }

    private List<Path> journals() {
        return IntStream.range(0, MEMBERS)
                .mapToObj(id -> MemberConfig.journalOf(GatewayDirectory.member(stage.directory(), id)))
                .toList();
    }

    private List<JournalHash> digests() {
        return journals().stream()
                .map(journal -> LogicalHash.of(journal, 1, Long.MAX_VALUE))
                .toList();
    }

    private static boolean isStale(final Facts response, final Cast cast) {
        return response.word().equals("refused")
                && response.text("verdict").equals(Verdict.STALE_TOKEN.name())
                && response.number("token") == cast.tokenA()
                && response.number("fenceToken") == cast.tokenB();
    }

    /** Returns the first value that passes, or the last one when time is up. */
    private static <T> T await(final Supplier<T> values, final Predicate<T> isDone) {
        final long beganNs = System.nanoTime();
        T value = values.get();
        while (!isDone.test(value) && System.nanoTime() - beganNs < WAIT_NS) {
            LockSupport.parkNanos(POLL_NS);
            value = values.get();
        }
        return value;
    }
}
