package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.assembly.secret.SealKeyFile;
import io.fencegate.testsupport.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** No command makes the sequencer seal with a key that the gateway refuses, and {@code status} reports that state. */
@Tag("system")
@Timeout(120)
class KeyRetirementTest {
    @TempDir
    private Path directory;

    @Test
    void theKeyInUseStaysAccepted() throws Exception {
        final Path file = directory.resolve("system/seal.key");
        final String dir = " --dir " + file.getParent();
        try (Spawned up = Spawned.start(directory, ("up --nodes 1" + dir).split(" "))) {
            assertTrue(String.valueOf(up.line()).startsWith("READY"), up.err());
            final String first =
                    "%016x".formatted(new SealKeyFile(file).live().get(0).fingerprint());
            final String second = fingerprint(run(0, "keygen --append " + file));
            final String before = Files.readString(file);
            assertRefused("KEY_IN_USE", "keygen --retire " + first + " " + file);
            assertEquals(before, Files.readString(file));

            final Path other = directory.resolve("other.key");
            final String foreign = fingerprint(run(0, "keygen " + other));
            run(0, "keygen --append " + other);
            assertTrue(run(2, "keygen --retire " + foreign + " " + other + dir)
                    .err()
                    .contains("no key of this file"));

            Await.slowlyUntil(
                    () -> run("sequencer keys add " + second + dir).exitCode() == 0, () -> "the key is added");
            assertEquals(first, fingerprint(run(0, "keygen --retire " + first + " " + file)));
            assertRefused("KEY_RETIRED", "sequencer keys retire " + second + dir);
            run(0, "sequencer keys retire " + first + dir);
            assertRefused("KEY_RETIRED", "sequencer keys add " + first + dir);
            Await.slowlyUntil(
                    () -> run("status" + dir).exitCode() == 0,
                    () -> run("status" + dir).out());

            new SealKeyFile(file).append();
            new SealKeyFile(file).retire(Long.parseUnsignedLong(second, 16));
            Await.slowlyUntil(
                    () -> run("status" + dir).out().contains("retired: key=" + second), () -> "status names the key");
            run(3, "status" + dir);
        }
    }

    private static void assertRefused(final String verdict, final String command) {
        final InProcess refused = run(1, command);
        assertTrue(refused.err().contains(verdict), refused.err());
    }

    private static String fingerprint(final InProcess keygen) {
        return keygen.out().strip().replaceAll(".* fingerprint=", "");
    }

    private static InProcess run(final int exitCode, final String command) {
        final InProcess result = run(command);
        assertEquals(exitCode, result.exitCode(), result::toString);
        return result;
    }

    private static InProcess run(final String command) {
        return InProcess.run(command.split(" "));
    }
}
