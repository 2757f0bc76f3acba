package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.assembly.config.ClientSettings;
import io.fencegate.assembly.config.ClusterSettings;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.config.Source;
import io.fencegate.assembly.secret.Admissions;
import io.fencegate.assembly.secret.SealKeyFile;
import io.fencegate.client.login.Login;
import io.fencegate.client.login.LoginExchange;
import io.fencegate.client.login.LoginFile;
import io.fencegate.core.login.LoginHello;
import io.fencegate.core.login.LoginPlace;
import io.fencegate.storage.session.LoginAttempt;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster's secret file is a key file, a credentials file and a login at once. */
class ClusterSecretTest {
    @TempDir
    private Path directory;

    private Path secret;

    @BeforeEach
    void create() {
        secret = directory.resolve("cluster.secret");
        succeed("server", "secret", secret.toString(), "--client", directory + "/app.login");
    }

    @Test
    void itIsPrivateAndNeverOverwritten() throws IOException {
        final String before = Files.readString(secret);
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(secret)));
        assertEquals(2, InProcess.run("server", "secret", secret.toString()).exitCode());
        assertEquals(before, Files.readString(secret));

        final Path other = directory.resolve("other");
        assertEquals(
                2,
                InProcess.run("server", "secret", other.toString(), "--client", directory + "/app.login")
                        .exitCode());
        assertFalse(Files.exists(other), "its principal would have no login");
    }

    @Test
    void aChangeOfOnePartKeepsTheOthers() throws IOException {
        final String operator = operatorLine();
        final long first = new SealKeyFile(secret).live().get(0).fingerprint();

        succeed("keygen", "--append", secret.toString());
        succeed("credentials", secret.toString(), "add", "billing", "--prefix", "invoices/");
        new SealKeyFile(secret).retire(first);
        succeed("credentials", secret.toString(), "remove", "app");

        assertEquals(
                List.of("admin", "billing prefix=invoices/"),
                succeed("credentials", secret.toString()).lines().toList());
        assertEquals(1, new SealKeyFile(secret).live().size());
        assertEquals(2, new SealKeyFile(secret).all().size());
        assertEquals(operator, operatorLine());
        assertEquals("admin", loginName());
    }

    @Test
    void theOperatorsLoginFollowsItsPrincipal() throws IOException {
        final String before = operatorLine();
        final String printed = succeed("credentials", secret.toString(), "add", "admin");

        assertNotEquals(before, operatorLine());
        assertEquals("operator admin:" + printed.strip().replaceFirst(".* secret=", ""), operatorLine());
        final InProcess removal = InProcess.run("credentials", secret.toString(), "remove", "admin");
        assertTrue(removal.exitCode() == 2 && removal.err().contains("cannot remove the operator"), removal::err);
    }

    @Test
    void aPrincipalHasTwoSecretsUntilTheOlderIsRetired() throws IOException {
        final Login older = LoginFile.read(directory.resolve("app.login"));
        assertRefused("only secret", "retire", "app");
        assertRefused("no such principal", "rotate", "ap");

        succeed("credentials", secret.toString(), "rotate", "app", "--client", directory + "/new.login");
        final Login newer = LoginFile.read(directory.resolve("new.login"));
        assertEquals("admin\napp secrets=2\n", succeed("credentials", secret.toString()));
        assertTrue(logsIn(older));
        assertTrue(logsIn(newer));
        assertFalse(logsIn(Login.of("app", "neither of the two")));
        assertRefused("already has two secrets", "rotate", "app");

        succeed("credentials", secret.toString(), "retire", "app");
        assertEquals("admin\napp\n", succeed("credentials", secret.toString()));
        assertFalse(logsIn(older));
        assertTrue(logsIn(newer));
    }

    @Test
    void theOperatorsLoginWorksAfterEachStepOfItsRotation() throws IOException {
        for (final String step : List.of("rotate", "retire")) {
            succeed("credentials", secret.toString(), step, "admin");
            assertTrue(logsIn(Login.of("admin", operatorLine().split(":")[1])), step);
        }
    }

    @Test
    void windowsLineEndsAreAcceptedAndAStrayLineIsNamed() throws IOException {
        Files.writeString(secret, "\uFEFF" + Files.readString(secret).replace("\n", " \r\n"));
        assertEquals(1, new SealKeyFile(secret).live().size());
        assertEquals("admin", loginName());

        Files.writeString(secret, Files.readString(secret) + "0123456789abcdef0123456789abcdef\n");
        final InProcess refused = InProcess.run("keygen", "--append", secret.toString());
        assertTrue(refused.exitCode() == 2 && refused.err().contains("line=8"), refused::err);
    }

    @Test
    void anApplicationCannotLogInWithIt() {
        final String refusal = assertThrows(IllegalArgumentException.class, () -> LoginFile.read(secret))
                .getMessage();
        assertTrue(refusal.startsWith("this is a cluster's secret file"), refusal);
    }

    /** Returns whether a server with the file and a client accept each other. */
    private boolean logsIn(final Login login) {
        final LoginExchange client = new LoginExchange(login, LoginPlace.GATEWAY);
        final LoginAttempt server = new LoginAttempt(Admissions.read(secret));
        server.onLogin(client.encodedCredentials(), new byte[LoginHello.NONCE_LENGTH]);
        if (server.onProof(client.onChallenge(server.challenge().encode())) != null) {
            return false;
        }
        client.onChallenge(server.signature());
        return client.acceptsServer();
    }

    private void assertRefused(final String reason, final String action, final String name) {
        final InProcess run = InProcess.run("credentials", secret.toString(), action, name);
        assertTrue(run.exitCode() == 2 && run.err().contains(reason), run::err);
    }

    private String loginName() {
        final Source settings = new Source("test", Map.of("cluster.secret.file", secret.toString()));
        return ClientSettings.login(ClusterSettings.apply(Configuration.of(Settings.own(), List.of(settings))))
                .principal()
                .name();
    }

    private String operatorLine() throws IOException {
        final List<String> lines = Files.readAllLines(secret).stream()
                .filter(line -> line.startsWith("operator "))
                .toList();
        assertEquals(1, lines.size(), lines::toString);
        return lines.get(0);
    }

    private static String succeed(final String... args) {
        final InProcess run = InProcess.run(args);
        assertEquals(0, run.exitCode(), run::err);
        return run.out();
    }
}
