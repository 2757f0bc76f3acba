package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.registry.Site;
import io.fencegate.assembly.role.MemberAddresses;
import io.fencegate.cluster.config.MemberAddress;
import io.fencegate.cluster.config.PortFinder;
import io.fencegate.core.checkin.CheckInState;
import io.fencegate.core.checkin.Intent;
import io.fencegate.core.grant.Partition;
import io.fencegate.core.grant.Ticket;
import io.fencegate.core.registry.Stamp;
import io.fencegate.replica.MemberConfig;
import io.fencegate.testsupport.Await;
import io.fencegate.testsupport.MemoryTempDirFactory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.agrona.IoUtil;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Rolls back, copies and replaces the directories of real servers. The operator does only what a refusal says, and a
 * token that was fenced stays refused.
 */
@Tag("system")
@Timeout(900)
class RecoveryAdviceTest {
    private static final String PATIENTLY = " --check-wait 5m";
    private static final Pattern COMMAND =
            Pattern.compile(": fencegate ((?:init|up) .*?)(?: exit=\\d *)?$", Pattern.MULTILINE);
    private static final Pattern FLOOR = Pattern.compile(" floor=(\\S+)");

    @RegisterExtension
    private final SpawnedServers servers = new SpawnedServers();

    private Path config;
    private String gatewayOption = "";

    @TempDir
    private Path root;

    @BeforeEach
    void configure() throws IOException {
        config = Files.write(
                root.resolve("fencegate.properties"),
                List.of(
                        "client.timeout=2m",
                        "journal.segment.length=1m",
                        "gateway.warmup=0",
                        "memory.directory=" + Files.createDirectory(root.resolve("memory"))));
    }

    @Test
    @Tag("full")
    void aSingleGatewayThatWasRolledBackStaysRefusedUntilItIsReplaced() throws Exception {
        Spawned sequencer = startSequencer();
        final String address = ownPorts();
        ready(start("g", "driver"));
        run(0, "g", "init" + address);
        final String gateway = "gateway" + address + PATIENTLY;
        Spawned running = ready(start("g", gateway));
        final String old = acquireAndWrite("s");
        stop(running);
        snapshot("g/journal");
        running = ready(start("g", gateway));
        fence("s", old);
        stop(running);
        rollBack("g/journal");

        assertRefused("ROLLED_BACK", start("g", gateway));
        stop(sequencer);
        assertRefused("ROLLED_BACK", start("g", "gateway --check-wait 200ms" + address));
        IoUtil.delete(root.resolve("s").toFile(), false);
        sequencer = ready(start("s", "sequencer --node 0"));
        final InProcess refusal = run(1, "g", "init" + address + PATIENTLY);
        follow(refusal.err(), address + PATIENTLY);
        ready(start("g", gateway));

        assertStale("s", old);
        acquireAndWrite("s");
        stop(sequencer);
    }

    @Test
    @Tag("full")
    void onlyInitReplacesAServingGatewayAndThatCanBeUndone() throws Exception {
        startSequencer();
        final String copy = ownPorts();
        final String original = ownPorts();
        for (final String directory : List.of("g", "copy", "drill")) {
            ready(start(directory, "driver"));
        }
        run(0, "g", "init" + original);
        final Spawned production = ready(start("g", "gateway" + original + PATIENTLY));
        final String old = acquireAndWrite("s");
        assertEquals(0, InProcess.run("backup", path("g"), path("backups")).exitCode());

        run(0, "drill", "restore " + path("backups") + " --drill");
        assertTrue(run(0, "drill", "init" + copy + PATIENTLY).out().contains("registered=false"));
        assertTrue(run(2, "drill", "init --replace").err().contains("without --drill"));
        stop(ready(start("drill", "gateway" + copy + PATIENTLY)));
        run(0, "copy", "restore " + path("backups"));
        fence("s", old);
        final String advice = assertRefused("FLOOR_TOO_LOW", start("copy", "gateway" + copy + PATIENTLY));
        acquireAndWrite("s");

        follow(advice, copy + PATIENTLY);
        follow(assertRefused("TAKEN", production), original + PATIENTLY);
        ready(start("g", "gateway" + original + PATIENTLY));

        assertRefused("TAKEN", start("copy", "gateway" + copy + PATIENTLY));
        assertStale("s", old);
        acquireAndWrite("s");
    }

    @Test
    @Tag("full")
    void aMemberReseedsByItselfAndAMajorityStartsANewCluster() throws Exception {
        startSequencer();
        configureMembers();
        final List<Spawned> members = new ArrayList<>(startMembers());
        final String old = acquireAndWrite("s");
        stopAll(members);
        for (int node = 0; node < 3; node++) {
            snapshot("m" + node + "/gateway");
        }
        members.clear();
        members.addAll(startMembers());
        fence("s", old);

        stop(members.get(1));
        rollBack("m1/gateway");
        members.set(1, ready(startMember(1)));
        assertTrue(members.get(1).err().contains("rolled back"), members.get(1).err());
        assertTrue(run(1, "m0", "init --node 0 --replace" + PATIENTLY).err().contains("IN_USE"));
        assertTrue(run(2, "m0", "init --node 0 --floor 9/9").err().contains("cannot be applied to one member"));

        stopAll(members);
        for (int node = 0; node < 3; node++) {
            rollBack("m" + node + "/gateway");
        }
        final Spawned waiting = startMember(2);
        waiting.awaitErr("--replace");
        stop(waiting);
        follow(waiting.err(), PATIENTLY);
        for (int node = 0; node < 2; node++) {
            follow(run(1, "m" + node, "init --node " + node + PATIENTLY).err(), "");
        }
        startMembers();

        assertStale("s", old);
        acquireAndWrite("s");
    }

    @Test
    @Tag("full")
    void restoreStartsANewClusterOfMembersBesideTheSequencer() throws Exception {
        startSequencer();
        configureMembers();
        final List<Spawned> members = startMembers();
        final String old = acquireAndWrite("s");
        run(0, "m0", "backup " + path("m0") + " " + path("backups"));
        final String later = acquireAndWrite("s");
        assertTrue(run(1, "new", "restore " + path("backups")).err().contains("IN_USE"));
        stopAll(members);

        run(0, "m1", "restore " + path("backups") + " --node 1");
        shell("rm -r m0/gateway m2/gateway");
        final List<Spawned> restored = startMembers();
        assertStale("s", old);
        assertStale("s", later);
        final String newest = acquireAndWrite("s");
        stopAll(restored);

        assertTrue(run(0, "m2", "restore " + path("m2") + " --node 2").out().contains("complete=false"));
        shell("rm -r m0/gateway m1/gateway");
        startMembers();
        assertStale("s", newest);
        acquireAndWrite("s");
    }

    @Test
    @Tag("full")
    void aFounderReturnsAfterNewMembersHaveReportedToARebuiltSequencer() throws Exception {
        final Spawned lost = startSequencer();
        configureMembers();
        final List<Spawned> replaced = startMembers();
        final String old = acquireAndWrite("s");
        stopAll(replaced);
        run(0, "m2", "init --node 2 --replace" + PATIENTLY);
        for (int node = 0; node < 2; node++) {
            follow(run(1, "m" + node, "init --node " + node + PATIENTLY).err(), "");
            run(0, "m" + node, "init --node " + node + PATIENTLY);
        }
        final String floor = awaitRegisteredFloor();
        stop(lost);
        IoUtil.delete(root.resolve("s").toFile(), false);

        // Members 0 and 1 copy the journal without a sequencer, so only the founder knows that its floor was given.
        final List<Spawned> members = new ArrayList<>();
        for (int node = 0; node < 3; node++) {
            members.add(start("m" + node, "gateway --check-wait 200ms --node " + node));
        }
        for (final Spawned member : members) {
            ready(member);
        }
        stop(members.remove(2));
        ready(start("s", "sequencer --node 0"));
        final String reported = awaitRegisteredFloor();
        fence("s", old);
        stopAll(members);

        startMembers();
        assertEquals(floor, reported);
        assertStale("s", old);
        acquireAndWrite("s");
    }

    @Test
    @Tag("full")
    void aLaggingMemberReturnsAfterItsFirstReportWasOvertaken(
            @TempDir(factory = MemoryTempDirFactory.InEveryProfile.class) final Path memory) throws Exception {
        final Spawned lost = startSequencer();
        run(0, "g", "init" + PATIENTLY);
        // The journal then enforces a floor above the registered one.
        SampleJournal.losePower(root.resolve("g/journal"), 1000, memory);
        run(0, "m0", "journal import " + path("g"));
        configureMembers();
        final List<Spawned> members = new ArrayList<>(startMembers());
        final String old = acquireAndWrite("s");
        final String floor = awaitRegisteredFloor();
        stop(members.remove(1));
        storeUnsentFirstReport(1);
        stopAll(members);
        stop(lost);
        IoUtil.delete(root.resolve("s").toFile(), false);

        ready(start("s", "sequencer --node 0"));
        final List<Spawned> peers = List.of(startMember(0), startMember(2));
        for (final Spawned peer : peers) {
            ready(peer);
        }
        fence("s", old);
        // Its last report names the fence that member 1 lacks.
        stop(peers.get(1));
        ready(startMember(1));

        assertEquals(floor, awaitRegisteredFloor());
        assertStale("s", old);
        acquireAndWrite("s");
    }

    @Test
    @Tag("full")
    void upRefusesAPartitionThatWasRolledBackAndReplacesOnlyThat() throws Exception {
        final String options = " --nodes 1 --partitions 2";
        final String partition = "d/partition" + Partition.indexOf("orders", 2);
        Spawned up = ready(start("d", "up" + options));
        final String old = acquireAndWrite("d");
        stop(up);
        snapshot(partition);
        up = ready(start("d", "up" + options));
        fence("d", old);
        stop(up);
        rollBack(partition);

        final String advice = commandIn(assertRefused("ROLLED_BACK", start("d", "up" + options)));
        ready(servers.start(root, (advice + options + " --config " + config).split(" ")));

        assertStale("d", old);
        acquireAndWrite("d");
        final String journals = run(0, "d", "sequencer journals").out();
        assertEquals(
                1, journals.lines().filter(line -> line.contains(" floor=0 ")).count(), journals);
    }

    @Test
    void backupsAndTheSealKeyRestoreAllOfUp() throws Exception {
        final String up = "up --nodes 1 --partitions 2";
        final Spawned backedUp = ready(start("d", up));
        acquireAndWrite("d");
        for (final String partition : List.of("partition0", "partition1")) {
            assertEquals(
                    0,
                    InProcess.run("backup", path("d/" + partition), path("backups/" + partition))
                            .exitCode());
        }
        // The lost tokens are of a later term than any in the backups.
        stop(backedUp);
        final Spawned lost = ready(start("d", up));
        final String old = acquireAndWrite("d");
        fence("d", old);
        stop(lost);

        shell("cp -a backups offsite");
        final String first = "restore " + path("backups/partition0");
        assertTrue(run(2, "new/partition0", first).err().contains("put its key back as " + path("new/seal.key")));
        shell("install -D -m 600 d/seal.key new/seal.key");
        assertTrue(run(2, "new/partition1", first).err().contains("belongs to another partition"));
        assertTrue(run(0, "new/partition0", first).err().contains("floor is an estimate"));
        final Spawned early = start("new", up);
        assertEquals(2, early.awaitExit(), early.err());
        assertTrue(early.err().contains("a partition's directory is missing"), early.err());
        run(0, "new/partition1", "restore " + path("backups/partition1"));
        final Spawned standIn = ready(start("new", up));
        assertTrue(run(1, "new", "acquire orders").err().contains("remainingMs=86"));
        run(0, "new", "sequencer grant-delay 0s");

        assertStale("new", old);
        final String ofStandIn = acquireAndWrite("new");
        stop(standIn);

        // This copy has no record of the first restore.
        shell("install -D -m 600 d/seal.key again/seal.key");
        for (final String partition : List.of("partition0", "partition1")) {
            run(0, "again/" + partition, "restore " + path("offsite/" + partition));
        }
        ready(start("again", up + " --set sequencer.grant.delay=0s"));
        final InProcess write = run(1, "again", "write orders --ticket " + ofStandIn);
        assertTrue((write.out() + write.err()).contains("STALE_TOKEN"), write::toString);
        assertTrue(Ticket.parse(acquireAndWrite("again")).token()
                > Ticket.parse(ofStandIn).token());
    }

    private Spawned startSequencer() throws IOException {
        assertEquals(0, InProcess.run("keygen", path("seal.key")).exitCode());
        addSettings(
                "seal.key.file=" + path("seal.key"),
                "sequencer.members=localhost:" + PortFinder.inARow("localhost", MemberAddress.PORTS));
        return ready(start("s", "sequencer --node 0"));
    }

    /** Returns the options of a gateway at new ports, to which later writes go. */
    private String ownPorts() {
        final int port = PortFinder.inARow("localhost", 2);
        gatewayOption = " --gateway aeron:udp?endpoint=localhost:" + port + "|control=localhost:" + (port + 1);
        return " --set gateway.udp.requests=localhost:" + port + " --set gateway.udp.answers=localhost:" + (port + 1);
    }

    private void configureMembers() throws IOException {
        final List<MemberAddress> addresses = MemberAddresses.free(3);
        addSettings(
                "journal.durability=replicated",
                "client.gateway.channel=" + MemberConfig.clientChannel(addresses),
                "gateway.members="
                        + addresses.stream()
                                .map(member -> member.endpoint(member.ingressPort()))
                                .collect(Collectors.joining(",")));
    }

    /** Leaves what a member with a new copy stores just before it reports to a sequencer that has no reports. */
    private void storeUnsentFirstReport(final int node) {
        final Site site =
                new Site(Configuration.of(Settings.all(), List.of()), root.resolve("m" + node), OptionalInt.of(node));
        final long enforced = site.stored().storedFloor();
        site.checkIns().update(state -> {
            assertTrue(state.floor() < enforced, state + " enforced=" + enforced);
            return new CheckInState(
                    state.journalId(), enforced, node, Stamp.NONE, new Stamp(1, 1), 0, Intent.NONE, null);
        });
    }

    private void addSettings(final String... lines) throws IOException {
        Files.write(config, List.of(lines), StandardOpenOption.APPEND);
    }

    private List<Spawned> startMembers() throws IOException {
        final List<Spawned> members = List.of(startMember(0), startMember(1), startMember(2));
        for (final Spawned member : members) {
            ready(member);
        }
        return members;
    }

    private Spawned startMember(final int node) throws IOException {
        run(0, "m" + node, "init --node " + node + PATIENTLY);
        return start("m" + node, "gateway --node " + node + PATIENTLY);
    }

    private String awaitRegisteredFloor() {
        final Supplier<String> journals =
                () -> run(0, "s", "sequencer journals").out();
        Await.slowlyUntil(() -> FLOOR.matcher(journals.get()).find(), journals);
        return FLOOR.matcher(journals.get()).results().findFirst().orElseThrow().group(1);
    }

    /** Returns the ticket, whose lease is released. */
    private String acquireAndWrite(final String directory) {
        final String ticket = run(0, directory, "acquire orders --ttl 1h" + gatewayOption)
                .out()
                .strip();
        run(0, directory, "write orders --ticket " + ticket + gatewayOption);
        run(0, directory, "release " + ticket);
        return ticket;
    }

    private void fence(final String directory, final String ticket) {
        acquireAndWrite(directory);
        assertStale(directory, ticket);
    }

    private void assertStale(final String directory, final String ticket) {
        final InProcess write = run(1, directory, "write orders --ticket " + ticket + gatewayOption);
        assertTrue((write.out() + write.err()).contains("STALE_TOKEN"), write::toString);
    }

    /** Returns the error output. */
    private static String assertRefused(final String verdict, final Spawned server) throws Exception {
        assertEquals(2, server.awaitExit(), server.err());
        assertTrue(server.err().contains(verdict + ": "), server.err());
        return server.err();
    }

    private void follow(final String refusal, final String settings) throws Exception {
        final int move = refusal.lastIndexOf("run: mv ");
        if (move >= 0) {
            shell(refusal.substring(move + "run: ".length()).strip());
            return;
        }
        final InProcess result = InProcess.run((commandIn(refusal) + settings + " --config " + config).split(" "));
        assertEquals(0, result.exitCode(), result::toString);
    }

    /** Returns the arguments of the last command that a refusal names. */
    private static String commandIn(final String refusal) {
        return COMMAND.matcher(refusal)
                .results()
                .reduce((earlier, later) -> later)
                .orElseThrow(() -> new AssertionError(refusal))
                .group(1);
    }

    /** The second names keep the inodes, as a volume's snapshot does. */
    private void snapshot(final String directory) throws Exception {
        shell("mkdir -p snapshots/$0 inodes/$0 && cp -a $0/. snapshots/$0 && cp -al $0/. inodes/$0", directory);
    }

    private void rollBack(final String directory) throws Exception {
        shell("rm -r $0 && cp -al inodes/$0 $0 && cp -Rp snapshots/$0/. $0", directory);
    }

    private void shell(final String script, final String... arguments) throws Exception {
        final List<String> command = new ArrayList<>(List.of("sh", "-c", script));
        command.addAll(List.of(arguments));
        final Process process = new ProcessBuilder(command)
                .directory(root.toFile())
                .redirectErrorStream(true)
                .start();
        final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
    }

    private static Spawned ready(final Spawned server) throws IOException {
        assertTrue(String.valueOf(server.line()).startsWith("READY"), server.err());
        return server;
    }

    private static void stop(final Spawned server) throws Exception {
        server.terminate();
        assertEquals(0, server.awaitExit(), server.err());
    }

    private static void stopAll(final List<Spawned> members) throws Exception {
        for (final Spawned member : members) {
            stop(member);
        }
    }

    private Spawned start(final String directory, final String command) throws IOException {
        return servers.start(root, arguments(directory, command));
    }

    private InProcess run(final int exitCode, final String directory, final String command) {
        final InProcess result = InProcess.run(Map.of(), "payload\n", arguments(directory, command));
        assertEquals(exitCode, result.exitCode(), command + ": " + result);
        return result;
    }

    private String[] arguments(final String directory, final String command) {
        return (command + " --config " + config + " --dir " + path(directory)).split(" ");
    }

    private String path(final String name) {
        return root.resolve(name).toString();
    }
}
