package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code credentials FILE allow} gives an application its login and its rights at both servers. */
@Tag("system")
@Timeout(300)
class AllowTest {
    @TempDir
    private Path directory;

    private Path secret;
    private Path login;
    private String allowShop;

    @BeforeEach
    void createSecret() {
        secret = directory.resolve("secret");
        login = directory.resolve("shop.login");
        allowShop = "allow shop --prefix orders/ --client " + login;
        succeed(InProcess.run("server", "secret", secret.toString(), "--client", directory + "/app.login"));
    }

    @Test
    void aRunThatFailsIsCompletedByTheNext() throws Exception {
        final String before = Files.readString(secret);
        assertEquals(3, credentials(allowShop).exitCode(), "no server runs");
        assertEquals(before, Files.readString(secret));
        assertFalse(Files.exists(login));

        try (Spawned up = Spawned.start(directory, args("up --nodes 1 --set cluster.secret.file=" + secret))) {
            assertNotNull(up.line(), up.err());
            final InProcess unprivileged = credentials(allowShop + " --credentials " + directory + "/app.login");
            assertTrue(
                    unprivileged.exitCode() == 1 && unprivileged.err().contains("loggedInAs=app"), unprivileged::err);
            assertEquals(before, Files.readString(secret));

            final String printed = succeed(credentials(allowShop));
            assertEquals("allowed=shop file=" + secret + " prefix=orders/ client=" + login + "\n", printed);
            final String leaked = Files.readString(login);

            // As after a removal, or a kill between the two files.
            Files.writeString(secret, before);
            assertRefused("holds a login that was removed or never added", allowShop);
            assertEquals(before, Files.readString(secret));
            Files.delete(login);
            assertEquals(printed, succeed(credentials(allowShop)));
            final String handedOut = Files.readString(login);
            assertNotEquals(leaked, handedOut);
            final String complete = Files.readString(secret);
            assertEquals(printed, succeed(credentials(allowShop)));
            assertEquals(complete, Files.readString(secret));
            assertEquals(handedOut, Files.readString(login));

            assertShopIsConfinedToItsPrefix();
            assertEquals("allowed=app file=" + secret + "\n", succeed(credentials("allow app")));
            succeed(run("acquire anything --credentials " + directory + "/app.login"));
        }
    }

    private void assertShopIsConfinedToItsPrefix() {
        final String asShop = " --credentials " + login;
        Await.slowlyUntil(() -> run("list orders/" + asShop).exitCode() == 0, () -> "the gateway to reload");
        Await.slowlyUntil(() -> run("leases orders/" + asShop).exitCode() == 0, () -> "the sequencer to reload");
        final String ticket = succeed(run("acquire orders/1 --ttl 5m" + asShop)).strip();
        succeed(InProcess.run(Map.of("FENCEGATE_TICKET", ticket), "one\n", args("write orders/1" + asShop)));
        for (final String outside : new String[] {"acquire invoices/1", "read invoices/1"}) {
            final InProcess refused = run(outside + asShop);
            assertTrue(refused.err().contains("NOT_ALLOWED"), refused::toString);
        }
    }

    @Test
    void itReplacesNoSecretPrefixOrFile() throws IOException {
        succeed(InProcess.run("credentials", secret.toString(), "add", "billing", "--prefix", "invoices/"));
        final String before = Files.readString(secret);

        assertRefused("exists with another prefix", "allow billing --prefix orders/");
        assertRefused("exists with another secret", "allow billing --client " + login);
        assertRefused("holds another login", "allow shop --client " + directory + "/app.login");
        assertRefused("must not be the credentials file", "allow shop --client " + secret);
        assertRefused("--dir applies only to allow", "rotate billing");

        assertEquals(before, Files.readString(secret));
        assertFalse(Files.exists(login));
    }

    @Test
    void aRotationOfTheOperatorPrintsNoSecret() {
        assertEquals(
                "rotated=admin file=" + secret + "\n",
                succeed(InProcess.run("credentials", secret.toString(), "rotate", "admin")));
    }

    private void assertRefused(final String reason, final String words) {
        final InProcess refused = credentials(words);
        assertTrue(refused.exitCode() == 2 && refused.err().contains(reason), refused::toString);
    }

    private InProcess credentials(final String words) {
        return run("credentials " + secret + " " + words);
    }

    private InProcess run(final String words) {
        return InProcess.run(args(words));
    }

    private String[] args(final String words) {
        return (words + " --dir " + directory.resolve("data")).split(" ");
    }

    private static String succeed(final InProcess run) {
        assertEquals(0, run.exitCode(), run::toString);
        return run.out();
    }
}
