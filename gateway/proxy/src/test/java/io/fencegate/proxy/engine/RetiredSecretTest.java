package io.fencegate.proxy.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.error.FencegateException;
import io.fencegate.core.access.Principal;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.core.login.LoginVerifier;
import io.fencegate.testsupport.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A connection that repeats its login does not report the server that refuses it as unreachable. */
@Tag("system")
class RetiredSecretTest {
    private static final String SECRET = "the-retired-secret";

    private final Logger logger = Logger.getLogger("io.fencegate.client");
    private final List<String> logged = new CopyOnWriteArrayList<>();
    private final Map<String, CredentialBook> books =
            new ConcurrentHashMap<>(Map.of("sequencer", bookOf(SECRET), "gateway", bookOf(SECRET)));

    @AfterEach
    void stopCapturing() {
        logger.setFilter(null);
    }

    @ParameterizedTest
    @ValueSource(strings = {"sequencer", "gateway"})
    void theLogAndTheErrorNameTheLogin(final String server, @TempDir final Path directory) throws Exception {
        logger.setFilter(entry -> logged.add(entry.getMessage()));
        final Path login = Files.writeString(directory.resolve("login"), "alice:" + SECRET);
        Files.setPosixFilePermissions(login, PosixFilePermissions.fromString("rw-------"));
        try (SecuredServers servers =
                        new SecuredServers(directory, 1, () -> books.get("sequencer"), () -> books.get("gateway"));
                FencegateConnection gate =
                        FencegateConnection.connect(servers.url() + "&timeout=5s&credentials=" + login)) {
            gate.mutex("orders").write(new byte[1]);
            final CountDownLatch followed = new CountDownLatch(1);
            gate.follow("orders", 0, _ -> followed.countDown());
            followed.await();

            books.put(server, bookOf("the-current-secret"));

            final String warning = "The login has failed; retrying: server=" + server;
            Await.until(() -> logged.stream().anyMatch(line -> line.startsWith(warning)), logged::toString);
            assertFalse(logged.getLast().matches(".*(unreachable|signature).*"), logged::toString);
            final String error = assertThrows(
                            FencegateException.class, () -> gate.mutex("other").tryAcquire(Duration.ofSeconds(1)))
                    .getMessage();
            assertTrue(error.contains("Check the name and secret") && !error.contains("unreachable"), error);
            final String audit = ".* principal=alice omitted=0 address=127.0.0.1:\\d+ subject=sequencer";
            assertEquals(
                    server.equals("sequencer"),
                    servers.notices().stream().anyMatch(line -> line.matches(audit)),
                    servers.notices()::toString);
        }
    }

    private static CredentialBook bookOf(final String secret) {
        final byte[] salt = new byte[LoginVerifier.SALT_LENGTH];
        return CredentialBook.NONE.with(
                new Principal("alice"), LoginVerifier.of(secret.getBytes(UTF_8), salt, LoginVerifier.ITERATIONS_MIN));
    }
}
