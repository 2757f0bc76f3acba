package io.fencegate.verification.kills;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.verification.SharedClassData;
import io.fencegate.verification.TestForm;
import io.fencegate.verification.harness.deployment.ClassPathDeployment;
import io.fencegate.verification.harness.deployment.GatewayHost;
import io.fencegate.verification.harness.load.ComparisonResult;
import io.fencegate.verification.harness.load.CrashRounds;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The short form of {@code chaos kills}. */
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
        try (ClassPathDeployment deployment = ClassPathDeployment.open(null, "fencegate-kills-");
                GatewayHost host = new GatewayHost(deployment, List.of("journal.durability=" + durability))) {
            final ComparisonResult result =
                    new CrashRounds(host, host::kill, SEED).survive(temporary.resolve("journal"), ROUNDS);

            assertNull(result.first());
            assertTrue(result.acknowledged() > ROUNDS, result::toString);
        }
    }

    @Test
    @Timeout(value = 300, unit = TimeUnit.SECONDS)
    @Tag("full")
    void aJournalThatLostItsEndIsFoundOut() {
        final Path journal = temporary.resolve("journal");
        try (ClassPathDeployment deployment = ClassPathDeployment.open(null, "fencegate-kills-");
                GatewayHost host = new GatewayHost(deployment, List.of())) {
            final Runnable killAndForget = () -> {
                host.kill();
                forgetTheEnd(journal);
            };

            final ComparisonResult result = new CrashRounds(host, killAndForget, SEED).survive(journal, 1);

            assertFalse(result.isKept(), result::toString);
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
