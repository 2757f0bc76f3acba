package io.fencegate.verification.kills;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.app.process.Stage;
import io.fencegate.verification.TestForm;
import io.fencegate.verification.promise.Kept;
import io.fencegate.verification.promise.Rounds;
import io.fencegate.verification.site.Site;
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
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The short form of {@code chaos kills}. */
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
        try (Stage stage = Stage.open(null, "fencegate-kills-");
                Site site = new Site(stage, List.of("journal.durability=" + durability))) {
            final Kept kept = new Rounds(site, site::kill, SEED).survive(temporary.resolve("journal"), ROUNDS);

            assertNull(kept.first());
            assertTrue(kept.acknowledged() > ROUNDS, kept::toString);
        }
    }

    @Test
    @Timeout(value = 300, unit = TimeUnit.SECONDS)
    @Tag("full")
    void aJournalThatLostItsEndIsFoundOut() {
        final Path journal = temporary.resolve("journal");
        try (Stage stage = Stage.open(null, "fencegate-kills-");
                Site site = new Site(stage, List.of())) {
            final Runnable killAndForget = () -> {
                site.kill();
                forgetTheEnd(journal);
            };

            final Kept kept = new Rounds(site, killAndForget, SEED).survive(journal, 1);

            assertFalse(kept.isKept(), kept::toString);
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
