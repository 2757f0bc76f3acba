package io.fencegate.verification.crash;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.storage.durability.Durability;
import io.fencegate.verification.SharedClassData;
import io.fencegate.verification.TestForm;
import io.fencegate.verification.harness.ChaosRun;
import io.fencegate.verification.harness.JournalDirectories;
import io.fencegate.verification.harness.ResultLine;
import io.fencegate.verification.harness.deployment.GatewayHost;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The short form of {@code chaos gateway --only kill}. */
@Tag("system")
@ExtendWith(SharedClassData.class)
class KillsTest {
    private static final long SEED = 2;
    private static final int ROUNDS = 3;

    @TempDir
    Path temporary;

    static List<String> durabilities() {
        return TestForm.sample(List.of("process", "disk"), 0, 2);
    }

    @ParameterizedTest
    @MethodSource("durabilities")
    @Timeout(value = 300, unit = TimeUnit.SECONDS)
    void whatWasAcknowledgedIsThereOnce(final String durability) {
        final ChaosRun run = ChaosRun.pass(
                "chaos",
                "gateway",
                "--only=kill",
                "--kills=" + ROUNDS,
                "--seed=" + SEED,
                "--durability=" + durability,
                "--dir=" + temporary);

        assertEquals(ROUNDS, run.summary().get("crashes"));
        assertEquals(0, run.summary().get("lost"));
        assertTrue(run.summary().get("acknowledged") > ROUNDS, run::toString);
    }

    @Test
    @Timeout(value = 300, unit = TimeUnit.SECONDS)
    @Tag("full")
    void aJournalThatLostItsEndIsFoundOut() {
        try (JournalDirectories journals = JournalDirectories.open(temporary, "journals-");
                GatewayHost host = GatewayHost.forCrashes(Map.of())) {
            final Runnable killAndForget = () -> {
                host.kill();
                forgetTheEnd(temporary);
            };
            final CrashRounds rounds = new CrashRounds(host, Durability.PROCESS, killAndForget, false, SEED);

            assertFalse(rounds.run(1, journals, new ResultLine()).isEmpty());
        }
    }

    /** Of each file the second half of what is in use is gone. */
    private static void forgetTheEnd(final Path journal) {
        try (Stream<Path> paths = Files.walk(journal)) {
            for (final Path file :
                    paths.filter(path -> path.toString().endsWith(".cq4")).toList()) {
                final byte[] bytes = Files.readAllBytes(file);
                int end = bytes.length;
                while (end > 0 && bytes[end - 1] == 0) {
                    end--;
                }
                Arrays.fill(bytes, end / 2, end, (byte) 0);
                Files.write(file, bytes);
            }
        } catch (final IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
