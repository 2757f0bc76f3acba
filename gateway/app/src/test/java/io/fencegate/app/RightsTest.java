package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** One set of rules governs locks, reads, writes, lists and follows, also in sessions that are open. */
@Tag("system")
@Timeout(600)
class RightsTest {
    @RegisterExtension
    private final SpawnedServers servers = new SpawnedServers();

    @TempDir
    private Path directory;

    private Path secret;
    private String sequencer;

    /** The options that select the gateway. */
    private String gateway;

    @BeforeEach
    void createSecret() {
        secret = directory.resolve("secret");
        succeed("server secret " + secret + " --client " + login("app"));
    }

    /** Without a login of its own, {@code up} registers no journal, so a separate gateway can. */
    private Spawned up(final String name, final String options) throws IOException {
        gateway = " --dir " + directory.resolve(name);
        final Spawned up = start("up --nodes 1 --set sequencer.operator=admin --set sequencer.credentials.file="
                + secret + " --set gateway.credentials.file=" + secret + " --set seal.key.file=" + secret + gateway
                + options);
        sequencer = readyLineOf(up).replaceFirst(".*sequencer\\.endpoints=(\\S+).*", "$1");
        return up;
    }

    @Test
    void applicationsKeepTheirAccessWhenTheLevelRisesOrAnEarlierBackupIsRestored() throws Exception {
        final Path backups = directory.resolve("backups");
        final Spawned held = up("data", " --set sequencer.feature.level=7");
        credentials("allow shop --prefix a/ --client " + login("shop"));
        access("allow app a/ watch");
        awaitSuccess(() -> write("shop", "a/1"));
        assertNotAllowed(run("read b/1" + as("shop")));
        assertTrue(run("sequencer access allow app a/ read" + as("admin")).err().contains("feature level 8"));
        assertFalse(run("status" + gateway).out().contains("without a rule"));
        succeed("credentials " + secret + " add reader --prefix a/ --client " + login("reader"));
        succeed("credentials " + secret + " add never --client " + login("never"));
        Await.slowlyUntil(
                () -> run("status" + gateway).out().contains("can no longer read or write"), () -> "status to warn");
        succeed("backup " + directory.resolve("data") + " " + backups + " --credentials " + secret);
        held.terminate();
        held.awaitExit();

        final Spawned raised = up("data", "");
        awaitSuccess(() -> write("shop", "a/2"));
        assertTrue(run("status" + gateway).out().contains("The level stays at 7"));
        assertEquals("record\n", succeed("read a/1" + as("reader")));
        access("allow reader a/ watch");
        Await.slowlyUntil(() -> run("read b/1" + as("app")).err().contains("NOT_ALLOWED"), () -> "the level to rise");
        assertEquals("record\n", succeed("read a/1" + as("app")));
        assertEquals("record\n", succeed("read a/1" + as("reader")));
        assertNotAllowed(run("read a/1" + as("never")));
        assertNotAllowed(write("app", "a/3"));
        raised.terminate();

        up("rebuilt", "");
        succeed("restore " + backups + " --rules-only" + as("admin"));
        assertEquals(List.of("app a/ watch,read"), rulesOf("app"));
    }

    @Test
    void aGatewayBesideTheSequencerEnforcesEachChange() throws Exception {
        up("data", "");

        assertEachChangeIsEnforced();
    }

    @Test
    void refusalsOfRightsAndChangesAreOnRecordWithTheirPrincipal() throws Exception {
        final Spawned up = up("data", "");
        credentials("allow billing --prefix invoices/ --client " + login("billing"));
        awaitSuccess(() -> write("billing", "invoices/1"));

        assertNotAllowed(write("billing", "trades"));
        succeed("revoke trades" + as("admin"));
        assertNotAllowed(run("acquire stocks" + as("billing")));
        assertNotAllowed(run("read stocks" + as("billing")));
        assertNotAllowed(run("sequencer access allow billing trades write" + as("billing")));

        final String refused = succeed("audit " + directory.resolve("data") + " --incidents --resource trades --json");
        assertTrue(
                refused.contains("\"verdict\":\"NOT_ALLOWED\"") && refused.contains("\"principal\":\"billing\""),
                refused);
        up.awaitErr("request=acquire result=NOT_ALLOWED principal=billing omitted=0 subject=stocks");
        up.awaitErr("request=read result=NOT_ALLOWED principal=billing omitted=0 subject=stocks");
        up.awaitErr("Access result=NOT_ALLOWED principal=billing");
        up.awaitErr("request=changeAccess result=DONE principal=admin");
        up.awaitErr("request=revoke result=DONE principal=admin");
    }

    @Test
    void aSeparateGatewayWithALoginOfNoRightsEnforcesEachChange() throws Exception {
        up("data", "");
        final String own = " --dir " + directory.resolve("gateway");
        final String driver = readyLineOf(start("driver" + own)).replaceFirst(".*client.aeron.directory=", "");
        final String command = "gateway --floor 0 --set seal.key.file=" + secret + " --set gateway.credentials.file="
                + secret + " --set client.sequencer.endpoints=" + sequencer + own;
        final Spawned withoutLogin = start(command);
        assertEquals(2, withoutLogin.awaitExit(), withoutLogin.err());
        assertTrue(withoutLogin.err().contains("check client.credentials.file"), withoutLogin.err());
        readyLineOf(start(command + " --set client.credentials.file=" + login("app")));
        gateway = " --sequencer " + sequencer + " --gateway aeron:ipc --aeron-dir " + driver;

        assertEachChangeIsEnforced();
    }

    private void assertEachChangeIsEnforced() throws Exception {
        for (final String name : List.of("a/1", "b/1", "c/1", "d/1")) {
            awaitSuccess(() -> write("admin", name));
        }
        assertNotAllowed(run("read a/1" + as("app")));
        assertNotAllowed(run("list" + as("app")));

        credentials("allow audit --read-only --prefix a/ --client " + login("audit"));
        access("allow audit c/ read");
        awaitSuccess(() -> run("read c/1" + as("audit")));
        assertEquals(List.of("a/1", "c/1"), namesIn(succeed("list --json" + as("audit"))));
        assertNotAllowed(run("read b/1" + as("audit")));
        assertNotAllowed(run("list b/" + as("audit")));
        assertNotAllowed(run("acquire a/2" + as("audit")));
        assertNotAllowed(write("audit", "a/2"));

        access("allow audit a/ write");
        awaitSuccess(() -> write("audit", "a/3"));
        try (Spawned follower = follow("audit", "c/1")) {
            access("forbid audit c/ read");
            assertEquals(1, follower.awaitExit(), follower.err());
            assertTrue(follower.err().contains("NOT_ALLOWED"), follower.err());
        }
    }

    @Test
    void aRetiredSecretEndsItsSessionsAndNoOthers() throws Exception {
        up("data", "");
        credentials("allow shop --client " + login("shop"));
        awaitSuccess(() -> write("shop", "orders"));
        succeed("credentials " + secret + " rotate shop --client " + login("renewed"));
        awaitSuccess(() -> run("read orders" + as("renewed")));
        awaitSuccess(() -> run("leases" + as("renewed")));
        try (Spawned old = follow("shop", "orders");
                Spawned renewed = follow("renewed", "orders");
                Spawned watcher = Spawned.start(directory, ("watch w/ --json" + as("shop")).split(" "))) {
            assertNotNull(watcher.line(), watcher.err());

            succeed("credentials " + secret + " retire shop");

            // They keep trying for a while, because their login file may be about to change.
            old.awaitErr("WRONG_CREDENTIALS: the gateway refuses the login");
            watcher.awaitErr("WRONG_CREDENTIALS");
            assertEquals(0, write("renewed", "orders").exitCode());
            assertEquals("record", renewed.line());
            assertFalse(renewed.err().contains("retrying"), renewed.err());
            old.signal("TERM");
            assertNull(old.line());
        }
    }

    @Test
    void aPrincipalThatIsAddedAgainHasNoneOfItsOldRules() throws Exception {
        up("data", "");
        credentials("allow shop --prefix a/");
        access("allow shop b/ revoke");
        succeed("credentials " + secret + " remove shop");
        final InProcess offline = run("credentials " + secret + " add shop --dir " + directory.resolve("nothing"));
        assertTrue(offline.exitCode() != 0 && offline.err().contains("rules must be deleted"), offline::toString);

        credentials("add shop");
        assertEquals(List.of(), rulesOf("shop"));

        credentials("allow shop --prefix c/");
        succeed("credentials " + secret + " remove shop");
        credentials("allow shop --prefix d/");
        credentials("allow shop");
        assertEquals(List.of("shop d/ acquire,watch"), rulesOf("shop"));

        Files.writeString(secret, Files.readString(secret).replaceAll("principal shop:.*\n", ""));
        credentials("allow shop --prefix e/");
        assertEquals(List.of("shop e/ acquire,watch"), rulesOf("shop"), "after a removal by hand");

        credentials("remove shop");
        assertEquals(List.of(), rulesOf("shop"));
        assertFalse(Files.readString(secret).contains("shop"));
    }

    private List<String> rulesOf(final String principal) {
        return succeed("sequencer access" + as("admin"))
                .lines()
                .filter(line -> line.startsWith(principal + " "))
                .map(line -> line.replaceAll(" +", " "))
                .toList();
    }

    /** Writes with a ticket that the operator has acquired. */
    private InProcess write(final String principal, final String name) {
        run("revoke " + name + as("admin"));
        final String ticket =
                succeed("acquire " + name + " --ttl 10m" + as("admin")).strip();
        return InProcess.run(
                Map.of("FENCEGATE_TICKET", ticket), "record\n", ("write " + name + as(principal)).split(" "));
    }

    private Spawned follow(final String principal, final String name) throws IOException {
        final Spawned follower =
                Spawned.start(directory, ("read " + name + " --from-offset 0 -f" + as(principal)).split(" "));
        assertEquals("record", follower.line(), follower.err());
        return follower;
    }

    private void credentials(final String words) {
        succeed("credentials " + secret + " " + words + " --sequencer " + sequencer);
    }

    private void access(final String words) {
        succeed("sequencer access " + words + as("admin"));
    }

    private String as(final String principal) {
        return gateway + " --timeout 1m --credentials " + (principal.equals("admin") ? secret : login(principal));
    }

    private Path login(final String principal) {
        return directory.resolve(principal + ".login");
    }

    private Spawned start(final String words) throws IOException {
        return servers.start(directory, words.split(" "));
    }

    private static String readyLineOf(final Spawned server) throws IOException {
        final String line = server.line();
        assertNotNull(line, server.err());
        return line;
    }

    private static List<String> namesIn(final String json) {
        return json.lines()
                .map(line -> line.replaceFirst(".*\"resource\":\"([^\"]*)\".*", "$1"))
                .toList();
    }

    private static void awaitSuccess(final Supplier<InProcess> command) {
        Await.slowlyUntil(
                () -> command.get().exitCode() == 0, () -> command.get().toString());
    }

    private static void assertNotAllowed(final InProcess refused) {
        assertTrue(refused.exitCode() == 1 && refused.err().contains("NOT_ALLOWED"), refused::toString);
    }

    private static InProcess run(final String words) {
        return InProcess.run(words.split(" "));
    }

    private static String succeed(final String words) {
        final InProcess run = run(words);
        assertEquals(0, run.exitCode(), run::toString);
        return run.out();
    }
}
