package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands that are given a host's {@code --dir} and {@code --config}. */
class ServerDirectoryTest {
    @TempDir
    private Path directory;

    private Path data;
    private Path journal;
    private Path config;

    @BeforeEach
    void createHost() throws IOException {
        data = directory.resolve("data");
        journal = Files.createDirectories(data.resolve("gateway/node1")).resolve("journal");
        try (SampleJournal sample = new SampleJournal(journal, 1 << 20)) {
            sample.fence(0, "orders", 1, "one");
            sample.write(0, 1, 3);
        }
        config = Files.writeString(directory.resolve("host.properties"), "cluster.members=a,b,c\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "journal digest",
                "journal checkpoint",
                "journal repair",
                "journal retain --last 1g --dry-run",
                "audit --verify",
                "timeline --out OUT"
            })
    void theyFindTheJournal(final String words) throws IOException {
        final String command = words.replace("OUT", directory + "/timeline.svg");
        final InProcess named = run(command + " " + journal);
        assertEquals(0, named.exitCode(), named::toString);

        assertEquals(
                named.out(),
                run(command + " --config " + config + " --dir " + data).out());
        assertEquals(
                named.out(), run(command + " " + data + " --config " + config).out());
        Files.writeString(config, "journal.directory=" + journal + "\n");
        assertEquals(named.out(), run(command + " --config " + config).out());

        final InProcess unnamed = run(command);
        assertTrue(unnamed.exitCode() == 2 && unnamed.err().contains("pass DIR"), unnamed::toString);
    }

    @Test
    void doctorDoesNotTakeAHostForUp() {
        final String withoutSettings = run("doctor --dir " + data).out();
        final String withSettings =
                run("doctor --dir " + data + " --config " + config).out();

        assertTrue(withoutSettings.contains("give doctor the server's --config"), withoutSettings);
        assertTrue(withSettings.contains("journal.durability=replicated"), withSettings);
        for (final String report : new String[] {withoutSettings, withSettings}) {
            assertFalse(report.contains("fencegate up") || report.contains("up creates"), report);
        }
    }

    private static InProcess run(final String words) {
        return InProcess.run(words.split(" "));
    }
}
