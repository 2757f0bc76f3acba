package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.login.LoginFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code credentials add} writes no login file that would be refused. */
class PastedSecretTest {
    private static final String SECRET = " a long:#caf\u00e9\u00a0phrase";

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {SECRET, SECRET + "\n", "\uFEFF" + SECRET + "\r\n"})
    void theLoginFileHasTheSecret(final String input) throws IOException {
        assertEquals(0, add(input, "login").exitCode());
        assertArrayEquals(
                SECRET.getBytes(StandardCharsets.UTF_8),
                LoginFile.read(directory.resolve("login")).secret());
    }

    @ParameterizedTest
    @CsvSource({"0x20, space", "0xA0, space", "0x3000, space", "0xFEFF, space", "0x2028, one line", "0xFFFD, UTF-8"})
    void aSecretThatAClientWouldChangeIsRefused(final int last, final String reason) {
        assertRefused(reason, add(SECRET + (char) last + "\n", "login"));
    }

    @Test
    void theTwoFilesMustDiffer() {
        assertRefused("--client must not be", add(SECRET, "./users"));
    }

    private InProcess add(final String input, final String login) {
        return InProcess.run(
                Map.of(),
                input,
                "credentials",
                directory + "/users",
                "add",
                "ann",
                "--stdin",
                "--client=" + directory + "/" + login);
    }

    private void assertRefused(final String reason, final InProcess result) {
        assertEquals(2, result.exitCode());
        assertTrue(result.err().contains(reason), result.err());
        assertArrayEquals(new String[0], directory.toFile().list());
    }
}
