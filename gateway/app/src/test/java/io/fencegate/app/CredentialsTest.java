package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.testsupport.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Files of credentials, and a sequencer and a gateway whose clients log in and do what they may. */
@Tag("system")
@Timeout(300)
class CredentialsTest {
    @TempDir
    private Path directory;

    @Test
    void aFileOfCredentialsIsMadeListedAndChangedAndHoldsNoSecret() throws IOException {
        final Path file = directory.resolve("nodes");
        final Path login = directory.resolve("alice.login");
        final InProcess added = run("credentials", file.toString(), "add", "alice", "--client", login.toString());
        assertEquals(0, added.exitCode(), added.err());
        assertEquals("added=alice file=" + file + " client=" + login + "\n", added.out());
        assertOwnerOnly(file);
        assertOwnerOnly(login);
        final String secret = Files.readString(login).strip().split(":")[1];
        assertFalse(Files.readString(file).contains(secret));

        final InProcess again = run("credentials", file.toString(), "add", "alice", "--client", login.toString());
        assertEquals(2, again.exitCode());
        assertTrue(again.err().contains("the file already exists"), again.err());
        final InProcess bob = run("credentials", file.toString(), "add", "bob", "--json");
        assertTrue(bob.out().matches("\\{\"added\":\"bob\",\"file\":.*,\"secret\":\"[0-9a-f]{48}\"}\n"), bob.out());
        final InProcess spoken = InProcess.run(
                Map.of(), "a secret of hers\n", "credentials", file.toString(), "add", "carol", "--stdin");
        assertEquals("added=carol file=" + file + "\n", spoken.out());

        final InProcess limited = run("credentials", file.toString(), "add", "carol", "--prefix", "orders/", "--json");
        assertTrue(limited.out().contains("\"prefix\":\"orders/\""), limited.out() + limited.err());
        assertRefused("invalid prefix", "credentials", file.toString(), "add", "carol", "--prefix", "or\tders");

        assertEquals(
                "alice\nbob\ncarol prefix=orders/\n",
                run("credentials", file.toString()).out());
        assertEquals(0, run("credentials", file.toString(), "remove", "bob").exitCode());
        assertEquals(
                "{\"name\":\"alice\"}\n{\"name\":\"carol\",\"prefix\":\"orders/\"}\n",
                run("credentials", file.toString(), "--json").out());
        assertRefused("no such principal: name=bob", "credentials", file.toString(), "remove", "bob");
        assertEquals(0, run("credentials", file.toString(), "remove", "carol").exitCode());
        assertRefused("cannot remove the last principal", "credentials", file.toString(), "remove", "alice");
    }

    @Test
    void aNameWhoseLinesWereDeletedByHandIsNotAddedWithoutTheSequencer() throws IOException {
        final Path file = directory.resolve("secret");
        run(
                "server",
                "secret",
                file.toString(),
                "--client",
                directory.resolve("login").toString());
        assertEquals(0, run("credentials", file.toString(), "add", "billing").exitCode());
        Files.writeString(file, Files.readString(file).replaceAll(".*(billing|app).*\n", ""));
        final String edited = Files.readString(file);

        for (final String name : List.of("app", "billing")) {
            final InProcess refused = run("credentials", file.toString(), "add", name, "--dir", directory.toString());
            assertTrue(refused.exitCode() != 0 && refused.err().contains("rules must be deleted"), refused::toString);
        }

        assertEquals(edited, Files.readString(file));
        assertEquals(0, run("credentials", file.toString(), "add", "other").exitCode());
    }

    @Test
    void whatIsNoFileOfCredentialsIsRefusedAndNotShown() throws IOException {
        final Path file = directory.resolve("nodes");
        final String sequencer = "sequencer.credentials.file=" + file;
        assertRefused("no such credentials file", "sequencer", "--set", sequencer);
        assertRefused("no such credentials file", "gateway", "--set", "gateway.credentials.file=" + file);
        assertRefused("no such credentials file", "credentials", file.toString());
        assertRefused("choose add or remove", "credentials", file.toString(), "ad", "alice");
        assertRefused("1 to 64 characters from", "credentials", file.toString(), "add", "al ice");
        assertRefused("1 to 64 characters from", "credentials", file.toString(), "add");
        final InProcess tooShort =
                InProcess.run(Map.of(), "short\n", "credentials", file.toString(), "add", "alice", "--stdin");
        assertEquals(2, tooShort.exitCode());
        assertTrue(tooShort.err().contains("12 to 1024 bytes"), tooShort.err());
        assertFalse(Files.exists(file));

        run("credentials", file.toString(), "add", "alice");
        assertRefused(
                "the operator has no credentials", "sequencer", "--set", sequencer, "--set", "sequencer.operator=bob");
        assertRefused("1 to 64 characters from", "sequencer", "--set", sequencer, "--set", "sequencer.operator=b ob");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-rw----"));
        assertRefused("chmod 600", "sequencer", "--set", sequencer);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        Files.writeString(file, "alice:in-the-clear\n");
        assertRefused("line=1 name=alice", "sequencer", "--set", sequencer);
        assertFalse(run("sequencer", "--set", sequencer).err().contains("in-the-clear"));

        final Path login = directory.resolve("login");
        final String[] acquire = {"acquire", "orders", "--sequencer", "0=localhost:1", "--credentials", login.toString()
        };
        assertRefused("cannot read the credentials", acquire);
        Files.writeString(login, "alice:long-enough-a-secret\n");
        Files.setPosixFilePermissions(login, PosixFilePermissions.fromString("rw-r--r--"));
        assertRefused("chmod 600", acquire);
        Files.setPosixFilePermissions(login, PosixFilePermissions.fromString("rw-------"));
        Files.writeString(login, "long-enough-a-secret\n");
        assertRefused("one line of the form name:secret", acquire);
        assertFalse(run(acquire).err().contains("long-enough"));
    }

    @Test
    void clientsLogInAndDoWhatTheyMay() throws Exception {
        final Path file = directory.resolve("nodes");
        final String root = login(file, "root");
        final String alice = login(file, "alice", "--prefix", "orders/");
        final String system = directory.resolve("system").toString();
        final Path forged = directory.resolve("forged");
        Files.writeString(forged, "alice:not-her-secret-at-all\n");
        Files.setPosixFilePermissions(forged, PosixFilePermissions.fromString("rw-------"));
        try (Spawned up = up(system, file)) {
            final String ready = up.line();
            assertNotNull(ready, up.err());
            final String endpoints =
                    ready.replaceFirst(".*client\\.sequencer\\.endpoints=", "").replaceFirst(" .*", "");
            up.awaitErr("the sequencer requires a login: principals=2 operator=root");
            up.awaitErr("the gateway requires a login");

            assertVerdict("NOT_ALLOWED", call(endpoints, alice, "acquire", "orders/1"));
            assertVerdict("LOGIN_REQUIRED", run("acquire", "orders/1", "--sequencer", endpoints, "--json"));
            assertVerdict("WRONG_CREDENTIALS", call(endpoints, forged.toString(), "acquire", "orders/1"));
            assertVerdict("WRONG_CREDENTIALS", call(endpoints, forged.toString(), "watch", "orders/"));
            assertVerdict("NOT_ALLOWED", call(endpoints, alice, "watch", "orders/"));
            assertVerdict("NOT_ALLOWED", call(endpoints, alice, "sequencer", "access"));

            final InProcess allowed =
                    call(endpoints, root, "sequencer", "access", "allow", "alice", "orders/", "acquire,watch");
            assertEquals(
                    "{\"principal\":\"alice\",\"prefix\":\"orders/\",\"rights\":[\"acquire\",\"watch\"],"
                            + "\"allowed\":true,\"revision\":2}\n",
                    allowed.out(),
                    allowed.err());
            final InProcess acquired = call(endpoints, alice, "acquire", "orders/1");
            assertEquals(0, acquired.exitCode(), acquired.err());
            assertVerdict("NOT_ALLOWED", call(endpoints, alice, "acquire", "bills/1"));
            assertVerdict("NOT_ALLOWED", call(endpoints, alice, "revoke", "orders/1"));

            assertGatewayLetsIn(system, root, alice, forged.toString(), acquired);
            assertEquals(0, call(endpoints, alice, "leases", "orders/").exitCode());
            assertVerdict(
                    "LAST_OPERATOR", call(endpoints, root, "sequencer", "access", "forbid", "root", "", "operate"));
            final InProcess rules = run("sequencer", "access", "--sequencer", endpoints, "--credentials", root);
            assertTrue(
                    rules.out()
                            .matches("(?s)PRINCIPAL +PREFIX +RIGHTS\nalice +orders/ +acquire,watch\n"
                                    + "root +acquire,revoke,watch,operate\n"),
                    rules.out());

            final String bob = login(file, "bob");
            assertEquals(
                    0, run("credentials", file.toString(), "remove", "alice").exitCode());
            up.awaitErr("the sequencer reloaded its credentials: principals=2");
            up.awaitErr("the gateway reloaded its credentials: principals=2");
            assertVerdict("NOT_ALLOWED", call(endpoints, bob, "acquire", "orders/1"));
            assertVerdict("WRONG_CREDENTIALS", call(endpoints, alice, "acquire", "orders/1"));
            assertVerdict("WRONG_CREDENTIALS", read(system, alice, "orders/1", "--json"));
        }
    }

    @Test
    void whatIsNoRuleIsRefused() {
        assertRefused("expected allow or forbid", "sequencer", "access", "permit", "alice", "", "acquire");
        assertRefused("no such right", "sequencer", "access", "allow", "alice", "", "delete");
        assertRefused("the operate right requires a named", "sequencer", "access", "allow", "*", "", "operate");
    }

    private Spawned up(final String system, final Path file) throws IOException {
        return Spawned.start(
                directory,
                "up",
                "--nodes",
                "1",
                "--dir",
                system,
                "--set",
                "gateway.credentials.file=" + file,
                "--set=gateway.udp.requests=localhost:" + TestPorts.free(),
                "--set=gateway.udp.answers=localhost:" + TestPorts.free(),
                "--set",
                "sequencer.credentials.file=" + file,
                "--set",
                "sequencer.operator=root");
    }

    /** The gateway too knows who comes, and alice's prefix. */
    private static void assertGatewayLetsIn(
            final String system, final String root, final String alice, final String forged, final InProcess acquired) {
        final String ticket = acquired.out().replaceFirst("(?s).*\"ticket\":\"([^\"]*)\".*", "$1");
        final String[] write = {"write", "orders/1", "--dir", system, "--credentials", alice};
        final InProcess written = InProcess.run(Map.of("FENCEGATE_TICKET", ticket), "hello\n", write);
        assertEquals(0, written.exitCode(), written.err());
        assertEquals("hello\n", read(system, root, "orders/1").out());
        assertVerdict("NOT_ALLOWED", read(system, alice, "bills/1", "--json"));
        assertVerdict("WRONG_CREDENTIALS", read(system, forged, "orders/1", "--all", "--json"));
        assertVerdict("LOGIN_REQUIRED", run("read", "orders/1", "--dir", system, "--json"));
        assertEquals(
                "hello\n", read(system, alice, "orders/1", "--from-offset", "0").out());
        assertVerdict("NOT_ALLOWED", read(system, alice, "bills/1", "--from-offset", "0", "--json"));
        assertVerdict("WRONG_CREDENTIALS", read(system, forged, "orders/1", "--from-offset", "0", "--json"));
        assertVerdict("LOGIN_REQUIRED", run("list", "--dir", system, "--json"));
    }

    private String login(final Path file, final String name, final String... options) {
        final Path login = directory.resolve(name + ".login");
        final InProcess added =
                run(and(options, "credentials", file.toString(), "add", name, "--client", login.toString()));
        assertEquals(0, added.exitCode(), added.err());
        return login.toString();
    }

    private static InProcess call(final String endpoints, final String login, final String... args) {
        return run(and(new String[] {"--sequencer", endpoints, "--credentials", login, "--json"}, args));
    }

    private static InProcess read(
            final String system, final String login, final String resource, final String... options) {
        return run(and(options, "read", resource, "--dir", system, "--credentials", login));
    }

    private static String[] and(final String[] last, final String... first) {
        return Stream.concat(Arrays.stream(first), Arrays.stream(last)).toArray(String[]::new);
    }

    private static InProcess run(final String... args) {
        return InProcess.run(args);
    }

    private static void assertVerdict(final String verdict, final InProcess refused) {
        assertEquals(1, refused.exitCode(), refused.err());
        assertTrue(refused.out().contains("\"verdict\":\"" + verdict + "\""), refused.out() + refused.err());
    }

    private void assertRefused(final String why, final String... args) {
        final String[] all = new String[args.length + 2];
        System.arraycopy(args, 0, all, 0, args.length);
        all[args.length] = "--dir";
        all[args.length + 1] = directory.resolve("nothing").toString();
        final InProcess refused = args[0].equals("credentials") ? run(args) : run(all);
        assertEquals(2, refused.exitCode(), refused.out() + refused.err());
        assertTrue(refused.err().contains(why), refused.err());
        assertNotEquals("", refused.err());
    }

    private static void assertOwnerOnly(final Path file) throws IOException {
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    }
}
