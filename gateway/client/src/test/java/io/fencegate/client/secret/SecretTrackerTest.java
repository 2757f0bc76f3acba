package io.fencegate.client.secret;

import static io.fencegate.client.secret.SecretTracker.GRACE_NS;
import static io.fencegate.core.login.LoginPlace.GATEWAY;
import static io.fencegate.core.login.LoginPlace.SEQUENCER;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.login.Login;
import io.fencegate.client.login.LoginFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.logging.Logger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which secret a login uses while its file changes, and for how long refusals are retried. */
class SecretTrackerTest {
    private static final String OLD = "the old secret of alice";
    private static final String NEW = "the new secret of alice";

    private Path file;
    private SecretTracker secrets;

    @BeforeEach
    void logInAtTheGateway(@TempDir final Path directory) throws IOException {
        file = Files.writeString(Files.createTempFile(directory, "alice", ".login"), "alice:" + OLD);
        secrets = LoginFile.read(file)
                .requiringServerSignature()
                .derivingKeysOn(Runnable::run)
                .secrets();
        secrets.onAccepted(secrets.next(), GATEWAY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "ali", "alice:the", "bob:" + NEW})
    void anUnusableFileChangesNothing(final String content) throws IOException {
        Files.writeString(file, content);
        assertEquals(OLD, refuseNext());

        Files.writeString(file, "alice:" + NEW);
        assertEquals(NEW, refuseNext());
    }

    @Test
    void aWarningThatCannotBeLoggedChangesNothing() throws IOException {
        final Logger logger = Logger.getLogger("io.fencegate.client");
        logger.setFilter(entry -> {
            throw new NoClassDefFoundError("thrown by the test");
        });
        try {
            Files.delete(file);
            assertEquals(OLD, refuseNext());
        } finally {
            logger.setFilter(null);
        }
    }

    @Test
    void onlyARecentRefusalByTheSameKindOfServerExplainsItsSilence() {
        secrets.onAccepted(secrets.next(), SEQUENCER);
        secrets.toleratesRefusal(SEQUENCER, 0);

        assertFalse(secrets.isRefused(GATEWAY, 0));
        assertTrue(secrets.isRefused(SEQUENCER, SecretTracker.RECENT_NS - 1));
        assertFalse(secrets.isRefused(SEQUENCER, SecretTracker.RECENT_NS));
    }

    @Test
    void aMissingFileChangesNothing() throws IOException {
        Files.delete(file);
        assertEquals(OLD, refuseNext());
    }

    @Test
    void aRefusedSecretAlternatesWithTheLastAcceptedOne() throws IOException {
        Files.writeString(file, "alice:the new secret");
        assertEquals("the new secret", refuseNext());

        Files.writeString(file, "alice:" + NEW);
        assertEquals(List.of(NEW, OLD, NEW), List.of(refuseNext(), refuseNext(), refuseNext()));
    }

    @Test
    void theOldSecretIsKeptForAServerThatIsBehindAnother() throws IOException {
        Files.writeString(file, "alice:" + NEW);
        secrets.onAccepted(secrets.next(), SEQUENCER);

        assertEquals(List.of(NEW, OLD), List.of(refuseNext(), refuseNext()));
    }

    @Test
    void eachRotationHasOneGracePeriod() {
        assertTrue(secrets.toleratesRefusal(GATEWAY, 0));
        assertTrue(secrets.toleratesRefusal(GATEWAY, GRACE_NS - 1));
        secrets.onAccepted(secrets.next(), SEQUENCER);
        assertFalse(secrets.toleratesRefusal(GATEWAY, GRACE_NS));

        secrets.onAccepted(secrets.next(), GATEWAY);
        assertTrue(secrets.toleratesRefusal(GATEWAY, GRACE_NS));
        assertTrue(secrets.toleratesRefusal(GATEWAY, 3 * GRACE_NS));
    }

    @Test
    void aRefusalIsFinalIfTheLoginHasNeverWorkedOrCannotChange() {
        assertFalse(secrets.toleratesRefusal(SEQUENCER, 0));

        final SecretTracker fixed = Login.of("alice", OLD).secrets();
        fixed.onAccepted(fixed.next(), GATEWAY);
        assertFalse(fixed.toleratesRefusal(GATEWAY, 0));
    }

    private String refuseNext() {
        final byte[] secret = secrets.next();
        secrets.onRefused(secret);
        return new String(secret, UTF_8);
    }
}
